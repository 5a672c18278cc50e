import { only } from '../../log/lists.ts';
import { clientReader } from '../clients/reader.ts';
import { myidOn } from '../detect.ts';
import { readLine } from '../paste/readLine.ts';
import { hasClientLines, isOfServer, type QuotedLog, recordsOf } from './quotedLogs.ts';

/** A quoted log, and who wrote it. */
export interface OwnedLog extends QuotedLog {
  readonly writer: 'server' | 'client' | 'other';
  /** Its host, or `myid-N`. Otherwise the 0-based first line of the first log with the same writer. */
  readonly owner: string | number;
  /** Set if the text quotes nothing else. */
  readonly isWhole: boolean;
}

/**
 * Decides whose each log is. A JVM's lines belong to the one server or client in their excerpt, or else to the
 * nearest client: a pause counts for a client only if it matches that client's silence.
 */
export function withOwners(byExcerpt: readonly (readonly QuotedLog[])[], isUnbroken: boolean): OwnedLog[] {
  const unnamedServers: UnnamedServer[] = [];
  const clientsBySession = new Map<bigint, number>();
  const ownerOf = (log: QuotedLog, writer: OwnedLog['writer']): OwnedLog['owner'] => {
    if (writer === 'server') return serverOf(log, unnamedServers);
    return writer === 'client' ? clientOf(log, clientsBySession) : firstLineOf(log);
  };
  const owned = byExcerpt.map((logs) =>
    logs.map((log): OwnedLog => {
      const writer = writerOf(log);
      const owner = log.host ?? ownerOf(log, writer);
      return { ...log, writer, owner, isWhole: isUnbroken && log.isLikeFile === true };
    }),
  );
  const clients = owned.flat().filter(({ writer, host }) => writer === 'client' && host === undefined);
  return owned.flatMap((logs) =>
    logs.map((log) => {
      if (log.host !== undefined || !log.recognition.dialect.hasPauses) return log;
      const distance = (other: OwnedLog): number => Math.abs(firstLineOf(other) - firstLineOf(log));
      const writers = logs.filter(({ writer }) => writer !== 'other');
      const process = only(writers) ?? clients.toSorted((a, b) => distance(a) - distance(b))[0];
      return process ? { ...log, owner: process.owner } : log;
    }),
  );
}

function writerOf({ recognition, lines }: QuotedLog): OwnedLog['writer'] {
  if (isOfServer(recognition)) return isOnlyClient(lines) ? 'client' : 'server';
  return recognition.format.isGeneric && (recognition.undated ?? hasClientLines(lines)) ? 'client' : 'other';
}

/** The command-line client logs in the layout of a server. */
function isOnlyClient(lines: QuotedLog['lines']): boolean {
  const writers = lines.flatMap(({ text }) => {
    const line = readLine(text);
    return (line.kind === 'header' && line.header.writer) || [];
  });
  return writers.length > 0 && !writers.includes('server');
}

const firstLineOf = ({ lines }: QuotedLog): number => lines[0]?.line ?? 0;

/** Excerpts in which a client library names the same session are one client's. */
function clientOf(log: QuotedLog, clientsBySession: Map<bigint, number>): number {
  const sessions = log.lines.flatMap(({ text }) => {
    const parsed = clientReader.parseLine(text, '');
    return parsed?.library && parsed.session ? parsed.session : [];
  });
  const [client = firstLineOf(log)] = sessions.flatMap((id) => clientsBySession.get(id) ?? []);
  for (const id of sessions) clientsBySession.set(id, client);
  return client;
}

interface UnnamedServer {
  readonly firstLine: number;
  readonly texts: Set<string>;
  readonly spans: { readonly from: number; readonly to: number }[];
}

/** Excerpts that are closer in time than this may show one event from two sides, in ms. */
const RELATED_EXCERPTS_MS = 60_000;

/** Excerpts without a myid count as one server's, like the files in one folder, unless they are simultaneous. */
function serverOf(log: QuotedLog, unnamed: UnnamedServer[]): OwnedLog['owner'] {
  const myid = log.lines.map(({ text }) => myidOn(text)).find(Boolean);
  if (myid !== undefined) return `myid-${myid}`;
  const stamps = recordsOf(log).flatMap(({ stamp }) => (Number.isFinite(stamp) ? stamp : []));
  const [from = NaN, to = NaN] = [stamps[0], stamps.at(-1)].sort((a = 0, b = 0) => a - b);
  // A line that is quoted again is no second server.
  let server = unnamed.find(({ texts }) => log.lines.every(({ text }) => texts.has(text)));
  server ??= unnamed.find(({ spans }) =>
    spans.every((span) => !(span.from - RELATED_EXCERPTS_MS <= to && from <= span.to + RELATED_EXCERPTS_MS)),
  );
  if (!server) unnamed.push((server = { firstLine: firstLineOf(log), texts: new Set(), spans: [] }));
  server.spans.push({ from, to });
  for (const { text } of log.lines) server.texts.add(text);
  return server.firstLine;
}

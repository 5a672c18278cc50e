import { USUAL_DISORDER_MS } from '../../log/tolerances.ts';
import { myidOn, ServerAttribution } from '../detect.ts';
import { readLine } from '../paste/readLine.ts';
import type { CleanLine } from './cleanLine.ts';
import type { LinesOfLayout } from './layoutsInExcerpt.ts';

/** The lines that one process wrote, without a step back in time. */
interface LinesOfWriter {
  readonly myid: string | undefined;
  readonly lines: readonly CleanLine[];
}

interface QuotedRecord {
  readonly stamp: number;
  readonly text: string;
  readonly lines: CleanLine[];
}

/** Splits lines in the layout of a server log by who wrote them: a client, or the server that a myid names. */
export function splitByWriter(log: LinesOfLayout): LinesOfWriter[] {
  const records = recordsOf(log);
  const isClient = ({ text }: QuotedRecord): boolean => {
    const line = CLIENT_SIGN.test(text) ? readLine(text) : undefined;
    return line?.kind === 'header' && line.header.writer === 'client';
  };
  // A program that embeds a server writes both kinds of lines.
  const ofClients = new Set(log.recognition.dialect.clients ? [] : records.filter(isClient));
  const ofServers = records.filter((record) => !ofClients.has(record));
  return [...splitAtStepsBack(ofServers).flatMap(splitByIdField).flatMap(splitByMyid), [...ofClients]]
    .filter(({ length }) => length > 0)
    .map((own) => ({
      myid: own.map(({ text }) => myidOn(text)).find(Boolean),
      lines: own.flatMap(({ lines }) => lines),
    }));
}

const CLIENT_SIGN = /ClientCnxn|SendThread|EventThread|[Cc]urator|ConnectionState|ZooKeeperClient|ZOO_/;

export function recordsOf({ lines, recognition: { dialect } }: LinesOfLayout): QuotedRecord[] {
  const finder = dialect.headerFinder();
  const records: QuotedRecord[] = [];
  for (const line of lines) {
    const bytes = Buffer.from(line.text);
    const stamp = finder.stampAt(bytes, 0, bytes.length);
    const last = records.at(-1);
    if (last && !Number.isFinite(stamp)) last.lines.push(line);
    else records.push({ stamp, text: line.text, lines: [line] });
  }
  return records;
}

/** With more steps back than this, the lines are in no order, or the newest is first. */
const MAX_STEPS_BACK = 20;

function splitAtStepsBack(records: readonly QuotedRecord[]): (readonly QuotedRecord[])[] {
  const steps = records.flatMap(({ stamp }, at) => {
    const previous = records[at - 1];
    return previous && stamp < previous.stamp - USUAL_DISORDER_MS ? at : [];
  });
  if (steps.length > Math.min(MAX_STEPS_BACK, Math.max(1, records.length / 2))) return [records];
  return [0, ...steps].map((start, at) => records.slice(start, steps[at]));
}

/** A layout has the field `[myid:…]` on every line, so a line with a level but no id is from another server. */
function splitByIdField(records: readonly QuotedRecord[]): (readonly QuotedRecord[])[] {
  if (!records.some(({ text }) => /\[myid:\d/.test(text))) return [records];
  return [
    ...Map.groupBy(
      records,
      ({ text }) => /^\S+ \S+ - [A-Z]{4,5} /.test(text) && !text.includes('myid'),
    ).values(),
  ];
}

function splitByMyid(records: readonly QuotedRecord[]): (readonly QuotedRecord[])[] {
  const ids = records.map(({ text }) => myidOn(text));
  const stated = ids.filter((id) => id !== undefined);
  const serverCount = new Set(stated).size;
  if (serverCount < 2) return [records];
  const alternates = stated.filter((id, at) => id !== stated[at - 1]).length > serverCount;
  // A server may have been restarted with another myid.
  if (!alternates && records.some(({ text }) => text.includes('Reading configuration from: ')))
    return [records];
  const servers = new ServerAttribution();
  for (const { text } of records) servers.add(text);
  const names = alternates ? servers.names : withNeighbours(servers.names);
  return [...Map.groupBy(records.keys(), (at) => names[at]).values()].map((own) =>
    own.flatMap((at) => records[at] ?? []),
  );
}

/** Gives the lines without a myid to the server of the lines around them, unless those differ. */
function withNeighbours(names: readonly (string | undefined)[]): (string | undefined)[] {
  const fill = (list: readonly (string | undefined)[]): (string | undefined)[] => {
    let last = list.find(Boolean);
    return list.map((name) => {
      last = name ?? last;
      return last;
    });
  };
  const after = fill(names.toReversed()).reverse();
  return fill(names).map((before, at) => (before === after[at] ? before : undefined));
}

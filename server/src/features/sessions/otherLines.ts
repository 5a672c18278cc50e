import type { Location } from 'vscode-languageserver-types';
import { hitOf } from '../../correlation/logAnswer.ts';
import { readLines, recordOnLine } from '../../files/blockCache.ts';
import { knownPart, knownPartIn } from '../../files/knownLines.ts';
import { withoutColourCodes } from '../../log/copiedText.ts';
import { instant } from '../../log/instant.ts';
import type { SessionAnswer, SessionInLogs, SessionLine } from '../../protocol/session.ts';
import { truncated } from '../../protocol/truncated.ts';
import { findReferences, logsToSearch } from '../../search/references.ts';
import { searchTargetOfSession } from '../../search/searchTarget.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { distinctLogs } from '../../workspace/copies/distinctLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { referencesInNotes } from '../navigation/notesReferences.ts';

/** How many lines of each log are read, and how many rows it gets. Half are from its start, and half from its end. */
const MAX_READ_LINES = 2_000;
const MAX_ROWS = 20;
const MAX_TEXT_LENGTH = 200;
/** Larger server logs are not read a second time. The steps of a session's life come from all of them. */
const MAX_SERVER_BYTES = 64 << 20;

/**
 * Adds the lines of all text logs and notes that name a session, and are no step of its life. With `isShared`, only
 * their known parts are quoted. Rejects with the signal's reason.
 */
export async function withOtherLines(
  answer: SessionAnswer,
  snapshot: Snapshot,
  signal?: AbortSignal,
  isShared = false,
): Promise<SessionAnswer> {
  const id = BigInt(answer.id);
  if (id === 0n) return answer;
  const target = searchTargetOfSession(id);
  const { copies } = (await snapshot.ensemble(signal)).roster;
  const all = distinctLogs([...(await snapshot.datedLogs()), ...(await snapshot.dateOtherLogs())], copies);
  const serverBytes = all.reduce((sum, { log }) => sum + (log.dialect.catalogue ? log.size : 0), 0);
  const skipsServerLogs = serverBytes > MAX_SERVER_BYTES;
  const logs = all.filter(({ log }) => !(skipsServerLogs && log.dialect.catalogue));
  const life = answer.logs?.life ?? [];
  const stepLines = new Set(life.map(({ uri, line }) => `${uri}:${line}`));
  const known: Location[] = [];
  const dated: SessionLine[] = [];
  let omitted = 0;
  let seen = answer.logs?.seen;
  const catalogue = answer.logs && (await snapshot.sessions.about(id, { signal }));
  for (const datedLog of logs) {
    const { uri } = datedLog.log;
    const found = await findReferences(logsToSearch([datedLog.log]), target, undefined, { signal });
    for (const location of found) known.push(location);
    const named = [...new Set(found.map(({ range }) => range.start.line))];
    const lines = named.filter((line) => !stepLines.has(`${uri}:${line}`));
    omitted += cutMiddle(lines, MAX_READ_LINES).length;
    const rows = await readRows(datedLog, lines, isShared);
    for (const { times } of cutMiddle(rows, MAX_ROWS)) omitted += times;
    dated.push(...rows);
    if (named.length > 0 && catalogue && !catalogue.covers(datedLog.log))
      seen = await withMentions(seen, datedLog, named);
  }
  const inNotes = await referencesInNotes(snapshot, target, known, { signal });
  const noted = new Map(
    inNotes.map(({ location: { uri, range }, text }) => [
      `${uri}:${range.start.line}`,
      { uri, line: range.start.line, text: shortened(isShared ? (knownPart(text) ?? '') : text), times: 1 },
    ]),
  );
  const notedLines = [...noted.values()];
  omitted += cutMiddle(notedLines, MAX_ROWS).length;
  const otherLines = [...dated, ...notedLines];
  return {
    ...answer,
    ...(answer.logs && seen && { logs: { ...answer.logs, seen } }),
    ...(otherLines.length > 0 && { otherLines }),
    ...(omitted > 0 && { omittedLines: omitted }),
    ...(skipsServerLogs && { skipsServerLogs }),
  };
}

type Seen = NonNullable<SessionInLogs['seen']>;

/** Adds the lines of a log that has no index of sessions, such as an application's. Rejects with an I/O error. */
async function withMentions(
  seen: Seen | undefined,
  { log, clock }: DatedLog,
  lines: readonly number[],
): Promise<Seen> {
  const ends = [seen?.first ?? [], seen?.last ?? []].flat();
  for (const line of hasDates(log) ? [lines[0] ?? 0, lines.at(-1) ?? 0] : []) {
    const record = await recordOnLine(log, line);
    if (record && Number.isFinite(record.stamp))
      ends.push({
        uri: log.uri,
        line,
        byteOffset: record.byteOffset,
        instant: clock.toInstant(record.stamp),
      });
  }
  const [first, ...later] = ends.sort((a, b) => a.instant - b.instant);
  return {
    logs: (seen?.logs ?? 0) + 1,
    lines: (seen?.lines ?? 0) + lines.length,
    ...(first && { first, last: later.at(-1) ?? first }),
  };
}

const hasDates = ({ dialect }: DatedLog['log']): boolean =>
  dialect.timeBase === 'local' || dialect.timeBase === 'utc';

const shortened = (text: string): string => truncated(withoutColourCodes(text).trim(), MAX_TEXT_LENGTH);

/** Removes the items beyond a limit from the middle of a list, and returns them. */
const cutMiddle = <Item>(items: Item[], limit: number): Item[] =>
  items.splice(limit / 2, Math.max(0, items.length - limit));

/**
 * Reads some lines without their headers. In a server log, each known message gets one row, and the steps that the
 * session's life counts get none. Rejects with an I/O error.
 */
async function readRows(
  { log, clock }: DatedLog,
  lines: readonly number[],
  isShared: boolean,
): Promise<SessionLine[]> {
  const { catalogue, sessions } = log.dialect;
  const rows = new Map<string | number, SessionLine>();
  for (const line of lines) {
    const record = await recordOnLine(log, line);
    const key = (catalogue && record?.kind) ?? line;
    const first = rows.get(key);
    if (first) {
      first.times++;
      continue;
    }
    const [written = ''] = await readLines(log, line, line);
    if (catalogue && sessions?.parseLine(written)?.step) continue;
    const isDated = hasDates(log) && record !== undefined && Number.isFinite(record.stamp);
    const hit = isDated ? hitOf(record, clock, instant(0)) : undefined;
    const quotable = isShared ? knownPartIn(log, written, line) : written;
    const text = shortened(hit?.line === line ? hit.text : quotable);
    rows.set(key, { uri: log.uri, line, text, times: 1, ...(hit && { instant: hit.instant }) });
  }
  return [...rows.values()];
}

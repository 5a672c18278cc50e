import type { Location } from 'vscode-languageserver-types';
import { hitOf } from '../../correlation/logAnswer.ts';
import { readLines, recordOnLine } from '../../files/blockCache.ts';
import { withoutColourCodes } from '../../log/copiedText.ts';
import { instant } from '../../log/instant.ts';
import type { SessionAnswer, SessionLine } from '../../protocol/session.ts';
import { truncated } from '../../protocol/truncated.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { distinctLogs } from '../../workspace/copies/distinctLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { referencesInNotes } from '../navigation/notesReferences.ts';
import { findReferences, logsToSearch } from '../navigation/references.ts';
import { searchTargetOfSession } from '../navigation/searchTarget.ts';

/** A history lists this many of the first and of the last lines of each file. */
const LINES_AT_ENDS = 10;
const MAX_TEXT_LENGTH = 200;

/** Adds the lines of all text logs and notes that name a session, and are no step of its life. Rejects with the signal's reason. */
export async function withOtherLines(
  answer: SessionAnswer,
  snapshot: Snapshot,
  signal?: AbortSignal,
): Promise<SessionAnswer> {
  const id = BigInt(answer.id);
  if (id === 0n) return answer;
  const target = searchTargetOfSession(id);
  const { copies } = (await snapshot.ensemble(signal)).roster;
  const logs = distinctLogs([...(await snapshot.datedLogs()), ...(await snapshot.dateOtherLogs())], copies);
  const life = answer.logs?.life ?? [];
  const stepLines = new Set(life.map(({ uri, line }) => `${uri}:${line}`));
  const known: Location[] = [];
  const dated: SessionLine[] = [];
  let omitted = 0;
  for (const datedLog of logs) {
    const { uri } = datedLog.log;
    const found = await findReferences(logsToSearch([datedLog.log]), target, undefined, { signal });
    for (const location of found) known.push(location);
    const all = [...new Set(found.map(({ range }) => range.start.line))];
    const lines = all.filter((line) => !stepLines.has(`${uri}:${line}`));
    omitted += lines.splice(LINES_AT_ENDS, Math.max(0, lines.length - 2 * LINES_AT_ENDS)).length;
    const read = await mapConcurrently(lines, 1, (line) => readLine(datedLog, line));
    dated.push(...read.filter((line) => line !== undefined));
  }
  const inNotes = await referencesInNotes(snapshot, target, known, { signal });
  const noted = new Map(
    inNotes.map(({ location: { uri, range }, text }) => [
      `${uri}:${range.start.line}`,
      { uri, line: range.start.line, text: shortened(text) },
    ]),
  );
  const notedLines = [...noted.values()];
  omitted += notedLines.splice(2 * LINES_AT_ENDS).length;
  const otherLines = [...dated, ...notedLines];
  return {
    ...answer,
    ...(otherLines.length > 0 && { otherLines }),
    ...(omitted > 0 && { omittedLines: omitted }),
  };
}

const shortened = (text: string): string => truncated(withoutColourCodes(text).trim(), MAX_TEXT_LENGTH);

/**
 * Reads a line, without its header if it has one. Undefined for a server's line about a step, which the session's
 * life already counts. Rejects with an I/O error.
 */
async function readLine({ log, clock }: DatedLog, line: number): Promise<SessionLine | undefined> {
  const [written = ''] = await readLines(log, line, line);
  if (log.dialect.catalogue && log.dialect.sessions?.parseLine(written)?.step) return undefined;
  const record = await recordOnLine(log, line);
  const hasDates = log.dialect.timeBase === 'local' || log.dialect.timeBase === 'utc';
  const isDated = hasDates && record !== undefined && Number.isFinite(record.stamp);
  const hit = isDated ? hitOf(record, clock, instant(0)) : undefined;
  const text = hit?.line === line ? hit.text : written;
  return { uri: log.uri, line, text: shortened(text), ...(hit && { instant: hit.instant }) };
}

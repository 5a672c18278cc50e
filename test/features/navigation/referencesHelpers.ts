import assert from 'node:assert/strict';
import { isLog, type LogFile } from '../../../server/src/files/logFile.ts';
import { LogReader } from '../../../server/src/files/logReader.ts';
import { openLogFile } from '../../../server/src/files/openLogFile.ts';
import type { findReferences } from '../../../server/src/search/references.ts';
import { type SearchTarget, searchTargetOf, mentionsOn } from '../../../server/src/search/searchTarget.ts';
import { bundle } from '../../support/bundles.ts';

/** A log reader that uses worker threads, as the language server does. */
export const threadedReader = new LogReader(bundle('indexer.js'));

export async function openLog(uri: string, reader = threadedReader): Promise<LogFile> {
  const log = await openLogFile(uri, reader);
  return isLog(log) ? log : assert.fail(log.reason);
}

export const sessionTarget = (id: bigint): SearchTarget =>
  searchTargetOf({ kind: 'session', id, start: 0, end: 0 }) ?? assert.fail();
export const zxidTarget = (zxid: bigint): SearchTarget =>
  searchTargetOf({ kind: 'zxid', zxid, start: 0, end: 0 }) ?? assert.fail();

export const ranges = (found: Awaited<ReturnType<typeof findReferences>>): string[] =>
  found.map(({ range: { start, end } }) => `${start.line}:${start.character}-${end.character}`);

/** The reference implementation: searches every line for every notation of the id. */
export function plainSearch(lines: readonly string[], log: LogFile, target: SearchTarget): string[] {
  return lines.flatMap((line, number) => {
    const columns = target.spellings.flatMap((form) => {
      const found: number[] = [];
      for (let at = line.indexOf(form); at >= 0; at = line.indexOf(form, at + 1)) found.push(at);
      return found;
    });
    if (columns.length === 0) return [];
    return mentionsOn(line, log.dialect, target, columns).map(
      ({ start, end }) => `${number}:${start}-${end}`,
    );
  });
}

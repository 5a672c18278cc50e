import type { LogRecord } from '../log/record.ts';
import { eachRecord } from '../reading/records/eachRecord.ts';
import type { LogFile } from './logFile.ts';

/**
 * Yields all records in a stream of a log's text, like {@link eachRecord}. If the text was decoded from a
 * binary file, the lines of one binary record, such as a tcpmon sample of one socket, are merged into one
 * record. The stream must begin with a whole record, at the 0-based line `firstLine`.
 */
export async function* eachRecordOfLog(
  chunks: AsyncIterable<Uint8Array>,
  log: Pick<LogFile, 'dialect' | 'decoded'>,
  signal?: AbortSignal,
  firstLine = 0,
): AsyncGenerator<LogRecord[]> {
  const batches = eachRecord(chunks, log.dialect, signal, firstLine);
  const joiner = log.decoded?.recordJoiner?.();
  if (!joiner) {
    yield* batches;
    return;
  }
  for await (const batch of batches) yield joiner.add(batch);
  yield joiner.end();
}

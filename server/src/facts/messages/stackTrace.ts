import { blockAt } from '../../files/blockCache.ts';
import { cached } from '../../log/cached.ts';
import { sectionOf } from '../../reading/records/block.ts';
import { blockOfLine } from '../../reading/records/recordAt.ts';
import type { Message } from './messages.ts';

/** Reads the stack trace below a message. Empty if there is none, or if the log cannot be read. */
export const stackTraceOf = cached((message: Message): Promise<string> =>
  readLinesBelow(message).catch(() => ''),
);

async function readLinesBelow({ server, uri, line }: Message): Promise<string> {
  const log = server.logs.find((datedLog) => datedLog.log.uri === uri)?.log;
  if (!log) return '';
  const timeIndex = await log.timeIndex();
  const { bytes, offset, firstLine, headerLines } = (await blockAt(log, blockOfLine(timeIndex, line))).block;
  const headerLine = line - firstLine;
  const nextHeaderLine = headerLines.find((other) => other > headerLine);
  return sectionOf(bytes, offset, firstLine)
    .lines.slice(headerLine + 1, nextHeaderLine)
    .join('\n');
}

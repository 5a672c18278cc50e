import { withoutBlankLines } from '../formats/detect.ts';
import { indexSource } from '../passes/indexLog.ts';
import type { LogFile } from './logFile.ts';
import { runOnce } from './runOnce.ts';
import { withOthersBlank } from './serversInFile.ts';

/** Reduces a log to the byte ranges that it adds to another. Line numbers and offsets stay those of its file. */
export function remainderOf(whole: LogFile, bounds: readonly number[]): LogFile {
  // Threads and their caches would read all lines of the file.
  const { search: _search, inThread: _inThread, batched: _batched, compressed: _compressed, ...log } = whole;
  const isOnePiece = bounds.length === 2;
  // A dialect that converts stamps counts every line.
  const { dialect } =
    isOnePiece || log.dialect.restamp || log.dating
      ? log
      : withoutBlankLines('remainder', { ...log.recognition, dialect: log.dialect }).recognition;
  const read: LogFile['read'] = (use) => whole.read((source) => use(withOthersBlank(source, { bounds })));
  const timeIndex = runOnce((control) => read((source) => indexSource(source, dialect, control)));
  const size = bounds.at(-1) ?? 0;
  return {
    ...log,
    dialect,
    read,
    size,
    timeIndex,
    whole,
    fingerprint: `${log.fingerprint} ${bounds.length} ${bounds[0]} ${size}`,
    timeIndexIfBuilt: timeIndex.done,
    hasBlankedLines: true,
  };
}

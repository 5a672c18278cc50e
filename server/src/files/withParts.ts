import type { LogFile } from './logFile.ts';
import { readOnce } from './passResults.ts';
import { runOnce } from './runOnce.ts';

/** Gives a file the logs that share it. Those with prefixes are indexed together. */
export function withParts(log: LogFile, parts: readonly LogFile[] = []): LogFile {
  if (parts.length === 0) return log;
  const withSharedIndex = (part: LogFile): LogFile => {
    if (!part.dialect.prefix || part.hasBlankedLines) return part;
    const timeIndex = runOnce(
      async (control) =>
        (await readOnce(file, 'indexOfParts', control)).get(part.dialect.name) ?? part.timeIndex(control),
    );
    return { ...part, timeIndex, ...(part.timeIndexIfBuilt && { timeIndexIfBuilt: timeIndex.done }) };
  };
  const file: LogFile = {
    ...log,
    parts: parts.map((part) => ({ ...withSharedIndex(part), sharedFile: () => file })),
  };
  return file;
}

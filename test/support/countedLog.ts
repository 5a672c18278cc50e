import type { LogFile } from '../../server/src/files/logFile.ts';

/** Wraps a log to count the bytes that are read from it on this thread. */
export function countedLog(log: LogFile): { readonly log: LogFile; readonly read: () => number } {
  let read = 0;
  const counted: LogFile = {
    ...log,
    read: (use) =>
      log.read((source) =>
        use({
          size: source.size,
          read: async (into, position) => {
            const count = await source.read(into, position);
            read += count;
            return count;
          },
        }),
      ),
  };
  return { log: counted, read: () => read };
}

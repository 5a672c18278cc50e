import { existsSync, readFileSync } from 'node:fs';

const COUNTERS = '/proc/self/io';

// A new thread would also read its compiled code.
delete process.env['NODE_COMPILE_CACHE'];

/** The reason to skip tests that count bytes, or false if they can run. */
export const cannotCountBytes = existsSync(COUNTERS)
  ? false
  : 'this system does not count the bytes that a process reads';

/** Counts the bytes that this process and its threads read from files and pipes while `work` runs. */
export async function bytesRead(work: () => Promise<unknown>): Promise<number> {
  const before = readSoFar();
  await work();
  return readSoFar() - before;
}

const readSoFar = (): number => Number(/^rchar: (\d+)/m.exec(readFileSync(COUNTERS, 'latin1'))?.[1]);

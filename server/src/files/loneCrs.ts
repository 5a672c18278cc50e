import { CR } from '../log/ascii.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import type { LogFile } from './logFile.ts';

/** Whether a text has a carriage return without a line feed. */
export const hasLoneCr = (text: string): boolean => /\r(?!\n)/.test(text);

/** Lists the 0-based line of each lone carriage return in a log. Reads all of it at once. Rejects with an I/O error. */
export async function findLoneCrs(log: LogFile): Promise<number[]> {
  const bytes = await log.read((source) => bytesAt(source, 0, source.size));
  const text = bytes.includes(CR) ? bytes.toString('latin1') : '';
  if (!hasLoneCr(text)) return [];
  return text.split(/\r?\n/).flatMap((line, index) => [...line.matchAll(/\r/g)].map(() => index));
}

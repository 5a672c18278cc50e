import { whyTooLargeToExtract } from '../archives/archivedLog.ts';
import type { LogFile } from '../logFile.ts';

export const isCapture = ({ decoded }: LogFile): boolean => decoded?.packets !== undefined;

/**
 * Finds the compressed captures among some logs, if they are too large to decompress all of them. Only a question
 * about their time decompresses one.
 */
export function largeCapturesAmong(logs: readonly LogFile[]): ReadonlySet<LogFile> {
  const compressed = logs.filter((log) => isCapture(log) && log.compressed?.isUnpacked() === false);
  return new Set(whyTooLargeToExtract(compressed) ? compressed : []);
}

export function withoutLargeCaptures(logs: readonly LogFile[]): LogFile[] {
  const large = largeCapturesAmong(logs);
  return logs.filter((log) => !large.has(log));
}

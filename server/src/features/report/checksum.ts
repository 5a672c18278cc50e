// A report ends with a checksum of its other bytes. That proves that it is our output, and that nobody edited it.
import { createHash } from 'node:crypto';

/** The text before and after the checksum. Markdown has the comments of HTML. */
const FRAMES = {
  markup: { before: '\n<!-- Log Lens report, checksum sha256:', after: ' -->\n' },
  json: { before: ',\n  "checksum": "sha256:', after: '"\n}\n' },
} as const;

export type ReportSyntax = keyof typeof FRAMES;

const DIGITS = 64;

const checksumOf = (before: string | Uint8Array, after: string | Uint8Array): string =>
  createHash('sha256').update(before).update(after).digest('hex');

/** Adds the checksum to a report: as its last line, or in JSON as its last field. */
export function withChecksum(report: string, syntax: ReportSyntax): string {
  const { before, after } = FRAMES[syntax];
  const body = syntax === 'json' ? report.slice(0, report.lastIndexOf('}')).trimEnd() : report;
  return body + before + checksumOf(body + before, after) + after;
}

/** Whether a file is exactly what {@link withChecksum} returned. */
export const isUnchangedReport = (file: Buffer): boolean =>
  Object.values(FRAMES).some(({ after }) => {
    const end = file.length - after.length;
    const start = end - DIGITS;
    if (start < 0) return false;
    return file.toString('latin1', start, end) === checksumOf(file.subarray(0, start), file.subarray(end));
  });

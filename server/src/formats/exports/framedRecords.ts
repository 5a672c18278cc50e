// Some programs put a frame around each record in JSON. Without it, their files are plain JSON lines.
import type { FileHead } from '../../log/format.ts';

/** The start of the frame in journalctl's `json-sse` and `json-seq`, and in Fluent Bit's file: `tag: [time, `. */
// eslint-disable-next-line no-control-regex
const FRAME_START = /^(?:data: |\x1e|(\S{1,250}): \[(\d{10}\.\d{1,9}), )(?=\{")/;

export const hasFrames = ({ lines: [first = ''] }: FileHead): boolean => FRAME_START.test(first);

/** Removes the frame from a line. Fluent Bit's time and tag become fields, which count if the record has none. */
export function withoutFrame(line: string): string {
  const [start, tag, seconds = ''] = FRAME_START.exec(line) ?? [];
  if (start === undefined) return line;
  // The readers of a journal expect microseconds.
  const time = seconds.padEnd(17, '0').slice(0, 17);
  const fields = line.slice(start.length, line.lastIndexOf('}'));
  return tag === undefined
    ? `${fields}}`
    : `${fields},"time":"${time}","instance_id":${JSON.stringify(tag)}}`;
}

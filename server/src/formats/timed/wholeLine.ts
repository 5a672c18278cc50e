import { findDate } from './findDate.ts';
import { readTimedLine } from './timedLine.ts';

/** Removes the program from the prefix of a converted export: `mq-1//kafka | ` becomes `mq-1 | `. */
export const withoutExportedProgram = (line: string): string =>
  line.replace(/^([^\s|/]{1,250})\/\/\S{1,250} \| /, '$1 | ');

/** Reads the message of a line without unwrapping it, so that it has the collector's prefix. */
export function messageOfWholeLine(line: string): string {
  const { start = 0, text = '' } = findDate(line) ?? {};
  return readTimedLine(line, start, start + text.length).message;
}

import { type Columns, type CompactSpan, findColumns, keepOnly, TIME_OF_DAY } from '../../log/compact.ts';
import { colouredPart } from '../colourRules.ts';

/** The decorators of unified logging, or the date and uptime of JDK 8. */
const PREFIX =
  /^(?:\[\d[\w.,:+-]* *\](?:\[[\w.,:+-]+ *\])* |(?:[\d-]{10}T[\d:.,]{12}[+-]\d{4}: |\d{1,12}[.,]\d{3}: ){1,2})/;
const UPTIME = /\d{1,20}(?:[.,]\d{3})?(?:[mn]?s)?/;
const LEVEL = /\b(?:warning|error)\b/;
/** The name and cause of a JDK 8 pause. The sizes of all generations follow, and then its duration. */
const PAUSE = /^(?:#\d+: )?\[(?:Full )?GC(?: [a-z]+)?(?: \((?:[^()]|\(\)){1,80}\))*/;
const FAILURE = /\((?:promotion failed|concurrent mode \w{1,12}|to-space \w{1,12})\)/;
const DURATION = /(?<=, )\d{1,12}[.,]\d{1,9} secs\](?= *(?:\[Times|$))/;
const CPU_TIMES = /^ *\[Times: [^\]]*\]/;

/** Reduces a GC line to its time and message, and a JDK 8 pause to its cause and duration. */
export function compactGcLine(fullLine: string): CompactSpan[] {
  const line = colouredPart(fullLine);
  const prefix = findColumns(line, PREFIX, { start: 0, end: line.length });
  if (!prefix) return [];
  const time = findColumns(line, TIME_OF_DAY, prefix) ?? findColumns(line, UPTIME, prefix);
  const message = messageParts(line, { start: prefix.end, end: line.length });
  const spans = keepOnly(
    line,
    [time, findColumns(line, LEVEL, prefix), ...message].filter((part) => part !== undefined),
  );
  const end = message.at(-1)?.end ?? line.length;
  const cpuTimes = findColumns(line, CPU_TIMES, { start: end, end: line.length });
  return cpuTimes ? [...spans, cpuTimes] : spans;
}

function messageParts(line: string, message: Columns): (Columns | undefined)[] {
  const pause = findColumns(line, PAUSE, message);
  const duration = pause && findColumns(line, DURATION, { start: pause.end, end: message.end });
  if (!duration) return [message];
  return [pause, findColumns(line, FAILURE, { start: pause.end, end: duration.start }), duration];
}

import type { Dialect, FileHead } from '../../log/format.ts';
import { addTo } from '../../log/lists.ts';
import {
  detect,
  detectAny,
  detectGenericLog,
  identifyingTexts,
  partsIn,
  type Recognised,
} from '../detect.ts';
import type { CleanLine } from './cleanLine.ts';

/** The records of an excerpt that have one layout. */
export interface LinesOfLayout {
  readonly recognition: Recognised;
  readonly lines: readonly CleanLine[];
}

/** Sorts the records of an excerpt by their layout. People paste lines from several logs one after another. */
export function splitByLayout(lines: readonly CleanLine[]): LinesOfLayout[] {
  const readers = recognitionsOf(lines.map(({ text }) => text)).map((recognition) => ({
    recognition,
    isHeader: createHeaderTest(recognition.dialect),
  }));
  const byLayout = new Map<Recognised, CleanLine[]>();
  let current: Recognised | undefined;
  for (const line of lines) {
    current = readers.filter(({ isHeader }) => isHeader(line.text))[0]?.recognition ?? current;
    if (current) addTo(byLayout, current, line);
  }
  return [...byLayout].map(([recognition, own]) => ({ recognition, lines: own }));
}

const encoder = new TextEncoder();

/** Creates a predicate for lines that start a record. It must be called on lines in order. */
export function createHeaderTest(dialect: Dialect): (line: string) => boolean {
  const finder = dialect.headerFinder();
  return (line) => {
    const bytes = encoder.encode(line);
    return !Number.isNaN(finder.stampAt(bytes, 0, bytes.length));
  };
}

/** A time of day, the uptime of a JVM, or a measurement of tcpmon. */
const MAY_BEGIN_RECORD = /\d:\d\d:\d\d|^\[?\d+[.,]\d{3}(?::|s\])|^(?:tcp|nic|net),/;
const MAX_FORMATS = 4;
const MAX_STRAY_LINES = 10;
const MAX_EXAMINED_LINES = 200;

/** Detects the formats of an excerpt's lines. People paste lines from several logs one after another. */
function recognitionsOf(lines: readonly string[]): Recognised[] {
  const recognitions: Recognised[] = [];
  let rest = lines.slice(
    Math.max(
      0,
      lines.findIndex((line) => MAY_BEGIN_RECORD.test(line)),
    ),
  );
  for (let round = 0; round < MAX_FORMATS && rest.some((line) => MAY_BEGIN_RECORD.test(line)); round++) {
    const added = recognise(rest.slice(0, MAX_EXAMINED_LINES));
    if (added.length === 0) break;
    recognitions.push(...added);
    const tests = added.map(({ dialect }) => createHeaderTest(dialect));
    rest = rest.filter(
      (line) => !tests.map((isHeader) => isHeader(line)).includes(true) && MAY_BEGIN_RECORD.test(line),
    );
  }
  return recognitions;
}

function recognise(lines: readonly string[]): Recognised[] {
  const marks = identifyingTexts();
  const marked = lines.filter((line) => marks.some((mark) => line.includes(mark)));
  const head: FileHead = { name: '', lines };
  const detected = detect(head);
  const parts = detected ? partsIn(head, detected).map(({ recognition }) => recognition) : [];
  if (parts.length > 0) return parts;
  const single =
    detected ??
    (marked.length > 0 ? detect({ name: '', lines: marked }) : undefined) ??
    detectGenericLog(head) ??
    // A line or two are too few to show a layout.
    (lines.length <= MAX_STRAY_LINES ? detectAny({ ...head, isWhole: true }) : undefined);
  return single && single.undated === undefined ? [single] : [];
}

import { endpointsIn } from '../../log/endpoint.ts';
import type { Explanation, Token } from '../../log/token.ts';
import { type ClassifiedMessage, classifyNextLine, outerClass } from './classify.ts';
import { exceptionOn, linesAfter } from './exceptions.ts';
import { explainAudit, explainClass, explainLevel, explainMessage, explainMyid } from './explain.ts';
import {
  type Header,
  levelOf,
  NO_CLASS,
  countLeadingNuls,
  parseHeaderLeniently,
  STAMP_COLUMNS,
  stampOf,
} from './header.ts';
import { withFields } from './headerCache.ts';
import { classifyLine, idsInMessage, shiftTokens } from './ids.ts';
import { fieldsOf } from './records.ts';
import { explainThread } from './threadNames.ts';
import { valuesIn } from './values.ts';
import { explainAddress } from './words/addresses.ts';
import { wordsIn } from './words/index.ts';

/**
 * Finds the tokens on a line of a record:
 * ```
 * 2023-10-24 10:32:31,666 [myid:] - INFO  [SessionTracker:ZooKeeperServer@355] - Expiring session 0x2001776d0d90000, …
 * ^ stamp                                  ^ thread       ^ class               ^ message        ^ session         ^ message
 * ```
 */
export function tokensOf(lines: readonly string[], index: number): Token[] {
  const rawLine = lines[index] ?? '';
  const nuls = countLeadingNuls(rawLine);
  const line = rawLine.slice(nuls);
  const header = parseHeaderLeniently(line);
  if (!header) return continuationTokens(lines, index);
  const tokens: Token[] = [
    { kind: 'timestamp', start: 0, end: STAMP_COLUMNS, stamp: stampOf(line) },
    ...myidAndLevelTokens(line),
    ...threadAndClassTokens(line, header),
    ...messageTokens(line, header, lines),
  ];
  return shiftTokens(tokens, nuls);
}

const BEFORE_THREAD = /^.{23}(?: (\[myid:([^\]]*)\]))? - ([A-Z]+)/d;

/** Finds the tokens before the thread: `[myid:…]` and the level. */
function myidAndLevelTokens(line: string): Token[] {
  const match = BEFORE_THREAD.exec(line);
  if (!match) return [];
  const [, bracket, myid = '', level = ''] = match;
  const [start = 0, end = 0] = match.indices?.[1] ?? [];
  const [levelStart = 0, levelEnd = 0] = match.indices?.[3] ?? [];
  return [
    ...(bracket === undefined ? [] : [fact(start, end, explainMyid(myid))]),
    fact(levelStart, levelEnd, explainLevel(levelOf(level))),
  ];
}

/** Finds the thread and the class, in brackets before the message. */
function threadAndClassTokens(line: string, { thread, className, sourceLine }: Header): Token[] {
  if (className === '') return [];
  const start = line.indexOf(`[${thread}:${className}@`) + 1;
  if (start === 0) return [];
  const classStart = start + thread.length + 1;
  return [
    ...shiftTokens(threadTokens(thread, className), start),
    ...(className === NO_CLASS
      ? []
      : [fact(classStart, line.indexOf(']', classStart), explainClass(className, sourceLine))]),
  ];
}

/** Explains a thread, and the addresses in its name. */
function threadTokens(thread: string, className: string): Token[] {
  const meaning = explainThread(thread);
  const endpoints = endpointsIn(thread).flatMap(({ start, end, endpoint }): Token[] => {
    const explanation =
      meaning ?? explainAddress(thread.slice(start, end), { className: outerClass(className) });
    return explanation ? [{ kind: 'endpoint', endpoint, start, end, explanation }] : [];
  });
  return meaning ? fillGapsWithExplanation(endpoints, thread, 0, meaning) : endpoints;
}

/** Finds the ids in a message, and explains the words between them if the catalogue knows the message. */
function messageTokens(line: string, header: Header, lines: readonly string[]): Token[] {
  const from = header.messageStart;
  const text = line.slice(from);
  const classified = classifyLine(line, header);
  const ids = idsInMessage(text, classified);
  const context = { className: outerClass(header.className) };
  const isTruncated = header.className === '';
  const tokens = shiftTokens(isTruncated ? ids : wordsIn(text, ids, context, !classified), from);
  return classified
    ? fillGapsWithExplanation(tokens, line, from, explanationOf(classified, line, header, lines))
    : tokens;
}

/** Explains the message of a header line; `lines` are those of its record. */
function explanationOf(
  classified: ClassifiedMessage,
  line: string,
  header: Header,
  lines: readonly string[],
): Explanation {
  const fields = fieldsOf(withFields(header), line.slice(header.messageStart).trimEnd(), lines, classified);
  return classified.row.kind === 'audit'
    ? explainAudit(fields)
    : explainMessage(classified, fields, stampOf(line), lines);
}

/** Fills the gaps between tokens with `fact` tokens, so that hovering there shows `explanation`. */
export function fillGapsWithExplanation(
  tokens: readonly Token[],
  line: string,
  from: number,
  explanation: Explanation,
): Token[] {
  const filled: Token[] = [];
  let at = from;
  for (const token of [...tokens, undefined]) {
    const gap = line.slice(at, token?.start ?? line.length);
    const words = gap.replace(/^[\s,;:.)]+/, '').trimEnd();
    const start = at + gap.indexOf(words);
    if (/[\p{L}\p{N}*]/u.test(words)) filled.push(fact(start, start + words.length, explanation));
    if (token) {
      filled.push(token);
      at = token.end;
    }
  }
  return filled;
}

/** Stack frames, which name source locations rather than values. */
const FRAME = /^\s*(?:at [\w$.<>/@-]+\(|\.\.\. \d+ )/;

/**
 * Finds the tokens on a continuation line: ids, known words, the rest of the message and exceptions. The
 * explanation of an exception depends on the class that logged the record.
 */
function continuationTokens(lines: readonly string[], index: number): Token[] {
  const line = lines[index] ?? '';
  const first = lines[0] ?? '';
  const headerLine = first.slice(countLeadingNuls(first));
  const header = parseHeaderLeniently(headerLine);
  const classified = header && classifyLine(headerLine, header);
  const words = continuationWords(line, header?.className ?? '', linesAfter(lines, index));
  if (!header || !classified || !classifyNextLine(classified.row, line) || exceptionOn(line, ''))
    return words;
  return fillGapsWithExplanation(words, line, 0, explanationOf(classified, headerLine, header, lines));
}

const EXCEPTION_CLASS = /^(?:Caused by: |Suppressed: )?[\w.$]{0,200}(?:Exception|Error)$/;

function continuationWords(line: string, className: string, following: readonly string[]): Token[] {
  const values = valuesIn(line);
  if (FRAME.test(line)) return values;
  const exception = exceptionOn(line, className, following);
  const reserved = exception
    ? [
        fact(exception.start, exception.end, exception.explanation),
        ...values.filter((value) => value.start >= exception.end),
      ]
    : values;
  const words = wordsIn(line, reserved, { className: outerClass(className) }, true);
  // The message of an exception is explained like its class.
  const [first] = words;
  const isException = first?.kind === 'fact' && EXCEPTION_CLASS.test(line.slice(0, first.end));
  return isException ? fillGapsWithExplanation(words, line, first.start, first.explanation) : words;
}

const fact = (start: number, end: number, explanation: Explanation): Token => ({
  kind: 'fact',
  start,
  end,
  explanation,
});

import { t } from '#translate';
import { truncated } from '../../protocol/truncated.ts';
import {
  type ExceptionTexts,
  exceptionTexts,
  readException,
} from '../../zookeeper/exceptions/readException.ts';
import { withEnglishErrors } from '../../zookeeper/exceptions/systemErrors.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Explanation } from '../../log/token.ts';
import { outerClass } from './classify.ts';

const EXCEPTION = /^(Caused by: |Suppressed: )?((?:\w+[.$])*\w*(?:Exception|Error|Throwable))\b/;
/** Matches the top-level exception of a record, but no `Caused by` or `Suppressed` line, and no key such as `haltOnError`. */
const TOP_EXCEPTION = /^(?![a-z]\w{0,200}(?![\w$.]))(?:[\w$]+\.)*[\w$]*(?:Exception|Error|Throwable)\b/;
const MAX_EXCEPTION_LENGTH = 400;

const topExceptionIndex = (lines: readonly string[]): number =>
  lines.findIndex((line, index) => index > 0 && TOP_EXCEPTION.test(line));

/** Returns the exception line (class and message) among a record's continuation lines. */
export function exceptionIn(lines: readonly string[]): string | undefined {
  const exceptionLine = lines[topExceptionIndex(lines)]?.trimEnd();
  return exceptionLine && truncated(exceptionLine, MAX_EXCEPTION_LENGTH);
}

const EXCEPTION_IN_MESSAGE = /\bjavax?\.[\w.$]{1,200}(?:Exception|Error)\b.{0,400}/;

/**
 * Returns a record's exception for matching, with system errors in English. Some layouts print it after the
 * message, on the same line. '' if there is none.
 */
export const exceptionOf = ({ fields, message }: Pick<LogRecord, 'fields' | 'message'>): string =>
  withEnglishErrors(String(fields['exception'] ?? EXCEPTION_IN_MESSAGE.exec(message)?.[0] ?? ''));

const CAUSED_BY = 'Caused by: ';

/**
 * Returns a record's `Caused by` lines, without that prefix. Those of suppressed exceptions are indented, and
 * are skipped.
 */
export const causesIn = (lines: readonly string[]): string[] =>
  lines.flatMap((line) =>
    line.startsWith(CAUSED_BY) ? line.slice(CAUSED_BY.length, MAX_EXCEPTION_LENGTH).trimEnd() : [],
  );

const MAX_FRAMES = 40;

/** Returns the stack frames of the exception at `index`, without its causes. */
export function linesAfter(lines: readonly string[], index: number): readonly string[] {
  const following = lines.slice(index + 1, index + 1 + MAX_FRAMES);
  const end = following.findIndex((line) => EXCEPTION.test(line));
  return end < 0 ? following : following.slice(0, end);
}

/** Finds and explains the exception that a line begins with. `following` are its stack frames. */
export function exceptionOn(
  line: string,
  className: string,
  following: readonly string[] = [],
): { start: number; end: number; explanation: Explanation } | undefined {
  const [, before = '', name] = EXCEPTION.exec(line) ?? [];
  if (name === undefined) return undefined;
  const explanation = explainException([line.slice(before.length), ...following], className);
  return explanation && { start: before.length, end: before.length + name.length, explanation };
}

const joined = ({ meaning = '', check }: ExceptionTexts): string =>
  check ? t('{0} {1}', meaning, check) : meaning;

/** Explains the exception in some lines, which `className` logged. Undefined if it is unknown. */
export function explainException(lines: readonly string[], className: string): Explanation | undefined {
  const exception = readException(lines, outerClass(className));
  if (!exception?.failure) return undefined;
  const { actor, failure } = exception;
  const texts = exceptionTexts(exception, actor);
  return {
    title: texts.title,
    rows:
      actor && actor !== 'client' && failure[actor]
        ? [
            [t('Meaning'), t(failure.meaning)],
            [t('On this server'), joined(texts)],
          ]
        : [[t('Meaning'), joined(texts)]],
  };
}

/** Explains a record's exception briefly. Undefined if it is unknown. */
export function meaningOfException(lines: readonly string[], className: string): string | undefined {
  const failure = readException(lines.slice(1), outerClass(className))?.failure;
  return failure && t(failure.meaning);
}

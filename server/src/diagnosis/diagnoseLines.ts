import { t } from '#translate';
import { sendSrvrFromClient } from '../advice/clients.ts';
import { sentences } from '../advice/step.ts';
import { whyHarmless } from '../facts/messages/harmless.ts';
import type { LooseRecord, TextLine } from '../log/looseRecord.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { type ErrorCode, errorCodeOf } from '../zookeeper/exceptions/errorCodes.ts';
import {
  errorNamedIn,
  mentionsZooKeeper,
  socketFailureIn,
  statesMissingZnode,
} from '../zookeeper/exceptions/namedErrors.ts';
import {
  type ExceptionReading,
  exceptionTexts,
  readException,
} from '../zookeeper/exceptions/readException.ts';
import { programAmong, programsIn, reactionOf } from '../zookeeper/programs/index.ts';
import { serverSentence } from './errorRule.ts';
import type { Diagnosed, ProblemFinding } from './rule.ts';
import { clientNoAuth } from './rules/clientLog/noAuth.ts';
import { clientNoConnection } from './rules/clientLog/noConnection.ts';
import { clientRequestFailed } from './rules/clientLog/requestFailed.ts';
import { EXCEPTION_RULES } from './rules/exceptions/index.ts';
import { failedPhrase, searchForError, searchForException } from './rules/exceptions/texts.ts';
import { sessionAuth } from './rules/sessions/auth.ts';

// Reads single records of any program, by the tables of failures, error codes and programs.

/** What one record shows. The lowest `rank` says most. */
export interface LineFinding extends Diagnosed<Pick<ProblemFinding, 'label' | 'sentences' | 'fix'>> {
  /** Equal for the records that show the same: a failure or an error code. */
  readonly topic: unknown;
  readonly record: LooseRecord;
  readonly quote: TextLine;
  readonly rank: number;
  /** Set if the servers' logs of that time may show the cause. */
  readonly needsServerLogs?: true;
}

/** The error codes that report the state of a connection, and not the result of one request. */
const STATES = ['AuthFailed', 'SessionExpired', 'ConnectionLoss'];
/** What a record can show, from what says most to what says least. */
const RANKING = ['cause', 'request', ...STATES, 'symptom'];
/** A frame of a stack trace: `at org.apache.…(`, Python's `File "…"`, or a numbered one such as `3. `. */
const FRAME = /\bat [\w$@/.<>-]{3,300} ?\(|^\s*(?:File "|\d{1,3}[.#] )/;
/** A znode's path, as in `NoNode for /app/lock` or `zk1:2181/app`. */
const PATH = /(?<=[\s='"([]|:2181)\/[A-Za-z_](?:[\w./:@-]{0,300}\w)?/;
const MAX_NOTES = 3;

const isWarning = ({ level }: LooseRecord): boolean => level === 'WARN' || level === 'ERROR';
const isAboutZooKeeper = ({ lines, code }: LooseRecord): boolean =>
  code !== undefined || lines.some(({ text }) => mentionsZooKeeper(text));

/** Returns the message and the lines below it. */
const linesOf = ({ line, message, lines }: LooseRecord): TextLine[] => [
  { line, text: message },
  ...lines.slice(1),
];
/** Returns them without the frames of stack traces. */
const messagesOf = (record: LooseRecord): TextLine[] =>
  linesOf(record).filter(({ text }, at) => at === 0 || !FRAME.test(text));
const exceptionOf = (record: LooseRecord): ExceptionReading | undefined =>
  readException(linesOf(record).map(({ text }) => text));

const harmlessReason = ({ known, message, lines }: LooseRecord): string | undefined =>
  whyHarmless({ ...(known && { kind: known.kind }), message, fields: { exception: lines[1]?.text ?? '' } });

/** A client without a JAAS section reports AuthFailed, and connects all the same. That has its own note. */
const withoutHarmlessAuth = (records: readonly LooseRecord[], document: string): readonly LooseRecord[] =>
  document.includes('without SASL authentication')
    ? records.filter(({ message }) => errorNamedIn(message)?.name !== 'AuthFailed')
    : records;

/** Diagnoses each record that names ZooKeeper. The findings that say most come first. */
export const diagnoseLines = (records: readonly LooseRecord[], document: string): LineFinding[] =>
  withoutHarmlessAuth(records, document)
    .filter((record) => isAboutZooKeeper(record) && harmlessReason(record) === undefined)
    .flatMap((record) => diagnoseRecord(record) ?? [])
    .sort((a, b) => a.rank - b.rank);

/** Reads a record by its exception if that names a cause, then by its error code, and last as a symptom. */
function diagnoseRecord(record: LooseRecord): LineFinding | undefined {
  const isFailure = isWarning(record);
  if (!isFailure && record.level !== 'INFO') return undefined;
  const exception = isFailure ? exceptionOf(record) : undefined;
  if (exception?.failure?.category) return describeException(exception, record);
  const byCode = diagnoseErrorCode(record);
  if (byCode) return byCode;
  if (!exception?.actor) return undefined;
  // A harmless or routine exception is a finding only if there is something to check.
  if (exception.failure?.severity && !exception.failure.check) return undefined;
  return describeException(exception, record);
}

/** Finds the innermost error code of a record, as in `KeeperErrorCode = NoAuth for /app`. */
function diagnoseErrorCode(record: LooseRecord): LineFinding | undefined {
  for (const quote of messagesOf(record).reverse()) {
    const isMissing = record.level === 'ERROR' && statesMissingZnode(quote.text);
    const name = isMissing ? 'NoNode' : quote.line === record.line && record.code;
    const code = errorNamedIn(quote.text) ?? (name ? errorCodeOf(name) : undefined);
    if (!code) continue;
    const isState = STATES.includes(code.name);
    // Applications expect the errors of single requests, such as `NodeExists`, and then log them at INFO.
    if (!isState && !isWarning(record)) continue;
    const rank = RANKING.indexOf(isState ? code.name : 'request');
    return { ...describeCode(code, quote.text), topic: code, record, quote, rank };
  }
  return undefined;
}

function describeException(exception: ExceptionReading, record: LooseRecord): LineFinding {
  const { actor, failure } = exception;
  const { title, meaning, check } = exceptionTexts(exception, actor ?? 'client');
  const { id, kind } = EXCEPTION_RULES[failure?.category ?? 'unknown'];
  const side = actor === 'client' ? t('the client') : t('the server');
  const who = actor ? side : t('the process');
  return {
    id,
    kind,
    topic: failure ?? exception.text,
    label: title,
    sentences: [serverSentence(who, failedPhrase(exception)), meaning ?? t('This exception is not known.')],
    fix: () => check ?? searchForException(exception),
    record,
    quote: linesOf(record).find(({ text }) => text.includes(exception.text)) ?? {
      line: record.line,
      text: record.message,
    },
    rank: RANKING.indexOf(failure?.category ? 'cause' : 'symptom'),
  };
}

function describeCode(
  { name, meaning, check }: ErrorCode,
  line: string,
): Omit<LineFinding, 'topic' | 'record' | 'quote' | 'rank'> {
  if (name === 'SessionExpired' || name === 'ConnectionLoss') {
    const [label, text] =
      name === 'SessionExpired'
        ? [t('Session expired'), t('The client reported that its session had expired.')]
        : [t('No connection'), t('The client reported that it had no connection to ZooKeeper.')];
    return {
      id: clientNoConnection.id,
      kind: clientNoConnection.kind,
      label,
      sentences: [text, t('These lines do not show why.')],
      fix: () => [name === 'SessionExpired' ? t(check) : sendSrvrFromClient(undefined)],
      needsServerLogs: true,
    };
  }
  const { id, kind } = { AuthFailed: sessionAuth, NoAuth: clientNoAuth }[name] ?? clientRequestFailed;
  const common = { id, kind, fix: () => t(check) };
  if (name === 'AuthFailed')
    return { ...common, label: t('Client authentication failed'), sentences: [t(meaning)] };
  const path = PATH.exec(line)?.[0];
  return {
    ...common,
    label: t('Request failed ({0})', name),
    sentences: [
      name === 'NoNode'
        ? t('The application reported a missing znode.')
        : t('A request failed with {0}.', name),
      path && t('Its error names {0}.', quoteLog(path)),
      t(meaning),
    ],
  };
}

/** Says what a record's message or its `error` line means. Undefined if that is not known. */
function meaningOf(record: LooseRecord, error: string): string | undefined {
  if (record.known) return t(record.known.meaning);
  const failure = isAboutZooKeeper(record)
    ? (socketFailureIn(error) ?? exceptionOf(record)?.failure)
    : undefined;
  // The class of an exception alone, such as `java.io.IOException`, says too little.
  if (!(failure?.check ?? failure?.severity)) return undefined;
  const { meaning, check } = exceptionTexts({ text: error, failure }, 'client');
  return sentences(meaning, check);
}

/** Puts the records that name ZooKeeper first, and then errors before warnings. */
const byRelevance = (a: LooseRecord, b: LooseRecord): number =>
  Number(isAboutZooKeeper(b)) - Number(isAboutZooKeeper(a)) ||
  Number(b.level === 'ERROR') - Number(a.level === 'ERROR');

/**
 * Explains records that show no finding: what a known program did, and what each error means, if that is known.
 * Unless the answer `isLocal`, an unknown line that is no log record is named by its number.
 */
export function explainLines(records: readonly LooseRecord[], document: string, isLocal: boolean): string[] {
  const program = programAmong(programsIn(document));
  const isRelevant = mentionsZooKeeper(document);
  const notes = new Map<string, string>();
  let hasUnknown = false;
  for (const record of withoutHarmlessAuth(records, document).toSorted(byRelevance)) {
    if (notes.size >= MAX_NOTES) break;
    const reaction = reactionOf(program, record.reaction);
    const last = messagesOf(record).at(-1)?.text ?? '';
    // A reaction is explained only if nothing follows it. An exception below it gives the reason.
    if (program && reaction && !reaction.after && last.includes(record.reaction ?? '')) {
      const did = reaction.did(program.name);
      const next = t(
        'These lines do not show whether it lost its connection to ZooKeeper. Add the earlier lines of its log, from the first error on.',
      );
      notes.set(program.name, sentences(did, t('{0}: {1}', t('Without ZooKeeper'), program.onLoss()), next));
    } else if ((isRelevant || record.writer) && isWarning(record)) {
      const meaning = meaningOf(record, last);
      const reason = harmlessReason(record);
      const text = (reason ?? record.known) ? record.message : last;
      const isQuotable = isLocal || record.isQuotable || (reason ?? meaning) !== undefined;
      const quote = isQuotable ? quoteLog(text) : t('Line {0}', record.line + 1);
      hasUnknown ||= !reason && !meaning;
      // Lines that differ only in their numbers share one note.
      notes.set(
        text.replaceAll(/\d+/g, ''),
        reason
          ? t('{0} is harmless. {1}', quote, reason)
          : t('{0}: {1}', quote, meaning ?? t('This message is not known, so it may or may not matter.')),
      );
    }
  }
  return [...notes.values(), ...(hasUnknown ? [searchForError()] : [])];
}

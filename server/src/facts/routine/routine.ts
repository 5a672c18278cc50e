import { isFromOtherProgram } from '../../files/logFile.ts';
import { ROUTINE_KINDS } from '../../formats/zookeeper/catalogue/kinds.ts';
import { hasValueBetween } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { hostActivity } from '../../log/hostActivity.ts';
import { isWarning, type LogRecord, weightOf } from '../../log/record.ts';
import { hostPrefix } from '../../log/syslogHeader.ts';
import { INCIDENT_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { hasOutlyingNumber, isInFlood } from './deviations.ts';
import type { LoggedMessage, LogMessages } from './logMessages.ts';
import { usualMessages } from './tables.ts';

export type RecordTest = (record: LogRecord) => boolean;

/** The commands that monitoring sends. Others, such as `dump`, can load a server. */
const PROBE = /\b(?:ruok|srvr|stat|mntr|isro|conf|envi)(?: command|$)/;
/** Marks a warning in a log without levels, such as a syslog. */
const TROUBLE_WORD = /\b(?:warn|error|fail|fatal|panic|kill|timed out|I\/O timeout|out of memory)/i;
/** The classes of ZooKeeper's client, and of Curator. */
const CLIENT_CLASS = /\b(?:o\w*\.a\w*\.(?:zookeeper|curator|z)\.|ClientCnxn\b|SendThread\b)/;
/** The steps between a client's attempt to connect and its result. */
const CONNECTION_STEP =
  /SASL config status: Will not attempt|Socket connection established\b.{0,300} initiating session/;
/** Marks a command of sudo that was run from a terminal. */
const TERMINAL = / TTY=(?:pts|tty)/;
/** A transaction that takes a znode, or the access to it, away from clients. */
const REMOVAL = /(?:^|^multi |, )(?:delete|setACL) \//;
/** A removal is routine if its like comes more often than this. */
const MAX_RARE_BURSTS = 3;

/** How long before the start of an incident a message counts as near it. Each length is tried. */
const LEADS_MS = [5_000, 20_000, 60_000];
/** A job that runs less often than this is shown whenever an incident follows it. */
const MIN_JOB_INTERVAL_MS = 50_000;
const JOB_LEAD_MS = 20_000;

/**
 * Builds the test for the records of a log that say nothing about trouble. `incidentStarts` gives instants in
 * order, and is called only for another program's log. Rejects with an I/O error.
 */
export async function routineTest(
  dated: DatedLog,
  incidentStarts: () => Promise<readonly number[]>,
): Promise<RecordTest> {
  const { dialect } = dated.log;
  if (!dialect.catalogue && isFromOtherProgram(dated.log)) {
    const isSteady = await steadyTest(dated, await incidentStarts());
    return (record) => {
      const { message } = record;
      // ZooKeeper's own warnings stay visible, also those of its client.
      if (isWarning(record)) return isSteady(record) && !isFromClientLibrary(message);
      if (isSteady(record)) return !isFromTerminal(message);
      return hostActivity(message) === 'bookkeeping' || CONNECTION_STEP.test(message);
    };
  }
  let isRoutine: RecordTest = isOrdinaryEvent;
  if (dialect.catalogue) isRoutine = isRoutineMessage;
  // A long pause is a warning. So is a full GC.
  else if (dialect.hasPauses) isRoutine = ({ message }) => !message.includes('Stall');
  else if (dated.log.recognition.format.id === 'transaction-log') {
    const messages = await usualMessages(dated);
    isRoutine = (record) => isOrdinaryEvent(record) && !isRareRemoval(record, messages);
  }
  return (record) => !isWarning(record) && isRoutine(record);
}

/** Whether a message is a warning, or reads like one in a log without levels. */
export const reportsTrouble = ({ template }: LoggedMessage): boolean =>
  template.level === undefined || hasDefaultPriority(template)
    ? TROUBLE_WORD.test(template.text)
    : isWarning(template);

/** Whether a message has its level only from the journal, which gives "info" to all console output. */
export const hasDefaultPriority = ({ level, text }: LoggedMessage['template']): boolean =>
  level === 'INFO' && hostPrefix(text) !== '' && !/\b(?:info?|notice|log)\b/i.test(text);

const WORK_KINDS = new Set([
  'snapshot-started',
  'purge-task',
  'four-letter-word',
  'reconfiguration-requested',
]);

/** Whether a known message announces heavy work. Rules look at the other known ones. */
export const announcesWork = (kind: string, message: string): boolean =>
  WORK_KINDS.has(kind) && !PROBE.test(message);

/** Whether a server logs this kind of message in ordinary work. */
export const isRoutineKind = (kind = ''): boolean => ROUTINE_KINDS.has(kind);

export const isFromTerminal = (text: string): boolean => TERMINAL.test(text);

export const isFromClientLibrary = (text: string): boolean => CLIENT_CLASS.test(text);

/** The exceptions with which a server logs that a client has gone. */
const HANG_UP = /EndOfStream|Connection reset|Broken pipe|CancelledKey|ClosedChannel/;

const isRoutineMessage: RecordTest = ({ kind = '', level, fields: { command, exception } }) =>
  (exception === undefined || HANG_UP.test(String(exception))) &&
  (weightOf(level) < weightOf('INFO') ||
    (kind === 'four-letter-word' ? PROBE.test(String(command)) : ROUTINE_KINDS.has(kind)));

/** Tests packets, transactions and socket samples. A transaction has an explanation if a session expired. */
const isOrdinaryEvent: RecordTest = ({ kind, detail, explanation, fields }) =>
  kind === 'transaction'
    ? explanation === undefined && fields['operation'] !== 'reconfig'
    : kind === 'packet' || detail === true;

const isRareRemoval = (record: LogRecord, messages: LogMessages): boolean =>
  REMOVAL.test(record.message) &&
  !record.message.startsWith('multi failed:') &&
  (messages.find(record).message?.bursts ?? 0) <= MAX_RARE_BURSTS;

/**
 * Builds the test for records whose message comes steadily, at any level, with its usual numbers and at its usual
 * rate. `starts` are those of the incidents, in order. Rejects with an I/O error.
 */
export async function steadyTest(dated: DatedLog, starts: readonly number[]): Promise<RecordTest> {
  const messages = await usualMessages(dated);
  const isBackground = cached(
    (message: LoggedMessage) => message.isSteady && !comesWithIncidents(message, starts),
  );
  const isRareJob = cached((message: LoggedMessage) => isJob(message, messages, MIN_JOB_INTERVAL_MS));
  return (record) => {
    const { message, numbers } = messages.find(record);
    if (!message || !isBackground(message) || isWarning(record) !== isWarning(message.template)) return false;
    if (isRareJob(message) && precedesIncident(dated.clock.toInstant(record.stamp), starts)) return false;
    return !hasOutlyingNumber(message, numbers) && !isInFlood(message, record.line);
  };
}

/** Whether a steady message is the sign of a job that runs at most once in `minIntervalMs`. */
export const isJob = (message: LoggedMessage, messages: LogMessages, minIntervalMs: number): boolean =>
  messages.intervalMs(message) >= minIntervalMs && !reportsTrouble(message);

/** Whether an incident starts within `leadMs` after a time. */
export const precedesIncident = (at: number, starts: readonly number[], leadMs = JOB_LEAD_MS): boolean =>
  hasValueBetween(starts, at - INCIDENT_TOLERANCE_MS, at + leadMs);

/** Whether a message comes mostly near the starts of incidents. */
export function comesWithIncidents({ occurrences }: LoggedMessage, starts: readonly number[]): boolean {
  const times = occurrences.map(({ from }) => from);
  // Where incidents are dense, any message is near one. The times in between show how often that is chance.
  const between = times.slice(1).map((at, index) => (at + (times[index] ?? at)) / 2);
  return LEADS_MS.some((leadMs) => {
    const shareOf = (all: readonly number[]): number =>
      all.filter((at) => precedesIncident(at, starts, leadMs)).length / all.length;
    return shareOf(times) > Math.max(0.5, shareOf(between) + 0.25);
  });
}

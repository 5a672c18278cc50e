import { isFromOtherProgram } from '../../files/logFile.ts';
import { ROUTINE_KINDS } from '../../formats/zookeeper/catalogue/kinds.ts';
import { countBelow } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { type LogRecord, weightOf } from '../../log/record.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { type MessageRate, messageRates } from './messageRates.ts';
import { messageTemplate } from './template.ts';

export type RecordTest = (record: LogRecord) => boolean;

/** The commands that monitoring sends. Others, such as `dump`, can load a server. */
const PROBE = /^(?:ruok|srvr|stat|mntr|isro|conf|envi)$/;
/** Marks a warning in a log without levels, such as a syslog. */
const TROUBLE_WORD = /\b(?:warn|error|fail|fatal|panic|kill|timed out|out of memory)/i;

/** How long before the start of an incident a message counts as near it. Each length is tried. */
const LEADS_MS = [5_000, 20_000, 60_000];
/** The start of an incident is uncertain by about this much. */
const SLACK_MS = 5_000;
/** A job that runs less often than this is shown whenever an incident follows it. */
const MIN_JOB_PERIOD_MS = 50_000;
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
  let isRoutine: RecordTest = isOrdinaryEvent;
  if (dialect.catalogue) isRoutine = isRoutineMessage;
  // A long pause is a warning. So is a full GC.
  else if (dialect.hasPauses) isRoutine = ({ message }) => !message.includes('Stall');
  else if (isFromOtherProgram(dated.log)) isRoutine = await steadyTest(dated, await incidentStarts());
  return (record) => weightOf(record.level) < weightOf('WARN') && isRoutine(record);
}

const isRoutineMessage: RecordTest = ({ kind = '', level, fields }) =>
  weightOf(level) < weightOf('INFO') ||
  (kind === 'four-letter-word' ? PROBE.test(String(fields['command'])) : ROUTINE_KINDS.has(kind));

/** Tests packets, transactions and socket samples. A transaction has an explanation if a session expired. */
const isOrdinaryEvent: RecordTest = ({ kind, detail, explanation, fields }) =>
  kind === 'transaction'
    ? explanation === undefined && fields['operation'] !== 'reconfig'
    : kind === 'packet' || detail === true;

/** Tests for messages that come steadily, unless they come mostly near incidents. */
async function steadyTest({ log, clock }: DatedLog, starts: readonly number[]): Promise<RecordTest> {
  const rates = await messageRates(log);
  const isNear = (at: number, leadMs: number): boolean =>
    (starts[countBelow(starts, at - SLACK_MS)] ?? Infinity) <= at + leadMs;
  const followsIncidents = cached(({ stamps }: MessageRate): boolean => {
    const times = stamps.map((at) => clock.toInstant(at));
    // Where incidents are dense, any message is near one. The times in between show how often that is chance.
    const between = times.slice(1).map((at, index) => (at + (times[index] ?? at)) / 2);
    return LEADS_MS.some((leadMs) => {
      const shareOf = (all: readonly number[]): number =>
        all.filter((at) => isNear(at, leadMs)).length / all.length;
      return shareOf(times) > Math.max(0.5, shareOf(between) + 0.25);
    });
  });
  return (record) => {
    const rate = rates.get(messageTemplate(record));
    if (!rate?.isSteady || followsIncidents(rate)) return false;
    if (record.level === undefined && TROUBLE_WORD.test(record.message)) return false;
    return rate.periodMs < MIN_JOB_PERIOD_MS || !isNear(clock.toInstant(record.stamp), JOB_LEAD_MS);
  };
}

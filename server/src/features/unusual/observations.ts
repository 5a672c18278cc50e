import type { Citation } from '../../facts/routine/actorCounts.ts';
import { type FloodSign, floodSignAt } from '../../facts/routine/flood.ts';
import {
  type Deviation,
  deviationsOf,
  MIN_RATE_BASELINE_MS,
  type Reading,
} from '../../facts/routine/deviations.ts';
import {
  type LoggedMessage,
  type LogMessages,
  MIN_BURSTS_BEFORE_STOP,
  type Occurrence,
} from '../../facts/routine/logMessages.ts';
import {
  comesWithIncidents,
  isFromClientLibrary,
  isFromTerminal,
  precedesIncident,
  reportsTrouble,
} from '../../facts/routine/routine.ts';
import { RATE } from '../../log/templates/periods.ts';
import { Shape } from '../../log/templates/shape.ts';
import { INCIDENT_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { Origin } from '../../workspace/origin.ts';
import { identityOf, wordingOf } from '../../facts/routine/acrossLogs.ts';
import type { Focus, Reach } from './focus.ts';
import { traitsOf } from './messageTraits.ts';

/** Something unusual about one message of one log. */
export interface Observation {
  readonly kind: 'new' | 'rare' | 'rate' | 'stopped' | 'number' | 'writer';
  readonly message: LoggedMessage;
  /** The record that shows it, and then others worth reading. */
  readonly citations: readonly [Citation, ...Citation[]];
  readonly count: number;
  /** For a number: its position in the message from 1, its usual value, and the one furthest from that. */
  readonly number?: { readonly measure: number; readonly usual: number; readonly extreme: number };
  /** For a rate: roughly when it was high. */
  readonly sign?: FloodSign;
  /** Replaces that of its message. */
  readonly reach?: Reach;
  /** Decides which rows fit. It is no measure of how likely a cause is. */
  readonly weight: number;
}

/** How much each property multiplies the weight of an observation. */
const FACTORS = {
  otherWriter: 2,
  lastingDeviation: 1.5,
  stop: 0.8,
  job: 0.7,
  notFirst: 0.3,
  /** What a log begins with may have come before it too. */
  atLogStart: 0.3,
  /** The findings already say what happened to clients. */
  clientLibrary: 0.1,
};
/** With less weight than this before its nearness counts, a message is not unusual. */
const MIN_WEIGHT = 0.3;
/** A deviation weighs as much as its orders of magnitude, up to this many. */
const MAX_DECADES = 3;
/** A setting that is changed this often gets one row for all its values. */
const MIN_ROUTINE_CHANGES = 5;
const LOG_START_MS = 3_000;
const MIN_PRECURSOR_BURSTS = 3;
const PRECURSOR_LEAD_MS = 60_000;
/** A message that recurs this seldom is listed if it came so shortly before trouble that chance is unlikely. */
const MIN_JOB_INTERVAL_MS = 100_000;
const MAX_CHANCE = 0.1;
/** How many runs of one command can be rows. */
const MAX_RUNS = 5;
/** A number must end up this many times away from its last usual value. A counter passes its limit gently. */
const MIN_DEPARTURE = 5;
/** Fewer records show no usual level, unless the number leaves it by {@link MAX_DECADES}. */
const MIN_LEVEL_COUNT = 10;
/** The words before a number that identifies something, and measures nothing. */
const BEFORE_IDENTIFIER =
  /(?:\b[a-z]{0,2}id|_id|offset|epoch|generation|version|seq(?:uence)?|index|partition|segment|port|line|number|code|timestamp)\W{1,3}$/i;
/** The nearness of a flood that the user asks from. It wins over any earlier one. */
const MOMENT_IN_FLOOD = 4;
const MIN_STOP_MS = 20_000;
/** A message has begun or stopped if its log lacks it for this many times its longest gap. */
const GAPS = 3;
/** The writers of a transaction are known once it came this often for each of them. */
const MIN_WRITES_EACH = 10;

/** What a message is compared with. */
export interface Surroundings {
  readonly log: LogMessages;
  readonly origin: Origin;
  readonly focus: Focus;
  readonly relatednessOf: (message: LoggedMessage, origin: Origin) => number;
  /** Returns how often a message comes, in its own log or in others. */
  readonly burstsOf: (message: LoggedMessage) => number;
  /** Returns the name of the application that has a session, if its log was collected. */
  readonly clientOf: (session: string) => string | undefined;
}

/** An observation in the time of interest. */
export interface LocatedObservation extends Observation {
  readonly log: LogMessages;
  readonly origin: Origin;
  /** Its weight without its nearness to the trouble. */
  readonly ownWeight: number;
  /** Below 1 if it shares no host, session or znode with the trouble. */
  readonly relatedness: number;
  /** Equal for the same observation in other logs. */
  readonly key: string;
  /** False if it is too common to be listed, unless it is unusual in another log. */
  readonly standsAlone: boolean;
}

/** Finds what is unusual about a message in the time of interest. Its nearness to trouble is part of its weight. */
export function observe(message: LoggedMessage, surroundings: Surroundings): LocatedObservation[] {
  const { log, origin, focus, relatednessOf } = surroundings;
  const { factor, activity, reach } = traitsOf(message);
  if (factor === 0) return [];
  const observed =
    activity === 'command' && !isScripted(message)
      ? runsOfCommand(message, focus)
      : [
          appearance(message, surroundings),
          stop(message, log),
          newWriter(message, surroundings),
          ...deviationsOf(message).map((deviation) => departure(message, deviation, focus)),
        ];
  return observed.flatMap((found) => {
    if (!found) return [];
    const { at } = found.citations[0];
    const nearness =
      found.sign && focus.isMomentIn(found.sign) ? 1 : focus.nearness(at, found.reach ?? reach);
    if (nearness === 0) return [];
    const isExpected = focus.isDuringTrouble(at) || !(found.kind === 'rate' || reportsTrouble(message));
    const weight =
      found.weight * (isExpected && isFromClientLibrary(message.template.text) ? FACTORS.clientLibrary : 1);
    const relatedness = relatednessOf(message, origin);
    const ownWeight = weight * relatedness;
    const key = keyAcrossLogs(found, surroundings);
    const standsAlone = weight >= MIN_WEIGHT;
    return { ...found, log, origin, key, standsAlone, relatedness, ownWeight, weight: ownWeight * nearness };
  });
}

function keyAcrossLogs(found: Observation, { burstsOf }: Surroundings): string {
  const { kind, message, citations } = found;
  if (!isAppearance(found)) return `${kind} ${identityOf(message)}`;
  const { activity, text } = traitsOf(message);
  const [{ dated, line }] = citations;
  // The table has the text of a command's first run. Later ones may differ in a port or a value.
  if (activity === 'command') return kind === 'new' ? text : `${dated.log.uri} ${line}`;
  return `${burstsOf(message) < MIN_ROUTINE_CHANGES ? wordingOf(message) : identityOf(message)}`;
}

/** A person may repeat a command too, so one from a terminal needs more runs. */
const isScripted = ({ isSteady, bursts, template }: LoggedMessage): boolean =>
  isSteady && bursts > (isFromTerminal(template.text) ? 2 * MAX_RUNS : MAX_RUNS);

/** Observes each time that a user ran a command. It matters even if it was run before. */
function runsOfCommand(message: LoggedMessage, focus: Focus): Observation[] {
  return message.occurrences
    .toSorted((a, b) => focus.nearness(b.from) - focus.nearness(a.from))
    .slice(0, MAX_RUNS)
    .map((occurrence) => ({
      kind: isFirst(occurrence, message) ? 'new' : 'rare',
      message,
      citations: [firstLineOf(occurrence)],
      count: occurrence.period.count,
      weight: traitsOf(message).factor * message.bursts ** -0.25,
    }));
}

/** After a clock was set back, the earliest time may belong to a later line. */
const isFirst = (occurrence: Occurrence, { occurrences }: LoggedMessage): boolean =>
  occurrence === occurrences[0] &&
  !occurrences.some(
    ({ dated, period }) => dated === occurrence.dated && period.line < occurrence.period.line,
  );

export const isAppearance = ({ kind }: Observation): boolean => kind === 'new' || kind === 'rare';

const firstLineOf = ({ dated, period, from }: Occurrence): Citation => ({
  dated,
  line: period.line,
  at: from,
});

const lineOfReading = ({ occurrence: { dated }, line, stamp }: Reading): Citation => ({
  dated,
  line,
  at: dated.clock.toInstant(stamp),
});

const sumOfCounts = (occurrences: readonly Occurrence[]): number =>
  occurrences.reduce((sum, { period }) => sum + period.count, 0);

export const maxBy = <Item>(items: readonly Item[], valueOf: (item: Item) => number): Item | undefined =>
  items.reduce<Item | undefined>(
    (best, item) => (best && valueOf(best) >= valueOf(item) ? best : item),
    undefined,
  );

/** Observes a message that is new or rare, or a steady one that keeps coming just before trouble. */
function appearance(message: LoggedMessage, { log, focus, burstsOf }: Surroundings): Observation | undefined {
  const { occurrences, bursts, lookalikes, isSteady } = message;
  const [first] = occurrences;
  const isPrecursor = bursts >= MIN_PRECURSOR_BURSTS && comesWithIncidents(message, focus.starts);
  if (!first) return undefined;
  const intervalMs = log.intervalMs(message);
  const isJustBefore = ({ from }: Occurrence): boolean =>
    isPrecursor
      ? precedesIncident(from, focus.starts, PRECURSOR_LEAD_MS)
      : intervalMs >= MIN_JOB_INTERVAL_MS &&
        !(isSteady && reportsTrouble(message)) &&
        focus.leadMs(from) + INCIDENT_TOLERANCE_MS <= MAX_CHANCE * intervalMs;
  const wanted = occurrences.filter(
    (occurrence) => focus.nearness(occurrence.from) > 0 && (!isSteady || isJustBefore(occurrence)),
  );
  const { activeTime } = log;
  const leadMs = ({ from }: Occurrence): number => activeTime.shareAt(from) * activeTime.totalMs;
  const atLogStart = (occurrence: Occurrence): boolean => leadMs(occurrence) < LOG_START_MS;
  const { isChange, factor, program } = traitsOf(message);
  // A syslog that was cut to the time in question may begin with the trigger.
  const mayBeTrigger =
    focus.moment && program !== '' && focus.isRecent(first.from) && reportsTrouble(message);
  // A message that begins late and then keeps coming matters as much as a single line.
  const hasBegun = bursts >= MIN_PRECURSOR_BURSTS && leadMs(first) > GAPS * longestGapMs(occurrences);
  const times = isChange ? Math.sqrt(burstsOf(message)) : burstsOf(message);
  const rarity = (occurrence: Occurrence): number => {
    if (isSteady) return isPrecursor ? 1 : FACTORS.job;
    if (occurrence !== first) return isJustBefore(occurrence) ? FACTORS.job : FACTORS.notFirst / times;
    return (
      (hasBegun || isPrecursor ? 1 : 1 / times) *
      (atLogStart(occurrence) && !mayBeTrigger ? FACTORS.atLogStart : 1)
    );
  };
  const cited = maxBy(wanted, (occurrence) => rarity(occurrence) * focus.nearness(occurrence.from));
  if (!cited) return undefined;
  // A setting that was changed again has another value each time.
  const others = isChange ? wanted.filter((other) => other !== cited) : [];
  return {
    kind: isFirst(cited, message) && !atLogStart(cited) ? 'new' : 'rare',
    message,
    citations: [
      firstLineOf(cited),
      ...others
        .sort((a, b) => focus.nearness(b.from) - focus.nearness(a.from))
        .slice(0, 2)
        .map(firstLineOf),
    ],
    count: sumOfCounts(wanted.filter(({ from }) => from >= cited.from)),
    weight: rarity(cited) * factor * (isChange ? 1 : lookalikes ** -0.25),
  };
}

function departure(message: LoggedMessage, deviation: Deviation, focus: Focus): Observation | undefined {
  const { measure, isFall, usual, outliers } = deviation;
  const nearnessOf = (reading: Reading): number =>
    measure === RATE && focus.isMomentIn(reading.occurrence)
      ? MOMENT_IN_FLOOD
      : focus.nearness(lineOfReading(reading).at);
  const comparableAfter = measure === RATE ? endOfInitialFlood(message, deviation) : -Infinity;
  const wanted = outliers.filter(
    (reading) => reading.occurrence.from > comparableAfter && nearnessOf(reading) > 0,
  );
  const cited = maxBy(wanted, (reading) => nearnessOf(reading) * (reading === wanted[0] ? 3 : 1));
  const extreme = maxBy(wanted, ({ value }) => (isFall ? -value : value));
  if (!cited || !extreme) return undefined;
  const count = sumOfCounts(wanted.map(({ occurrence }) => occurrence));
  const isLasting = outliers.length > 1 && outliers.at(-1)?.occurrence === message.occurrences.at(-1);
  const decades = Math.abs(Math.log10(Math.max(1, extreme.value) / Math.max(1, usual.value)));
  const weight = Math.max(1, Math.min(decades, MAX_DECADES)) * (isLasting ? FACTORS.lastingDeviation : 1);
  if (measure === RATE) {
    const sign = floodSignAt(cited, deviation, message);
    return { kind: 'rate', message, citations: [firstLineOf(cited.occurrence)], count, sign, weight };
  }
  const hasLevel = message.count >= MIN_LEVEL_COUNT || decades >= MAX_DECADES;
  if (
    !hasLevel ||
    10 ** decades < MIN_DEPARTURE ||
    BEFORE_IDENTIFIER.test(splitWords(textBefore(measure, message.template.text)))
  )
    return undefined;
  return {
    kind: 'number',
    message,
    citations: [lineOfReading(cited), ...(extreme === cited ? [] : [lineOfReading(extreme)])],
    reach: isLasting ? 'action' : 'event',
    count: 1,
    number: { measure, usual: usual.value, extreme: extreme.value },
    weight,
  };
}

/** A flood with which a message begins has no usual rate to be compared with. */
function endOfInitialFlood(message: LoggedMessage, deviation: Deviation): number {
  const { from, to } = floodSignAt(deviation.outliers[0] as Reading, deviation, message);
  return from - (message.occurrences[0]?.from ?? 0) < MIN_RATE_BASELINE_MS ? to : -Infinity;
}

/** Returns the part of a message before one of its numbers, which count from 1. */
export const textBefore = (measure: number, text: string): string =>
  Buffer.from(text).toString('utf8', 0, new Shape().readText(text).offsets[measure - 1]);

const splitWords = (camelCase: string): string => camelCase.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ');

/**
 * Observes a client that makes a transaction which only others made before. After an expiry, the same client has a
 * new session. So each earlier session must belong to another application, or go on writing.
 */
function newWriter(message: LoggedMessage, { focus, clientOf }: Surroundings): Observation | undefined {
  const { writers, occurrences, count } = message;
  if (sumOfCounts(writers) < count) return undefined;
  const ends = new Map(writers.map(({ session, to }) => [session, to]));
  const newcomers = writers.filter(({ session, from }) => {
    const earlier = new Set(writers.filter((other) => other.from < from).map((other) => other.session));
    const client = clientOf(session);
    const isAnother = (other: string): boolean =>
      client !== undefined && clientOf(other) !== undefined
        ? clientOf(other) !== client
        : (ends.get(other) ?? from) > from;
    const writes = sumOfCounts(occurrences.filter(({ to }) => to < from));
    return (
      earlier.size > 0 &&
      !earlier.has(session) &&
      from - (writers[0]?.from ?? from) >= MIN_RATE_BASELINE_MS &&
      writes >= MIN_WRITES_EACH * earlier.size &&
      [...earlier].every(isAnother)
    );
  });
  const cited = maxBy(newcomers, ({ from }) => focus.nearness(from));
  return (
    cited && {
      kind: 'writer',
      message,
      citations: [firstLineOf(cited)],
      count: sumOfCounts(writers.filter(({ session }) => session === cited.session)),
      reach: 'setting',
      weight: FACTORS.otherWriter / newcomers.length,
    }
  );
}

/** Observes a steady message that no longer came, although its log went on. */
function stop(message: LoggedMessage, { activeTime }: LogMessages): Observation | undefined {
  const { occurrences, isSteady, bursts } = message;
  const last = occurrences.at(-1);
  if (!last || !isSteady || bursts < MIN_BURSTS_BEFORE_STOP) return undefined;
  if (activeTime.end - last.to < Math.max(MIN_STOP_MS, GAPS * longestGapMs(occurrences))) return undefined;
  const citation = { dated: last.dated, line: last.period.lastLine, at: last.to };
  return { kind: 'stopped', message, citations: [citation], count: 1, weight: FACTORS.stop };
}

/** The gaps within an occurrence are unknown, but no longer than it. */
const longestGapMs = (occurrences: readonly Occurrence[]): number =>
  occurrences.reduce(
    (longest, { from, to }, at) => Math.max(longest, to - from, from - (occurrences[at - 1]?.to ?? from)),
    0,
  );

import { programAmong } from '../../zookeeper/programs/index.ts';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import { plannedReading, planReading, readOnce } from '../../files/passResults.ts';
import { countBelow } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { type Clock, type ClockError, correctedClock } from '../../log/clock.ts';
import { instant, type Span } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { ClientLines } from '../../passes/clientLines.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../clocks/datedLogs.ts';
import { rotationKey } from '../clocks/sampledStamps.ts';
import type { DatedTable } from '../sessions/creatorRoles.ts';
import { type Settings, settingOfLog } from '../settings.ts';
import { alignClient, type Alignment, inZone } from './alignClient.ts';
import type { ClientLog, ClientNotice } from './clientLog.ts';
import { type ClientEvent, type ClientSession, trackSessions } from './clientSessions.ts';
import type { ApplicationFiles } from './findApplications.ts';
import type { NamedProcess } from './nameClients.ts';
import { withFaults } from './programFaults.ts';
import { lastTimeOf, onlyAt } from './repeats.ts';
import { withReportedStates } from './reportedStates.ts';

type Part = DatedLog & ClientLines;

/** Reads the sessions of one process from all its logs, and aligns their clocks with the servers'. */
export async function readClient(
  { sources, otherLogs, ...names }: NamedProcess,
  byUri: ReadonlyMap<string, DatedLog>,
  tables: readonly DatedTable[],
  settings: Settings,
): Promise<ClientLog | undefined> {
  const allowedFor = ({ log, node }: DatedLog): Parameters<typeof alignClient>[2] => ({
    changeZone:
      isFromOtherProgram(log) && log.dialect.timeBase === 'local' && !settingOfLog(settings.zones, log, node),
    correct: settings.correctsClocks && !settingOfLog(settings.offsets, log, node),
  });
  const logs = (await mapConcurrently(sources, 1, (source) => datedParts(source, byUri))).flatMap((parts) => {
    const newest = parts.at(-1);
    if (!newest) return [];
    const sessions = sessionsIn(linesIn(parts));
    const alignment = alignClient(
      { name: names.name, sessions, clock: newest.clock },
      tables,
      allowedFor(newest),
    );
    return { parts, newest, sessions, alignment };
  });
  const [main] = logs;
  if (!main) return undefined;
  const measured = logs.find(({ alignment }) => alignment && !alignment.isZoneOnly) ?? main;
  const { zone, error } = measured.alignment ?? {};
  /** A log that shows the creation of no session has the clock of the one that does. */
  const withProcessClock = <Log extends DatedLog>(dated: Log): Log => {
    const { changeZone, correct } = allowedFor(dated);
    const hasZone = zone && changeZone && dated.clock.zone.name === measured.newest.clock.zone.name;
    const clock = hasZone ? aligned(dated.clock, { zone }) : dated.clock;
    return { ...dated, clock: correct ? withError(clock, error) : clock };
  };
  const partsByLog = logs.map(({ parts, alignment }) =>
    parts.map((part) =>
      alignment && !changesNothing(alignment)
        ? { ...part, clock: aligned(part.clock, alignment) }
        : withProcessClock(part),
    ),
  );
  const parts = partsByLog.flat();
  const { log, clock, node } = partsByLog[0]?.at(-1) ?? main.newest;
  const lines = partsByLog.map(linesIn).reduce(withRemainder);
  const sessions = zone || error || logs.length > 1 ? sessionsIn(lines) : main.sessions;
  const events = eventsOf(sessions, lines);
  // A syslog goes on without the process.
  const ownLogs = partsByLog.filter(
    ([part], index) => index === 0 || names.ownUris.includes(part?.log.uri ?? ''),
  );
  const times = logs.length > 1 ? [lines[0], lines.at(-1)].flatMap((line) => line?.at ?? []) : [];
  const starts = await mapConcurrently(ownLogs, 1, async ([oldest = main.newest]) => {
    const stamp = await firstStampOf(oldest.log).catch(() => undefined);
    return stamp === undefined ? (events[0]?.at ?? 0) : oldest.clock.toInstant(stamp);
  });
  const ends = ownLogs.map((own) => endOf(own.at(-1) ?? main.newest) || (events.at(-1)?.at ?? 0));
  const dropped = parts.flatMap((part) =>
    part.droppedUntil === undefined ? [] : part.clock.toInstant(part.droppedUntil),
  );
  const libraries = events.flatMap(({ library }) => library ?? []);
  const { gcLogs = [], isOnServerHost } = sources.find((source) => source.gcLogs.length > 0) ?? {};
  const clocks = new Map(parts.map((part) => [part.log.uri, part.clock]));
  const rotated = (rotationsIn(byUri).get(rotationKey(log)) ?? []).filter(
    (other) => isFromOtherProgram(other.log) && !clocks.has(other.log.uri),
  );
  const { stops, rest } = splitStops(lines);
  const withoutLines = (part: Part): DatedLog => ({ log: part.log, clock: part.clock, node });
  return {
    ...names,
    log,
    clock,
    node,
    parts: parts.map(withoutLines),
    mainFiles: [...(partsByLog[0] ?? []).map(withoutLines), ...rotated.map((other) => ({ ...other, clock }))],
    otherLogs: otherLogs.flatMap(({ uri }) => byUri.get(uri) ?? []).map(withProcessClock),
    library: libraries.includes('Curator') ? 'Curator' : libraries[0],
    address: events.findLast(({ client }) => client)?.client?.replace(/:\d+$/, ''),
    isAligned:
      measured.alignment !== undefined && !measured.alignment.isZoneOnly && error?.isCorrected !== false,
    sharesSession: logs.some(({ alignment }) => alignment),
    span: { from: instant(Math.min(...starts, ...times)), to: instant(Math.max(...ends, ...times)) },
    ...(dropped.length > 0 && { droppedUntil: instant(Math.max(...dropped)) }),
    gcLogs: gcLogs
      .flatMap(({ uri }) => byUri.get(uri) ?? [])
      .map((gcLog) => (isOnServerHost ? gcLog : { ...gcLog, clock: withError(gcLog.clock, error) })),
    events,
    sessions,
    stops,
    notices: withFaults(rest.filter(isNotice)).filter(({ kind }) => kind !== 'reaction'),
    knownProgram: programAmong(
      parts.flatMap(({ programs = [] }) => programs),
      libraries.length > 0 && libraries.every((library) => library === 'Java' || library === 'Curator'),
    ),
    reactions: lines.filter(({ reaction }) => reaction).sort((a, b) => a.at - b.at),
  };
}

/** Returns the parts of a log with their clocks, oldest first. */
async function datedParts(
  { parts }: ApplicationFiles,
  byUri: ReadonlyMap<string, DatedLog>,
): Promise<Part[]> {
  const all = await mapConcurrently(parts, 1, async (part): Promise<Part[]> => {
    const dated = byUri.get(part.log.uri);
    if (!dated?.log.dialect.restamp) return dated ? [{ ...part, ...dated }] : [];
    // With the same options, the same lines are kept.
    planReading(dated.log, plannedReading(part.log));
    const restamped = await readOnce(dated.log, 'clientLines').catch(() => undefined);
    const own = new Set(part.lines.map(({ line }) => line));
    return restamped
      ? [{ ...restamped, ...dated, lines: restamped.lines.filter(({ line }) => own.has(line)) }]
      : [];
  });
  return all.flat().sort((a, b) => endOf(a) - endOf(b));
}

const endOf = ({ clock, lastStamp }: Part): number =>
  lastStamp === undefined ? 0 : clock.toInstant(lastStamp);

const linesIn = (parts: readonly Part[]): ClientNotice[] =>
  parts.flatMap(({ log: { uri, dialect }, clock, lines }) =>
    lines.map(({ stamp, isAmbiguous: _isAmbiguous, ...line }) => ({
      uri,
      at: clock.toInstant(stamp),
      resolutionMs: dialect.resolution,
      ...line,
    })),
  );

const sessionsIn = (lines: readonly ClientNotice[]): ClientSession[] =>
  trackSessions(withReportedStates(lines).filter((line) => !isNotice(line)));

/** Adds the events that only another log of the process has. It may write the same ones in another layout. */
function withRemainder(known: ClientNotice[], other: ClientNotice[]): ClientNotice[] {
  // A syslog makes a record of each line of an exception, so the kinds of a library's events may differ.
  const keyOf = (line: ClientNotice): string =>
    line.library && !isNotice(line) ? line.library : `${line.kind} ${line.code} ${line.reaction}`;
  const periods = new Map(Array.from(Map.groupBy(known, keyOf), ([key, lines]) => [key, periodsOf(lines)]));
  const established = new Set(
    known.flatMap(({ kind, session }) => (kind === 'established' ? [session] : [])),
  );
  const added = other.flatMap((line) => {
    if (line.kind === 'established' && !established.has(line.session)) return line;
    const own = periods.get(keyOf(line)) ?? periodsOf([]);
    return onlyAt(line, (at) => !isNear(own, at)) ?? [];
  });
  return added.length === 0 ? known : [...known, ...added].sort((a, b) => a.at - b.at);
}

/** The sorted times at which some lines begin, and at which their repeats end. */
type Periods = Readonly<Record<'starts' | 'ends', Float64Array>>;

const periodsOf = (lines: readonly ClientNotice[]): Periods => ({
  starts: Float64Array.from(lines, ({ at }) => at).sort(),
  ends: Float64Array.from(lines, lastTimeOf).sort(),
});

const isNear = ({ starts, ends }: Periods, at: number): boolean =>
  countBelow(starts, at + CLOCK_TOLERANCE_MS) > countBelow(ends, at - CLOCK_TOLERANCE_MS);

const rotationsIn = cached((byUri: ReadonlyMap<string, DatedLog>) =>
  Map.groupBy([...byUri.values()], ({ log }) => rotationKey(log)),
);

const NOTICES = new Set<ClientNotice['kind']>([
  'version',
  'starting',
  'stopping',
  'password-sasl-refused',
  'sasl-not-configured',
  'has-ticket',
  'no-ticket',
  'tls-failed',
  'request-failed',
  'not-connected',
  'library-code',
  'reaction',
]);

const isNotice = ({ kind }: ClientNotice): boolean => NOTICES.has(kind);

/** The threads of a program go on using its closed client for this long after it began to stop, in ms. */
const SHUTDOWN_MS = 60_000;

/** Takes out a program's stops with their aftermath: each request on a closed client fails with SessionExpired. */
function splitStops(lines: readonly ClientNotice[]): { stops: Span[]; rest: ClientNotice[] } {
  const stops: { from: number; to: number }[] = [];
  const rest = lines.filter(({ kind, at, code }) => {
    const stop = stops.at(-1);
    if (kind === 'stopping') stops.push({ from: at, to: at + SHUTDOWN_MS });
    else if (stop && (kind === 'version' || kind === 'requested' || kind === 'established'))
      stop.to = Math.min(stop.to, at);
    return kind !== 'stopping' && !(stop && at < stop.to && code === 'SessionExpired');
  });
  return { stops, rest };
}

const withError = (clock: Clock, error: ClockError | undefined): Clock =>
  error ? correctedClock(clock, error) : clock;

const changesNothing = ({ isZoneOnly, zone, error }: Alignment): boolean =>
  isZoneOnly === true && !zone && !error;

const aligned = (clock: Clock, { zone, error }: Alignment): Clock => ({
  ...withError(zone ? inZone(clock, zone) : clock, error),
  doubt: undefined,
});

/** Returns the events of all sessions in the order of `lines`. */
export function eventsOf(sessions: readonly ClientSession[], lines: readonly ClientNotice[]): ClientEvent[] {
  const byUri = new Map<string, Map<number, ClientEvent>>();
  for (const { events } of sessions)
    for (const event of events)
      byUri.set(event.uri, (byUri.get(event.uri) ?? new Map<number, ClientEvent>()).set(event.line, event));
  return lines.map(({ uri, line }) => byUri.get(uri)?.get(line)).filter((event) => event !== undefined);
}

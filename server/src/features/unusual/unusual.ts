import { t } from '@vscode/l10n';
import { mayBePlanned } from '../../diagnosis/traits.ts';
import { type CountedLog, LogMessages } from '../../facts/routine/logMessages.ts';
import { countedTable, countWholeLog } from '../../facts/routine/tables.ts';
import { isFromExcerpts, type LogFile, readingProblem } from '../../files/logFile.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { hasMeasurements } from '../../log/format.ts';
import { isPlannedWork } from '../../protocol/causeTraits.ts';
import type { Incident, IncidentsAnswer, Problem } from '../../protocol/incidents.ts';
import type { Unusual } from '../../protocol/unusual.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { rotationSets } from '../../workspace/rotation/rotation.ts';
import { shortList } from '../../workspace/skippedFiles.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { limitRawSamples } from '../merge/rawSamples.ts';
import { allDatedLogs, hasDates, originalLogs, serverOf } from '../merge/sources.ts';
import { burstsAcross } from '../../facts/routine/acrossLogs.ts';
import { findEvents } from './events.ts';
import { Focus, troublesOf, type TroubleTime } from './focus.ts';
import { type LocatedObservation, observe } from './observations.ts';
import { rowOf } from './rows.ts';
import { addsToFindings } from './serverMessages.ts';

export const MAX_ROWS = 30;
/** How much a line counts if it is from the host of a server that had no trouble. */
const OTHER_HOST_FACTOR = 0.6;
/** One for each thread that may count. */
const CONCURRENCY = 4;

/** How much an answer waits for: of logs with messages, and again of GC logs, captures and tcpmon data. */
const MAX_QUICK_BYTES = 16 << 20;
/** Counting these takes as long as counting this many times as much text. */
const [TRANSACTIONS_RATIO, RAW_SAMPLES_RATIO] = [4, 100];

/** `quick` leaves out large GC logs, captures and tcpmon data, for rows that only add to another answer. */
type Scope = 'all' | 'quick';

export interface UnusualQuestion extends Partial<Span> {
  /** What the rows lead up to. Without any, all time counts alike. */
  readonly findings: readonly (Incident | Problem)[];
  /** True if the user chose these findings. Otherwise, planned work among them is left out. */
  readonly isChosen?: boolean;
  /** The line or time that the user asks about. The rows lead up to it. */
  readonly at?: Span & { readonly uri?: string | undefined };
  readonly maxRows?: number;
  readonly scope?: Scope;
}

/** Asks about all findings, or about the one with a number. Undefined if there is no such number. */
export function findingsToAskAbout(
  { incidents, problems }: Pick<IncidentsAnswer, 'incidents' | 'problems'>,
  number?: number,
): UnusualQuestion | undefined {
  const findings = [...incidents, ...problems];
  if (number === undefined) return { findings };
  const finding = findings[number - 1];
  return finding && { findings: [finding], isChosen: true };
}

/** Whether so little is left to read that an answer may include what is unusual without being asked. */
export async function isQuickToFind(snapshot: Snapshot): Promise<boolean> {
  if (countedLogs(snapshot).size > 0) return true;
  let bytes = 0;
  for (const log of [...snapshot.logs, ...snapshot.otherLogs]) {
    if (log.dialect.describesState || hasMeasurements(log.dialect) || countedTable(log)) continue;
    // Most of a transaction log can be preallocated zeros.
    const usedBytes = await log.decoded?.transactions?.usedBytes().catch(() => 0);
    bytes += usedBytes === undefined ? log.size : usedBytes * TRANSACTIONS_RATIO;
    if (bytes > MAX_QUICK_BYTES) return false;
  }
  return true;
}

/** Estimates how much text a GC log, a capture or tcpmon data has. */
const textBytesOf = ({ size, decoded }: LogFile): number => size * (decoded?.samples ? RAW_SAMPLES_RATIO : 1);

/** Finds the GC logs, captures and tcpmon data that are not quick to count. The smallest ones count first. */
function slowMeasurements(logs: readonly DatedLog[]): Set<DatedLog> {
  let bytes = 0;
  return new Set(
    logs
      .filter(({ log }) => hasMeasurements(log.dialect) && !countedTable(log))
      .sort((a, b) => textBytesOf(a.log) - textBytesOf(b.log))
      .filter(({ log }) => (bytes += textBytesOf(log)) > MAX_QUICK_BYTES),
  );
}

/**
 * Lists what is new, rare or out of its range in all logs. It reads each of them in full, once, and reports its
 * progress from 0 to 1. Rejects with the signal's reason.
 */
export async function findUnusual(
  snapshot: Snapshot,
  { findings, isChosen = false, scope = 'all', maxRows = MAX_ROWS, ...span }: UnusualQuestion,
  control: TaskControl = {},
): Promise<Unusual> {
  const { logs, notes } = await countLogs(snapshot, scope, control);
  const troubles = troublesOf(
    findings.filter((finding) => isChosen || !('kind' in finding && isPlannedWork(finding))),
  );
  // If servers were only restarted, the user may be after something later.
  const hasFault = isChosen || findings.some(({ cause }) => !mayBePlanned(cause));
  const focus = new Focus(troubles, hasFault ? span : { to: Infinity, ...span });
  const nodes = new Set(troubles.flatMap((trouble) => trouble.nodes));
  const outageTimes = new Focus(await outagesIn(snapshot, control));
  const burstsOf = burstsAcross(logs);
  const observations = await mapConcurrently(logs, 1, (log): LocatedObservation[] => {
    control.signal?.throwIfAborted();
    const server = log.files[0] && serverOf(log.files[0].dated, snapshot);
    const factor = server && nodes.size > 0 && !nodes.has(server.name) ? OTHER_HOST_FACTOR : 1;
    const addresses = snapshot.forLog(log.files[0]?.dated.log.uri ?? '').ensembleIfBuilt?.addresses;
    const clientOf = (session: string): string | undefined => addresses?.clientOf(session);
    return log.messages
      .flatMap((message) => observe(message, { log, focus, burstsOf, clientOf }))
      .filter(addsToFindings(log, outageTimes))
      .map((found) => ({ ...found, weight: found.weight * factor }));
  });
  const events = findEvents(observations.flat());
  const rows = await mapConcurrently(events.slice(0, maxRows), 1, (event) => {
    control.signal?.throwIfAborted();
    return rowOf(event, snapshot);
  });
  return {
    rows: rows.sort((a, b) => a.instant - b.instant),
    omitted: events.length - rows.length,
    records: logs.flatMap(({ messages }) => messages).reduce((sum, { count }) => sum + count, 0),
    troubles,
    notes,
  };
}

/** Returns the times of all incidents, in order. */
async function outagesIn(snapshot: Snapshot, { signal }: TaskControl): Promise<TroubleTime[]> {
  const all = await mapConcurrently(await snapshot.ensembles(signal), 1, (part) =>
    findIncidents(part, { signal }),
  );
  return all
    .flatMap(({ serverIncidents, expiryIncidents }) => [...serverIncidents, ...expiryIncidents])
    .sort((a, b) => a.from - b.from);
}

interface CountedLogs {
  readonly logs: LogMessages[];
  readonly notes: string[];
}

const countedLogs = cached((_snapshot: Snapshot) => new Map<Scope, CountedLogs>());

/** Counts the messages of every log in the scope. A log's rotated files are one baseline. */
export async function countLogs(
  snapshot: Snapshot,
  scope: Scope,
  { signal, progress }: TaskControl,
): Promise<CountedLogs> {
  const known = countedLogs(snapshot).get('all') ?? countedLogs(snapshot).get(scope);
  if (known) return known;
  const all = originalLogs(await allDatedLogs(snapshot, { signal }), snapshot).filter(
    ({ log }) => !log.dialect.describesState,
  );
  const nameOf = ({ log }: DatedLog): string => snapshot.nameOf(log.uri);
  const notes = all
    .filter((dated) => !hasDates(dated))
    .map((dated) => t('{0}: skipped: its records have no dates', nameOf(dated)));
  if (all.some(({ log }) => isFromExcerpts(log)))
    notes.push(t('Excerpts were not compared, because they do not show what is usual.'));
  const { logs: comparable, notes: rawNotes } = await limitRawSamples(
    all.filter((file) => hasDates(file) && !isFromExcerpts(file.log)),
    undefined,
    { signal },
  );
  if (rawNotes.length > 0)
    notes.push(t('The raw tcpmon data is too large to compare. Correlate and the timeline read it.'));
  const slow = scope === 'quick' ? slowMeasurements(comparable) : new Set<DatedLog>();
  if (slow.size > 0)
    notes.push(
      t(
        'These large files are compared only when you ask for Unusual: {0}.',
        shortList([...slow].map(nameOf)),
      ),
    );
  const dated = comparable.filter((file) => !slow.has(file)).sort((a, b) => b.log.size - a.log.size);
  const totalBytes = dated.reduce((sum, { log }) => sum + log.size, 0);
  let doneBytes = 0;
  const counted = await mapConcurrently(dated, CONCURRENCY, async (file): Promise<CountedLog | []> => {
    let reported = 0;
    const report = (bytes: number): void => {
      const gained = Math.max(0, Math.min(bytes, file.log.size) - reported);
      [reported, doneBytes] = [reported + gained, doneBytes + gained];
      progress?.(doneBytes / totalBytes);
    };
    try {
      return await countWholeLog(file, { signal, progress: report });
    } catch (error) {
      signal?.throwIfAborted();
      notes.push(t('{0} was skipped: {1}.', nameOf(file), readingProblem(error)));
      return [];
    } finally {
      report(Infinity);
    }
  });
  const files = counted.flat().sort((a, b) => (a.dated.log.uri < b.dated.log.uri ? -1 : 1));
  for (const { dated: file, table } of files)
    if (table.uncounted > 0)
      notes.push(
        t(
          '{0} has too many different messages, so {1} of its records were not compared.',
          nameOf(file),
          table.uncounted,
        ),
      );
  const sets = rotationSets(files, ({ dated: { log } }) => log);
  const rotated = new Set(sets.flat());
  const series = [...sets, ...files.filter((file) => !rotated.has(file)).map((file) => [file])];
  const result = { logs: await mapConcurrently(series, 1, (set) => new LogMessages(set)), notes };
  countedLogs(snapshot).set(slow.size > 0 ? 'quick' : 'all', result);
  return result;
}

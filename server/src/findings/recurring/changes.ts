import { t } from '#translate';
import { type Cluster, isPartlyLogged, type Server } from '../../facts/cluster.ts';
import { capitalised, formatServerList } from '../../facts/names.ts';
import type { Omission } from '../../facts/omissions.ts';
import { type LoggedChange, loggedChanges } from '../../facts/setup/loggedChanges.ts';
import { type History, type Phase, runsWhere } from '../../facts/state/history/history.ts';
import { reconfigurationChanges } from '../../facts/state/roles/reconfigurations.ts';
import { readingProblem } from '../../files/logFile.ts';
import { firstIndexWhere } from '../../log/bisect.ts';
import type { Span } from '../../log/instant.ts';
import { maskSecrets } from '../../log/secrets.ts';
import { isStopOrKill, isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Change, Incident, Recurrence } from '../../protocol/incidents.ts';
import { type DatedChange, notedChanges } from '../../workspace/notedChanges.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { mostCommonZone } from '../clusterHistory.ts';
import { isOrderlyRestart } from '../harm.ts';
import { paragraph } from '../sentences.ts';
import { judgeChanges, type Observation } from './changeEffects.ts';
import { type CountedPeriod, countPeriods, figuresWith } from './changeFigures.ts';

/**
 * A change that an operator made, found in their notes or in the logs. For a change from notes, `logged`
 * describes the difference that the logs show afterwards.
 */
export type FoundChange = DatedChange & {
  readonly logged?: string;
  /** Set for the first step of a change. */
  readonly periods?: readonly [before: CountedPeriod, after: CountedPeriod];
};

/** A change in the notes and one in the logs count as the same if they are within this time of each other. */
const SAME_CHANGE_MS = 120_000;
/** Commands within this time of each other are steps of one change. */
const MAX_COMMAND_GAP_MS = 30_000;
/** The same change on several servers within this time is one rolling restart. */
const ROLLING_MS = 1_800_000;

/** Finds the changes in notes and logs, in time order. Those after the last log line are kept. */
export async function findChanges(
  snapshot: Snapshot,
  cluster: Cluster,
  requestedSpan: Span,
  onOmission?: (omission: Omission) => void,
): Promise<FoundChange[]> {
  const { ensemble, span } = cluster;
  if (!span) return [];
  // Notes change while the cluster is kept, so what they lack is not recorded there.
  const onUnreadable = (uri: string, error: unknown): undefined => {
    const isUnsaved = snapshot.find(uri)?.fingerprint.startsWith('text:');
    if (!isUnsaved)
      onOmission?.({ note: t('{0}: cannot be read: {1}.', snapshot.nameOf(uri), readingProblem(error)) });
  };
  const fromNotes: FoundChange[] =
    snapshot.notes.length > 0 ? await notedChanges(snapshot, mostCommonZone(ensemble), onUnreadable) : [];
  const logged: FoundChange[] = await reconfigurationChanges(cluster);
  for (const { uri, line, at, words, servers } of mergeRollingChanges(await loggedChanges(cluster))) {
    const text = t('{0}: {1}', capitalised(formatServerList(servers)), words);
    const index = fromNotes.findIndex(
      (note) => note.logged === undefined && Math.abs(note.at - at) <= SAME_CHANGE_MS,
    );
    const note = fromNotes[index];
    if (note) fromNotes[index] = { ...note, logged: text };
    else logged.push({ uri, line, at, words: text });
  }
  const masked = (text: string): string => (snapshot.settings.masksSecrets ? maskSecrets(text) : text);
  const changes = [...fromNotes, ...logged]
    .filter(({ at }) => at >= Math.max(span.from, requestedSpan.from) && at <= requestedSpan.to)
    .sort((a, b) => a.at - b.at)
    .map((change) => ({
      ...change,
      words: masked(change.words),
      ...(change.heading && { heading: masked(change.heading) }),
      title: masked(change.title ?? change.logged ?? change.words),
    }));
  const steps = firstStepsOf(changes);
  const periods =
    steps.length > 0
      ? await countPeriods(
          steps.map(({ at }) => at),
          requestedSpan,
          cluster,
        )
      : [];
  return changes.map((change) => {
    const index = steps.indexOf(change);
    const [before, after] = periods.slice(index);
    return index >= 0 && before && after ? { ...change, periods: [before, after] } : change;
  });
}

const firstStepsOf = (changes: readonly FoundChange[]): FoundChange[] =>
  changes.filter(({ at }, index) => at - (changes[index - 1]?.at ?? -Infinity) > MAX_COMMAND_GAP_MS);

/** Merges the same change on several servers into one, which has the time of the first. */
function mergeRollingChanges(
  changes: readonly LoggedChange[],
): (LoggedChange & { readonly servers: Server[] })[] {
  const rolling: (LoggedChange & { readonly servers: Server[] })[] = [];
  for (const change of changes) {
    const existing = rolling.findLast(
      ({ words, at }) => words === change.words && change.at - at <= ROLLING_MS,
    );
    if (existing && !existing.servers.includes(change.server)) existing.servers.push(change.server);
    else rolling.push({ ...change, servers: [change.server] });
  }
  return rolling;
}

/**
 * Adds to each change its effect on the most frequent recurrence. `isTruncated` is true if only the latest
 * incidents are listed.
 */
export function withChangeEffects(
  changes: readonly FoundChange[],
  {
    incidents,
    recurrences,
    isTruncated,
  }: { incidents: readonly Incident[]; recurrences: readonly Recurrence[]; isTruncated: boolean },
  history: History,
  requestedSpan: Span,
): Change[] {
  if (changes.length === 0) return [];
  const occurrencesOf = (recurrence: Recurrence | undefined): Incident[] =>
    recurrence?.incidents.map((index) => incidents[index] as Incident) ?? [];
  const mainRecurrence = recurrences.find((recurrence) => !occurrencesOf(recurrence).every(isOrderlyRestart));
  const subject =
    mainRecurrence && recurrences.length > 1 && t('This counts only: {0}.', mainRecurrence.title);
  // Only the first step of each change is judged.
  const firstSteps = firstStepsOf(changes).map(({ at }) => at);
  const analysed = {
    from: isTruncated ? (incidents[0]?.from ?? requestedSpan.from) : requestedSpan.from,
    to: requestedSpan.to,
  };
  const observation = observationOf(occurrencesOf(mainRecurrence), incidents, history, analysed);
  const judgements = judgeChanges(firstSteps, observation);
  const figuresOf = figuresWith(incidents, isTruncated ? analysed.from : -Infinity, history);
  return changes.flatMap(({ at, host, words, periods, ...location }) => {
    const before = firstIndexWhere(incidents, (each) => each.from >= at);
    const description =
      host === undefined
        ? { words }
        : { words: t('{change} on {host}', { change: words, host }), command: { text: words, host } };
    const judgement = judgements[firstSteps.findLastIndex((step) => step <= at)];
    return judgement
      ? {
          ...location,
          instant: at,
          ...description,
          before,
          after: incidents.length - before,
          ...judgement,
          verdictWords: paragraph([judgement.verdictWords, at < observation.end && subject]),
          ...(periods && { figures: { before: figuresOf(periods[0]), after: figuresOf(periods[1]) } }),
        }
      : [];
  });
}

/**
 * Collects when a recurring fault occurred, and the periods in which the logs would have shown it.
 */
function observationOf(
  occurrences: readonly Incident[],
  all: readonly Incident[],
  { cluster, phases }: History,
  analysed: Span,
): Observation {
  const affectedServer = cluster.servers.find(
    ({ node, logs }) => node === occurrences[0]?.first.node && logs.length > 0,
  );
  const isExcerpt =
    occurrences.some(({ quorumUnknown, endUnknown }) => quorumUnknown && endUnknown) ||
    (affectedServer ? [affectedServer] : cluster.servers).every(isPartlyLogged);
  // A server cannot drop out while it does not serve, so that time proves nothing.
  const wouldShow = ({ states }: Phase): boolean =>
    states.some(
      ({ server, serving }) =>
        serving === 'yes' && (!occurrences[0] || server.node === occurrences[0].first.node),
    );
  const spans: readonly Span[] = isExcerpt && cluster.span ? [cluster.span] : runsWhere(phases, wouldShow);
  const covered = spans
    .map(({ from, to }) => ({ from: Math.max(from, analysed.from), to: Math.min(to, analysed.to) }))
    .filter(({ from, to }) => from <= to);
  const counted = new Set(occurrences);
  const causeOf = ({ cause }: Incident): string => (isUnknownCause(cause) ? 'unknown' : cause.id);
  const causes = new Set(occurrences.map(causeOf));
  const elsewhere = all.filter(
    (incident) => !counted.has(incident) && !isOrderlyRestart(incident) && causes.has(causeOf(incident)),
  );
  const lookalikes = all.filter(
    (incident) =>
      !counted.has(incident) &&
      incident.first.node === occurrences[0]?.first.node &&
      incident.cause.certainty !== 'proven' &&
      !isStopOrKill(incident.cause),
  );
  const startsOf = (incidents: readonly Incident[]): number[] => incidents.map(({ from }) => from);
  const end = cluster.span ? Math.min(cluster.span.to, analysed.to) : analysed.to;
  return {
    starts: startsOf(occurrences),
    lookalikes: startsOf(lookalikes),
    elsewhere: startsOf(elsewhere),
    zone: mostCommonZone(cluster.ensemble),
    covered,
    end,
    isExcerpt,
  };
}

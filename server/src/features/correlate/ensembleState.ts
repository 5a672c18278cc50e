import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { isAfterStepBack } from '../../facts/clocks/doubtfulLines.ts';
import { otherZoneText } from '../../facts/clocks/untiedClients.ts';
import { capitalised, formatServerList, serverName } from '../../facts/names.ts';
import { isOnlyGcLogs } from '../../facts/pauses/gcOnlyServers.ts';
import { firstStartsOf } from '../../facts/sessions/aftermath.ts';
import { witnessesAt } from '../../facts/sessions/witnesses.ts';
import { votersAt } from '../../facts/state/history/clusterTimeline.ts';
import { type History, type Phase, runsWhere } from '../../facts/state/history/history.ts';
import { majorityWriteIn } from '../../facts/storage/writes.ts';
import { keptQuorumText } from '../../incidents/impactTexts.ts';
import { witnessSentences } from '../../incidents/witnessTexts.ts';
import { instant, type Span } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { FileLocation } from '../../log/server.ts';
import type { Correlation, EnsembleState } from '../../protocol/correlation.ts';
import type { FindingAtLine } from '../../protocol/incidents.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { clientOfLog } from '../../workspace/clients/clientLog.ts';

/** An application may take this long to complain about an outage. */
const LOOK_BACK_MS = 30_000;

/** Says whether ZooKeeper accepted writes at a pivot, and in the time that leads up to it. */
export async function ensembleStateAt(answer: Correlation, history: History): Promise<EnsembleState> {
  const { pivot, window } = answer;
  if (await isAfterStepBack(pivot, history.cluster)) {
    const reason = t('The clock of this log was set back before this line, so its true time is unknown.');
    return stateOf('unknown', t("ZooKeeper's state is unknown."), [reason], undefined);
  }
  const moment = { from: pivot.instant, to: pivot.instant + (pivot.resolutionMs ?? 1) };
  const span = {
    from: Math.min(window.from, moment.from - LOOK_BACK_MS),
    to: Math.max(window.to, moment.to),
  };
  const phases = history.phasesIn(span);
  const atMoment = history.phasesIn(moment);
  const distanceOf = ({ from, to }: Span): number => Math.max(0, from - moment.to, moment.from - to);
  const [stop] = runsWhere(
    phases,
    (phase) => phase.writes === 'no' || (phase.isPresumedStopped && !mayBeOnlyQuiet(phase)),
  )
    .filter((run) => run.to > moment.from || !isFirstStart(run, history))
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  if (stop) {
    const stopped = stoppedState(stop, moment);
    if (stop.to > moment.from || !isServingThroughout(atMoment, moment)) return stopped;
    const { title, details } = servingState(atMoment, false, answer, history);
    return { ...stopped, resumed: true, title, details: sentences(details, stopped.title, stopped.details) };
  }
  const client = clientOfLog(pivot.uri, history.cluster.ensemble.clients);
  const doubt = otherZoneText(client, pivot.instant, history.cluster);
  if (doubt !== undefined) return stateOf('unknown', t("ZooKeeper's state is unknown."), [doubt], undefined);
  if (isServingThroughout(phases, span)) return servingState(phases, true, answer, history);
  if (isServingThroughout(atMoment, moment)) return servingState(atMoment, false, answer, history);
  const written = answer.writers && (await stateByWrites(moment, history));
  return written ?? unknownState(moment, answer, history);
}

/** Whether a time without writes is only that before the ensemble first served. */
const isFirstStart = ({ to }: Span, history: History): boolean =>
  history.cluster.servers.some((server) =>
    firstStartsOf(server).some((start) => start.from <= to && to <= start.to),
  ) && history.phasesIn({ from: to - MINUTE_MS, to }).every(({ writes }) => writes !== 'yes');

/** Says what the clients saw, and why the servers' logs do not show the state. */
async function unknownState(moment: Span, answer: Correlation, history: History): Promise<EnsembleState> {
  const hadQuorum = history.phasesIn(moment).some(({ quorum }) => quorum === 'yes');
  const witnesses = await witnessesAt(moment, history.cluster);
  const [title = t("ZooKeeper's state is unknown."), ...details] = [
    ...(hadQuorum ? [t('ZooKeeper had a quorum for at least a part of this time.')] : []),
    ...(witnesses ? witnessSentences(witnesses) : []),
  ];
  const state = stateOf(
    'unknown',
    title,
    [...details, !isOnlyGcLogs(history.cluster) && whyUnknown(moment, history), transactionsText(answer)],
    witnesses?.lost[0]?.event ?? answer.writers?.[0]?.first,
  );
  if (!witnesses) return state;
  const { lost, others } = witnesses;
  return {
    ...state,
    clients: { lost: lost.map(({ client }) => client.name), others: others.map(({ name }) => name) },
  };
}

/** A write this close to a moment, on either side, shows the state at it. */
const WRITE_REACH_MS = 2_000;

/** Quiet server logs show nothing, but a transaction that a majority logged shows a quorum. */
async function stateByWrites({ from, to }: Span, { cluster }: History): Promise<EnsembleState | undefined> {
  if (cluster.voters < 2 || to - from > MINUTE_MS) return undefined;
  let at: Pick<FileLocation, 'uri' | 'line'> | undefined;
  for (let start = from - WRITE_REACH_MS; start < to; start += WRITE_REACH_MS) {
    at = await majorityWriteIn({ from: instant(start), to: instant(start + WRITE_REACH_MS) }, cluster);
    if (!at) return undefined;
  }
  return stateOf(
    'yes',
    t('ZooKeeper had a quorum at this time.'),
    [t('A majority of the servers logged its transactions.')],
    at,
  );
}

/** Whether the only server is presumed down just because it logged nothing more before its next start. */
const mayBeOnlyQuiet = ({ states }: Phase): boolean => only(states)?.absence?.start === 'earliest';

const isServingThroughout = (phases: readonly Phase[], { from, to }: Span): boolean =>
  phases[0]?.from === from &&
  phases.at(-1)?.to === to &&
  phases.every(({ quorum, writes }) => quorum === 'yes' && writes !== 'no');

const stateOf = (
  writes: EnsembleState['writes'],
  title: string,
  details: readonly (string | false | undefined)[],
  at: Pick<FileLocation, 'uri' | 'line'> | undefined,
): EnsembleState => ({
  writes,
  title,
  details: sentences(...details),
  ...(at?.line !== undefined && { at: { uri: at.uri, line: at.line } }),
});

function stoppedState({ from, to, phases }: Span & { phases: Phase[] }, moment: Span): EnsembleState {
  const { states, writes } = (phases.find((phase) => phase.to > moment.from) ?? phases.at(-1)) as Phase;
  const text = stopText({ from, to }, moment);
  const down = states.filter(({ process }) => process === 'down').map(({ server }) => server);
  const names = capitalised(formatServerList(down));
  const downAtLine = down.length === 1 ? t('{0} was down.', names) : t('{0} were down.', names);
  // Before or after that period, a plain "was down" would read as the state at the line.
  const isAtOtherTime = to <= moment.from || from - moment.to >= MIN_DELAY_MS;
  const whoWasDown = isAtOtherTime ? t('Down in that period: {0}.', formatServerList(down)) : downAtLine;
  const [latest] = states
    .flatMap(({ period, serving }) => (serving === 'no' && period?.location ? period : []))
    .sort((a, b) => b.from - a.from);
  return stateOf(
    writes,
    writes === 'no' ? t('{0}.', text) : t('{0} (probably).', text),
    [down.length > 0 && whoWasDown],
    latest?.location,
  );
}

/** A shorter delay would read as `0 s`. */
const MIN_DELAY_MS = 50;

function stopText({ from, to }: Span, moment: Span): string {
  if (to <= moment.from)
    return t('A period without writes ended {0} earlier', formatDuration(moment.from - to));
  if (from >= moment.to)
    return from - moment.to < MIN_DELAY_MS
      ? t('ZooKeeper stopped accepting writes at this time')
      : t('ZooKeeper stopped accepting writes {0} later', formatDuration(from - moment.to));
  return from <= moment.from && moment.to <= to
    ? t('ZooKeeper accepted no writes at this time')
    : t('ZooKeeper accepted no writes for a part of this time');
}

/** Without `isKept`, the phases are only those of the pivot itself. */
function servingState(
  phases: readonly Phase[],
  isKept: boolean,
  answer: Correlation,
  { cluster }: History,
): EnsembleState {
  const { witness, states, from } = phases.at(-1) as Phase;
  const at = answer.writers?.[0]?.first ?? witness?.period?.location;
  if (witness?.period?.role === 'standalone')
    return stateOf(
      'yes',
      isKept ? keptQuorumText('standalone') : t('The standalone ZooKeeper server was running at this time.'),
      [],
      at,
    );
  const voters = votersAt(from, cluster);
  const servings = states.flatMap(({ server }, index) =>
    voters.includes(server)
      ? { server, all: new Set(phases.map((phase) => phase.states[index]?.serving)) }
      : [],
  );
  const out = servings.filter(({ all }) => all.has('no')).map(({ server }) => server);
  const unknown = servings
    .filter(({ all }) => !all.has('no') && all.has('unknown'))
    .map(({ server }) => server);
  const leader =
    only([...new Set(phases.map((phase) => phase.witness?.period))])?.role === 'leading' && witness;
  const isNamedByFinding = out.every(({ node }) => isSubjectOf(answer.incident, node));
  const isComplete = servings.length > 1 && out.length + unknown.length === 0;
  return stateOf(
    'yes',
    isKept ? keptQuorumText() : t('ZooKeeper had a quorum at this time.'),
    [
      isComplete && t('{0} servers were available.', servings.length),
      !isNamedByFinding && t('Out around this time: {0}.', formatServerList(out)),
      unknown.length > 0 && t('State unknown: {0}.', formatServerList(unknown)),
      leader && t('The leader was {0}.', serverName(leader.server)),
    ],
    at,
  );
}

/** Whether a finding is about the outage of this server. */
const isSubjectOf = (incident: FindingAtLine | undefined, node: string): boolean =>
  incident !== undefined &&
  incident.outages.length > 0 &&
  incident.outages.every((outage) => outage.node === node);

const transactionsText = ({ writers }: Correlation): string | undefined =>
  writers && t('Transactions were logged around this time.');

function whyUnknown({ from, to }: Span, { cluster: { span } }: History): string | undefined {
  if (!span) return t('No server log covers this time.');
  if (span.to < from) return t('The server logs end {0} earlier.', formatDuration(from - span.to));
  if (span.from > to) return t('The server logs begin {0} later.', formatDuration(span.from - to));
  return from < span.from || span.to < to ? t('The server logs do not cover all of it.') : undefined;
}

import { t } from '#translate';
import { mayBePlanned } from '../diagnosis/traits.ts';
import type { Cluster } from '../facts/cluster.ts';
import { lineLocationOf } from '../facts/evidence.ts';
import { capitalised, formatServerList } from '../facts/names.ts';
import { asStatements, describedBy } from '../incidents/statements.ts';
import { isPlannedWork } from '../protocol/causeTraits.ts';
import type { Incident } from '../protocol/incidents.ts';
import { titleFrom } from '../protocol/title.ts';
import type { DatedChange } from '../workspace/notedChanges.ts';

/** Commands that stop ZooKeeper. */
const STOPS_SERVER =
  /^(?:reboot|shutdown)\b|^(?=.*(?:zookeeper|\bzk))(?=.*\b(?:restart|stop|down|delete|rollout)\b)/i;
/**
 * How far a command's time may be from a restart. The time is inexact: a shell prompt shows a time before the
 * command was typed, and `date` a time after it ran.
 */
const MAX_DISTANCE_MS = 60_000;

/**
 * Marks restarts as planned if the operator's notes have the command. Each command explains the nearest
 * restart, unless it ran on another server's host.
 */
export function withPlannedRestarts(
  incidents: readonly Incident[],
  changes: readonly DatedChange[],
  { ensemble }: Cluster,
): Incident[] {
  const restarts = incidents.filter(({ cause, kind }) => mayBePlanned(cause) && kind !== 'flapping');
  const notes = new Map<Incident, DatedChange>();
  for (const change of changes.filter(({ words }) => STOPS_SERVER.test(words))) {
    const { at, host } = change;
    const commandHost = ensemble.roster.nodes.find(({ name, aliases, addresses }) =>
      [name, ...aliases, ...addresses].some(
        (hostName) => hostName === host || hostName.startsWith(`${host}.`),
      ),
    );
    const distanceOf = ({ from }: Incident): number => Math.abs(from - at);
    const [nearest] = restarts
      .filter(
        ({ from, to, open }) => from - MAX_DISTANCE_MS <= at && at <= (open ? from : to) + MAX_DISTANCE_MS,
      )
      .filter(
        ({ outages, cause, kind }) =>
          !commandHost ||
          (isPlannedWork({ kind }) ? outages : cause.servers).some(({ node }) => node === commandHost.name),
      )
      .sort((a, b) => distanceOf(a) - distanceOf(b));
    if (nearest) notes.set(nearest, change);
  }
  return incidents.map((incident) => {
    const note = notes.get(incident);
    return note ? asPlanned(incident, note) : incident;
  });
}

function asPlanned(incident: Incident, note: DatedChange): Incident {
  const { subject, statements, cause, open } = incident;
  const planned = lineLocationOf(note);
  const isEpisode = isPlannedWork(incident);
  // A command on one host does not explain why several servers stopped together. A server that stays down
  // keeps its advice.
  if (!isEpisode && cause.servers.length > 1) return incident;
  const withNote = [...statements, ...asStatements('detail', t('The notes record this stop.'))];
  if (open) return { ...incident, ...describedBy(withNote), planned };
  const { fix: _fix, steps: _steps, ...withoutAdvice } = cause;
  const server = capitalised(formatServerList(cause.servers.map(({ node, myid }) => ({ node, myid }))));
  const role = isEpisode ? 'guess' : 'headline';
  const text = isEpisode ? t('The notes record it as planned.') : t('{0} was restarted as planned.', server);
  const reworded = statements.map((statement) =>
    statement.role === role ? { ...statement, text } : statement,
  );
  // The headline of a lost quorum also names the other servers.
  const namesOthers = incident.kind === 'quorum-lost';
  const label = t(
    '{0} ({1})',
    incident.kind === 'rolling-restart' ? t('Rolling restart') : t('Restart'),
    t('planned'),
  );
  return {
    ...incident,
    planned,
    cause: withoutAdvice,
    ...titleFrom(label, subject),
    ...describedBy(namesOthers ? withNote : reworded),
  };
}

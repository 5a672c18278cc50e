import { t } from '@vscode/l10n';
import { offsetMinutes } from '../log/zone.ts';
import type { ClusterHistory } from '../protocol/cluster.ts';
import type { ServerName } from '../protocol/incidents.ts';
import type { NodePlace } from '../protocol/nodePlace.ts';
import type { ClusterStretch as Stretch, LeadershipEnd } from '../workspace/nodes/clusterStretch.ts';
import { clusterTimeline } from '../workspace/nodes/clusterTimeline.ts';
import type { Ensemble, Member } from '../workspace/nodes/ensemble.ts';
import type { Place } from '../log/server.ts';
import type { Absences } from '../workspace/nodes/voterStory.ts';

/** Words who led the cluster when. */
export function clusterHistory(ensemble: Ensemble, absences?: Absences): ClusterHistory {
  const { voters, stretches } = clusterTimeline(ensemble, absences);
  const zone = zoneOfMost({ members: voters, clocks: ensemble.clocks });
  const firstLed = stretches.findIndex(({ state }) => state === 'led');
  return {
    voters: voters.length,
    zone,
    stretches: stretches.map((stretch, index) => {
      const { leader, out, at, ...rest } = stretch;
      return {
        ...rest,
        ...(leader && { leader: nameOf(leader) }),
        out: out.map(nameOf),
        title: index < firstLed && stretch.state !== 'unknown' ? t('No leader yet') : titleOf(stretch),
        details:
          index < firstLed && stretch.state !== 'unknown'
            ? t('the servers were starting')
            : detailsOf(stretch, voters.length, index === stretches.length - 1),
        ...(at && { at: placeOnWire(at) }),
        zoneOffsetMinutes: offsetMinutes(zone, stretch.from),
      };
    }),
  };
}

export const placeOnWire = ({ uri, line, byteOffset }: Place): NodePlace => ({
  uri,
  ...(line === undefined ? {} : { line }),
  byteOffset,
});

const nameOf = ({ node: { name, myid } }: Member): ServerName => ({
  node: name,
  ...(myid === undefined ? {} : { myid }),
});

function titleOf({ state, leader }: Stretch): string {
  switch (state) {
    case 'no-leader':
      return t('No leader');
    case 'no-quorum':
      return t('No quorum');
    case 'unknown':
      return t('Not known');
    case 'led':
      return leader
        ? t('Server {0} led', leader.node.myid ?? leader.node.name)
        : t('A server without a log led');
  }
}

function endWords(ended: LeadershipEnd): string {
  switch (ended) {
    case 'down':
      return t('until its process ended');
    case 'gave-up':
      return t('until it gave up');
    case 'left':
      return t('until its followers left it');
  }
}

function detailsOf({ state, epoch, served, ended, out }: Stretch, voters: number, isLast: boolean): string {
  if (state === 'unknown') return t('too few servers have logs of this time');
  if (state !== 'led') return out.length === 0 ? t('election') : outWords(out);
  const end = isLast ? (ended ? t('until the stop') : t('until the logs end')) : ended && endWords(ended);
  return [
    ...(epoch === undefined ? [] : [`epoch ${epoch}`]),
    ...(served ? [servedWords(served, voters)] : []),
    ...(end === undefined ? [] : [end]),
  ].join(' · ');
}

/** `4 to 5 of 5 served`, `1 served, 4 have no log`. */
function servedWords({ fewest, most, untold }: NonNullable<Stretch['served']>, voters: number): string {
  const count = fewest === most ? String(most) : t('{0} to {1}', fewest, most);
  if (untold === 0) return t('{0} of {1} served', count, voters);
  return untold === 1
    ? t('{0} served, 1 has no log', count)
    : t('{0} served, {1} have no log', count, untold);
}

/** `server 7 was out`, `servers 1, 2 and 4 were out`. */
function outWords(members: readonly Member[]): string {
  const ids = members.map(({ node }) => String(node.myid ?? node.name));
  const last = ids.pop() ?? '';
  return ids.length === 0
    ? t('server {0} was out', last)
    : t('servers {0} and {1} were out', ids.join(t(', ')), last);
}

/** The zone in which most servers write; of several, that of the first. */
export function zoneOfMost({ members, clocks }: Pick<Ensemble, 'members' | 'clocks'>): string {
  const counts = new Map<string, number>();
  for (const { node } of members) {
    const log = node.logs.find(({ dialect }) => (dialect.servers?.roleChangeTexts.length ?? 0) > 0);
    const zone = log && clocks.get(log.uri)?.zone.name;
    if (zone !== undefined) counts.set(zone, (counts.get(zone) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? 'UTC';
}

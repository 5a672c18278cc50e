import { t } from '@vscode/l10n';
import type { Interval } from '../log/instant.ts';
import type { TroubleKind } from '../log/trouble.ts';
import type { Highlight, LinePlace } from '../protocol/incidents.ts';
import { formatSpan } from '../protocol/spans.ts';
import { type Cluster, type DatedTrouble, periodAt, type Server, troublesBetween } from './cluster.ts';
import { listed, nameOf } from './names.ts';
import type { FoundStandstill } from './standstills.ts';

/** What each kind of trouble tells, the causes first. */
const WEIGHTS: Readonly<Record<TroubleKind, number>> = {
  'disk-full': 100,
  'out-of-memory': 100,
  'disk-failed': 95,
  failed: 42,
  paused: 90,
  'learner-silence': 70,
  'leader-silence': 65,
  'learner-hung-up': 45,
  'leader-hung-up': 50,
  'disk-slow': 40,
  'too-many-clients': 35,
  'sessions-expired': 30,
};
const STANDSTILL = 97;
const MOST = 9;
/** A disk this slow is a cause by itself, in ms. */
const VERY_SLOW_MS = 1_000;

/** Trouble of one kind that is shown as one: of one server, or of all that lost the same leader. */
interface Told {
  readonly server: Server;
  readonly weight: number;
  readonly troubles: { readonly server: Server; readonly trouble: DatedTrouble }[];
}

/** Finds the lines of some servers that tell most of a span, best first; the line that is asked about is not among them. */
export function highlightsIn(
  cluster: Cluster,
  span: Interval,
  pivot: { readonly instant: number; readonly at: LinePlace | undefined },
  standstills: readonly FoundStandstill[],
  servers = cluster.servers,
): Highlight[] {
  const groups = new Map<string, Told>();
  for (const server of servers)
    for (const trouble of troublesBetween(server, span)) {
      const { is, uri, line, ms = 0 } = trouble;
      if (pivot.at?.uri === uri && pivot.at.line === line) continue;
      const key = is.startsWith('leader-') ? is : `${server.node} ${is}`;
      const group = groups.get(key);
      if (group) group.troubles.push({ server, trouble });
      else {
        const weight = WEIGHTS[is] + (is === 'disk-slow' && ms >= VERY_SLOW_MS ? 20 : 0);
        groups.set(key, { server, weight, troubles: [{ server, trouble }] });
      }
    }
  const told = [...groups.values()].map((group) => ({
    weight: group.weight,
    highlight: highlightOf(group, cluster, pivot.instant),
  }));
  for (const one of standstills)
    if (one.at)
      told.push({
        weight: STANDSTILL,
        highlight: {
          ...one.at,
          ...named(one.server),
          instant: one.from,
          deltaMs: one.from - pivot.instant,
          title: t('{0} stood still for {1}', nameOf(one.server), formatSpan(one.to - one.from)),
          text: one.title ?? one.how,
          count: 1,
        },
      });
  return told
    .sort((a, b) => b.weight - a.weight || Math.abs(a.highlight.deltaMs) - Math.abs(b.highlight.deltaMs))
    .slice(0, MOST)
    .map(({ highlight }) => highlight);
}

const named = ({ node, myid }: Server): Pick<Highlight, 'node' | 'myid'> => ({
  node,
  ...(myid === undefined ? {} : { myid }),
});

function highlightOf({ troubles }: Told, cluster: Cluster, pivot: number): Highlight {
  const distance = ({ trouble }: Told['troubles'][number]): number => Math.abs(trouble.at - pivot);
  const nearest = troubles.reduce((a, b) => (distance(b) < distance(a) ? b : a));
  const { uri, line, at, text } = nearest.trouble;
  return cluster.ensemble.addresses.withNames({
    uri,
    line,
    ...named(nearest.server),
    instant: at,
    deltaMs: at - pivot,
    title: titleOf(troubles, cluster),
    text,
    count: troubles.length,
  });
}

/** Trouble of one kind in plain words. */
function titleOf(told: Told['troubles'], cluster: Cluster): string {
  const [first] = told as [Told['troubles'][number]];
  const troubles = told.map(({ trouble }) => trouble);
  const servers = [...new Set(told.map(({ server }) => server))];
  const own = listed(servers);
  const isOne = servers.length === 1;
  const timed = (words: string): string =>
    troubles.length > servers.length ? t('{0}, {1} ×', words, troubles.length) : words;
  const lengths = troubles.flatMap(({ ms }) => ms ?? []);
  const span = lengths.length === 0 ? '' : rangeOf(Math.min(...lengths), Math.max(...lengths));
  const leader = cluster.servers.find(
    (one) => !servers.includes(one) && periodAt(one, first.trouble.at)?.role === 'leading',
  );
  const theLeader = leader
    ? isOne
      ? t('{0}, its leader', nameOf(leader))
      : t('{0}, their leader', nameOf(leader))
    : isOne
      ? t('its leader')
      : t('their leader');
  switch (first.trouble.is) {
    case 'learner-silence':
      return t('{0}, the leader, heard nothing of {1}', own, learnersOf(troubles, cluster));
    case 'learner-hung-up':
      return t('{0}, the leader, lost {1}', own, learnersOf(troubles, cluster));
    case 'leader-silence':
      return timed(t('{0} heard nothing of {1}', own, theLeader));
    case 'leader-hung-up':
      return timed(t('{0} lost {1}', own, theLeader));
    case 'paused':
      return timed(t('{0} noticed that it had stood still for {1}', own, span));
    case 'disk-full':
      return timed(t('{0}: no space left on its disk', own));
    case 'disk-failed':
      return timed(t('{0}: its disk failed', own));
    case 'disk-slow':
      return timed(t('{0}: fsync took {1}', own, span));
    case 'out-of-memory':
      return timed(t('{0} ran out of memory', own));
    case 'too-many-clients':
      return timed(t('{0} refused clients: too many connections', own));
    case 'sessions-expired': {
      const count = troubles.reduce((sum, one) => sum + (one.count ?? 1), 0);
      return count === 1 ? t('{0} expired a session', own) : t('{0} expired {1} sessions', own, count);
    }
    case 'failed':
      return timed(t('{0} reported a severe error', own));
  }
}

function learnersOf(troubles: readonly DatedTrouble[], { servers }: Cluster): string {
  const ids = new Set(troubles.map(({ of }) => of));
  const known = servers.filter(({ myid }) => myid !== undefined && ids.has(myid));
  return known.length > 0 ? listed(known) : ids.size === 1 ? t('a learner') : t('its learners');
}

const rangeOf = (least: number, most: number): string =>
  least === most ? formatSpan(least) : t('{0} to {1}', formatSpan(least), formatSpan(most));

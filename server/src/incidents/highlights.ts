import { t } from '@vscode/l10n';
import type { Interval } from '../log/instant.ts';
import type { TroubleKind } from '../log/trouble.ts';
import type { Highlight, LinePlace } from '../protocol/incidents.ts';
import { formatSpan } from '../protocol/spans.ts';
import { type Cluster, type Server, troublesBetween } from './cluster.ts';
import { nameOf } from './names.ts';
import type { FoundStandstill } from './standstills.ts';
import { type ServerTrouble, troubleWords } from './troubleWords.ts';

/** What each kind of trouble tells, the causes first. */
const WEIGHTS: Readonly<Record<TroubleKind, number>> = {
  'disk-full': 100,
  'out-of-memory': 100,
  'disk-failed': 95,
  failed: 42,
  'zxids-used-up': 95,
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
  readonly troubles: ServerTrouble[];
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
  const distance = ({ trouble }: ServerTrouble): number => Math.abs(trouble.at - pivot);
  const nearest = troubles.reduce((a, b) => (distance(b) < distance(a) ? b : a));
  const { uri, line, at, text } = nearest.trouble;
  return cluster.ensemble.addresses.withNames({
    uri,
    line,
    ...named(nearest.server),
    instant: at,
    deltaMs: at - pivot,
    title: troubleWords(troubles, cluster),
    text,
    count: troubles.length,
  });
}

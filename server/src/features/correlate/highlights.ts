import { t } from '#translate';
import { type ServerPause, type Cluster, troublesBetween } from '../../facts/cluster.ts';
import type { TroubleCategory } from '../../facts/messages/troubleMessage.ts';
import { type ServerTrouble, troubleText } from '../../facts/messages/troubleTexts.ts';
import { serverName } from '../../facts/names.ts';
import { toProtocolName } from '../../findings/list/protocolCause.ts';
import type { Interval } from '../../log/instant.ts';
import type { Highlight } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { LONG_PAUSE_MS } from '../../protocol/rankLogs.ts';
import { formatSpan } from '../../protocol/spans.ts';

/** How well each category of message explains an event. Causes weigh more than symptoms. */
const WEIGHTS: Readonly<Record<TroubleCategory, number>> = {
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
const LONG_PAUSE_WEIGHT = 97;
/** A pause under a second explains almost nothing. */
const SHORT_PAUSE_WEIGHT = 10;
const MAX_HIGHLIGHTS = 9;
/** A disk operation this slow is a cause by itself. */
const VERY_SLOW_DISK_MS = 1_000;

/**
 * Messages of one kind that are shown as one entry: those of one server, or of all servers that lost the same
 * leader.
 */
interface TroubleGroup {
  readonly kind: TroubleCategory;
  readonly troubles: ServerTrouble[];
}

interface HighlightPivot {
  readonly instant: number;
  readonly at: LineLocation | undefined;
}

/** Finds the server log lines that explain a span, best first. The pivot's own line is left out. */
export const highlightsIn = (...args: Parameters<typeof rankHighlights>): Highlight[] =>
  rankHighlights(...args)
    .slice(0, MAX_HIGHLIGHTS)
    .map(({ highlight }) => highlight);

/** All candidates for {@link highlightsIn} with their weights, best first. */
export function rankHighlights(
  cluster: Cluster,
  span: Interval,
  pivot: HighlightPivot,
  serverPauses: readonly ServerPause[],
  servers = cluster.servers,
): { weight: number; highlight: Highlight }[] {
  const groups = new Map<string, TroubleGroup>();
  for (const server of servers)
    for (const trouble of troublesBetween(server, span)) {
      const { category, uri, line, ms = Infinity } = trouble;
      if (pivot.at?.uri === uri && pivot.at.line === line) continue;
      const isShortPause = category === 'paused' && ms < LONG_PAUSE_MS;
      const key = category.startsWith('leader-') ? category : `${server.node} ${category} ${isShortPause}`;
      const group = groups.get(key) ?? { kind: category, troubles: [] };
      groups.set(key, group);
      group.troubles.push({ server, trouble });
    }
  const ranked = [...groups.values()].map((group) => ({
    weight: weightOf(group),
    highlight: highlightOf(group, cluster, pivot.instant),
  }));
  const pauses = serverPauses.flatMap((pause) => {
    const { server, location, from, to, title, how } = pause;
    if (!location) return [];
    const isRoutine = to - from < LONG_PAUSE_MS && !(from <= pivot.instant && pivot.instant <= to);
    const highlight = {
      ...location,
      ...toProtocolName(server),
      instant: from,
      deltaMs: from - pivot.instant,
      title: pauseTitle(pause),
      text: title ?? how,
      count: 1,
    };
    return [{ weight: isRoutine ? SHORT_PAUSE_WEIGHT : LONG_PAUSE_WEIGHT, highlight }];
  });
  return [...ranked, ...pauses].sort(
    (a, b) => b.weight - a.weight || Math.abs(a.highlight.deltaMs) - Math.abs(b.highlight.deltaMs),
  );
}

function weightOf({ kind, troubles }: TroubleGroup): number {
  const lastsAtLeast = (minMs: number): boolean => troubles.some(({ trouble }) => (trouble.ms ?? 0) >= minMs);
  if (kind === 'paused' && !lastsAtLeast(LONG_PAUSE_MS)) return SHORT_PAUSE_WEIGHT;
  return WEIGHTS[kind] + (kind === 'disk-slow' && lastsAtLeast(VERY_SLOW_DISK_MS) ? 20 : 0);
}

/** Formats `server 4 paused for 15.7 s`. Without a GC log that shows the pause, it may have been a freeze. */
export function pauseTitle({ server, from, to, cause, location, isOnlySilence }: ServerPause): string {
  const name = serverName(server);
  const span = formatSpan(to - from);
  if (!location && isOnlySilence) return t('{0} did not respond for {1}', name, span);
  if (!location) return t('{0} probably paused or froze for {1}', name, span);
  return cause === 'gc' ? t('{0} paused for {1}', name, span) : t('{0} paused or froze for {1}', name, span);
}

function highlightOf({ troubles }: TroubleGroup, cluster: Cluster, pivot: number): Highlight {
  const distance = ({ trouble }: ServerTrouble): number => Math.abs(trouble.at - pivot);
  const nearest = troubles.reduce((a, b) => (distance(b) < distance(a) ? b : a));
  const { uri, line, at, text } = nearest.trouble;
  return cluster.ensemble.addresses.withNames({
    uri,
    line,
    ...toProtocolName(nearest.server),
    instant: at,
    deltaMs: at - pivot,
    title: troubleText(troubles, cluster),
    text,
    count: troubles.length,
  });
}

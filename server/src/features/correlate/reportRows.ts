// What Kubernetes reported, as changes and as open rows of a correlation.
import { t } from '#translate';
import type { Cluster } from '../../facts/cluster.ts';
import { podOfLog } from '../../facts/kubernetes/pods.ts';
import {
  isEcho,
  isNotable,
  isWithin,
  objectOf,
  podNameIn,
  type Report,
  reportsOf,
  workloadIn,
} from '../../facts/kubernetes/reports.ts';
import { lineOfReport } from '../../findings/verdict/precedingReports.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import type { HostChange } from '../../protocol/hostChanges.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import type { UnusualRow } from '../../protocol/unusual.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { type Masker, maskerOf } from '../../workspace/masker.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { eventText } from '../../zookeeper/kubernetes/output.ts';
import { workloadOf } from '../../zookeeper/kubernetes/podNames.ts';

/** Other workloads get few rows, however many events they have. */
const MAX_ROWS = { own: 20, other: 5, open: 2 };
/** A probe or a start that has failed this often is no longer noise. */
const MIN_REPEATS = 10;
const MAX_LINES = 3;
const MAX_TEXT_LENGTH = 200;

async function clustersWithReports(snapshot: Snapshot, control?: TaskControl): Promise<Cluster[]> {
  const { attachments } = (await snapshot.ensemble(control?.signal)).roster;
  if (!attachments.some(({ kind }) => kind === 'kubernetes')) return [];
  return mapConcurrently(
    snapshot.knownEnsembles,
    1,
    async (part) => (await findIncidents(part, control)).cluster,
  );
}

/** Groups equal reports about one workload, nearest first. Reasons take turns, so that none crowds out the rest. */
function nearestGroups(reports: readonly Report[], at: number): Report[][] {
  const nearestFirst = reports.toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at));
  const groups = Map.groupBy(
    nearestFirst,
    ({ event }) => `${workloadIn(event)} ${eventText(event)}`,
  ).values();
  return [...Map.groupBy(groups, ([first]) => `${first?.concerns} ${first?.event.reason}`).values()]
    .flatMap((same) => same.map((group, turn) => ({ group, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ group }) => group);
}

function rowOf(group: readonly Report[], mask: Masker): HostChange {
  const [nearest] = group as [Report];
  const ofEach = [...Map.groupBy(group, objectOf).values()].flatMap((own) => own.slice(0, 1));
  const hosts = ofEach.map(objectOf).sort();
  return {
    instant: nearest.at,
    hosts,
    // The names of pods are long, and would leave no room for the text.
    source: hosts[1] ? t('{0} and {1} more', objectOf(nearest), hosts.length - 1) : objectOf(nearest),
    text: truncatedToWidth(mask(eventText(nearest.event)), MAX_TEXT_LENGTH),
    count: [...new Set(group.map(({ event }) => event))].reduce((sum, { count }) => sum + count, 0),
    lines: ofEach.slice(0, MAX_LINES).map((report) => lineOfReport(report, mask)),
  };
}

/** Lists the reports up to `end` as changes, best first, and counts them. Rejects with the signal's reason. */
export async function reportedChanges(
  at: number,
  end: number,
  snapshot: Snapshot,
  control?: TaskControl,
): Promise<{ rows: HostChange[]; total: number }> {
  const reports = (await clustersWithReports(snapshot, control))
    .flatMap((cluster) => reportsOf(cluster))
    // A table shows only when a warning was last seen.
    .filter(
      (report) => !isEcho(report) && (report.from <= end || (!report.isExact && report.event.isWarning)),
    );
  const related = reports.filter(({ concerns }) => concerns !== 'other');
  const events = new Set(related.map(({ event }) => event));
  const own = nearestGroups(related, at);
  const others = nearestGroups(
    reports.filter(({ event }) => !events.has(event)),
    at,
  );
  const listed = [...own.slice(0, MAX_ROWS.own), ...others.slice(0, own[0] ? MAX_ROWS.other : MAX_ROWS.own)];
  return { rows: listed.map((group) => rowOf(group, maskerOf(snapshot))), total: own.length + others.length };
}

const keepsFailing = ({ event }: Report): boolean => event.isWarning && event.count >= MIN_REPEATS;

/**
 * Chooses the reports in a span that are shown without a fold: about the servers, the platform and the pivot's own
 * workload. Reasons and pods that are `shown` get no second row. Rejects with the signal's reason.
 */
export async function openReportRows(
  { uri, instant: at }: { readonly uri?: string | undefined; readonly instant: number },
  { from, to }: Span,
  shown: readonly LineLocation[],
  snapshot: Snapshot,
  control?: TaskControl,
): Promise<UnusualRow[]> {
  const near = (await clustersWithReports(snapshot.forLog(uri), control)).flatMap((cluster) => {
    const log = cluster.otherLogs?.find((other) => other.log.uri === uri);
    const pod = log && podOfLog(log, cluster);
    return reportsOf(cluster).filter(
      (report) =>
        isWithin(report, from, to) &&
        (/^(?:server|platform)$/.test(report.concerns) ||
          (pod ? workloadIn(report.event) === workloadOf(pod.name) : !uri && report.concerns === 'client')),
    );
  });
  const taken = near.filter(({ file, event }) =>
    shown.some((line) => line.uri === file.uri && line.line === event.line),
  );
  // That a container fails or has ended says less than any other report about its pod.
  const weightOf = ({ event }: Report): number => {
    if (/^(?:Killing|Error|BackOff|Unhealthy)$/.test(event.reason)) return 0;
    return event.isWarning && !event.isStatus ? 2 : 1;
  };
  const rows: UnusualRow[] = [];
  const groups = nearestGroups(
    near.filter((report) => isNotable(report) || keepsFailing(report)),
    at,
  ) as [Report, ...Report[]][];
  for (const group of groups.sort(([a], [b]) => weightOf(b) - weightOf(a))) {
    const [report] = group;
    const repeats = ({ event }: Report): boolean =>
      event.reason === report.event.reason ||
      event.message === report.event.message ||
      (weightOf(report) === 0 && podNameIn(event) === podNameIn(report.event));
    if (rows.length === MAX_ROWS.open || taken.some(repeats)) continue;
    taken.push(report);
    const { instant, source, text, count, lines } = rowOf(group, maskerOf(snapshot));
    rows.push({
      kind: 'rare',
      label: 'Kubernetes',
      words: `${source}: ${text}`,
      instant,
      source,
      text,
      count,
      lines,
    });
  }
  return rows;
}

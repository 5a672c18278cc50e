import { t } from '#translate';
import { serverPausesIn } from '../../facts/pauses/serverPauses.ts';
import { clientsOf } from '../../facts/sessions/clientLogs.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { instant, type Interval, type Span } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { OutputBlock } from '../../output/blocks.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { ListedFinding } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { toProtocolPause } from '../correlate/whatHappened.ts';
import { drawPicture } from '../report/picture.ts';
import { rolesIn, serversToDraw, writeStops } from '../servers/serverRoles.ts';
import { clientLanes } from '../sessions/clientLanes.ts';

/** The margin before and after an incident: a share of its length, with a minimum. */
const CHART_MARGIN_SHARE = 0.2;
const MIN_CHART_MARGIN_MS = 2_000;

/**
 * Draws the roles of the servers around some findings, in a chart for each ensemble whose logs show a role.
 * Pauses, key lines and clients are drawn only for a single finding.
 */
export async function roleCharts(
  all: readonly ListedFinding[],
  zone: string,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<OutputBlock[]> {
  const numbered = all.map((finding, index) => ({ ...finding, from: startOf(finding), number: index + 1 }));
  const single = only(all);
  const charts: OutputBlock[] = [];
  for (const ensembleSnapshot of await snapshot.ensembles(control.signal)) {
    const found = await findIncidents(ensembleSnapshot, control);
    const { cluster, history } = found;
    const incidents = numbered.filter(({ ensemble }) => ensemble === cluster.ensemble.name);
    if (incidents.length === 0) continue;
    const span = spanAround(incidents);
    const pauses = single ? await serverPausesIn(cluster, span, control) : [];
    const outages = incidents.filter((finding) => finding.findingType === 'incident');
    const servers = serversToDraw(cluster, outages).map((server) => ({
      node: server.node,
      ...(server.myid !== undefined && { myid: server.myid }),
      roles: rolesIn(server, span, history),
      still: pauses.filter((pause) => pause.server === server).map(toProtocolPause),
      lines: single?.lines.filter(({ node, undated }) => node === server.node && !undated) ?? [],
    }));
    if (!servers.some(({ roles }) => roles.some(({ role }) => role !== 'unknown'))) continue;
    if (incidents.length < all.length) charts.push({ text: t('Ensemble {0}', cluster.ensemble.name) });
    const noWrites = writeStops(outages, history);
    const lanes =
      single && single.findingType !== 'incident' ? await clientLanes(ensembleSnapshot, found, control) : [];
    const quoted = clientsOf(cluster).filter(({ id }) => single?.lines.some(({ node }) => node === id));
    const clients = lanes.filter(
      ({ name }) => name === single?.subject || quoted.some((client) => client.name === name),
    );
    charts.push({ svg: drawPicture({ ...span, zone, servers, incidents, noWrites, clients }, 'compact') });
  }
  return charts;
}

function spanAround(incidents: readonly Span[]): Interval {
  const from = Math.min(...incidents.map((incident) => incident.from));
  const to = Math.max(...incidents.map((incident) => incident.to));
  const marginMs = Math.max(MIN_CHART_MARGIN_MS, (CHART_MARGIN_SHARE * (to - from)) / incidents.length);
  return { from: instant(from - marginMs), to: instant(to + marginMs) };
}

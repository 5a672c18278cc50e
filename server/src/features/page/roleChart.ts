import { serverPausesIn } from '../../facts/pauses/serverPauses.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { instant } from '../../log/instant.ts';
import type { Incident } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { toProtocolPause } from '../correlate/whatHappened.ts';
import type { OutputBlock } from '../render/blocks.ts';
import { drawPicture } from '../report/picture.ts';
import { rolesIn } from '../servers/serverRoles.ts';

/** The margin before and after an incident: a share of its length, with a minimum. */
const MARGIN_SHARE = 0.2;
const MIN_MARGIN_MS = 2_000;

/** Draws the roles of the servers around an incident. Returns nothing if no log shows a role. */
export async function roleChartAround(
  incident: Incident,
  zone: string,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<OutputBlock[]> {
  const marginMs = Math.max(MIN_MARGIN_MS, MARGIN_SHARE * (incident.to - incident.from));
  const span = { from: instant(incident.from - marginMs), to: instant(incident.to + marginMs) };
  for (const ensembleSnapshot of await snapshot.ensembles(control.signal)) {
    const { cluster, history } = await findIncidents(ensembleSnapshot, control);
    if (cluster.ensemble.name !== incident.ensemble) continue;
    const pauses = await serverPausesIn(cluster, span, control);
    const servers = cluster.servers.map((server) => ({
      node: server.node,
      ...(server.myid !== undefined && { myid: server.myid }),
      roles: rolesIn(server, span, history),
      still: pauses.filter((pause) => pause.server === server).map(toProtocolPause),
      lines: incident.lines.filter(({ node, undated }) => node === server.node && !undated),
    }));
    if (!servers.some(({ roles }) => roles.some(({ role }) => role !== 'unknown'))) return [];
    return [
      { svg: drawPicture({ ...span, zone, servers, incidents: [{ ...incident, number: 1 }] }, 'compact') },
    ];
  }
  return [];
}

// What failed in a finding, where and when: the questions for the hosts' logs.
import { isOfVictim, type SuddenFault, suddenFaultOf } from '../../diagnosis/onsets.ts';
import { isOfClients } from '../../diagnosis/traits.ts';
import { SAME_ACTION_MS } from '../../facts/actions/action.ts';
import type { FailedProcess } from '../../facts/actions/firstStart.ts';
import { hostOfServer } from '../../facts/actions/hostActions.ts';
import type { Onset } from '../../facts/actions/justBefore.ts';
import { type Cluster, type Server, USUAL_TIMING } from '../../facts/cluster.ts';
import { type ClientLog, clientsOf } from '../../facts/sessions/clientLogs.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { addTo } from '../../log/lists.ts';
import { categoryOf } from '../../protocol/causeTraits.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type {
  Finding,
  Incident,
  IncidentLine,
  LineLocation,
  Outage,
  ServerName,
} from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { originOf, stemOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { clientOf, type FoundProblems } from '../list/problems.ts';

export type FaultToExplain = {
  /** The server, if its outage is not what the finding is about. */
  readonly otherServer?: ServerName;
} & (
  | { readonly sudden: SuddenFault; readonly onset: Onset; readonly names: readonly string[] }
  | { readonly process: FailedProcess }
);

export interface FaultContext {
  readonly snapshot: Snapshot;
  readonly cluster: Cluster;
}

type Named = Pick<ServerName, 'node'>;

const ZOOKEEPER = ['zookeeper'];

const serverOf = ({ node }: Named, { members }: Cluster): Server | undefined =>
  members.find((server) => server.node === node);

const hostOfNamed = (name: Named, { snapshot, cluster }: FaultContext): string =>
  hostOfServer(serverOf(name, cluster) ?? { ...name, logs: [] }, snapshot);

function hostOfClient({ log, host = '' }: ClientLog, snapshot: Snapshot): string {
  const origin = originOf(log.uri, snapshot);
  return origin.isCentral ? host : origin.host || host;
}

/** Returns the client that a finding is about. Of several, it is the one whose lines it quotes first. */
export function clientIn(finding: Finding, cluster: Cluster): ClientLog | undefined {
  if (finding.findingType === 'incident' && finding.outages.length > 0) return undefined;
  const clients = clientsOf(cluster);
  const isOfClient = finding.cause.servers.length === 0 || isOfVictim(finding.cause);
  const names = [
    finding.subject,
    'first' in finding && finding.first.node,
    ...(isOfClient ? finding.lines.map(({ node }) => node) : []),
  ];
  return names.flatMap(
    (name) => clients.find((client) => client.name === name || client.id === name) ?? [],
  )[0];
}

/** Lists the faults of a finding, the main one first. `outagesBehind` are the incidents that a victim suffered from. */
export function faultsOf(
  finding: Finding,
  outagesBehind: readonly Incident[],
  context: FaultContext,
): FaultToExplain[] {
  if ('undated' in finding) return [];
  if (finding.findingType === 'incident' && finding.outages.length > 0)
    return faultsOfIncident(finding, context);
  if (isOfVictim(finding.cause))
    return outagesBehind.flatMap((incident) => faultsOfIncident(incident, context, true));
  const { cause, lines } = finding;
  const { cluster, snapshot } = context;
  const from = startOf(finding);
  const sudden = suddenFaultOf(cause);
  const client = clientIn(finding, cluster);
  if (!client)
    return isOfClients(cause) || !sudden
      ? []
      : cause.servers.map((server) => ({
          sudden,
          names: ZOOKEEPER,
          onset: { ...onsetOf(from, server, lines, cluster), hosts: [hostOfNamed(server, context)] },
        }));
  const host = hostOfClient(client, snapshot);
  const names = [originOf(client.log.uri, snapshot).program, client.knownProgram?.name, stemOf(client.log)];
  const own = names.filter((name) => name !== undefined);
  if (!sudden)
    return [
      { process: { host, names: own, messages: lines.map(({ text }) => text), at: from, wasStopped: false } },
    ];
  const span = { from, to: finding.beganBy ?? from };
  const servers = cluster.members.map((server) => hostOfNamed(server, context));
  return [
    { sudden, names: own, onset: { ...span, hosts: [host] } },
    // At the other end, only an action on every server can cut a client off.
    ...(sudden === 'link' && servers.length > 0
      ? [{ sudden, names: own, onset: { ...span, hosts: servers, needsAllHosts: true as const } }]
      : []),
  ];
}

function faultsOfIncident(incident: Incident, context: FaultContext, isBehind = false): FaultToExplain[] {
  const { outages, cause, lines, kind } = incident;
  const isSudden = suddenFaultOf(cause) !== undefined;
  const faultOf = (outage: Outage): FaultToExplain[] => {
    const { node, myid, from, fault = cause, leader } = outage;
    const host = hostOfNamed(outage, context);
    const isSameEvent = !isBehind && Math.abs(from - (outages[0]?.from ?? from)) < SAME_ACTION_MS;
    const about = isSameEvent ? {} : { otherServer: { node, ...(myid !== undefined && { myid }) } };
    // A stop that ends in a failed start only exposed what was wrong before.
    const isLastingLoss = suddenFaultOf(fault) === 'link' && categoryOf(cause) === 'unreachable-port';
    const sudden = isSudden || isLastingLoss ? suddenFaultOf(fault) : undefined;
    if (!sudden) {
      const wasStopped = kind !== 'not-joined' && fault.id !== cause.id;
      const process = { host, names: ZOOKEEPER, messages: [], at: from, wasStopped };
      return cause.servers.some((server) => server.node === node) ? [{ ...about, process }] : [];
    }
    const hosts = leader ? [host, hostOfNamed(leader, context)] : [host];
    // A leader leaves only a timeout after its fsync began.
    const fsync = sudden === 'disk' && lines.findLast((line) => line.role === 'cause' && line.node === node);
    const isSameStall =
      fsync && fsync.instant < from && Math.abs(fsync.instant - incident.from) < SAME_ACTION_MS;
    const onset = {
      ...onsetOf(
        // A server that stayed out lost its role before its own fault showed.
        isSameStall ? fsync.instant : Math.max(from, incident.from),
        outage,
        lines,
        context.cluster,
        sudden === 'stop' ? outage.at : undefined,
      ),
      hosts,
    };
    return [{ ...about, sudden, names: ZOOKEEPER, onset }];
  };
  return outages
    .filter(({ fault }, index) => fault ?? index === 0)
    .filter(({ from, startUnknown }) => !startUnknown || from < incident.from)
    .flatMap(faultOf);
}

/** Bounds the onset of a server's fault. Unless a line shows the fault itself, `from` is only its last sign of health. */
function onsetOf(
  from: number,
  server: Named,
  lines: readonly IncidentLine[],
  cluster: Cluster,
  stop?: LineLocation,
): Pick<Onset, 'from' | 'to'> {
  const near = lines.filter(({ instant }) => Math.abs(instant - from) < SAME_ACTION_MS);
  const shown = near.find(({ role, node }) => role === 'cause' && node === server.node);
  const at = Math.min(from, shown?.instant ?? from);
  if (shown ?? near.some((line) => isSameLine(line, stop))) return { from: at, to: at };
  const timeoutMs = serverOf(server, cluster)?.timeoutMs ?? USUAL_TIMING.timeoutMs;
  const effects = lines.filter(({ instant, undated }) => !undated && instant > from);
  return { from, to: Math.min(from + timeoutMs / 3, ...effects.map(({ instant }) => instant)) };
}

/** Lists for each host when something went wrong there. */
export function troublesOf(
  { serverIncidents }: ClusterIncidents,
  { findings, disruptions }: FoundProblems,
  context: FaultContext,
): Map<string, number[]> {
  const troubles = new Map<string, number[]>();
  for (const { server, from } of serverIncidents.flatMap(({ outages }) => outages))
    addTo(troubles, hostOfNamed(server, context), from);
  for (const { client, cause, from } of [...disruptions.values()].flat(2))
    if (client) addTo(troubles, hostOfClient(client, context.snapshot), cause.since ?? from);
  for (const finding of findings.values()) {
    const client = clientOf(finding, context.cluster);
    if (client) addTo(troubles, hostOfClient(client, context.snapshot), finding.from);
    for (const server of finding.servers) addTo(troubles, hostOfNamed(server, context), finding.from);
  }
  return troubles;
}

import type { Cluster, Server } from '../facts/cluster.ts';
import { isLoopback } from '../facts/peers/addresses.ts';
import type { Certainty, IncidentCause, LogSource, Step as ShownStep } from '../protocol/incidents.ts';
import { type Deployment, deploymentOf, serversOf } from './deployment.ts';
import { countUpToTest } from './guesses.ts';
import { hostOf } from './inspect.ts';
import { placeCommands } from './places.ts';
import { withSafeStarts } from './safeStarts.ts';
import { type Advice, flatSteps, sentences, type AdviceStep } from './step.ts';

interface Circumstances {
  /** That of the cause which the advice is for. */
  readonly certainty?: Certainty;
  /** The servers known to be unavailable. */
  readonly stillOut?: readonly Server[];
  /** When the fault began. */
  readonly from?: number;
}

/** Builds the advice for some servers, as it appears in the JSON output. */
export async function advise(
  advice: Advice,
  servers: readonly Server[],
  cluster: Cluster,
  { certainty = 'proven', stillOut = [], from }: Circumstances = {},
): Promise<Pick<IncidentCause, 'fix' | 'steps'>> {
  const deployment = await deploymentOf(cluster, stillOut);
  const all = flatSteps(advice(deployment, servers));
  const immediate = all.filter(({ needsNewLogs }) => !needsNewLogs);
  const wanted = immediate.length > 0 && cluster.coverage.isSparse ? immediate : all;
  const complete = withCollectCommand(withSafeStarts(wanted, deployment), deployment, cluster, from);
  const placed = placeCommands(complete, deployment);
  const testCount = countUpToTest(placed, certainty);
  const steps = placed.map((step, index): ShownStep => ({
    ...toProtocolStep(step, deployment),
    ...(index >= testCount && { awaitsProof: true }),
  }));
  return steps.length === 0 ? {} : { fix: sentences(...steps.map(({ words }) => words)), steps };
}

/** Gives the first step that asks for logs the command that collects them, back to the day of a fault that began at `from`. */
function withCollectCommand(
  steps: readonly AdviceStep[],
  { members }: Deployment,
  cluster: Cluster,
  from: number | undefined,
): readonly AdviceStep[] {
  // Collecting again would bring the same files.
  if (members.length > 0 && members.every(({ server }) => server.logs.some(({ log }) => log.collection)))
    return steps;
  const first = steps.find(({ asksForLogs, command }) => asksForLogs && command === undefined);
  const source: LogSource = {
    hosts: hostsOf(serversOf(members), first?.logsOf, cluster),
    isNamespace: members.some(({ launcher }) => launcher?.kind === 'pod'),
    ...(from ? { since: new Date(from).toISOString().slice(0, 10) } : {}),
  };
  const command = collectCommand(source);
  return steps.map((step) => (step === first ? { ...step, command, collectsLogs: source } : step));
}

export function collectCommand({ hosts, isNamespace, since }: LogSource): string {
  const source = isNamespace ? '--namespace NAMESPACE' : `${hosts.join(' ') || 'HOSTS'} --sudo`;
  return `log-lens collect ${source}${since ? ` --since ${since}` : ''} --output more-logs`;
}

/** Lists the hosts of the `wanted` servers, or else of all. Empty unless each has its own known address. */
function hostsOf(all: readonly Server[], wanted: readonly Server[] | undefined, cluster: Cluster): string[] {
  const servers = wanted?.length ? wanted : all;
  const hosts = [...new Set(servers.flatMap((server) => hostOf(server, cluster) ?? []))];
  const isWhole = !cluster.coverage.isSparse && all.length > 1 && all.length >= cluster.size;
  return isWhole && hosts.length === servers.length && !hosts.some(isLoopback) ? hosts : [];
}

function toProtocolStep(
  {
    text,
    command,
    powershell,
    risk,
    forNextTime,
    linkToUnusual,
    asksWhatRan,
    collectsLogs,
    isHidden,
    suspect,
    isServingCheck,
    isPortCheck,
    servers = [],
  }: AdviceStep,
  { members }: Deployment,
): ShownStep {
  const platformCommand = members.some(({ isWindows }) => isWindows) ? powershell : command;
  return {
    words: text,
    ...(platformCommand !== undefined && { command: platformCommand }),
    ...(risk && { risk }),
    ...(forNextTime && { forNextTime }),
    ...(linkToUnusual && { linkToUnusual }),
    ...(asksWhatRan && { asksWhatRan }),
    ...(collectsLogs && { collectsLogs }),
    ...(isHidden && { isHidden }),
    ...(suspect && { suspect }),
    ...(isServingCheck && { verifies: 'serving' }),
    ...(isPortCheck && { verifies: 'connection' }),
    ...(servers.length > 0 && {
      servers: servers.map(({ node, myid }) => ({ node, ...(myid !== undefined && { myid }) })),
    }),
  };
}

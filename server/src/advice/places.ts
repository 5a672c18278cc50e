// Says where a command runs: on a host, in a container or in a pod. Rules write their commands for a host.
import { t } from '#translate';
import { formatNameList } from '../facts/names.ts';
import { type DeployedServer, type Deployment, isUp, membersIn } from './deployment.ts';
import {
  type Address,
  addressesIn,
  addressOf,
  forEachContainer,
  inContainer,
  inNetworks,
  launchContainers,
  listCommand,
  mayHaveExited,
  onVolumes,
  PLACEHOLDERS,
  withTool,
} from './docker.ts';
import { inPod, podsAmong } from './pods.ts';
import { kubectl, nameArg } from './shell.ts';
import { type AdviceStep, type ClientPlace, type LaunchVerb, sentences } from './step.ts';

/** What a command needs, by how it begins. The first that matches wins, and any other command needs a host. */
const NEEDS = {
  /** It is typed where the user is. */
  nothing: /^(?:log-lens (?!collect)|docker |copy=|for (?:service|container|volume) in )/,
  /** A running server. */
  server: /^(?:printf|curl|cat|grep -rs|jstack|jcmd|jmap|zkCli\.sh|zkCleanup\.sh) /,
  /** The network that a server is in. */
  network: /^(?:timeout|getent) /,
  /** The interfaces of a running server, and a tool that its image may lack. */
  interfaces: /^(?:ss|ping|ip) /,
  capture: /^tcpdump [^|;&]*$/,
  /** The volumes of a server. */
  volumes: /^(?:keytool|df|du|namei) /,
  /** The volumes of a server that may be stopped. */
  repair: /^(?:mv|cp|echo|find|od|chown) /,
} as const;

type Need = keyof typeof NEEDS | 'host';

const needOf = (command: string): Need =>
  (Object.keys(NEEDS) as (keyof typeof NEEDS)[]).find((need) => NEEDS[need].test(command)) ?? 'host';

/** Gives each step the command that the user can type, or none if it would show something else there. */
export function placeCommands(steps: readonly AdviceStep[], deployment: Deployment): AdviceStep[] {
  const exited = new Set(deployment.members.filter(mayHaveExited));
  let isAnyStarted = false;
  return steps.map((step, index) => {
    const hasExited = (member: DeployedServer | undefined): boolean =>
      member ? exited.has(member) : !isAnyStarted;
    const isUseless = mayKeepOldEnvironment(step, steps.slice(0, index), deployment);
    const placed = isUseless ? { ...step, command: undefined } : placeCommand(step, deployment, hasExited);
    const isStart = step.isStart === true || (step.launch ?? 'stop') !== 'stop';
    isAnyStarted ||= isStart;
    for (const member of membersIn(deployment, step.servers ?? 'all'))
      if (step.launch === 'stop') exited.add(member);
      else if (isStart) exited.delete(member);
    return placed;
  });
}

/** `docker start` and `docker restart` keep the environment, which any step without a command may have changed. */
function mayKeepOldEnvironment(
  { launch, servers = [] }: AdviceStep,
  earlier: readonly AdviceStep[],
  deployment: Deployment,
): boolean {
  if (launch === undefined || launch === 'stop') return false;
  const isPlainDocker = addressesIn(deployment, servers).some(({ isCompose }) => !isCompose);
  return isPlainDocker && earlier.some((step) => step.command === undefined && step.launch === undefined);
}

/** Whether the container of a server, or of one without a log, may not run at a step. */
type HasExited = (member: DeployedServer | undefined) => boolean;

function placeCommand(step: AdviceStep, deployment: Deployment, hasExited: HasExited): AdviceStep {
  const { command, client, servers = [] } = step;
  if (step.launch && addressesIn(deployment, servers).length > 0)
    return launchIn(step, step.launch, deployment, hasExited);
  if (command === undefined || needOf(command) === 'nothing') return step;
  if (client) return { ...step, command: forClient(command, client, deployment) };
  const members = membersIn(deployment, servers);
  if (podsAmong(members).length > 0) return forPods(step, command, members);
  // A pod that has no log has not started, and nothing runs in it until it does.
  if (members.length === 0 && deployment.unlisted?.launcher?.kind === 'pod')
    return { ...step, command: step.isServingCheck ? inPod(command, {}) : undefined };
  if (addressesIn(deployment, servers).length > 0) return forContainers(step, command, deployment, hasExited);
  return deployment.hasOnlyComposeClients ? { ...step, command: undefined } : step;
}

function forClient(
  command: string,
  { pod, container }: ClientPlace,
  deployment: Deployment,
): string | undefined {
  if (pod) return inPod(command, pod);
  // A client that gave up has exited.
  if (container) return inNetworks(command, addressOf(container));
  // The Docker host has other names, addresses and ports than a container.
  return addressesIn(deployment, 'all').length > 0 ? undefined : command;
}

function forContainers(
  step: AdviceStep,
  command: string,
  deployment: Deployment,
  hasExited: HasExited,
): AdviceStep {
  const { servers = [], isServingCheck } = step;
  const members = membersIn(deployment, servers);
  const all = addressesIn(deployment, servers);
  const running = all.filter((_, index) => isServingCheck ?? !hasExited(members[index]));
  const each = (addresses: readonly Address[], run: typeof inNetworks): AdviceStep => ({
    ...step,
    command: forEachContainer(addresses, (address) => run(command, address)),
  });
  switch (needOf(command)) {
    case 'volumes':
    case 'repair':
      return each(all, onVolumes);
    case 'network':
      return each(all, running.length === all.length ? inContainer : inNetworks);
    case 'interfaces':
    case 'capture':
      return each(running, withTool);
    case 'server':
      return all[0] && running.length === 0
        ? { ...step, text: sentences(step.text, checkContainerFirst()), command: listCommand(all[0]) }
        : each(running, inContainer);
    default:
      return { ...step, command: undefined };
  }
}

/** Gives a step the command that starts, stops or restarts its containers. Running ones restart one at a time. */
function launchIn(
  step: AdviceStep,
  verb: LaunchVerb,
  deployment: Deployment,
  hasExited: HasExited,
): AdviceStep {
  const members = membersIn(deployment, step.servers ?? []);
  const all = addressesIn(deployment, step.servers ?? []);
  const [first, ...others] = all;
  if (!first || verb === 'stop') return { ...step, command: launchContainers(verb, all) };
  const isReplaced = verb === 'restart' && !all.every((_, index) => hasExited(members[index]));
  const run = (addresses: readonly Address[]): string =>
    launchContainers(isReplaced ? verb : 'start', addresses);
  if (others.length === 0 || (!isReplaced && step.isStart === false)) return { ...step, command: run(all) };
  if (
    !(members.every(isUp) || isOrderKnown(members)) ||
    all.some(({ by, name }) => name === PLACEHOLDERS[by])
  )
    return { ...step, command: run([{ ...first, name: PLACEHOLDERS[first.by] }]) };
  return repeatedFor(
    others.map(({ name }) => name),
    { ...step, command: run([first]) },
  );
}

const checkContainerFirst = (): string =>
  t('A container that has exited gives no answer, so see first whether it runs.');

const RUNS_IN_POD: ReadonlySet<Need> = new Set(['server', 'network', 'interfaces', 'volumes']);

function forPods(step: AdviceStep, command: string, members: readonly DeployedServer[]): AdviceStep {
  const [pod] = podsAmong(members);
  const need = needOf(command);
  if (RUNS_IN_POD.has(need))
    return { ...step, command: forEachPod(inPod(command, { ...pod, name: undefined }), members) };
  // Images of ZooKeeper have no tcpdump. A debug container shares the pod's network.
  if (need === 'capture')
    return forFirstPod(
      { ...step, text: sentences(step.text, command.includes(' -w ') && copyCaptureFirst()) },
      `${kubectl(pod?.namespace)} debug -it POD_NAME --image=IMAGE_WITH_TCPDUMP -- ${command}`,
      members,
    );
  return step.isStart && members.length > 1 && isOrderKnown(members)
    ? forFirstPod(step, command, members)
    : step;
}

/** Only the operator knows which server comes first, if a state or the data is in doubt. */
const isOrderKnown = (members: readonly DeployedServer[]): boolean =>
  members.every(({ state, data }) => state !== 'unknown' && !data?.loss && !data?.isStale);

/** Repeats a command that has `POD_NAME` for each pod. It keeps the placeholder if a name is unknown. */
export function forEachPod(command: string, members: readonly DeployedServer[]): string {
  const names = podsAmong(members).flatMap(({ name }) => nameArg(name) ?? []);
  if (!names[0] || names.length < members.length) return command;
  if (names.length === 1) return command.replaceAll('POD_NAME', names[0]);
  return `for pod in ${names.join(' ')}; do echo $pod; ${command.replaceAll('POD_NAME', () => '$pod')}; done`;
}

const copyCaptureFirst = (): string =>
  t('The debug container ends with tcpdump, so copy its files with kubectl cp before you stop it.');

/** Fills in the first pod, for a command that must not run in a loop. */
function forFirstPod(step: AdviceStep, template: string, members: readonly DeployedServer[]): AdviceStep {
  const command = forEachPod(template, members.slice(0, 1));
  const others = podsAmong(members.slice(1)).flatMap(({ name }) => nameArg(name) ?? []);
  return repeatedFor(command === template ? [] : others, { ...step, command });
}

const repeatedFor = (others: readonly string[], step: AdviceStep): AdviceStep => ({
  ...step,
  text: sentences(step.text, others.length > 0 && t('Repeat the command for {0}.', formatNameList(others))),
});

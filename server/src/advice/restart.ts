import { t } from '#translate';
import { isVoter, type Server } from '../facts/cluster.ts';
import { serverName } from '../facts/names.ts';
import {
  commonValue,
  distributionIn,
  isStandalone,
  isUp,
  membersIn,
  formatTargets,
  unavailableAmong,
  serversOf,
  type Deployment,
  type DeployedServer,
  type Targets,
} from './deployment.ts';
import { addressesIn, newContainerText } from './docker.ts';
import { hasClaimedVolumes } from './pods.ts';
import { fourLetterCommand, hostArg, joinCommands, nameArg, pathArg, shell } from './shell.ts';
import { sentences, type AdviceStep, type LaunchVerb, type Steps } from './step.ts';

/**
 * Advises restarting servers one at a time, unavailable ones first and the leader last. Warns if that stops
 * writes, and ends with `check` (`false` for none).
 */
export const restart = (
  deployment: Deployment,
  targets: Targets,
  check: Steps = checkServing(deployment, targets),
): Steps => [
  seemsSafe(deployment, targets) && checkOtherVoters(deployment, targets),
  restartStep(deployment, targets),
  check,
];

/** Whether the logs show that each running voter among the targets can be spared. That may no longer be so. */
function seemsSafe(deployment: Deployment, targets: Targets): boolean {
  const running = runningVoters(membersIn(deployment, targets));
  return running.length > 0 && running.every(({ server }) => deployment.hasQuorumWithout([server]));
}

const runningVoters = (members: readonly DeployedServer[]): DeployedServer[] =>
  members.filter(({ state, server }) => state !== 'out' && isVoter(server));

/** The check before a running voter is stopped. Another may have failed since the logs were collected. */
export function checkOtherVoters(deployment: Deployment, targets: Targets): AdviceStep {
  const [target, ...more] = membersIn(deployment, targets);
  const others = runningVoters(deployment.members).filter((member) => more.length > 0 || member !== target);
  const isKnown = seemsSafe(deployment, targets);
  return sendSrvr(
    deployment,
    isKnown ? serversOf(others) : 'all',
    t(
      'Check that srvr still reports a Mode on {0}, and first bring back any that is down.',
      isKnown ? formatTargets(deployment, serversOf(others)) : t('the other servers'),
    ),
  );
}

/**
 * Advises restarting the servers that are still unavailable. A server does not retry after a fatal error,
 * even if its process keeps running. The steps of `ifItFails` come before the final check.
 */
export function restartIfStillOut(
  deployment: Deployment,
  servers: readonly Server[],
  ifItFails?: (targets: readonly Server[]) => Steps,
): Steps {
  const targets = unavailableAmong(deployment, servers);
  if (servers.length > 0 && targets.length === 0) return undefined;
  const check = [ifItFails?.(targets), checkServing(deployment, targets)];
  if (commonValue(deployment, targets, ({ state }) => state) === 'out')
    return restart(deployment, targets, check);
  return [
    {
      text: sentences(
        t('Restart {0}, if still out.', formatTargets(deployment, targets)),
        methodText(deployment, targets, 'restart'),
      ),
      ...launchFields(deployment, targets, 'restart'),
      isStart: true,
      servers: targets,
    },
    check,
  ];
}

/** Advises applying a change of the pods' definition, after which Kubernetes restarts them by itself. */
export const applyToPods = (deployment: Deployment, servers: readonly Server[]): Steps => [
  seemsSafe(deployment, servers) && checkOtherVoters(deployment, servers),
  {
    text: t(
      'Apply the change. Kubernetes then replaces the pods in turn, which is an outage if no voter can be spared. Delete only a pod that keeps failing with the old values.',
    ),
    isStart: true,
    risk: 'outage',
    servers,
  },
  t('It worked if the restart count stops rising.'),
];

/** Advises stopping servers together, before their files are touched. */
export function stop(deployment: Deployment, targets: Targets): AdviceStep {
  const members = membersIn(deployment, targets);
  const servers = serversOf(members);
  const endsQuorum =
    targets === 'all' || (runningVoters(members).length > 1 && !deployment.hasQuorumWithout(servers));
  const warning = endsQuorum ? t('Clients have no service meanwhile.') : outageWarning(deployment, members);
  return {
    text: sentences(
      t('Stop {0}, and prevent automatic restarts.', formatTargets(deployment, targets)),
      methodText(deployment, targets, 'stop'),
      warning,
    ),
    ...launchFields(deployment, targets, 'stop'),
    risk: warning === undefined ? undefined : 'outage',
    servers,
  };
}

/** Advises starting servers that an earlier step stopped. */
export const start = (deployment: Deployment, targets: Targets, note?: string): AdviceStep => ({
  text: sentences(
    t('Start {0}.', formatTargets(deployment, targets)),
    methodText(deployment, targets, 'start'),
    note,
  ),
  ...launchFields(deployment, targets, 'start'),
  isStart: true,
  servers: serversOf(membersIn(deployment, targets)),
});

/** Says how the distribution starts or stops one server, where the obvious way fails or loses data. */
function methodText(deployment: Deployment, targets: Targets, verb: LaunchVerb): string | undefined {
  const { runsIn, name } = distributionIn(deployment, targets);
  if (runsIn === 'manager') return t('Use {0} for that.', name);
  if (runsIn === 'container') return containerMethodText(deployment, targets, verb);
  return (
    runsIn &&
    {
      start: t('For that, apply the saved StatefulSet, or start the operator.'),
      stop: sentences(
        t(
          'For that, stop any operator, save any StatefulSet and delete it with --cascade=orphan, and then delete the pod. Work on the files from a pod that mounts its PVC.',
        ),
        !hasClaimedVolumes(deployment) && t('If it has none, create one and fill it from your copy.'),
      ),
      restart: undefined,
    }[verb]
  );
}

function containerMethodText(deployment: Deployment, targets: Targets, verb: LaunchVerb): string {
  if (verb === 'stop')
    return t(
      'Work on the files from a container that mounts its data volumes. If it has none, create them and fill them from a copy.',
    );
  return addressesIn(deployment, targets)[0]?.isCompose
    ? t('If Compose replaces the container, that keeps its volumes, but deletes its log.')
    : newContainerText();
}

/** The commands for more servers would not fit a line, so they get a loop. */
const MAX_ADDRESSES = 3;

/** Builds one command for the servers that each listen on an address of their own. */
function srvrToEach(members: Deployment['members'], sharedPort: number | undefined): string | undefined {
  const hosts = members.map(({ client }) => hostArg(client?.host));
  if (hosts.some((host) => host === undefined || host === 'localhost')) return undefined;
  if (members.length <= MAX_ADDRESSES)
    return joinCommands(
      members.map(({ client }, index) => fourLetterCommand('srvr', hosts[index], client?.port)),
      '; ',
    );
  const command = fourLetterCommand('srvr', '$host', sharedPort);
  return command && `for host in ${hosts.join(' ')}; do echo $host; ${command}; done`;
}

/** Builds a step that asks servers for their Mode, Zxid and Node count. Every version allows `srvr`. */
export function sendSrvr(deployment: Deployment, targets: Targets, text: string): AdviceStep {
  const members = membersIn(deployment, targets);
  // The pods of a StatefulSet have the same ports.
  const alike =
    members.length > 0 && members.every(({ launcher, client }) => launcher?.kind === 'pod' && !client)
      ? deployment.members
      : members;
  const { runsIn, clientPort } = distributionIn(deployment, targets);
  const usualPort = runsIn === 'container' ? clientPort : undefined;
  const known = serversOf(alike.filter(({ client }) => client));
  const host = commonValue(deployment, known, ({ client }) => hostArg(client?.host));
  // A server without a log has the port that several others share.
  const configured = serversOf(deployment.members.filter(({ client }) => client));
  const portOwners = known.length === 0 && configured.length > 1 ? configured : known;
  const port = commonValue(deployment, portOwners, ({ client }) => client?.port);
  const servers = serversOf(members);
  if (members.some(({ client }) => client?.needsTls))
    return { text: sentences(text, t('The client port answers only over TLS.')), servers };
  const isOnHosts = runsIn !== 'container' && members.every(({ launcher }) => launcher?.kind !== 'pod');
  const toEach = host === undefined && isOnHosts ? srvrToEach(members, port) : undefined;
  if (toEach) return { text, command: toEach, servers };
  const fallbackHost = known.length > 0 ? 'HOST' : 'localhost';
  return {
    text,
    command: fourLetterCommand('srvr', host ?? fallbackHost, port ?? usualPort ?? 'CLIENT_PORT'),
    servers,
  };
}

/**
 * The step that verifies that servers are available again. A server outside the quorum reports no mode,
 * whatever role it has logged. There is no step if they already serve, because it would prove nothing.
 */
export function checkServing(deployment: Deployment, targets: Targets): AdviceStep | undefined {
  const members = membersIn(deployment, targets);
  if (members.length > 0 && members.every(isUp)) return undefined;
  const text = t('It worked if srvr reports a Mode on {0}.', formatTargets(deployment, targets));
  return { ...sendSrvr(deployment, targets, text), isServingCheck: true };
}

/** The check for servers that may report a Mode without working. A new leader's Zxid differs until the first write. */
export const checkKeepingUp = (
  deployment: Deployment,
  servers: readonly Server[],
  note?: string | false,
): AdviceStep =>
  sendSrvr(
    deployment,
    servers,
    sentences(
      t(
        'It worked if, after a write, Zxid and Node count on {0} keep up with those on the leader.',
        formatTargets(deployment, servers),
      ),
      note,
    ),
  );

const RESTART_ORDER = ['out', 'unknown', 'up', 'leader'];

export function restartStep(deployment: Deployment, targets: Targets): AdviceStep {
  const members = membersIn(deployment, targets).toSorted(
    (a, b) => RESTART_ORDER.indexOf(a.state) - RESTART_ORDER.indexOf(b.state),
  );
  const warning = outageWarning(deployment, members, targets === 'all');
  return {
    text: sentences(
      orderText(deployment, targets, members),
      warning,
      methodText(deployment, targets, 'restart'),
    ),
    ...launchFields(deployment, targets, 'restart'),
    isStart: true,
    risk: warning === undefined ? undefined : 'outage',
    servers: serversOf(members),
  };
}

function orderText(deployment: Deployment, targets: Targets, members: readonly DeployedServer[]): string {
  const areAllNamed = targets !== 'all' || members.length > 1 || isStandalone(deployment);
  const areAllOut = members.every(({ state }) => state === 'out');
  if (areAllNamed && (members.length < 2 || areAllOut))
    return t('Restart {0}.', formatTargets(deployment, targets));
  if (!areAllNamed || members.some(({ state }) => state === 'unknown'))
    return t(
      'Restart {0} one at a time, those that are out first and the leader last. Wait for each running one to rejoin.',
      formatTargets(deployment, targets),
    );
  return t(
    'Restart {0}. Wait for each running one to rejoin.',
    members.map(({ server }) => serverName(server)).reduce((all, next) => t('{0}, then {1}', all, next)),
  );
}

/** Returns a warning if taking these servers down, one at a time, stops writes. */
function outageWarning(
  deployment: Deployment,
  members: readonly DeployedServer[],
  mayHaveUnknownServers = false,
): string | undefined {
  const running = runningVoters(members);
  if (isStandalone(deployment))
    return running.length > 0 ? t('Clients have no service meanwhile.') : undefined;
  if (running.length === 0 && !(mayHaveUnknownServers && members.length < 2)) return undefined;
  // Without a quorum, there are no writes to stop.
  if (!running.some(isUp) && deployment.hasQuorumWithout([]) === false) return undefined;
  const quorumWithoutEach = running.map(({ server }) => deployment.hasQuorumWithout([server]));
  if (quorumWithoutEach.includes(false))
    return t('No voter can be spared now, so taking a running one down is an outage until it is back.');
  if (quorumWithoutEach.length === 0 || quorumWithoutEach.includes(undefined))
    return t('This is an outage if the other voters are no quorum, and a short one for the leader.');
  return running.some(({ state }) => state === 'leader')
    ? t('Writes stop for a moment while a new leader is elected.')
    : undefined;
}

const launchFields = (
  deployment: Deployment,
  targets: Targets,
  verb: LaunchVerb,
): Pick<AdviceStep, 'command' | 'launch'> => ({
  command: launchCommand(deployment, targets, verb),
  launch: verb,
});

/**
 * Returns the command that starts, stops or restarts servers, if the files show how they are launched. A
 * guess is unsafe: zkServer.sh would start a second process next to that of a service manager.
 */
function launchCommand(deployment: Deployment, targets: Targets, verb: LaunchVerb): string | undefined {
  const { runsIn, lacksScripts } = distributionIn(deployment, targets);
  if (runsIn)
    return runsIn === 'pod' && verb === 'restart' ? podCommand(deployment, targets, 'delete') : undefined;
  return commonValue(deployment, targets, ({ launcher, configPath }) => {
    if (launcher?.kind === 'systemd') return shell`systemctl ${verb} ${nameArg(launcher.unit)}`;
    return launcher && !lacksScripts ? shell`zkServer.sh ${verb} ${pathArg(configPath)}` : undefined;
  });
}

/** Builds a kubectl command for one pod. For several, it has a placeholder. */
export function podCommand(
  deployment: Deployment,
  targets: Targets,
  verb: string,
  options = '',
): string | undefined {
  const isOne = targets === 'all' ? isStandalone(deployment) : targets.length === 1;
  return commonValue(deployment, targets, ({ launcher }) =>
    launcher?.kind === 'pod'
      ? shell`kubectl -n ${nameArg(launcher.namespace)} ${verb} pod ${isOne ? nameArg(launcher.name) : 'POD_NAME'} ${options}`?.trim()
      : undefined,
  );
}

/** Advises starting servers that are still down, unless someone took them down on purpose. */
export function startUnlessStopIntended(deployment: Deployment, servers: readonly Server[]): Steps {
  const out = serversOf(membersIn(deployment, servers).filter(({ state }) => state === 'out'));
  const starting = out.filter(({ periods }) => periods.at(-1)?.role === 'starting');
  const down = out.filter((server) => !starting.includes(server));
  const text = t('Unless the stop was intended, start {0}.', formatTargets(deployment, down));
  return [
    starting.map((server) =>
      sendSrvr(
        deployment,
        [server],
        t(
          'The logs end before {0} has joined again. Check whether it has joined since.',
          formatTargets(deployment, [server]),
        ),
      ),
    ),
    down.length > 0 && [{ ...start(deployment, down), text }, checkServing(deployment, down)],
  ];
}

/**
 * Advises restarting whichever servers the operator changed. The final check covers only `expected`, the
 * servers that are known to be among them.
 */
export function restartChangedServers(deployment: Deployment, expected: readonly Server[]): Steps {
  const warning = outageWarning(deployment, deployment.members, true);
  return [
    {
      text: sentences(
        t(
          'Restart the servers that you changed one at a time, those that are out first and the leader last.',
        ),
        warning,
        addressesIn(deployment, 'all')[0]?.isCompose === false && newContainerText(),
      ),
      isStart: true,
      risk: warning === undefined ? undefined : 'outage',
    },
    checkServing(deployment, expected),
  ];
}

/** Advises restarting all servers, in case the operator made an optional change. */
export function restartIfChanged(deployment: Deployment): AdviceStep {
  const step = restartStep(deployment, 'all');
  return {
    ...step,
    text: sentences(
      t('A changed setting needs a restart.'),
      // This does not ask for srvr, which a server at its connection limit refuses.
      seemsSafe(deployment, 'all') && t('Make sure that the voters are still in the quorum.'),
      step.text,
    ),
  };
}

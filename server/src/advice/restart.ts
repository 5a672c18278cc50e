import { t } from '@vscode/l10n';
import { isVoter, type Server } from '../facts/cluster.ts';
import { serverName } from '../facts/names.ts';
import {
  commonValue,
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
import { joinCommands, hostArg, nameArg, pathArg, shell } from './shell.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/**
 * Advises restarting servers one at a time, unavailable ones first and the leader last. Warns if that stops
 * writes, and ends with `check` (`false` for none).
 */
export const restart = (
  deployment: Deployment,
  targets: Targets,
  check: Steps = checkServing(deployment, targets),
): Steps => [restartStep(deployment, targets), check];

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
      text: t('Restart {0}, if still out.', formatTargets(deployment, targets)),
      command: launchCommand(deployment, targets, 'restart'),
      servers: targets,
    },
    check,
  ];
}

/** Advises stopping servers before their files are touched. */
export function stop(deployment: Deployment, servers: readonly Server[]): AdviceStep {
  const warning = outageWarning(deployment, membersIn(deployment, servers));
  const isPod = membersIn(deployment, servers).some(({ launcher }) => launcher?.kind === 'pod');
  return {
    text: sentences(
      t('Stop {0}, and prevent automatic restarts.', formatTargets(deployment, servers)),
      isPod && t('In Kubernetes, do the next steps from a pod that mounts its volume.'),
      warning,
    ),
    command: launchCommand(deployment, servers, 'stop'),
    risk: warning === undefined ? undefined : 'outage',
    servers,
  };
}

/** Advises starting servers that an earlier step stopped. */
export const start = (deployment: Deployment, servers: readonly Server[], note?: string): AdviceStep => ({
  text: sentences(t('Start {0}.', formatTargets(deployment, servers)), note),
  command: launchCommand(deployment, servers, 'start'),
  servers,
});

/**
 * The step that verifies that servers are available again. A server outside the quorum reports no mode,
 * whatever role it has logged.
 */
export function checkServing(deployment: Deployment, targets: Targets): AdviceStep {
  // nc needs a timeout, because a starting or frozen server may accept the connection and never answer.
  const srvr = commonValue(
    deployment,
    targets,
    ({ client }) => shell`echo srvr | nc -w 5 ${hostArg(client?.host)} ${client?.port}`,
  );
  return {
    text: t('It worked if srvr reports a Mode on {0}.', formatTargets(deployment, targets)),
    command: srvr ?? 'zkServer.sh status',
    servers: serversOf(membersIn(deployment, targets)),
  };
}

const RESTART_ORDER = ['out', 'unknown', 'up', 'leader'];

function restartStep(deployment: Deployment, targets: Targets): AdviceStep {
  const members = membersIn(deployment, targets).toSorted(
    (a, b) => RESTART_ORDER.indexOf(a.state) - RESTART_ORDER.indexOf(b.state),
  );
  const warning = outageWarning(deployment, members, targets === 'all');
  const command = launchCommand(deployment, serversOf(members), 'restart');
  return {
    text: sentences(
      orderText(deployment, targets, members),
      warning,
      command?.startsWith('kubectl') &&
        t('dataDir must be on a persistent volume, or the data goes with the pod.'),
    ),
    command,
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
  const running = members.filter(({ state, server }) => state !== 'out' && isVoter(server));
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

/**
 * Returns the command that starts, stops or restarts servers, if the files show how they are launched. A
 * guess is unsafe: zkServer.sh would start a second process next to that of a service manager.
 */
function launchCommand(
  deployment: Deployment,
  servers: readonly Server[],
  verb: 'start' | 'stop' | 'restart',
): string | undefined {
  return commonValue(deployment, servers, ({ launcher, configPath }) => {
    switch (launcher?.kind) {
      case 'systemd':
        return shell`systemctl ${verb} ${nameArg(launcher.unit)}`;
      case 'script':
        return joinCommands([`zkServer.sh ${verb}`, pathArg(configPath)], ' ');
      case 'pod':
        return verb === 'restart'
          ? shell`kubectl -n ${nameArg(launcher.namespace)} delete pod ${nameArg(launcher.name)}`
          : undefined;
      default:
        return undefined;
    }
  });
}

/** Advises starting servers that are still down, unless someone took them down on purpose. */
export function startUnlessStopIntended(deployment: Deployment, servers: readonly Server[]): Steps {
  const out = serversOf(membersIn(deployment, servers).filter(({ state }) => state === 'out'));
  const starting = out.filter(({ periods }) => periods.at(-1)?.role === 'starting');
  const down = out.filter((server) => !starting.includes(server));
  const text = t('Unless the stop was intended, start {0}.', formatTargets(deployment, down));
  return [
    starting.map((server) => ({
      ...checkServing(deployment, [server]),
      text: t(
        'The logs end before {0} has joined again. Check whether it has joined since.',
        formatTargets(deployment, [server]),
      ),
    })),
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
      ),
      risk: warning === undefined ? undefined : 'outage',
    },
    checkServing(deployment, expected),
  ];
}

/** Advises restarting all servers, in case the operator made an optional change. */
export function restartIfChanged(deployment: Deployment): AdviceStep {
  const step = restartStep(deployment, 'all');
  return { ...step, text: sentences(t('A changed setting needs a restart.'), step.text) };
}

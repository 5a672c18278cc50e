// The one plan for an ensemble's data. It depends on the state of all servers and not on the finding that asks
// for it, so that two findings cannot advise emptying each other's source.
import { t } from '@vscode/l10n';
import { isVoter, type Server } from '../facts/cluster.ts';
import { backUp, compareData, compareWithLeader, emptyServers, leaveTemporaryFolder } from './data.ts';
import {
  type DeployedServer,
  type Deployment,
  formatTargets,
  isStandalone,
  isUp,
  membersIn,
  serversOf,
  unavailableAmong,
} from './deployment.ts';
import { sendSrvr, start, stop } from './restart.ts';
import { type AdviceStep, sentences, type Steps } from './step.ts';

export interface ResyncOptions {
  /** How to repair the files if no quorum can supply the data. Defaults to a restore. */
  readonly repair?: Steps;
  /** True if the servers are running, but have bad data. */
  readonly isRunning?: boolean;
  /** True if the logs leave open whether these servers or the others have the right data. */
  readonly isDoubtful?: boolean;
}

/** Servers that stop serving within this time have left the same quorum, in ms. */
const SAME_QUORUM_MS = 2_000;

const survivorsOf = ({ members }: Deployment): DeployedServer[] =>
  newestFirst(members.filter(({ data }) => data?.isSurvivor));

const newestFirst = (members: readonly DeployedServer[]): DeployedServer[] =>
  members.toSorted((a, b) => Number((b.data?.zxid ?? 0n) - (a.data?.zxid ?? 0n)));

/** The other voters whose data shows no fault. */
function intactBeside(deployment: Deployment, servers: readonly Server[]): DeployedServer[] {
  const excluded = membersIn(deployment, servers);
  return deployment.members.filter(
    (member) => isVoter(member.server) && !member.data?.fault && !excluded.includes(member),
  );
}

const mayServe = ({ state, data }: DeployedServer): boolean =>
  state !== 'out' && (data?.fault === 'diverged' || data?.fault === 'missing-acl');

const hasLog = ({ server }: DeployedServer): boolean => server.logs.length > 0;

const leftEarly = ({ data }: DeployedServer, { members }: Deployment): boolean =>
  members.some((other) => (other.data?.servedUntil ?? 0) > (data?.servedUntil ?? Infinity) + SAME_QUORUM_MS);

/** Builds the steps that replace bad data: from the leader if intact servers can elect one, or else in place. */
export function resync(
  deployment: Deployment,
  servers: readonly Server[],
  options: ResyncOptions = {},
): Steps {
  const { isRunning, isDoubtful, repair } = options;
  const own = isRunning ? servers : unavailableAmong(deployment, servers);
  if (servers.length > 0 && own.length === 0) return keepDataAdvice(deployment, servers);
  if (survivorsOf(deployment).length > 0) return protectSurvivors(deployment);
  if (isStandalone(deployment))
    return isRunning ? repairSteps(deployment, own, repair) : repairInPlace(deployment, own, repair);

  const named = membersIn(deployment, own);
  const faulty = [...new Set([...deployment.members.filter(({ data }) => data?.fault), ...named])];
  const running = faulty.filter((member) =>
    named.includes(member) && isRunning ? member.data?.fault !== 'damaged' : mayServe(member),
  );
  const down = faulty.filter((member) => !running.includes(member));
  if (running.length > 0 && !hasTrustedLeader(deployment, running)) return findRightData(deployment);
  if (!deployment.canSpare(serversOf(down))) return repairInPlace(deployment, own, repair);
  const damaged = down.filter((member) => member.data?.fault !== 'emptied' || named.includes(member));
  const first = damaged.length > 0 ? damaged : running.slice(0, 1);
  const later = serversOf(running.filter((member) => !first.includes(member)));
  return resyncSteps(deployment, serversOf(first), { later, isDoubtful, isRunning: damaged.length === 0 });
}

/** Whether running servers with bad data can get good data from the leader, one at a time. */
function hasTrustedLeader(deployment: Deployment, running: readonly DeployedServer[]): boolean {
  const diverged = running.filter(({ data }) => data?.fault === 'diverged');
  const isOutvoted = (members: readonly DeployedServer[]): boolean => deployment.canSpare(serversOf(members));
  // If most servers disagree with the leader's digests, the leader may be the one that is wrong.
  if (!isOutvoted(diverged) || diverged.some(({ state }) => state === 'leader')) return false;
  return (
    isOutvoted(running) ||
    (running.every((member) => isOutvoted([member])) &&
      intactBeside(deployment, serversOf(running)).some(({ state }) => state === 'leader'))
  );
}

const findRightData = (deployment: Deployment): Steps => [
  sendSrvr(
    deployment,
    'all',
    t(
      'The logs do not show whose data is right, so do not stop or empty any server yet. Compare Zxid and Node count in srvr on all servers, and read the affected znodes from each.',
    ),
  ),
  t(
    'Back up version-2 on every server. If the leader has the right data, resync the others from it, one at a time. If no server has it, only a backup from before the fault does.',
  ),
];

const protectSurvivors = (deployment: Deployment): string =>
  t(
    'Do not empty or start any server: the only copy of lost data may be on {0}. Follow the steps for the lost data instead.',
    formatTargets(deployment, serversOf(survivorsOf(deployment))),
  );

/** Cuts off any advice before it starts a server that would discard the only copy of lost data. */
export function withoutStartOfSurvivor(
  steps: readonly AdviceStep[],
  deployment: Deployment,
): readonly AdviceStep[] {
  const index = steps.findIndex(
    ({ isStart, servers = [] }) =>
      isStart && membersIn(deployment, servers).some(({ data }) => data?.isSurvivor),
  );
  return index < 0 ? steps : [...steps.slice(0, index), { text: protectSurvivors(deployment) }];
}

interface ResyncStepOptions {
  /** The servers that need the same steps afterwards. */
  readonly later?: readonly Server[];
  readonly isDoubtful?: boolean | undefined;
  readonly isRunning?: boolean;
  readonly whileStopped?: Steps;
}

/** The steps of a resync. They have a command that moves data only if the logs show where the right data is. */
export function resyncSteps(
  deployment: Deployment,
  servers: readonly Server[],
  { later = [], isDoubtful, isRunning, whileStopped }: ResyncStepOptions,
): Steps {
  if (survivorsOf(deployment).length > 0) return protectSurvivors(deployment);
  const intact = intactBeside(deployment, servers).filter(hasLog);
  const unseen = serversOf(deployment.members.filter((member) => !hasLog(member)));
  const isShown =
    !isDoubtful &&
    intact.length > 0 &&
    (deployment.hasQuorumWithout(servers) === true || deployment.canSpare([...servers, ...unseen]));
  return [
    isDoubtful &&
      t(
        'If the other servers were emptied or restored, {0} may hold the only copy of the newest data. Find that out first, and if so, keep its data and restore the others from it.',
        formatTargets(deployment, servers),
      ),
    confirmQuorum(deployment, servers, { isRunning, sources: isShown ? intact : [] }),
    emptyServers(deployment, servers, { whileStopped, hasCommand: isShown }),
    compareWithLeader(
      deployment,
      servers,
      later.length > 0 && t('Then do the same on {0}, one at a time.', formatTargets(deployment, later)),
    ),
  ];
}

/** The precondition for emptying servers. The logs show only the past, so the operator must check it. */
export function confirmQuorum(
  deployment: Deployment,
  servers: readonly Server[],
  { isRunning, sources = [] }: { isRunning?: boolean | undefined; sources?: readonly DeployedServer[] } = {},
): AdviceStep {
  const names = (members: readonly DeployedServer[]): string => formatTargets(deployment, serversOf(members));
  const isStopped = deployment.hasQuorumWithout(servers) !== true;
  const behind = sources.filter((member) => (isStopped ? leftEarly(member, deployment) : !isUp(member)));
  const current = sources.filter((member) => !behind.includes(member));
  const down = sources.filter(({ server }) => isStopped && server.periods.at(-1)?.role !== 'looking');
  return sendSrvr(
    deployment,
    'all',
    sentences(
      !isRunning && stillFailsText(deployment, servers),
      down.length > 0
        ? t('Start {0}, if still down.', names(down))
        : t('Start any other server that is down.'),
      current.length > 0
        ? sentences(
            t('Go on only if the other servers have a quorum now.'),
            !isStopped
              ? t('The right data is on {0}.', names(current))
              : current.length > 1
                ? t('The election picks the newest data among {0}.', names(current))
                : t('The newest intact data is probably on {0}.', names(current)),
          )
        : t(
            'Go on only if the other servers have a quorum now, and the Node count and znodes that you expect.',
          ),
      behind.length > 0 && t('The data of {0} may be older, so do not copy it.', names(behind)),
    ),
  );
}

const stillFailsText = (deployment: Deployment, servers: readonly Server[]): string =>
  t('Check that srvr still reports no Mode on {0}.', formatTargets(deployment, servers));

/** Advice for servers that were repaired before the logs were collected. */
export const keepDataAdvice = (deployment: Deployment, servers: readonly Server[]): string =>
  t('The logs show {0} available again, so leave the data as it is.', formatTargets(deployment, servers));

/** Repairs the files of servers that are still unavailable, after a backup. */
export function repairInPlace(deployment: Deployment, servers: readonly Server[], repair: Steps): Steps {
  const broken = unavailableAmong(deployment, servers);
  if (servers.length > 0 && broken.length === 0) return keepDataAdvice(deployment, servers);
  if (survivorsOf(deployment).length > 0) return protectSurvivors(deployment);
  const text = sentences(
    stillFailsText(deployment, broken),
    t('Otherwise leave the data as it is.'),
    isStandalone(deployment)
      ? t('No other server has this data.')
      : !deployment.canSpare(broken) && t('No quorum can supply the data, so do not empty any server.'),
  );
  return [sendSrvr(deployment, broken, text), repairSteps(deployment, broken, repair)];
}

const repairSteps = (deployment: Deployment, servers: readonly Server[], repair: Steps): Steps => [
  stop(deployment, servers),
  backUp(deployment, servers),
  repair ?? restore(deployment, servers),
  leaveTemporaryFolder(deployment, servers),
  start(deployment, servers),
  compareData(deployment, servers),
];

/** Replaces the data of servers that no quorum can resync. A source is named only if it was in the last quorum. */
export function restore(deployment: Deployment, servers: readonly Server[]): AdviceStep {
  const intact = intactBeside(deployment, servers);
  const [source] = newestFirst(
    intact.filter((member) => member.data?.servedUntil !== undefined && !leftEarly(member, deployment)),
  );
  const text =
    source && deployment.members.every(hasLog)
      ? copyText(deployment, source, servers)
      : intact.length === 0
        ? t('Replace version-2 with a backup from before the damage. Writes since that backup are lost.')
        : t(
            'The logs do not show an intact server with the newest data. Each logs its "proposed zxid" when it starts. Replace version-2 with that of the highest, or with a newer backup from before the damage. Later writes are lost.',
          );
  return { text, risk: 'data', servers };
}

const copyText = (deployment: Deployment, { server }: DeployedServer, servers: readonly Server[]): string =>
  t(
    'Replace version-2 on {0} with that of {1}, and keep its owner. Writes that {1} lacks are lost.',
    formatTargets(deployment, servers),
    formatTargets(deployment, [server]),
  );

/**
 * Builds the steps that bring back committed data, which reached at least `zxid`. `formerDirectory` is set if
 * the data is probably still there.
 */
export function recoverLostData(deployment: Deployment, zxid: bigint, formerDirectory?: string): Steps {
  const [survivor] = survivorsOf(deployment);
  const others = serversOf(deployment.members.filter((member) => member !== survivor));
  const all = survivor ? [survivor.server, ...others] : others;
  const leaveTemporary = formerDirectory === undefined && leaveTemporaryFolder(deployment, all);
  const check = sentences(
    survivor && stillFailsText(deployment, [survivor.server]),
    survivor
      ? t(
          'It may have the only copy of the data, and would discard that on joining. Stop it now if it runs, and do not start it yet.',
        )
      : t('Check in srvr that the Node count is still too low.'),
    formerDirectory === undefined &&
      (leaveTemporary
        ? t('The data can vanish again until dataDir is out of /tmp.')
        : t('Find out why the data was missing, such as a volume that is not persistent or not mounted.')),
    survivor || formerDirectory !== undefined
      ? t('Go on only if the reset was not intended.')
      : t('Go on only if you need the data, and a backup or an older snapshot in version-2 has it.'),
  );
  const repair = survivor
    ? copyText(deployment, survivor, others)
    : formerDirectory === undefined
      ? t(
          'Replace version-2 on {0} with the newest copy from before the loss. Writes since that copy are lost.',
          formatTargets(deployment, 'all'),
        )
      : t('Go back to {0}. Writes since the change are lost.', formerDirectory);
  return [
    sendSrvr(deployment, survivor ? [survivor.server] : 'all', check),
    stop(deployment, 'all', all),
    backUp(deployment, all),
    { text: repair, risk: 'data', servers: others },
    leaveTemporary,
    // All have the same data by now, so the survivor may join.
    {
      ...start(deployment, 'all', t('Restart the clients too: one that has seen a newer zxid is refused.')),
      isStart: false,
    },
    compareData(deployment, 'all', survivor?.data?.zxid ?? zxid),
  ];
}

// The one procedure for data: copy, compare, repair, compare again. Logs cannot show whose data is right, so the
// operator chooses, and the copies undo a repair that follows from a wrong diagnosis.
import { t } from '#translate';
import type { Server } from '../facts/cluster.ts';
import {
  compareAgain,
  compareData,
  copyData,
  dataFolders,
  emptyFolderNote,
  leaveTemporaryFolder,
  moveAside,
  putChosenData,
  readCopies,
  replacePod,
} from './data.ts';
import {
  type Deployment,
  distributionIn,
  formatTargets,
  isStandalone,
  isUp,
  membersIn,
  serversOf,
  unavailableAmong,
} from './deployment.ts';
import { sendSrvr, start, stop } from './restart.ts';
import { type AdviceStep, flatSteps, sentences, type Steps } from './step.ts';

/** The step after the comparison, which checks that the repair is still needed. */
type FaultCheck = AdviceStep & { readonly isFaultCheck: true };

interface Opening {
  /** What to avoid from the first step on. */
  readonly warning?: string;
  /** What the logs suggest, and when to go on after the comparison. */
  readonly note?: string | undefined;
  readonly check?: FaultCheck | undefined;
  /** Directories that held the data before a change. */
  readonly former?: readonly string[];
}

/** Puts a repair into the procedure. Every step that can lose data must pass through here. */
export const dataProcedure = (
  deployment: Deployment,
  repair: Steps,
  { warning, note, check, former = [] }: Opening = {},
): Steps => {
  const copy = copyData(deployment, former);
  return [
    { ...copy, text: sentences(copy.text, warning) },
    compareData(deployment, note),
    check,
    repair,
    compareAgain(deployment, 'all', former.length > 0),
  ];
};

/** Offers a smaller repair before that of a procedure, but after its comparison. */
export function tryFirst(shortcut: Steps, procedure: Steps): Steps {
  const steps = flatSteps(procedure);
  const opening = steps.findLast((step) => step.isComparison ?? step.isFaultCheck);
  return steps.map((step) => (step === opening ? [step, shortcut] : step));
}

const NO_COMMAND = { command: undefined, powershell: undefined } as const;

/** Whether the servers run in pods or containers, which have no shell while they are stopped. */
function isInContainer(deployment: Deployment): boolean {
  const { runsIn } = distributionIn(deployment, 'all');
  return runsIn === 'pod' || runsIn === 'container';
}

/** Advice for servers that were repaired before the logs were collected. */
export const keepDataAdvice = (deployment: Deployment, servers: readonly Server[]): AdviceStep => ({
  text: t(
    'The logs show {0} available again, so leave the data as it is.',
    formatTargets(deployment, servers),
  ),
  isNothingToDo: true,
});

/** Builds a procedure for those of some servers that are still unavailable. */
export function ifStillOut(
  deployment: Deployment,
  servers: readonly Server[],
  procedure: (out: readonly Server[], opening: Opening) => Steps,
): Steps {
  const out = unavailableAmong(deployment, servers);
  if (servers.length > 0 && out.length === 0) return keepDataAdvice(deployment, servers);
  const text = t('Go on only if there is still no Mode on {0}.', formatTargets(deployment, out));
  const check: FaultCheck = { ...sendSrvr(deployment, out, text), isFaultCheck: true };
  return referToLostData(deployment) ?? procedure(out, { check });
}

/** Whether enough other servers can load their data to elect a leader. */
export const canResync = (deployment: Deployment, servers: readonly Server[]): boolean =>
  !isStandalone(deployment) &&
  deployment.canSpare([...servers, ...serversOf(deployment.members.filter(({ data }) => data?.isUnusable))]);

/** For servers that cannot load their data. Without a quorum to get it from, they need `repair`, or else a restore. */
export const repairData = (
  deployment: Deployment,
  servers: readonly Server[],
  { repair, lastResort }: { readonly repair?: Steps; readonly lastResort?: string | undefined } = {},
): Steps =>
  ifStillOut(deployment, servers, (out, opening) => {
    if (canResync(deployment, out)) return resync(deployment, out, opening);
    return repair
      ? repairFiles(deployment, out, repair, opening)
      : restore(deployment, opening, { lastResort });
  });

/** The precondition for starting servers empty. The logs show only the past, so the operator must check it. */
function confirmQuorum(deployment: Deployment, servers: readonly Server[]): Steps {
  const own = membersIn(deployment, servers);
  const others = deployment.members.filter((member) => !own.includes(member));
  const down = serversOf(others.filter((member) => !isUp(member))).filter(
    ({ logs, periods }) => logs.length > 0 && periods.at(-1)?.role !== 'looking',
  );
  return [
    down.length > 0 && !deployment.hasQuorumWithout(servers)
      ? {
          ...start(deployment, down),
          ...(isInContainer(deployment) && NO_COMMAND),
          text: t('Start {0}, if still down.', formatTargets(deployment, down)),
        }
      : { text: t('Start any other server that is down.'), isStart: true, servers: serversOf(others) },
    {
      ...sendSrvr(
        deployment,
        'all',
        t('Go on only if the other servers have a quorum and all the data to keep.'),
      ),
      servers: serversOf(others),
    },
  ];
}

/** Starts servers without their data, so that they get the leader's. */
export function resync(
  deployment: Deployment,
  servers: readonly Server[],
  opening: Opening,
  whileStopped?: Steps,
): Steps {
  const own = membersIn(deployment, servers);
  const hasOtherLogs = deployment.members.some(
    (member) => !own.includes(member) && member.server.logs.length > 0,
  );
  const pod = replacePod(deployment, servers);
  const empty = {
    ...(pod ?? moveAside(deployment, servers)),
    // The other servers may have the same fault.
    ...(!hasOtherLogs && NO_COMMAND),
  };
  const condition = confirmQuorum(deployment, servers);
  const steps = pod
    ? [condition, whileStopped, empty]
    : [
        condition,
        stop(deployment, servers),
        whileStopped,
        empty,
        leaveTemporaryFolder(deployment, servers),
        start(deployment, servers, t('It gets the data from the leader.')),
      ];
  return referToLostData(deployment) ?? dataProcedure(deployment, steps, opening);
}

const restartClients = (): string =>
  t('Restart any client that is refused for its newer zxid, but only once the data is back.');

/** Repairs the servers' own files. `'all'` is for an ensemble that goes back to older data. */
export const repairFiles = (
  deployment: Deployment,
  targets: readonly Server[] | 'all',
  repair: Steps,
  opening: Opening,
): Steps =>
  dataProcedure(
    deployment,
    [
      (opening.former ?? []).length > 0 && t('Go on only if the former directories still have their files.'),
      stop(deployment, targets),
      repair,
      targets !== 'all' && leaveTemporaryFolder(deployment, targets),
      start(deployment, targets, targets === 'all' ? restartClients() : undefined),
    ],
    opening,
  );

interface RestoreOptions {
  readonly condition?: string;
  readonly lastResort?: string | undefined;
  /** Set if any server may have the only right data. No command that moves data is then offered for pasting. */
  readonly isDisputed?: true;
  /** Set if no server has the data to keep as it is. */
  readonly needsBackup?: true;
}

/** Gives all servers the data that the operator chooses. One that kept other data could win the election. */
export function restore(
  deployment: Deployment,
  opening: Opening,
  { condition, lastResort, isDisputed, needsBackup }: RestoreOptions = {},
): Steps {
  const servers = serversOf(deployment.members);
  const folders = dataFolders(deployment);
  const isFromBackup = needsBackup ?? isStandalone(deployment);
  const choice = isFromBackup
    ? t('Go on only with a backup that has the data to keep.')
    : t('Choose the server that has the data to keep, or else a backup that you compared too.');
  const move = {
    ...moveAside(deployment, servers),
    text: isFromBackup
      ? needsBackup
        ? t('Move {0} on {1} aside.', folders, t('all servers'))
        : t('Move {0} aside.', folders)
      : t('On every server but the chosen one, move {0} aside.', folders),
    // Only the operator knows which servers these are.
    servers: undefined,
  };
  const hasCommands = !isDisputed && !isInContainer(deployment);
  return dataProcedure(
    deployment,
    [
      condition,
      {
        text: sentences(
          choice,
          !isStandalone(deployment) && t('A backup replaces the data of every server.'),
          lastResort,
        ),
        ...(isFromBackup && readCopies('BACKUP_FOLDER')),
      },
      stop(deployment, 'all'),
      [move, putChosenData(deployment, isFromBackup)].map((step) =>
        hasCommands ? step : { ...step, ...NO_COMMAND },
      ),
      leaveTemporaryFolder(deployment, servers),
      // All have the same data by now, so a server with the only copy may join.
      { ...start(deployment, 'all', restartClients()), isStart: false },
    ],
    opening,
  );
}

/** A short restore, in case the comparison shows that the `running` servers lack data. It offers no command. */
export const restoreIfLost = (deployment: Deployment, running: readonly Server[]): Steps => [
  {
    text: sentences(
      t(
        'Skip this step and the next, unless data that you need was lost on {0}.',
        formatTargets(deployment, running),
      ),
      stop(deployment, 'all').text,
    ),
    risk: 'outage',
    servers: serversOf(deployment.members),
  },
  {
    text: sentences(
      t('Choose the server that still has the lost data.'),
      t('On every server but the chosen one, move {0} aside.', dataFolders(deployment)),
      putChosenData(deployment).text,
      start(deployment, running, restartClients()).text,
    ),
    risk: 'data',
  },
];

/** For servers whose data differs. Any of them may be the wrong one, also the leader and the majority. */
export function reconcile(deployment: Deployment, note?: string, check?: FaultCheck): Steps {
  if (isStandalone(deployment))
    return restore(deployment, {
      note: t('Go on only if znodes are still wrong, and the application cannot write them again.'),
    });
  const fromLeader = sentences(
    t(
      'If the leader has the data to keep, only resync each server that differs or cannot join, one at a time and while the rest have a quorum.',
    ),
    replacePod(deployment, [])?.text ??
      t('For that, stop it, move {0} aside, and start it.', dataFolders(deployment)),
    emptyFolderNote(deployment),
  );
  return (
    referToLostData(deployment) ??
    tryFirst(
      { text: fromLeader, risk: 'data' },
      restore(
        deployment,
        {
          note: sentences(
            t('The logs do not show whose data is right.'),
            t('The comparison omits ACLs, and what a server has only in memory.'),
            note,
          ),
          check,
        },
        { condition: t('If the leader has that data, skip to the last step.'), isDisputed: true },
      ),
    )
  );
}

/** The servers that have not joined since the ensemble lost data, and so may still have it. */
export const survivorsOf = ({ members }: Deployment): Server[] =>
  serversOf(members.filter(({ data }) => data?.isSurvivor));

export const referToLostData = (deployment: Deployment): string | undefined =>
  survivorsOf(deployment).length === 0
    ? undefined
    : t(
        'Do not empty or start any server: the only copy of lost data may be on {0}. Follow the steps for the lost data instead.',
        formatTargets(deployment, survivorsOf(deployment)),
      );

/** Says what to do before servers start whose version-2 may be gone. */
export const ifFolderIsGone = (deployment: Deployment, servers: readonly Server[]): Steps =>
  canResync(deployment, servers)
    ? t(
        'If version-2 is still there, leave it as it is. If it is gone, go on only if the other servers have a quorum and all the data to keep.',
      )
    : {
        text: t(
          'If version-2 is still there, leave it as it is. If it is gone, copy {0} from the server or backup with the data to keep. An empty majority would overwrite the data of the rest.',
          dataFolders(deployment),
        ),
        risk: 'data',
        servers,
      };

import { t } from '#translate';
import { ownVolumes } from '../../../advice/containers.ts';
import { dataProcedure, ifFolderIsGone, ifStillOut } from '../../../advice/dataPlan.ts';
import { type Deployment, formatTargets } from '../../../advice/deployment.ts';
import { restart, restartIfStillOut } from '../../../advice/restart.ts';
import { pathArg, shell } from '../../../advice/shell.ts';
import { type AdviceStep, sentences, type Steps } from '../../../advice/step.ts';
import type { Server } from '../../../facts/cluster.ts';
import { wasAvailableBefore } from '../../../facts/state/outages/fatalErrors.ts';
import { failsToCreateFolder } from '../../../facts/storage/dataStates.ts';
import { HOST_FAILURES } from '../../../zookeeper/exceptions/hostFailures.ts';
import { withEnglishErrors } from '../../../zookeeper/exceptions/systemErrors.ts';
import { errorRule, pathIn, pathName } from '../../errorRule.ts';

/** Matches a Windows path that has lost its backslashes, or in which one became a control character. */
const UNESCAPED_PATH = /directory [A-Za-z]:(?![\\/])|directory .{0,300}[\t\f]\w/;

export const noPermission = errorRule({
  id: 'disk/no-permission',
  kind: 'disk',
  blocksJoining: true,
  doc: {
    title: 'The server may not access its files',
    evidence:
      'A start, a write or a start script fails with `Permission denied`, `Cannot write to data directory` or `Unable to create data directory`.',
    lookalike:
      'The output of another program. Output that does not name ZooKeeper is used only if there is no server log.',
    fix: 'Make the user that runs ZooKeeper the owner of `dataDir` and `dataLogDir` (`chown -R`, or `securityContext.fsGroup` in Kubernetes), and [restart](#restart) the server. A start as root leaves files behind that another user cannot write. If a server that has run before must create `version-2`, first check that its volume is mounted, and [copy and compare the data](#data). After `chown` on an empty mount point, it would start without its data.',
  },
  failures: [HOST_FAILURES.noAccess],
  isAlsoInConsoleOutput: true,
  describe({ reason, name, error }) {
    // These errors are not about files. For example, a socket gets the same message at a privileged port, or
    // behind a local firewall.
    if (/^(?:Socket|Bind|Connect)Exception|pthread_create/.test(reason)) return undefined;
    // "Cannot write to" and "Unable to create" do not say why the operating system refused.
    const isPermissionStated = /denied|not permitted/i.test(withEnglishErrors(reason));
    const isMisspelled = UNESCAPED_PATH.test(reason);
    const lacksFolder = !isMisspelled && failsToCreateFolder(reason);
    const lacksData = lacksFolder && error !== undefined && wasAvailableBefore(error);
    return {
      label: isPermissionStated ? t('Permission denied') : t('Directory not writable'),
      verbPhrase: isPermissionStated
        ? t('was denied permission to access a file')
        : t('could not write to the data directory'),
      verbPhraseForAll: () =>
        isPermissionStated
          ? t('were denied permission to access a file')
          : t('could not write to the data directory'),
      fix(deployment, servers) {
        if (lacksData) return recoverFolder(reason, deployment, servers);
        return [
          lacksFolder && checkMount(deployment, servers),
          isMisspelled
            ? t('Write dataDir and dataLogDir with forward slashes. A single backslash begins an escape.')
            : (isAboutData(reason) && ownVolumes(deployment, servers)) ||
              giveAccess(reason, deployment, servers, name),
          restartIfStillOut(deployment, servers),
        ];
      },
      prevention: () =>
        lacksData &&
        t(
          'If version-2 was created anew instead of mounted, check the znodes that matter. Keep the former volume, which may have the only copy of lost writes.',
        ),
    };
  },
});

/** Whether an error is about a file in the data directories, as opposed to a key or a configuration. */
const isAboutData = (reason: string): boolean =>
  /\b(?:myid|version-2|(?:data|snap) directory)\b/.test(reason);

const giveAccess = (
  reason: string,
  deployment: Deployment,
  servers: readonly Server[],
  name = 'ZooKeeper',
): AdviceStep => ({
  text: t(
    'Give the user that runs {0} access to {1} (chown -R, or fsGroup in Kubernetes). Check the owner and permissions of each directory above it, and that the volume is not read-only.',
    servers.length > 0 ? formatTargets(deployment, servers) : name,
    pathName(reason, deployment, servers),
  ),
  command: shell`namei -l ${pathArg(pathIn(reason))}`,
  servers,
});

const checkMount = (deployment: Deployment, servers: readonly Server[]): AdviceStep => ({
  text: t(
    'Check that dataDir and dataLogDir of {0} are the right paths, and mount any missing volume. A server that has run before loses data if it creates a new version-2.',
    formatTargets(deployment, servers),
  ),
  servers,
});

/** For servers that have lost a version-2. The mount comes before the copy, which would otherwise lack that folder. */
const recoverFolder = (reason: string, deployment: Deployment, servers: readonly Server[]): Steps =>
  ifStillOut(deployment, servers, (out, opening) => {
    const access = giveAccess(reason, deployment, out);
    return [
      checkMount(deployment, out),
      dataProcedure(
        deployment,
        [
          ifFolderIsGone(deployment, out),
          { ...access, text: sentences(t('Skip this step if only the mount was missing.'), access.text) },
          restart(deployment, out, false),
        ],
        opening,
      ),
    ];
  });

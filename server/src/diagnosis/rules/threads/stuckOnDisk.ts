import { t } from '#translate';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { restartIfStillOut } from '../../../advice/restart.ts';
import { quotedLine } from '../../../facts/attachments/attachments.ts';
import { dumpsDuring, type ThreadDump } from '../../../facts/attachments/threadDumps.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

export const stuckOnDisk: Rule = {
  id: 'disk/hung',
  kind: 'disk',
  doc: {
    title: 'The disk hangs',
    evidence:
      'Every thread dump from the outage shows the SyncThread inside a write or an fsync. A server that is out of the quorum has nothing new to write.',
    lookalike:
      'A thread dump that catches an ordinary write. A dump from outside the outage does not count, and one with an idle SyncThread rules a hang out.',
    fix: 'Check `dmesg` for hung tasks and I/O errors, and the state of the volume that holds `dataLogDir`. [Restart](#restart) the server once the volume works.',
  },
  whyDown: findBlockedSyncThread,
};

/**
 * Matches the native frame of a write or an fsync. Its class is FileChannelImpl up to JDK 6, and
 * UnixFileDispatcherImpl from JDK 20.
 */
const DISK_CALL =
  /File(?:Dispatcher|Channel)Impl\.(?:force|p?writev?)0|\bFileOutputStream\.writeBytes|\bFileDescriptor\.sync/;

const diskCallIn = ({ threads }: ThreadDump): ThreadDump['threads'][number]['frames'][number] | undefined =>
  threads.find(({ name, frames }) => name === 'SyncThread' && DISK_CALL.test(frames[0]?.text ?? ''))
    ?.frames[0];

async function findBlockedSyncThread(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const dumps = await dumpsDuring(outage, cluster);
  const [first] = dumps;
  if (!first || !dumps.every(diskCallIn)) return undefined;
  const name = serverName(outage.server);
  return {
    certainty: 'likely',
    servers: [outage.server],
    label: t('Disk hung'),
    verbPhrase: t('was blocked by a disk that did not complete a write'),
    fix: (deployment, servers) => [
      checkKernelLog(
        t(
          'Look for hung tasks and I/O errors on {0}, and make the volume that holds dataLogDir work again.',
          name,
        ),
        servers,
      ),
      restartIfStillOut(deployment, servers),
    ],
    evidence: [quotedLine(diskCallIn(first), t('the SyncThread of {0} waits for the disk', name), first)],
  };
}

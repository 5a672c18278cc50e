// Faults for the lab: ensembles in which a careless start loses data.
import { nothingToDo, runOnEach } from '../sentenceHandlers.mjs';
import { DATA, SPARE_DISK } from '../server.mjs';
import { sleep, waitUntil } from '../wait.mjs';

const LOG_DIR = '/srv/zookeeper/transactions';
const MOUNT = `mount --bind ${SPARE_DISK} ${LOG_DIR}`;

const SKIP_COLLECTION = {
  sentence: /^If this was not planned, collect |^They show what ended|^Leave out a server that runs/,
  act: nothingToDo,
};

/**
 * All servers stop, and two come back. Their logs look alike with and without a restore, so one advice must fit both.
 * @param {string} name @param {string} title @param {boolean} isRestored @returns {import('./index.mjs').Fault}
 */
const missedRestart = (name, title, isRestored) => ({
  name,
  title,
  cause: 'ended/unclear',
  async provoke({ ensemble, workload }) {
    const leader = await ensemble.leader();
    const others = ensemble.servers.filter((server) => server !== leader);
    await sleep(3000);
    for (const server of others) await server.runOrThrow(`cp -a ${DATA}/version-2 ${SPARE_DISK}`);
    await workload.createMarkers(leader, 50);
    await Promise.all(ensemble.servers.map((server) => server.stop()));
    for (const server of isRestored ? others : [])
      await server.runOrThrow(`rm -r ${DATA}/version-2 && cp -a ${SPARE_DISK}/version-2 ${DATA}`);
    await ensemble.start(others);
    if (!isRestored) await workload.createMarkers(others[0], 50);
    await sleep(10_000);
  },
  handlers: [SKIP_COLLECTION],
});

/** @type {import('./index.mjs').Fault[]} */
export const startFaults = [
  {
    name: 'log-volume-unmounted',
    title: 'After a reboot of all hosts, the volume of dataLogDir is not mounted',
    cause: 'disk/no-permission',
    async prepare({ ensemble }) {
      for (const server of ensemble.servers) {
        // The servers run as root, so a read-only mount point stands in for one with another owner.
        await server.runOrThrow(`mkdir ${LOG_DIR} && mount -t tmpfs -o ro lab ${LOG_DIR} && ${MOUNT}`);
        server.set('dataLogDir', LOG_DIR);
      }
    },
    async provoke({ ensemble }) {
      const onAll = (action) => Promise.all(ensemble.servers.map(action));
      await onAll((server) => server.stop());
      await onAll((server) => server.runOrThrow(`umount ${LOG_DIR}`));
      await onAll((server) => server.start());
      await onAll((server) => server.waitForLog('Unable to create data directory'));
    },
    handlers: [
      { sentence: /^Check that .+, and mount any missing volume\.$/, act: (task) => runOnEach(task, MOUNT) },
      {
        sentence: /^Skip this step if only the mount was missing\.$/,
        act: ({ notes }) => (notes.skipsStep = true),
      },
    ],
  },
  {
    name: 'stale-beside-empty',
    title: 'A follower stops early, the leader stops later, and the third server comes back empty',
    cause: 'ended/unclear',
    async provoke({ ensemble, workload }) {
      const leader = ensemble.servers[(await ensemble.modes()).indexOf('leader')];
      const [emptied, stale] = ensemble.servers.filter((server) => server !== leader);
      // A peer's closed connection is no evidence within a second of a server's own start.
      await sleep(3000);
      await stale.stop();
      await workload.createMarkers(leader, 50);
      await sleep(15_000);
      await leader.stop();
      await waitUntil('the quorum is lost', async () => !(await emptied.mode()));
      await emptied.stop();
      await emptied.runOrThrow(`rm -r ${DATA}/version-2`);
      await emptied.start();
      await emptied.waitForLog('proposed zxid=0x0', 2);
    },
    // The first incident is that of the stale server, whose start can lose the later markers.
    chooseCause: ({ incidents }) => incidents[0]?.cause,
    handlers: [SKIP_COLLECTION],
  },
  missedRestart(
    'old-backup',
    'Two servers are restored from an old backup, and the third is down with the later writes',
    true,
  ),
  missedRestart(
    'missed-restart',
    'Two servers restart with their data and take new writes, while the third is down',
    false,
  ),
];

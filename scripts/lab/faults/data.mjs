// Faults for the lab: damaged and missing files in ZooKeeper's version-2 folder.
import { DATA, SPARE_DISK } from '../server.mjs';
import { nothingToDo, runOnEach } from '../sentenceHandlers.mjs';
import { waitUntil } from '../wait.mjs';
import { restartWith } from './restartWith.mjs';

const VERSION_DIR = `${DATA}/version-2`;
const BACKUP = `${SPARE_DISK}/backup`;
const LOAD_FAILURE = 'Unable to load database on disk';

/**
 * Returns a `provoke` function that stops server 1, runs a shell command in its version-2, and starts it
 * again. `symptom` is the log text to wait for.
 * @param {string} command
 */
const damage =
  (command, symptom = LOAD_FAILURE) =>
  (/** @type {import('../runFault.mjs').Lab} */ lab) =>
    restartWith(lab, (server) => server.runOrThrow(`cd ${VERSION_DIR} && ${command}`), symptom);

/**
 * Like `damage`, but on all servers at once.
 * @param {string} command
 */
const damageAll =
  (command) =>
  async (/** @type {import('../runFault.mjs').Lab} */ { ensemble }) => {
    const onAll = (action) => Promise.all(ensemble.servers.map(action));
    await onAll((server) => server.stop());
    await onAll((server) => server.runOrThrow(`cd ${VERSION_DIR} && ${command}`));
    await onAll((server) => server.start());
    await onAll((server) => server.waitForLog(LOAD_FAILURE));
  };

/** @type {import('./index.mjs').Fault[]} */
export const dataFaults = [
  {
    name: 'damaged-log',
    title: 'A transaction in the log of server 1 has changed bytes',
    cause: 'data-damaged/transaction-log',
    provoke: damage('LC_ALL=C sed -i s/marker-20/damaged!!/ log.*'),
  },
  {
    name: 'damaged-log-standalone',
    title: 'The same on a standalone server that has a backup',
    cause: 'data-damaged/transaction-log',
    servers: 1,
    provoke: damage(`cp -a . ${BACKUP} && LC_ALL=C sed -i s/marker-20/damaged!!/ log.*`, 'CRC check failed'),
    handlers: [
      {
        sentence: /^Replace version-2 with your newest backup\.$/,
        act: (task) => runOnEach(task, `rm -r ${VERSION_DIR} && cp -a ${BACKUP} ${VERSION_DIR}`),
      },
      { sentence: /^As a last resort, /, act: nothingToDo },
    ],
  },
  {
    name: 'damaged-snapshot',
    title: 'The snapshots of server 1 are cut short',
    cause: 'data-damaged/snapshot',
    provoke: damage('truncate --size=-100 snapshot.*'),
  },
  {
    name: 'no-snapshot',
    title: 'Server 1 has transaction logs but no snapshot',
    cause: 'data-damaged/no-snapshot',
    provoke: damage('rm snapshot.*'),
  },
  {
    name: 'no-snapshot-all',
    title: 'No server has a snapshot, as after an upgrade from 3.4',
    cause: 'data-damaged/no-snapshot',
    provoke: damageAll('rm snapshot.*'),
    handlers: [
      {
        sentence: /^Do so only right after an upgrade from 3\.4|^Otherwise it hides lost data/,
        act: nothingToDo,
      },
      {
        sentence: /^Remove it once version-2 has a snapshot\.$/,
        act: ({ servers, defer }) =>
          defer(async () => {
            for (const server of servers) {
              await waitUntil(
                `${server.name} has a snapshot`,
                async () => (await server.run(`ls ${VERSION_DIR}/snapshot.*`)).ok,
              );
              server.unset('snapshot.trust.empty');
            }
          }),
      },
    ],
  },
  {
    name: 'epoch',
    title: 'currentEpoch of server 1 is older than its data',
    cause: 'epoch/files-disagree',
    provoke: damage('printf 0 >currentEpoch'),
  },
  {
    name: 'epoch-all',
    title: 'The same on all servers',
    cause: 'epoch/files-disagree',
    provoke: damageAll('printf 0 >currentEpoch'),
    // acceptedEpoch is intact.
    handlers: [{ sentence: /^If the next start then fails on the accepted epoch, /, act: nothingToDo }],
  },
  {
    name: 'accepted-epoch-all',
    title: 'acceptedEpoch is below currentEpoch on all servers',
    cause: 'epoch/files-disagree',
    provoke: damageAll('printf 0 >acceptedEpoch'),
  },
  {
    name: 'epoch-ahead',
    title: "acceptedEpoch of server 1 is above the leader's",
    cause: 'epoch/ahead-of-leader',
    provoke: (lab) =>
      restartWith(
        lab,
        (server) => server.write(`${VERSION_DIR}/acceptedEpoch`, '7'),
        'less than accepted epoch',
      ),
    // The other servers were not emptied.
    handlers: [
      { sentence: /^If the other servers were emptied|^Find that out first, and if so, /, act: nothingToDo },
    ],
  },
  {
    name: 'wiped',
    title: 'dataDir of server 1 is empty, and myid is gone too',
    cause: 'data-damaged/wiped',
    provoke: (lab) =>
      restartWith(lab, (server) => server.runOrThrow(`rm -r ${DATA}/*`), 'myid file is missing'),
  },
  {
    name: 'logs-left-behind',
    title: 'A standalone server got a dataLogDir, but its logs are still in dataDir',
    cause: 'disk/directories-swapped',
    servers: 1,
    provoke: (lab) =>
      restartWith(lab, (server) => server.set('dataLogDir', SPARE_DISK), 'Snapshot directory has log files'),
    handlers: [
      // The change was intended.
      { sentence: /^If dataDir or dataLogDir of .+ was changed by mistake/, act: nothingToDo },
      {
        sentence: /^Move log\.\* to version-2 in dataLogDir\.$/,
        act: (task) => runOnEach(task, `mv ${VERSION_DIR}/log.* ${SPARE_DISK}/version-2`),
      },
      // The snapshots are already in dataDir.
      { sentence: /^Move snapshot\.\* and the epoch files to version-2 in dataDir\.$/, act: nothingToDo },
    ],
  },
  {
    name: 'stored-too-large',
    title: 'A standalone server has a znode above its new jute.maxbuffer',
    cause: 'packet-too-large/stored',
    servers: 1,
    async provoke(lab) {
      await lab.workload.createMarkers(lab.ensemble.server(1), 1, Buffer.alloc(900_000));
      await restartWith(lab, (server) => server.addJvmFlag('-Djute.maxbuffer=200000'), 'Unreasonable length');
    },
  },
];

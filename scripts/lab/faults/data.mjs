// Faults for the lab: damaged and missing files in ZooKeeper's version-2 folder.
import { BACKUP } from '../dataHandlers.mjs';
import { DATA, LOGS, SPARE_DISK } from '../server.mjs';
import { nothingToDo, runOnEach } from '../sentenceHandlers.mjs';
import { waitUntil } from '../wait.mjs';
import { restartWith } from './restartWith.mjs';

const VERSION_DIR = `${DATA}/version-2`;
const LOG_DIR = '/srv/zookeeper/transactions';
const DAMAGE_LOG = 'LC_ALL=C sed -i s/marker-20/damaged!!/ log.*';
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
  (command, symptom = LOAD_FAILURE) =>
  async (/** @type {import('../runFault.mjs').Lab} */ { ensemble }) => {
    const onAll = (action) => Promise.all(ensemble.servers.map(action));
    await onAll((server) => server.stop());
    await onAll((server) => server.runOrThrow(`cd ${VERSION_DIR} && ${command}`));
    await onAll((server) => server.start());
    await onAll((server) => server.waitForLog(symptom));
  };

/** @param {import('../runFault.mjs').Lab} lab */
const useLogDirectory = ({ ensemble }) =>
  ensemble.servers.forEach((server) => server.set('dataLogDir', LOG_DIR));

/** @type {import('./index.mjs').Fault[]} */
export const dataFaults = [
  {
    name: 'damaged-log',
    title: 'A transaction in the log of server 1 has changed bytes',
    cause: 'data-damaged/transaction-log',
    provoke: damage(DAMAGE_LOG),
  },
  {
    name: 'damaged-log-standalone',
    title: 'The same on a standalone server that has a backup',
    cause: 'data-damaged/transaction-log',
    servers: 1,
    provoke: damage(`mkdir ${BACKUP} && cp -a . ${BACKUP}/version-2 && ${DAMAGE_LOG}`, 'CRC check failed'),
  },
  {
    name: 'damaged-log-second-failure',
    title: 'The log of server 1 is damaged, and server 2 fails after the logs were collected',
    cause: 'data-damaged/transaction-log',
    provoke: damage(DAMAGE_LOG),
    afterCollection: ({ ensemble }) => ensemble.server(2).stop(),
  },
  {
    name: 'intact-server-down',
    title: 'Server 1 is behind, server 3 is damaged, and server 2 has the data but is down',
    cause: 'data-damaged/transaction-log',
    async provoke({ ensemble, workload }) {
      const [behind, intact, damaged] = ensemble.servers;
      await behind.stop();
      await waitUntil('the others serve', () => intact.mode());
      await workload.createMarkers(intact, 50);
      await Promise.all([intact.stop(), damaged.stop()]);
      await damaged.runOrThrow(`cd ${VERSION_DIR} && ${DAMAGE_LOG.replace('20', '70')}`);
      await Promise.all([behind.start(), damaged.start()]);
      await damaged.waitForLog(LOAD_FAILURE);
    },
  },
  {
    name: 'two-back-empty',
    title: 'Servers 2 and 3 come back empty and elect a leader, which server 1 refuses',
    cause: 'data-damaged/lost-writes',
    prepare: useLogDirectory,
    async provoke({ ensemble }) {
      const [survivor, ...emptied] = ensemble.servers;
      const stopAll = () => Promise.all(ensemble.servers.map((server) => server.stop()));
      // A server refuses the empty leader only if its own epoch is higher.
      await stopAll();
      await ensemble.start();
      await stopAll();
      for (const server of emptied) await server.runOrThrow(`rm -r ${VERSION_DIR} ${LOG_DIR}/version-2`);
      await ensemble.start(emptied);
      await survivor.start();
      await survivor.waitForLog('less than accepted epoch');
    },
  },
  {
    name: 'only-myid-missing',
    title: 'All servers have lost their myid file, but not their data',
    cause: 'data-damaged/wiped',
    provoke: damageAll('rm ../myid', 'myid file is missing'),
    handlers: [
      {
        sentence: /^Write only the N of the host's own server\.N line into the file myid /,
        act: ({ servers }) => servers.forEach((server) => server.write(`${DATA}/myid`, `${server.id}\n`)),
      },
    ],
  },
  {
    name: 'leader-diverged',
    title: 'The leader lacks 30 markers, server 1 has its snapshot, and only server 2 is complete',
    cause: 'data-damaged/diverged',
    prepare: useLogDirectory,
    async provoke({ ensemble, workload }) {
      const [emptied, complete, diverged] = ensemble.servers;
      // Each start begins a new transaction log, so the 30 markers get one of their own.
      for (const count of [30, 1]) {
        await diverged.stop();
        await ensemble.start([diverged]);
        await workload.createMarkers(diverged, count);
      }
      for (const server of [complete, emptied, diverged]) await server.stop();
      await diverged.runOrThrow(
        `rm -f $(grep -l marker-60 ${LOG_DIR}/version-2/log.*) ${VERSION_DIR}/snapshot.[1-9]*`,
      );
      await emptied.runOrThrow(`rm -r ${VERSION_DIR} ${LOG_DIR}/version-2`);
      // Without this, the leader would give itself away as it replays its logs.
      diverged.edit(
        '/srv/zookeeper/conf/log4j.properties',
        (text) => `${text}log4j.logger.org.apache.zookeeper.server.DataTree=OFF\n`,
      );
      diverged.edit('/srv/zookeeper/conf/logback.xml', (text) =>
        text.replace('<root', '<logger name="org.apache.zookeeper.server.DataTree" level="OFF" /><root'),
      );
      await ensemble.start([diverged, emptied]);
      await ensemble.start([complete]);
      await complete.waitForLog('First digest mismatch');
    },
  },
  {
    name: 'log-directory-changed',
    title: 'All servers got a new, empty dataLogDir, and have written a snapshot since',
    cause: 'data-damaged/lost-writes',
    prepare: useLogDirectory,
    async provoke({ ensemble, workload }) {
      await Promise.all(ensemble.servers.map((server) => server.stop()));
      for (const server of ensemble.servers) {
        server.set('dataLogDir', SPARE_DISK);
        server.set('snapCount', 20);
      }
      await ensemble.start();
      const { length } = workload.writes;
      await waitUntil('snapshots are written', () => workload.writes.length > length + 40);
    },
    handlers: [
      {
        sentence: /^Go on only if the former directories still have their files\.$/,
        act: (task) => runOnEach(task, `ls ${LOG_DIR}/version-2/log.*`),
      },
      {
        sentence: /^Go back to dataLogDir=(\S+) wherever it was changed\.$/,
        act: ({ servers }, path) => servers.forEach((server) => server.set('dataLogDir', path)),
      },
      {
        sentence: /^Move the snapshots with a later zxid than snapshot\.(\w+) out of version-2, /,
        act: (task, zxid) =>
          runOnEach(
            task,
            `cd ${VERSION_DIR} && for file in snapshot.*; do ((0x\${file#*.} <= 0x${zxid})) || mv $file ..; done`,
          ),
      },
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
    // The log of this version's earlier run would show that it is no upgrade.
    provoke: damageAll(`rm snapshot.* ${LOGS}/zookeeper.log`),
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

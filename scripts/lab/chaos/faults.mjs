// The faults that a chaos run injects at random. Unlike those in ../faults, they can hit any server, whatever
// state the others are in.
import { CONFIG, DATA, SPARE_DISK } from '../server.mjs';
import { poll, sleep } from '../wait.mjs';

/**
 * @typedef {import('../server.mjs').Server} Server
 * @typedef {object} FaultContext
 * @property {Server} server the server that the fault hits
 * @property {Server} peer the leader, unless that is `server` or there is none: then any other server
 * @property {Server[]} others all servers except `server`
 * @property {import('../workload.mjs').Workload} workload
 *
 * @typedef {object} ChaosFault
 * @property {string} name also the key of its causes in judge.mjs
 * @property {(context: FaultContext) => string} describe
 * @property {(context: FaultContext) => Promise<unknown>} begin
 * @property {(context: FaultContext) => Promise<unknown>} [repair] absent if the fault is over at once
 */

const VERSION_DIR = `${DATA}/version-2`;
const BACKUP = `${SPARE_DISK}/backup`;
const SMALL_MTU = 1000;
const RESETS = 3;

/** @param {Server} server @param {string} name */
const signal = (server, name) => server.runOrThrow(`kill -${name} $(cat ${DATA}/zookeeper_server.pid)`);

/** @param {(context: FaultContext) => Server[]} peersOf */
const cut = (peersOf) => ({
  begin: (context) => context.server.cutLinks(peersOf(context)),
  repair: (context) => context.server.repairLinks(peersOf(context)),
});

/** @type {ChaosFault[]} */
export const processFaults = [
  {
    name: 'freeze',
    describe: ({ server }) => `${server.name} is frozen with SIGSTOP`,
    begin: ({ server }) => signal(server, 'STOP'),
    repair: ({ server }) => signal(server, 'CONT'),
  },
  {
    name: 'kill',
    describe: ({ server }) => `${server.name} is killed with SIGKILL`,
    begin: ({ server }) => signal(server, 'KILL'),
    repair: ({ server }) => server.start(),
  },
  {
    name: 'stop',
    describe: ({ server }) => `${server.name} is stopped with zkServer.sh`,
    begin: ({ server }) => server.stop(),
    repair: ({ server }) => server.start(),
  },
];

/** @type {ChaosFault[]} */
export const linkFaults = [
  {
    name: 'isolate',
    describe: ({ server }) => `All packets between ${server.name} and the other servers are lost`,
    ...cut(({ others }) => others),
  },
  {
    name: 'cut-link',
    describe: ({ server, peer }) => `All packets between ${server.name} and ${peer.name} are lost`,
    ...cut(({ peer }) => [peer]),
  },
  {
    name: 'reset-link',
    describe: ({ server, peer }) =>
      `The connections between ${server.name} and ${peer.name} are reset ${RESETS} times, 3 s apart`,
    async begin({ server, peer }) {
      for (let count = 0; count < RESETS; count++) {
        if (count > 0) await sleep(3000);
        await server.runOrThrow(`ss --kill --tcp dst ${peer.address}`);
      }
    },
  },
  {
    name: 'mtu',
    describe: ({ server }) =>
      `Packets above ${SMALL_MTU} bytes to and from ${server.name} are lost, and a client writes 4 kB`,
    async begin({ server, peer, others, workload }) {
      // Turn off segmentation offload, because a bridge forwards offloaded segments whatever their size.
      await Promise.all(
        [server, ...others].map((host) => host.runOrThrow('ip link set eth0 gso_max_segs 1')),
      );
      server.limitPacketSize(SMALL_MTU);
      // The write may hang or fail. That is ignored, because the workload records any gap in its own writes.
      workload.createMarkers(peer, 1, Buffer.alloc(4000)).catch(() => undefined);
    },
    repair: async ({ server }) => server.limitPacketSize(1500),
  },
];

/**
 * Creates a fault that restarts the server with changed files. The repair restarts it with the originals.
 * @param {string} name
 * @param {string} description `PEER` in it is replaced with the peer's name
 * @param {(context: FaultContext) => string} command returns the shell command that changes the files
 * @returns {ChaosFault}
 */
const restartWith = (name, description, command) => ({
  name,
  describe: ({ server, peer }) =>
    `${server.name} is restarted with ${description.replace('PEER', peer.name)}`,
  async begin(context) {
    const { server } = context;
    await server.stop();
    await server.runOrThrow(
      `mkdir ${BACKUP} && cp -a ${DATA} ${CONFIG} /etc/hosts ${BACKUP} && ${command(context)}`,
    );
    const logLength = server.log().length;
    await server.start();
    // On a busy machine, the repair could otherwise come before the server has hit the fault.
    await poll(() => /ERROR|LOOKING|standalone mode/.test(server.log().slice(logLength)), 30);
  },
  async repair({ server }) {
    if (await server.isRunning()) await server.stop();
    await server.runOrThrow(
      `cd ${BACKUP} && rm -r ${DATA} && mv data ${DATA} && mv zoo.cfg ${CONFIG} && cat hosts >/etc/hosts && rm -r ${BACKUP}`,
    );
    await server.start();
  },
});

/** @type {ChaosFault[]} */
export const fileFaults = [
  restartWith(
    'damaged-log',
    'changed bytes in its transaction log',
    () => `LC_ALL=C sed -i s/marker-20/damaged!!/ ${VERSION_DIR}/log.*`,
  ),
  restartWith(
    'damaged-snapshot',
    'truncated snapshots',
    () => `truncate --size=-100 ${VERSION_DIR}/snapshot.*`,
  ),
  restartWith('no-snapshot', 'no snapshot', () => `rm ${VERSION_DIR}/snapshot.*`),
  restartWith('epoch', 'a currentEpoch of 0', () => `printf 0 >${VERSION_DIR}/currentEpoch`),
  restartWith('epoch-ahead', 'an acceptedEpoch of 70', () => `printf 70 >${VERSION_DIR}/acceptedEpoch`),
  restartWith('wiped', 'an empty dataDir, without myid', () => `rm -r ${DATA}/*`),
  restartWith('myid-not-listed', 'a myid of 7', () => `echo 7 >${DATA}/myid`),
  restartWith('member-standalone', 'no server.N lines', () => `sed -i '/^server\\./d' ${CONFIG}`),
  restartWith(
    'peer-address',
    'a wrong address for PEER',
    ({ peer }) => `sed -i s/${peer.domainName}/10.77.0.99/ ${CONFIG}`,
  ),
  restartWith(
    'own-name',
    'its own name missing from /etc/hosts',
    ({ server }) => `sed 's/ ${server.domainName}//' ${BACKUP}/hosts >/etc/hosts`,
  ),
];

// Faults in which servers cannot communicate: slow links, TLS mismatches, wrong addresses, ports and names.
import { randomBytes } from 'node:crypto';
import { memberAddress } from '../ensemble.mjs';
import { waitUntil } from '../wait.mjs';
import { createStores, STORE_SETTINGS } from './keyStore.mjs';
import { nothingToDo } from '../sentenceHandlers.mjs';
import { restartWith } from './restartWith.mjs';

const DYNAMIC_FILE = '/srv/zookeeper/conf/zoo.cfg.dynamic';
const UNUSED_ADDRESS = '10.77.0.99';

/** @type {import('./index.mjs').Fault[]} */
export const networkFaults = [
  {
    name: 'init-limit',
    title: 'Server 1 cannot fetch the snapshot within initLimit',
    cause: 'sync-timeout/init-limit',
    async prepare({ ensemble }) {
      for (const server of ensemble.servers) {
        server.set('initLimit', 2);
        // The leader starts its timeout once the whole snapshot is in the send buffer.
        await server.runOrThrow('echo 4096 3000000 3000000 >/proc/sys/net/ipv4/tcp_wmem');
        // Simulates so many writes that each attempt needs a new snapshot.
        server.set('forceSnapshotSync', 'true');
      }
    },
    async provoke(lab) {
      const slowDown = async (server) => {
        await lab.workload.createMarkers(lab.ensemble.server(2), 1, randomBytes(900_000));
        server.throttle('1mbit');
      };
      await restartWith(lab, slowDown, 'Getting a snapshot from leader');
      await waitUntil('the leader gives up', () =>
        lab.ensemble.servers.some((server) => server.log().includes('Read timed out')),
      );
    },
    // The link stays throttled, so the advice to check it is skipped.
    handlers: [{ sentence: /^Also check the size of the snapshot, /, act: nothingToDo }],
  },
  {
    name: 'tls-one-side',
    title: 'Only server 1 has sslQuorum=true',
    cause: 'tls/quorum-one-side',
    async provoke(lab) {
      await createStores(lab.ensemble.server(1));
      const useTls = (server) => {
        server.set('sslQuorum', 'true');
        for (const [key, value] of Object.entries(STORE_SETTINGS)) server.set(`ssl.quorum.${key}`, value);
      };
      await restartWith(lab, useTls, 'Cannot open channel');
      await lab.ensemble.server(1).waitForLog('SSLHandshakeException', 6);
    },
    handlers: [{ sentence: /^To move all servers to TLS later, /, act: nothingToDo }],
  },
  {
    name: 'peer-address',
    title: 'zoo.cfg of server 1 has a wrong address for the leader',
    cause: 'config-mismatch/peer-address',
    async provoke(lab) {
      const setWrongAddress = async (server) => {
        const leader = (await lab.ensemble.modes()).indexOf('leader') + 1;
        server.set(`server.${leader}`, `${UNUSED_ADDRESS}:2888:3888`);
      };
      await restartWith(lab, setWrongAddress, UNUSED_ADDRESS);
    },
  },
  {
    name: 'peer-address-dynamic',
    title: 'The same in the dynamic configuration file',
    cause: 'config-mismatch/peer-address',
    prepare({ ensemble: { servers } }) {
      const lines = servers.map(
        (member) => `server.${member.id}=${memberAddress(member)}:participant;2181\n`,
      );
      for (const server of servers) {
        for (const key of ['clientPort', ...servers.map(({ id }) => `server.${id}`)]) server.unset(key);
        server.write(DYNAMIC_FILE, lines.join(''));
        server.set('dynamicConfigFile', DYNAMIC_FILE);
        server.set('reconfigEnabled', 'true');
      }
    },
    async provoke(lab) {
      const setWrongAddress = async (server) => {
        const leader = lab.ensemble.server((await lab.ensemble.modes()).indexOf('leader') + 1);
        server.edit(server.get('dynamicConfigFile'), (text) =>
          text.replace(leader.domainName, UNUSED_ADDRESS),
        );
      };
      await restartWith(lab, setWrongAddress, UNUSED_ADDRESS);
    },
  },
  {
    name: 'port-in-use',
    title: 'Another program has the election port of server 1',
    cause: 'bind-address/port-in-use',
    async provoke(lab) {
      const occupy = async (server) => {
        const program = 'require("net").createServer((socket) => socket.destroy()).listen(3888)';
        await server.runOrThrow(
          `cp ${process.execPath} /tmp/other; /tmp/other -e '${program}' &>/dev/null &`,
        );
        await waitUntil('the port is taken', () => server.runOrThrow('ss -Hltn sport = 3888'));
      };
      await restartWith(lab, occupy, 'Address already in use');
      await waitUntil('zk1 gives up', async () => !(await lab.ensemble.server(1).isRunning()));
    },
    handlers: [
      { sentence: /^(?:Find the process that uses port|If it is this ZooKeeper, )/, act: nothingToDo },
      {
        sentence: /^Otherwise move that program to another port, or stop it\.$/,
        async act({ servers: [server], takeCommand }) {
          const pid = /pid=(\d+)/.exec(await server.runOrThrow(takeCommand()))?.[1];
          if (!pid) throw new Error('The command shows no process');
          await server.runOrThrow(`kill ${pid}`);
        },
      },
    ],
  },
  {
    name: 'own-name',
    title: 'Server 1 cannot resolve its own name',
    cause: 'dns/own-name-unresolved',
    async provoke(lab) {
      const removeOwnName = (server) =>
        server.edit('/etc/hosts', (text) => text.replace(` ${server.domainName}`, ''));
      await restartWith(lab, removeOwnName, 'Unresolved address');
      await waitUntil('zk1 gives up', async () => !(await lab.ensemble.server(1).isRunning()));
    },
    handlers: [
      {
        sentence: /^Make (\S+) resolve on all servers /,
        act({ lab: { ensemble } }, name) {
          const { address } = ensemble.servers.find(({ domainName }) => domainName === name);
          for (const server of ensemble.servers)
            server.edit('/etc/hosts', (text) => `${text}${address} ${name}\n`);
        },
      },
    ],
  },
];

// Faults whose answer must name a znode, and the copies of a healthy ensemble.
import { Session } from '../client.mjs';
import { compareCopies, takeCopies } from '../copies.mjs';
import { nothingToDo, PLACEHOLDERS } from '../sentenceHandlers.mjs';
import { DATA, JAVA_ENV, LOGS } from '../server.mjs';
import { sleep, waitUntil } from '../wait.mjs';

const PARENT = '/queue';
const BATCH = 100;
const COPY_ROUNDS = 8;

/** @param {number} batch @returns {string[]} */
const childrenOf = (batch) =>
  Array.from({ length: BATCH }, (_, index) => `${PARENT}/${`${batch}-${index}`.padStart(60, 'x')}`);

/** Requires a text in the statement of a finding. @param {RegExp} pattern */
const mustSay =
  (pattern) =>
  (/** @type {import('../diagnose.mjs').Answer} */ { incidents, problems }) =>
    [...incidents, ...problems].some(({ words, cause }) => pattern.test(`${words} ${cause.words}`))
      ? undefined
      : `No finding says ${pattern}`;

/** Lists the parent with ZooKeeper's own client, and returns its log. @param {import('../server.mjs').Server} host */
async function listWithJava(host, flag = '') {
  await host.runOrThrow(`cp /srv/zookeeper/conf/log* . && sed -i s,${LOGS},/srv/home, log*`);
  const { output } = await host.run(
    `java -cp '.:/srv/zookeeper/lib/*' -Dlab.log=FILE ${flag} org.apache.zookeeper.ZooKeeperMain -server ${host.address}:2181 ls ${PARENT} 2>&1 | tail -c 200`,
  );
  return { isListed: output.includes('xxx'), log: host.read('/srv/home/zookeeper.log') };
}

/** Writes in every way that a comparison has to follow, in one short session. @param {string} address @param {string} path */
const churn = (address, path) =>
  Session.with(address, async (session) => {
    await session.createAll([path, `${path}/a`, `${path}/b`], 'old');
    await session.create(`${path}/owner`, '', true);
    await session.setData(`${path}/a`, 'new');
    await session.delete(`${path}/b`);
    // This one fails, because its second znode exists.
    await session.createAll([`${path}/never`, path]).catch(() => undefined);
  });

/** @type {import('./index.mjs').Fault[]} */
export const znodeFaults = [
  {
    name: 'heap-filled',
    title: 'One session fills the heap of a standalone server under one parent',
    cause: 'memory/heap-full',
    servers: 1,
    prepare({ ensemble }) {
      ensemble.collectsData = true;
      ensemble.server(1).addJvmFlag(`-Xlog:gc:file=${LOGS}/gc.log:time,uptime,level,tags`);
    },
    async provoke({ ensemble }) {
      const server = ensemble.server(1);
      await Session.with(server.address, async (session) => {
        await session.create(PARENT);
        for (let batch = 0; ; batch++) await session.createAll(childrenOf(batch), Buffer.alloc(2000));
      }).catch(() => undefined);
      await waitUntil('the server has ended', async () => !(await server.isRunning()));
    },
    checkAnswer: mustSay(/“\/queue”.* Session 0x/),
    handlers: [
      // The writer has stopped, and still needs its znodes.
      { sentence: /^Stop any growth of \/queue, |^Once a server is available, /, act: nothingToDo },
      {
        sentence: /^It worked if a full GC leaves the heap well below its maximum\.$/,
        async act({ servers: [server] }) {
          await waitUntil('the server serves', () => server.mode());
          const [, maxMb] = /-Xmx(\d+)m/.exec(server.read(JAVA_ENV));
          const usedMb =
            server
              .read(`${LOGS}/gc.log`)
              .match(/(?<=->)\d+(?=M)/g)
              ?.at(-1) ?? 0;
          if (usedMb > maxMb / 2) throw new Error(`${usedMb} MB are still in use`);
        },
      },
      {
        sentence: /^Raise .+ above its (\d+) MB/,
        act: ({ servers: [server] }, mb) =>
          server.edit(JAVA_ENV, (text) => `${text}JVMFLAGS="$JVMFLAGS -Xmx${4 * mb}m"\n`),
      },
    ],
  },
  {
    name: 'children-too-many',
    title: "A list of children exceeds a client's jute.maxbuffer",
    cause: 'packet-too-large/session-response',
    servers: 1,
    async provoke({ ensemble }) {
      const server = ensemble.server(1);
      await Session.with(server.address, async (session) => {
        await session.create(PARENT);
        for (let batch = 0; batch < 200; batch++) await session.createAll(childrenOf(batch));
      });
      ensemble.collectsData = true;
      ensemble.clientLogs.set('reader', (await listWithJava(server)).log);
    },
    checkAnswer: mustSay(/20,000 children of “\/queue”/),
    handlers: [
      {
        sentence: /^Otherwise restart the client with (\S+)\.$/,
        async act({ lab }, flag) {
          const { isListed } = await listWithJava(lab.ensemble.server(1), flag);
          if (!isListed) throw new Error('The client still cannot list the children');
        },
      },
      // The application needs its znodes, and the handler above checks the result.
      { sentence: /^Keep fewer children under |^It worked if new logs /, act: nothingToDo },
    ],
  },
  {
    name: 'healthy-copies',
    title: 'No fault: the data of busy servers is copied, one server after another',
    prepare: ({ ensemble }) => ensemble.servers.forEach((server) => server.set('snapCount', 500)),
    async provoke({ ensemble }) {
      const load = { isOn: true };
      const writers = ensemble.servers.map(async ({ address, name }) => {
        for (let round = 0; load.isOn; round++)
          await churn(address, `/${name}-${round}`).catch(() => sleep(100));
      });
      const command = `tar cf - ${DATA}/version-2 | ssh ${PLACEHOLDERS.OTHER_HOST} "cat > $(hostname).tar"`;
      try {
        for (let round = 0; round < COPY_ROUNDS; round++) {
          await sleep(1000);
          const { folder } = await takeCopies(ensemble, command);
          if ((await compareCopies(folder)).includes('diverged'))
            throw new Error('Healthy copies count as diverged');
        }
      } finally {
        load.isOn = false;
        await Promise.all(writers);
      }
    },
    chooseCause: () => undefined,
  },
];

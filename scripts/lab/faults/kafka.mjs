// Faults of a Kafka cluster and its ensemble.
import { BACKUP } from '../dataHandlers.mjs';
import { saveTruth } from '../kafka/recording.mjs';
import { nothingToDo } from '../sentenceHandlers.mjs';
import { DATA, LOGS } from '../server.mjs';
import { sleep, waitUntil } from '../wait.mjs';

/**
 * @typedef {import('../runFault.mjs').Lab} Lab
 * @typedef {import('../kafka/broker.mjs').Broker} Broker
 */

/** A line in which ZooKeeper's client gives up a connection, or an attempt to connect. */
const FAILURE = /^\[([\d-]+) ([\d:]+),(\d+)\] .*(?:Attempting reconnect|and attempting reconnect)/gm;
/** How long Kafka runs before a fault, so that its start is not in the window of Correlate. */
const QUIET_MS = 30_000;

/** @param {Broker} broker @param {number} since @returns {number[]} when its connections failed */
const failuresOf = (broker, since) =>
  [...broker.log().matchAll(FAILURE)]
    .map(([, date, time, ms]) => Date.parse(`${date}T${time}.${ms}`))
    .filter((at) => at >= since);

/**
 * Injects a fault that breaks the connections of `lost`, waits until each has logged that, and saves the truth.
 * @param {Lab} lab
 * @param {Broker[]} lost
 * @param {() => Promise<unknown>} inject
 * @param {number} failures how many failed connections each must log
 */
async function disconnect({ ensemble, kafka }, lost, inject, failures = 1) {
  await sleep(QUIET_MS);
  const since = Date.now();
  await inject();
  await waitUntil('the brokers log the fault', () =>
    lost.every((broker) => failuresOf(broker, since).length >= failures),
  );
  saveTruth(ensemble.results, {
    at: lost.length > 0 ? Math.min(...lost.map((broker) => failuresOf(broker, since)[0])) : since,
    lost: lost.map(({ name }) => name),
    others: allBut(kafka, lost).map(({ name }) => name),
  });
}

/** @param {Lab['kafka']} kafka @param {Broker[]} some @returns {Broker[]} */
const allBut = ({ brokers }, some) => brokers.filter((broker) => !some.includes(broker));

/** Cuts brokers off from all servers, until the advice has the network checked. @param {Lab} lab @param {Broker[]} lost */
function cutOff(lab, lost) {
  const { servers } = lab.ensemble;
  const cut = async () => {
    await Promise.all(lost.map((broker) => broker.cutLinks(servers)));
    await lab.kafka.awaitRegistered(allBut(lab.kafka, lost));
  };
  return disconnect(lab, lost, cut, 1 + servers.length);
}

/** The lab's interruptions can be avoided. @type {import('../followAdvice.mjs').SentenceHandler} */
const keepTimeout = {
  sentence: /^Raise the session timeout only if |^Kafka sets its session timeout with /,
  act: nothingToDo,
};

/** @type {import('../followAdvice.mjs').SentenceHandler} */
const repairNetwork = {
  sentence: /^Check the network between /,
  async act({ lab: { ensemble, kafka } }) {
    await Promise.all(kafka.brokers.map((broker) => broker.repairLinks(ensemble.servers)));
  },
};

/** @type {import('./index.mjs').Fault[]} */
export const kafkaFaults = [
  {
    name: 'kafka-controller-paused',
    title: "Kafka's controller is suspended until its session has expired",
    cause: 'client-frozen/late',
    kafka: {},
    async provoke(lab) {
      const { kafka } = lab;
      const controller = await kafka.controller();
      await disconnect(lab, [controller], async () => {
        await controller.signal('STOP');
        await kafka.awaitRegistered(allBut(kafka, [controller]));
        await sleep(8000);
        await controller.signal('CONT');
      });
      await kafka.awaitRegistered();
      await kafka.createTopics('invoices');
    },
    // The pause is over, and does not recur.
    handlers: [keepTimeout, { sentence: /^Check the client's host for /, act: nothingToDo }],
  },
  {
    name: 'kafka-broker-cut-off',
    title: 'A broker that is not the controller cannot reach any server',
    cause: 'client-link/cut',
    kafka: {},
    provoke: async (lab) => cutOff(lab, allBut(lab.kafka, [await lab.kafka.controller()]).slice(0, 1)),
    handlers: [keepTimeout, repairNetwork],
  },
  {
    name: 'kafka-follower-killed',
    title: 'The follower with the most brokers is killed',
    // Without a GC log or a system log, a kill looks like any other end.
    cause: 'ended/unclear',
    kafka: { isHarmless: true },
    async provoke(lab) {
      const { ensemble, kafka } = lab;
      const leader = await ensemble.leader();
      const followers = [];
      for (const server of ensemble.servers.filter((candidate) => candidate !== leader)) {
        const isClient = await Promise.all(kafka.brokers.map((broker) => broker.isConnectedTo(server)));
        followers.push({ server, clients: kafka.brokers.filter((_, index) => isClient[index]) });
      }
      const [{ server, clients }] = followers.sort((a, b) => b.clients.length - a.clients.length);
      await disconnect(lab, clients, () =>
        server.runOrThrow(`kill -KILL $(cat ${DATA}/zookeeper_server.pid)`),
      );
      await sleep(QUIET_MS);
      // An undisturbed broker logs nothing, so its log would end before the fault.
      await kafka.createTopics('invoices');
    },
    handlers: [{ sentence: /^If this was not planned, collect |^They show what ended/, act: nothingToDo }],
  },
  {
    name: 'kafka-all-cut-off',
    title: 'No broker can reach any server',
    cause: 'client-link/cut',
    kafka: {},
    provoke: (lab) => cutOff(lab, lab.kafka.brokers),
    handlers: [keepTimeout, repairNetwork],
  },
  {
    name: 'kafka-emptied',
    title: 'All servers come back empty under running brokers, and there is a backup',
    cause: 'data-damaged/lost-writes',
    kafka: {
      stopsZooKeeper: true,
      alsoTrue: [
        'ended/unclear',
        'ended/came-back-empty',
        'quorum-lost/session',
        'newer-zxid/client-ahead',
        'newer-zxid/session',
      ],
    },
    // This gives the ensemble a past. In its first epoch, the lab's writes would soon catch up with the brokers' zxid.
    async prepare({ ensemble }) {
      await ensemble.start();
      await Promise.all(ensemble.servers.map((server) => server.stop()));
      for (const server of ensemble.servers) await server.runOrThrow(`rm ${LOGS}/*`);
    },
    async provoke(lab) {
      const { ensemble, kafka } = lab;
      await disconnect(lab, kafka.brokers, async () => {
        await ensemble.server(1).runOrThrow(`mkdir ${BACKUP} && cp -a ${DATA}/version-2 ${BACKUP}`);
        await Promise.all(ensemble.servers.map((server) => server.stop()));
        for (const server of ensemble.servers) await server.runOrThrow(`rm -r ${DATA}/version-2`);
        await ensemble.start();
      });
      for (const server of ensemble.servers) await server.waitForLog('Refusing session', 10);
    },
    handlers: [
      {
        sentence: /^Restart any client that is refused /,
        async act({ lab: { ensemble, kafka } }) {
          for (const server of ensemble.servers)
            await waitUntil(`${server.name} serves`, () => server.mode());
          const offsets = ensemble.servers.map((server) => server.log().length);
          await sleep(10_000);
          const text = ensemble.servers.map((server, index) => server.log().slice(offsets[index])).join('');
          const refusals = text.match(/Refusing session.*/g) ?? [];
          for (const broker of kafka.brokers)
            if (refusals.some((line) => line.includes(`${broker.address}:`))) await broker.restart();
        },
      },
    ],
    // A broker compares its cluster id with ZooKeeper's only when it starts.
    checkRepaired: ({ kafka }) => kafka.brokers[0].restart().catch(({ message }) => message),
  },
];

// Faults for the lab: followers drop out again and again under a short timeout.
import { checkLeaderIsNamed } from '../checks.mjs';
import { runOnEach } from '../sentenceHandlers.mjs';
import { DATA } from '../server.mjs';
import { sleep, waitUntil } from '../wait.mjs';

const TICK_MS = 200;
const DROPOUTS = 4;

/** @param {import('../server.mjs').Server} server */
const countElections = (server) => server.log().split('New election').length;

/** @param {import('../ensemble.mjs').Ensemble} ensemble */
const findFollower = async (ensemble) => ensemble.servers[(await ensemble.modes()).indexOf('follower')];

/** @param {import('../ensemble.mjs').Ensemble} ensemble @param {number} limitMs tickTime × syncLimit */
function setLimit({ servers }, limitMs) {
  const settings = {
    tickTime: TICK_MS,
    syncLimit: limitMs / TICK_MS,
    initLimit: 100,
    maxSessionTimeout: 40_000,
  };
  for (const server of servers) for (const [key, value] of Object.entries(settings)) server.set(key, value);
}

/** @param {number} limitMs tickTime × syncLimit @returns {import('./index.mjs').Fault} */
function dropoutsUnder(limitMs) {
  const freeze = (server) =>
    server.runOrThrow(
      `pid=$(cat ${DATA}/zookeeper_server.pid) && kill -STOP $pid && sleep ${limitMs / 1000 + 1.5} && kill -CONT $pid`,
    );
  let follower;
  return {
    name: `dropouts-${limitMs}ms`,
    title: `One follower freezes ${DROPOUTS} times, and tickTime × syncLimit is ${limitMs / 1000} s`,
    cause: 'frozen/process',
    prepare: ({ ensemble }) => setLimit(ensemble, limitMs),
    async provoke({ ensemble }) {
      follower = await findFollower(ensemble);
      for (let count = 0; count < DROPOUTS; count++) {
        await sleep(8000);
        const elections = countElections(follower);
        await freeze(follower);
        await waitUntil(
          `${follower.name} rejoins`,
          () => countElections(follower) > elections && follower.mode(),
        );
      }
    },
    checkAnswer({ summary: [{ words }] }) {
      const isRight =
        words.startsWith(`Server ${follower.id} `) &&
        words.includes(` ${DROPOUTS} times`) &&
        words.includes(`${limitMs / 1000} s`);
      return isRight ? undefined : `The summary lacks the server, the total or the timeout: ${words}`;
    },
    // These steps collect evidence. The freezes go on, so only the timeout can end the dropouts.
    handlers: [
      {
        sentence:
          /^(?:Add the GC log|Check the (?:host|process) of|If .+ has no GC log,|Until it happens again,|Stop right afterwards|Add the files) /,
        act: ({ takeCommand }) => takeCommand(),
      },
    ],
    async checkRepaired({ ensemble }) {
      const server = await findFollower(ensemble);
      const elections = countElections(server);
      await freeze(server);
      await sleep(2000);
      return countElections(server) > elections ? 'A freeze still ends in a dropout' : undefined;
    },
  };
}

/** @returns {import('./index.mjs').Fault} */
function lossyLeader() {
  const limitMs = 3000;
  let leader;
  return {
    name: 'leader-loses-packets',
    title: "The leader's host loses packets in bursts, so that each of four healthy followers drops out",
    cause: 'network/timeout',
    servers: 5,
    prepare({ ensemble }) {
      setLimit(ensemble, limitMs);
      for (const server of ensemble.servers) server.set('admin.enableServer', 'false');
    },
    async provoke({ ensemble }) {
      leader = await ensemble.leader();
      const followers = ensemble.servers.filter((server) => server !== leader);
      // No burst hits more than two links, so the leader keeps its quorum.
      for (const burst of [[0], [2], [1, 3], [2], [3], [0]]) {
        await sleep(6000 + Math.random() * 6000);
        const elections = new Map(burst.map((index) => [followers[index], countElections(followers[index])]));
        await leader.cutLinks([...elections.keys()]);
        await waitUntil('the links time out', () =>
          [...elections].every(([server, count]) => countElections(server) > count),
        );
        await sleep(Math.random() * 1000);
        await leader.repairLinks([...elections.keys()]);
        for (const server of elections.keys()) await waitUntil(`${server.name} rejoins`, () => server.mode());
      }
    },
    checkAnswer: ({ summary: [{ words }] }) => checkLeaderIsNamed(words, leader.id, 5),
    handlers: [
      {
        sentence: /^Check the host of server (\d) /,
        act(task, id) {
          if (Number(id) !== leader.id) throw new Error('It checks a healthy host');
          return runOnEach(task);
        },
      },
      // The bursts are over, so there is nothing to measure or to capture.
      {
        sentence:
          /^(?:If they are healthy,|Servers .+ lost the leader|Check each of them,|Ping server|If only the large ones are lost,|To see packet loss next time,) /,
        act: ({ takeCommand }) => takeCommand(),
      },
    ],
  };
}

export const dropoutFaults = [...[400, 1000, 2000].map(dropoutsUnder), lossyLeader()];

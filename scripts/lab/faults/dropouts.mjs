// Faults for the lab: one follower freezes again and again under a short timeout.
import { DATA } from '../server.mjs';
import { sleep, waitUntil } from '../wait.mjs';

const TICK_MS = 200;
const DROPOUTS = 4;

/** @param {import('../server.mjs').Server} server */
const countElections = (server) => server.log().split('New election').length;

/** @param {import('../ensemble.mjs').Ensemble} ensemble */
const findFollower = async (ensemble) => ensemble.servers[(await ensemble.modes()).indexOf('follower')];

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
    prepare({ ensemble }) {
      const settings = {
        tickTime: TICK_MS,
        syncLimit: limitMs / TICK_MS,
        initLimit: 100,
        maxSessionTimeout: 40_000,
      };
      for (const server of ensemble.servers)
        for (const [key, value] of Object.entries(settings)) server.set(key, value);
    },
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
          /^(?:Add the GC log|Check the host of|If .+ has no GC log,|Until it happens again,|Stop right afterwards|Add the files) /,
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

export const dropoutFaults = [400, 1000, 2000].map(dropoutsUnder);

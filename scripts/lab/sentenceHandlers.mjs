// Carries out the repair advice of log-lens in the lab. Each handler matches a sentence of the advice, and
// does what it says and no more.
import { CONFIG } from './server.mjs';
import { waitUntil } from './wait.mjs';

/** The values for the placeholders in commands. @type {Record<string, string>} */
export const PLACEHOLDERS = { CLIENT_PORT: '2181', OTHER_HOST: 'other-host' };
const CHECK_SECONDS = 45;

/** The action for a sentence that does not apply to the lab's hosts, or that asks for nothing. */
export const nothingToDo = () => undefined;

/**
 * Runs the step's command on each of its servers, or `ownCommand` if the step has none.
 * @param {import('./followAdvice.mjs').Task} task
 * @param {string} [ownCommand]
 */
export async function runOnEach({ servers, takeCommand }, ownCommand) {
  const command = takeCommand(ownCommand);
  if (!command || servers.length === 0) throw new Error('It does not say what to run where');
  for (const server of servers) await server.runOrThrow(command);
}

/** @param {import('./server.mjs').Server} server */
export const awaitElectionPort = (server) =>
  waitUntil(`${server.name} listens on its election port`, async () =>
    (await server.run('ss -tln')).output.includes(':3888'),
  );

/**
 * Restarts the servers, and waits between them only if the step says so.
 * @param {import('./followAdvice.mjs').Task} task
 */
async function restart({ servers, words, takeCommand }) {
  const command = takeCommand('zkServer.sh restart');
  for (const server of servers) {
    const wasServing = await server.mode();
    if (wasServing && words.includes('if still out')) continue;
    await server.runOrThrow(command);
    if (words.includes('listens on its election port')) await awaitElectionPort(server);
    if (wasServing && /Wait for each running one to rejoin|one at a time/.test(words))
      await waitUntil(`${server.name} rejoins`, () => server.mode(), CHECK_SECONDS);
  }
}

/**
 * Returns the servers that a phrase such as `servers 1 and 2` names.
 * @param {import('./followAdvice.mjs').Task} task
 * @param {string} names
 */
export const serversNamed = ({ lab: { ensemble } }, names) =>
  names.match(/\d/g)?.map((id) => ensemble.server(Number(id))) ?? ensemble.servers;

/** @param {import('./server.mjs').Server[]} servers */
async function startIfDown(servers) {
  for (const server of servers) if (!(await server.isRunning())) await server.start();
}

/**
 * Waits until a server serves, and returns what srvr says about its data. The command runs only once, so that
 * one that sometimes prints nothing fails.
 * @param {import('./server.mjs').Server} server
 * @param {string} command
 */
export async function readData(server, command = 'printf srvr | timeout 5 nc localhost 2181') {
  await waitUntil(`${server.name} serves`, () => server.mode(), CHECK_SECONDS);
  const match = /Zxid: (\w+)\nMode: \w+\nNode count: (\d+)/.exec((await server.run(command)).output);
  if (!match) throw new Error(`${server.name} serves, but \`${command}\` reports no Mode`);
  return { zxid: BigInt(match[1]), count: Number(match[2]) };
}

/** @type {import('./followAdvice.mjs').SentenceHandler[]} */
const processHandlers = [
  {
    sentence: /^Check that srvr still reports a Mode on (.+), and first bring back any that is down\.$/,
    async act(task, names) {
      const command = task.takeCommand();
      await startIfDown(serversNamed(task, names));
      for (const server of serversNamed(task, names)) await readData(server, command);
    },
  },
  {
    sentence: /^Make sure that the voters are still in the quorum\.$/,
    async act({ servers }) {
      for (const server of servers)
        await waitUntil(`${server.name} has a quorum connection`, async () =>
          (await server.run('ss -tn state established')).output.includes(':2888'),
        );
    },
  },
  {
    sentence: /^Start (.+), if still down\.$/,
    async act({ servers, takeCommand }) {
      const command = takeCommand('zkServer.sh start');
      for (const server of servers) if (!(await server.isRunning())) await server.runOrThrow(command);
    },
  },
  {
    sentence: /^Start any other server that is down\.$/,
    act: ({ servers }) => startIfDown(servers),
  },
  {
    sentence: /^Stop .+, and prevent automatic restarts\.$/,
    act: (task) => runOnEach(task, 'zkServer.sh stop'),
  },
  {
    sentence:
      /^(?:Start|Unless the stop was intended, start) (the server|all servers|servers? [\d, and]+|zk\d)\.$/,
    act: (task, names) =>
      runOnEach(
        {
          ...task,
          servers:
            /\d/.test(names) && !task.words.includes(' first in this step')
              ? serversNamed(task, names)
              : task.servers,
        },
        'zkServer.sh start',
      ),
  },
  { sentence: /^Restart (?:the server\b|all servers|servers? \d|zk\d)/, act: restart },
  {
    sentence:
      /^Restart the servers that you changed one at a time, those that are out first and the leader last\.$/,
    async act(task) {
      const { servers } = task.lab.ensemble;
      const modes = await task.lab.ensemble.modes();
      const rank = ({ id }) => [undefined, 'observer', 'follower', 'leader'].indexOf(modes[id - 1]);
      const changed = servers.filter(({ changedAt }) => changedAt >= task.since);
      await restart({ ...task, servers: changed.sort((a, b) => rank(a) - rank(b)) });
    },
  },
  // The handler of the restart in the same step covers these sentences.
  {
    sentence: /^(?:Wait for each running one to rejoin|A changed setting needs a restart)\.$/,
    act: nothingToDo,
  },
  {
    sentence: /^It worked if srvr reports a Mode on /,
    async act({ servers, takeCommand }) {
      const command = takeCommand();
      for (const server of servers) await readData(server, command);
    },
  },
];

/** @type {import('./followAdvice.mjs').SentenceHandler[]} */
const settingHandlers = [
  {
    sentence: /^Set ([\w.]+)=(\S+) in (\S+?) on .+\.$/,
    act({ servers }, key, value, file) {
      for (const server of servers) {
        if (file !== 'zoo.cfg' && !server.read(file)) throw new Error(`${server.name} has no ${file}`);
        server.set(key, value);
      }
    },
  },
  {
    sentence: /^Add (-D\S+) to the JVM options of /,
    act: ({ servers }, flag) => servers.forEach((server) => server.addJvmFlag(flag)),
  },
  {
    sentence:
      /^(?:Correct|Restore) the server\.(\d+|N) lines? o[nf] .+, as the other servers have (?:it|them)\.$/,
    act({ lab, servers, words }, id) {
      const fileOf = (server) => server.get('dynamicConfigFile') ?? CONFIG;
      const other = lab.ensemble.servers.find((server) => !servers.includes(server));
      const lines = new RegExp(`^server\\.${id === 'N' ? '\\d+' : id}=.*\\n?`, 'gm');
      const correctLines = other
        .read(fileOf(other))
        .match(lines)
        .map((line) => `${line.trim()}\n`);
      for (const server of servers) {
        const file = words.includes('dynamicConfigFile') ? fileOf(server) : CONFIG;
        server.edit(file, (text) => correctLines.join('') + text.replace(lines, ''));
      }
    },
  },
  // No lab fault gives the running quorum a wrong server list, and no lab host runs Docker.
  {
    sentence: /^Keep the rest of the line\.$|^If the running quorum has the wrong list|^In Docker, /,
    act: nothingToDo,
  },
];

/** @type {import('./followAdvice.mjs').SentenceHandler[]} */
const storageHandlers = [
  {
    sentence: /^It worked if, after a write, Zxid and Node count on .+ keep up with those on the leader\.$/,
    async act({ lab: { ensemble, workload }, servers, takeCommand }) {
      const command = takeCommand();
      for (const server of servers) {
        await waitUntil(`${server.name} serves`, () => server.mode(), CHECK_SECONDS);
        const leader = ensemble.servers[(await ensemble.modes()).indexOf('leader')];
        const expected = await readData(leader, command);
        const writes = workload.writesThrough.get(server.name);
        const { length } = writes;
        await waitUntil(`${server.name} applies a write`, () => writes.length > length + 1);
        const own = await readData(server, command);
        if (own.zxid < expected.zxid || own.count !== expected.count)
          throw new Error(`${server.name} does not keep up with the leader`);
      }
    },
  },
  { sentence: /^Do not delete the data\.$/, act: nothingToDo },
  // A fault that unmounts a volume has its own handler.
  { sentence: /^Check that .+ is mounted|^If it was not, only /, act: nothingToDo },
];

export const sentenceHandlers = [...processHandlers, ...settingHandlers, ...storageHandlers];

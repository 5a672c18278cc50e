// Carries out the procedure for data. The operator knows which znodes matter, and learns who has them only from
// the comparison.
import { cpSync, existsSync } from 'node:fs';
import { Session } from './client.mjs';
import {
  awaitElectionPort,
  nothingToDo,
  PLACEHOLDERS,
  readData,
  runOnEach,
  serversNamed,
} from './sentenceHandlers.mjs';
import { DATA, SPARE_DISK } from './server.mjs';
import { waitUntil } from './wait.mjs';

/**
 * @typedef {import('./server.mjs').Server} Server
 * @typedef {import('./followAdvice.mjs').Task} Task
 * @typedef {object} Notes
 * @property {Map<Server, string[]>} znodes the markers of each server whose data could be read
 * @property {Server} [chosen] the server whose data is kept
 * @property {boolean} [skipsStep] set if the advice says to leave out the rest of a step
 * @property {boolean} [skipsToEnd] set if the advice says to go to its last step
 */

/** Where a fault leaves a backup of version-2. */
export const BACKUP = `${SPARE_DISK}/backup`;
const COPIES = `/srv/${PLACEHOLDERS.OTHER_HOST}`;

/** @param {Server} server @returns {Promise<string[]>} */
const markersOf = async ({ address }) =>
  (await Session.with(address, (session) => session.children('/'))).filter((name) =>
    name.startsWith('marker'),
  );

/** @param {Task} task @returns {[Server, string[]]} the noted server with the most markers */
const bestNoted = ({ notes }) => [...notes.znodes].sort(([, a], [, b]) => b.length - a.length)[0];

/** @param {Task} task @param {string[]} markers */
const isComplete = (task, markers = []) => bestNoted(task)[1].every((marker) => markers.includes(marker));

/** The folders that a sentence names: that of dataLogDir only if it says so. @param {Server} server @param {string} names */
const foldersOf = (server, names) =>
  [...new Set([server.get('dataDir'), names.includes('dataLogDir') && server.get('dataLogDir')])]
    .filter(Boolean)
    .map((directory) => `${directory}/version-2`);

/** @param {Server} server @param {string} names */
async function moveAside(server, names) {
  for (const folder of foldersOf(server, names)) await server.runOrThrow(`mv ${folder} ${folder}.old`);
}

/** @param {Task} task @returns {Promise<Server>} */
async function findLeader({ lab: { ensemble } }) {
  let leader;
  await waitUntil(
    'there is a quorum',
    async () => (leader = ensemble.servers[(await ensemble.modes()).indexOf('leader')]),
  );
  return leader;
}

/** @param {Task} task */
async function confirmQuorum(task) {
  if (!isComplete(task, await markersOf(await findLeader(task)))) throw new Error('The quorum lacks data');
}

/**
 * Starts the spare server on the copy of a server's data, after `change`, and notes its markers if it loads.
 * @param {Task} task @param {Server} server @param {(spare: Server) => unknown} [change]
 */
async function tryCopy({ lab, notes }, server, change) {
  const spare = await lab.ensemble.emptySpare();
  cpSync(server.path(COPIES), spare.path(COPIES), { recursive: true });
  await spare.runOrThrow(`tar xf ${COPIES}/${server.name}-*.tar -C /`);
  for (const key of ['dataDir', 'dataLogDir']) if (server.get(key)) spare.set(key, server.get(key));
  await change?.(spare);
  await spare.start();
  await waitUntil('the spare has started', async () => (await spare.mode()) || !(await spare.isRunning()));
  if (await spare.mode()) {
    notes.znodes.set(server, await markersOf(spare));
    await spare.stop();
  } else if (change) throw new Error('The spare server does not load the data');
  console.log(
    `     The copy of ${server.name} has ${notes.znodes.get(server)?.length ?? 'no readable'} markers.`,
  );
}

/** @type {import('./followAdvice.mjs').SentenceHandler[]} */
export const dataHandlers = [
  { sentence: /^Before you stop anything, copy version-2 in /, act: (task) => runOnEach(task) },
  {
    sentence: /^(?:Compare|Note) Zxid, Node count and the znodes that matter/,
    async act({ servers, notes, takeCommand }) {
      const command = takeCommand();
      for (const server of servers) {
        if (!(await server.mode())) continue;
        await readData(server, command);
        notes.znodes.set(server, await markersOf(server));
        console.log(`     ${server.name} has ${notes.znodes.get(server).length} markers.`);
      }
    },
  },
  {
    sentence: /^If a server reports no Mode, try its copy in a spare standalone server\.$/,
    async act(task) {
      for (const server of task.servers) if (!task.notes.znodes.has(server)) await tryCopy(task, server);
    },
  },
  {
    sentence: /^Go on only if there is still no Mode on (.+)\.$/,
    async act(task, names) {
      for (const server of serversNamed(task, names))
        if (await server.mode()) throw new Error(`${server.name} serves, so the advice ends`);
    },
  },
  {
    sentence: /^Go on only if data that you need is still missing\.$/,
    act({ lab, notes }) {
      if ([...notes.znodes.values()].every(({ length }) => length === lab.workload.markers.length))
        throw new Error('No data is missing, so the advice ends');
    },
  },
  {
    sentence: /^Go on only if the other servers have a quorum and all the data to keep\.$/,
    act: confirmQuorum,
  },
  {
    sentence: /^If it is gone, (go on only if the other servers have a quorum|copy)/,
    async act(task, action) {
      const { ensemble } = task.lab;
      if (task.faulty.every((name) => existsSync(ensemble.serverNamed(name).path(`${DATA}/version-2`))))
        return;
      if (action === 'copy') throw new Error('There is no data to copy');
      await confirmQuorum(task);
    },
  },
  {
    sentence: /^Try the repair below in the spare server first, and note the result\.$/,
    act: (task) => tryCopy(task, task.servers[0], task.rehearse),
  },
  {
    sentence: /^Go on only with a backup that has the data to keep, as the spare server shows\.$/,
    act: (task) =>
      tryCopy(task, task.servers[0], async (spare) => {
        await moveAside(spare, 'version-2');
        cpSync(task.servers[0].path(BACKUP), spare.path(`${DATA}/version-2`), { recursive: true });
      }),
  },
  {
    sentence: /^Move version-2 aside, and put the backup there with the same owner\.$/,
    act: (task) => runOnEach(task, `mv ${DATA}/version-2{,.old} && cp -a ${BACKUP} ${DATA}/version-2`),
  },
  {
    sentence: /^Choose the server that has the data to keep/,
    act: (task) => ([task.notes.chosen] = bestNoted(task)),
  },
  {
    sentence: /^On every server but the chosen one, move (.+) aside, and copy the chosen data there /,
    async act({ servers, notes: { chosen } }, names) {
      for (const server of servers.filter((other) => other !== chosen)) {
        await moveAside(server, names);
        for (const folder of foldersOf(server, names))
          cpSync(chosen.path(folder), server.path(folder), { recursive: true });
      }
    },
  },
  {
    sentence: /^If the leader has the data to keep, only resync each server that differs or cannot join, /,
    async act(task) {
      if (!isComplete(task, task.notes.znodes.get(await findLeader(task)))) return;
      for (const server of task.lab.ensemble.servers) {
        if ((await server.mode()) && isComplete(task, task.notes.znodes.get(server))) continue;
        await server.stop();
        await moveAside(server, task.words);
        await task.lab.ensemble.start([server]);
      }
    },
  },
  {
    sentence: /^If the leader has that data, skip to the last step\.$/,
    act: async (task) =>
      (task.notes.skipsToEnd = isComplete(task, task.notes.znodes.get(await findLeader(task)))),
  },
  {
    sentence: /^It worked if Zxid, Node count and those znodes on .+ match your notes of the data to keep/,
    async act(task) {
      const command = task.takeCommand();
      for (const server of task.servers) {
        await readData(server, command);
        if (!isComplete(task, await markersOf(server)))
          throw new Error(`${server.name} has less data than was noted`);
      }
    },
  },
  {
    sentence:
      /^(Start|Take) server \d first(?: in this step)?, if it (?:is down and )?has the data to keep\.$/,
    async act(task, verb) {
      const [server] = task.servers;
      if (!isComplete(task, task.notes.znodes.get(server))) throw new Error(`${server.name} lacks data`);
      if (verb === 'Take') return;
      const command = task.takeCommand('zkServer.sh start');
      if (!(await server.isRunning())) await server.runOrThrow(command);
      await awaitElectionPort(server);
    },
  },
  {
    sentence: /^Begin with the server that has the data to keep, and start it if it is down\.$/,
    async act(task) {
      const [server] = bestNoted(task);
      if (!(await server.isRunning())) await server.start();
      await awaitElectionPort(server);
    },
  },
  // The handlers of the starts cover these.
  {
    sentence: /^The server with the data to keep must run first|^Once the server with that data listens/,
    act: nothingToDo,
  },
  { sentence: /^Do not start .+ yet: /, act: nothingToDo },
  // An earlier sentence or the command of the same step covers these.
  {
    sentence: /^(?:Include the former|For that, stop it,|If version-2 is still there, leave it) /,
    act: nothingToDo,
  },
  // The lab knows why data is missing, has a backup, and its clients remember no zxid.
  { sentence: /^(?:Find out why,|As a last resort,|Restart any client that is refused) /, act: nothingToDo },
];

// Carries out the procedure for data. The operator knows which znodes matter, and learns who has them only from
// the comparison.
import { cpSync, existsSync } from 'node:fs';
import { Session } from './client.mjs';
import { compareCopies, markersIn, takeCopies } from './copies.mjs';
import { awaitElectionPort, nothingToDo, readData, runOnEach, serversNamed } from './sentenceHandlers.mjs';
import { DATA, SPARE_DISK } from './server.mjs';

/**
 * @typedef {import('./server.mjs').Server} Server
 * @typedef {import('./followAdvice.mjs').Task} Task
 * @typedef {object} Notes
 * @property {Map<Server, string[]>} znodes the markers of each server whose data could be read
 * @property {string} [copyCommand]
 * @property {import('./copies.mjs').Copies} [copies] the latest copies
 * @property {Server} [chosen] the server whose data is kept, unless a backup has more
 * @property {string} [backup] the folder of the backup that was compared
 * @property {boolean} [skipsStep] set if the advice says to leave out the rest of a step
 * @property {boolean} [skipsNext] set if it says to leave out the next step too
 * @property {boolean} [skipsToEnd] set if the advice says to go to its last step
 */

/** The folder in which a fault leaves a backup of version-2. */
export const BACKUP = `${SPARE_DISK}/backup`;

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

/** @param {Task} task */
async function confirmQuorum(task) {
  if (!isComplete(task, await markersOf(await task.lab.ensemble.leader())))
    throw new Error('The quorum lacks data');
}

/** Reads the backup on a server, and notes its markers as that server's. @param {Task} task @param {Server} server */
async function compareBackup({ lab, notes, takeCommand }, server) {
  notes.backup = `${lab.ensemble.folder}/backup`;
  cpSync(server.path(BACKUP), notes.backup, { recursive: true });
  await compareCopies(notes.backup, takeCommand());
  notes.znodes.set(server, await markersIn(notes.backup));
}

/** @param {Task} task @returns {Server[]} */
const allButChosen = ({ lab, notes }) => lab.ensemble.servers.filter((server) => server !== notes.chosen);

/** @type {import('./followAdvice.mjs').SentenceHandler[]} */
export const dataHandlers = [
  {
    sentence: /^Before you stop anything, copy version-2 in /,
    async act({ lab, notes, servers, takeCommand }) {
      notes.copyCommand = takeCommand();
      notes.copies = await takeCopies(lab.ensemble, notes.copyCommand, servers);
    },
  },
  {
    sentence: /^(?:Compare the copies|Read the copy), and note the znodes to keep\.$/,
    async act({ notes, takeCommand }) {
      await compareCopies(notes.copies.folder, takeCommand());
      for (const [server, archive] of notes.copies.archives) {
        const markers = await markersIn(archive);
        notes.znodes.set(server, markers);
        console.log(`     The copy of ${server.name} has ${markers.length} markers.`);
      }
    },
  },
  {
    sentence: /^Go on only if there is still no Mode on .+\.$/,
    async act({ servers, takeCommand }) {
      const command = takeCommand();
      for (const server of servers)
        if ((await server.run(command)).output.includes('Mode: '))
          throw new Error(`${server.name} serves, so the advice ends`);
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
    async act(task) {
      await confirmQuorum(task);
      await readData(await task.lab.ensemble.leader(), task.takeCommand());
    },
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
    sentence: /^Go on only with a backup that has the data to keep\.$/,
    act: (task) => compareBackup(task, task.servers[0]),
  },
  {
    sentence: /^Put the backup in its place, with the same owner\.$/,
    act: (task) => runOnEach(task, task.takeCommand().replace('BACKUP_OF_DATA_DIR', BACKUP)),
  },
  {
    sentence: /^Skip this step and the next, unless data that you need was lost on (.+)\.$/,
    act(task, names) {
      const { notes } = task;
      const hasAll = serversNamed(task, names).every((server) => isComplete(task, notes.znodes.get(server)));
      notes.skipsStep = notes.skipsNext = hasAll;
    },
  },
  {
    sentence: /^Choose the server that (?:has the data to keep|still has the lost data)/,
    async act(task) {
      const { ensemble, workload } = task.lab;
      const [best, markers] = bestNoted(task);
      const withBackup = ensemble.servers.find((server) => existsSync(server.path(BACKUP)));
      if (markers.length < workload.markers.length && withBackup && task.words.includes('backup'))
        await compareBackup(task, withBackup);
      else task.notes.chosen = best;
    },
  },
  {
    sentence: /^On every server but the chosen one, move (.+) aside\.$/,
    async act(task, names) {
      const command = task.takeCommand();
      for (const server of allButChosen(task))
        await (command ? server.runOrThrow(command) : moveAside(server, names));
    },
  },
  {
    sentence: /^On those servers, copy the chosen data into its place, /,
    async act(task) {
      const { chosen, backup } = task.notes;
      if (!chosen) {
        // The printed command copies from a server, so it does not apply.
        task.takeCommand();
        for (const server of allButChosen(task)) cpSync(backup, server.path(DATA), { recursive: true });
        return;
      }
      // The hosts have no ssh, so a file connects the two halves of the command.
      const [, send, receive] = /^ssh CHOSEN_HOST "(.+)" \| (.+)$/.exec(
        task.takeCommand(`ssh CHOSEN_HOST "tar c ${foldersOf(chosen, 'dataLogDir').join(' ')}" | tar x -C /`),
      );
      const file = '/srv/home/chosen.tar';
      await chosen.runOrThrow(`${send} >${file}`);
      for (const server of allButChosen(task)) {
        cpSync(chosen.path(file), server.path(file));
        await server.runOrThrow(`${receive} <${file}`);
      }
    },
  },
  {
    sentence: /^If the leader has the data to keep, only resync each server that differs or cannot join, /,
    async act(task) {
      if (!isComplete(task, task.notes.znodes.get(await task.lab.ensemble.leader()))) return;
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
      (task.notes.skipsToEnd = isComplete(task, task.notes.znodes.get(await task.lab.ensemble.leader()))),
  },
  {
    sentence: /^Once srvr reports a Mode on (.+), copy the data again\.$/,
    async act(task, names) {
      const servers = serversNamed(task, names);
      for (const server of servers) await readData(server);
      const isWanted = (folder) =>
        !task.words.includes('Leave out the directories') ||
        foldersOf(servers[0], 'dataLogDir').includes(folder);
      task.notes.copyCommand = task.notes.copyCommand.replace(/\/\S+version-2/g, (folder) =>
        isWanted(folder) ? folder : '',
      );
      task.notes.copies = await takeCopies(task.lab.ensemble, task.notes.copyCommand, servers);
    },
  },
  {
    sentence: /^It worked if the new cop.+ the znodes that you noted/,
    async act(task) {
      const { lab, notes } = task;
      const command = task.takeCommand();
      let verdicts = await compareCopies(notes.copies.folder, command);
      if (verdicts.includes('unknown') && task.words.includes('copy again after a write')) {
        const servers = [...notes.copies.archives.keys()];
        await lab.workload.createMarkers(servers[0], 1);
        notes.copies = await takeCopies(lab.ensemble, notes.copyCommand, servers);
        verdicts = await compareCopies(notes.copies.folder, command);
      }
      if (verdicts.some((verdict) => verdict !== 'same' && verdict !== 'behind'))
        throw new Error(`The new copies are ${verdicts.join(', ')}`);
      for (const [server, archive] of notes.copies.archives)
        if (!isComplete(task, await markersIn(archive)))
          throw new Error(`${server.name} has less data than was noted`);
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
  {
    sentence: / missed a restart of the other servers\.$|^If those came back with older data, /,
    act: nothingToDo,
  },
  { sentence: /^Do not start .+ yet: |^Restart no (?:client|broker) /, act: nothingToDo },
  // An earlier sentence or the command of the same step covers these.
  {
    sentence:
      /^(?:If that stays unknown,|Include the former|Leave out the directories|For that, stop it,|If version-2 is still there, leave it) /,
    act: nothingToDo,
  },
  // The lab knows why data is missing, has a backup, and its clients remember no zxid.
  { sentence: /^(?:Find out why,|As a last resort,|Restart any client that is refused) /, act: nothingToDo },
];

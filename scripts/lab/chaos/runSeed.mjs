// One chaos run: starts a healthy ensemble and injects the random faults that a seed selects. Saves what
// really happened next to the output of log-lens, for comparison.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIncidents } from '../diagnose.mjs';
import { Ensemble } from '../ensemble.mjs';
import { poll, sleep } from '../wait.mjs';
import { Workload } from '../workload.mjs';
import { drawFaults } from './draw.mjs';
import { describeTruth, gapsIn } from './truth.mjs';

const MARKERS = 50;
const SETTLE_MS = 8000;
const REJOIN_SECONDS = 15;

/**
 * @param {string} seed
 * @param {import('../runFaults.mjs').Plan} plan
 * @returns {Promise<string>} the ground truth and the output of log-lens, as text to print
 */
export async function runSeed(seed, { installation, folder, keepFolder }) {
  const target = join(keepFolder, `seed-${seed}`);
  const logs = join(target, 'logs');
  const ensemble = new Ensemble(3, join(folder, 'hosts'));
  const workload = new Workload();
  const ticks = [];
  const ticker = setInterval(() => ticks.push(Date.now()), 100);
  /** @type {import('./truth.mjs').Truth} */
  let truth;
  try {
    await ensemble.create(installation);
    // A server starts much faster without the AdminServer.
    for (const server of ensemble.servers) server.set('admin.enableServer', 'false');
    await ensemble.start();
    await workload.createMarkers(ensemble.server(1), MARKERS);
    workload.start(ensemble.servers);
    for (const server of ensemble.servers) await awaitWrite(server, workload);
    const start = Date.now();
    const actions = await injectFaults(drawFaults(seed), { ensemble, workload });
    await sleep(SETTLE_MS);
    const modes = await ensemble.modes();
    const end = Date.now();
    ensemble.collect(logs);
    const writes = [...workload.writesThrough, ['any', workload.writes]];
    truth = {
      seed,
      actions,
      gaps: Object.fromEntries(writes.map(([name, times]) => [name, gapsIn(times, start, end)])),
      stalls: gapsIn(ticks, start, end),
      modes: Object.fromEntries(ensemble.servers.map(({ name }, index) => [name, modes[index] ?? 'out'])),
      start,
      end,
    };
  } finally {
    clearInterval(ticker);
    await Promise.all([workload.stop(), ensemble.destroy()]);
  }
  const text = describeTruth(truth);
  writeFileSync(join(target, 'truth.json'), `${JSON.stringify(truth, undefined, 2)}\n`);
  writeFileSync(join(target, 'truth.txt'), `${text}\n`);
  const answer = await runIncidents(logs);
  writeFileSync(join(target, 'answer.txt'), answer);
  return `Truth\n\n${text}\n\nAnswer\n\n${answer}`;
}

/**
 * Waits until a write through the server succeeds. Gives up after a while, since another fault may prevent
 * it.
 * @param {import('../server.mjs').Server} server
 * @param {Workload} workload
 */
async function awaitWrite({ name }, { writesThrough }) {
  const since = Date.now();
  await poll(() => writesThrough.get(name).at(-1) > since, REJOIN_SECONDS);
}

/**
 * Carries out the faults and their repairs. No server has two faults at a time.
 * @param {import('./draw.mjs').DrawnFault[]} faults
 * @param {import('../runFault.mjs').Lab} lab
 * @returns {Promise<import('./truth.mjs').Action[]>}
 */
async function injectFaults(faults, { ensemble, workload }) {
  const actions = [];
  const available = new Set(ensemble.servers);
  const running = [];
  for (const { fault, overlaps, delaySeconds, seconds, isRepaired, ...targetChoice } of faults) {
    if (!overlaps) await Promise.all(running);
    await sleep(delaySeconds * 1000);
    const { mode, ...servers } = await chooseServers(targetChoice, [...available], ensemble);
    const context = { ...servers, workload };
    const { server } = context;
    const record = (text, isRepair = false) =>
      actions.push({
        at: Date.now(),
        fault: fault.name,
        server: server.name,
        peer: context.peer.name,
        isRepair,
        text,
      });
    const run = async () => {
      available.delete(server);
      record(`${fault.describe(context)} (it was ${mode ?? 'out'})`);
      await fault.begin(context);
      if (fault.repair) {
        await sleep(seconds * 1000);
        if (!isRepaired) return;
        record(`${fault.name} of ${server.name} is repaired`, true);
        await fault.repair(context);
      }
      await awaitWrite(server, workload);
      available.add(server);
    };
    const done = run();
    // Avoid an unhandled rejection. `Promise.all(running)` throws the error later.
    done.catch(() => undefined);
    running.push(done);
  }
  await Promise.all(running);
  return actions;
}

/**
 * @param {Pick<import('./draw.mjs').DrawnFault, 'hitsLeader' | 'choice'>} targetChoice
 * @param {import('../server.mjs').Server[]} available
 * @param {Ensemble} ensemble
 */
async function chooseServers({ hitsLeader, choice }, available, ensemble) {
  const modes = await Promise.all(available.map((server) => server.mode()));
  const leader = available[modes.indexOf('leader')];
  const rest = available.filter((server) => server !== leader);
  const server = (hitsLeader && leader) || (rest[Math.floor(choice * rest.length)] ?? leader);
  const others = ensemble.servers.filter((other) => other !== server);
  const peer = [leader, ...available, ...others].find((other) => others.includes(other));
  return { server, peer, others, mode: modes[available.indexOf(server)] };
}

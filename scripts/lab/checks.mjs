// Checks the ensemble after the lab has carried out the suggested fix. Failures are returned as sentences.
import { Session } from './client.mjs';
import { poll } from './wait.mjs';

/** A longer time without a write is an outage. An election among running servers takes less. */
export const MAX_GAP_MS = 3000;
const SETTLE_SECONDS = 30;

/** @param {import('./ensemble.mjs').Ensemble} ensemble @returns {Promise<string[]>} */
export async function checkServing(ensemble) {
  const { servers } = ensemble;
  const failures = async () => {
    const modes = await ensemble.modes();
    return servers.flatMap(({ name }, index) => {
      if (!modes[index]) return `${name} does not serve`;
      return modes[index] === 'standalone' && servers.length > 1 ? `${name} runs standalone` : [];
    });
  };
  await poll(async () => (await failures()).length === 0, SETTLE_SECONDS);
  return failures();
}

/**
 * Checks that every server has all marker znodes. Writes one more first, to prove that they replicate.
 * @param {import('./ensemble.mjs').Ensemble} ensemble
 * @param {import('./workload.mjs').Workload} workload
 * @returns {Promise<string[]>}
 */
export async function checkMarkers({ servers }, workload) {
  const failures = [];
  await workload
    .createMarkers(servers[0], 1)
    .catch(({ message }) => failures.push(`A last write failed: ${message}`));
  const { markers } = workload;
  for (const { name, address } of servers) {
    const children = await Session.with(address, (session) => session.children('/')).catch(() => undefined);
    const count = markers.filter((marker) => children?.includes(marker)).length;
    if (!children) failures.push(`The markers of ${name} cannot be read`);
    else if (count < markers.length) failures.push(`${name} has ${count} of ${markers.length} markers`);
  }
  return failures;
}

/**
 * Returns the gaps between writes, each with the repair step in which it began. Gaps that began before the
 * first step are caused by the fault, and are left out. `isAnnounced` means the step warned of an outage.
 * @param {number[]} writes when writes were acknowledged, in order
 * @param {{ from: number, risk?: string }[]} steps when each step began
 * @param {number} end when the writer stopped
 * @returns {{ step: number, ms: number, isAnnounced: boolean }[]} with steps counted from 1
 */
export function findGaps(writes, steps, end) {
  return writes.flatMap((at, index) => {
    const ms = (writes[index + 1] ?? end) - at;
    const step = steps.findLastIndex(({ from }) => from <= at);
    return step < 0 ? [] : { step: step + 1, ms, isAnnounced: steps[step].risk === 'outage' };
  });
}

/** @param {ReturnType<typeof findGaps>} gaps @returns {string[]} */
export function checkOutages(gaps) {
  return gaps
    .filter(({ ms, isAnnounced }) => ms > MAX_GAP_MS && !isAnnounced)
    .map(({ step, ms }) => `Step ${step} stopped writes for ${(ms / 1000).toFixed(1)} s without saying so`);
}

/**
 * Describes whether the diagnosis still names the cause `id` after the repair, and whether as ongoing.
 * @param {import('./diagnose.mjs').Answer} answer
 * @param {string} id
 * @returns {string}
 */
export function describeCauseAfterRepair({ incidents, problems }, id) {
  const matches = [...incidents, ...problems].filter(({ cause }) => cause.id === id);
  if (matches.length === 0) return 'not named';
  return matches.some(({ open }) => open) ? 'named, not over' : 'named';
}

/**
 * Checks that the first sentence singles out the leader. One about a single follower only mentions it.
 * @param {string} words @param {number} leader its id @param {number} size the number of servers
 * @returns {string | undefined}
 */
export function checkLeaderIsNamed(words, leader, size) {
  const lists = words.split('. ')[0].match(/\bservers? \d(?:(?:, | and )\d)*/gi) ?? [];
  const ids = lists.join().match(/\d/g) ?? [];
  const isRight = ids[0] === String(leader) || new Set(ids).size === size;
  return isRight ? undefined : `The first sentence does not point to server ${leader}: ${words}`;
}

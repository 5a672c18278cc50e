// The ground truth of a chaos run: which faults were injected, and when writes stopped.

/**
 * @typedef {{ from: number, to: number, isOpen: boolean }} Gap `isOpen` if it lasts until the end of the run
 * @typedef {{ at: number, fault: string, server: string, peer: string, isRepair: boolean, text: string }} Action
 * @typedef {object} Truth
 * @property {string} seed
 * @property {Action[]} actions
 * @property {Record<string, Gap[]>} gaps periods without a write, by server name; `any` is for all servers
 * @property {Gap[]} stalls when the lab's own process did not run, so that the servers may have frozen too
 * @property {Record<string, string>} modes each server's mode at the end, such as `leader`
 * @property {number} start when all servers had accepted their first write
 * @property {number} end when the logs were collected
 */

/** Shorter gaps are normal: a client writes five times a second, and retries after 0.4 s. */
const MIN_GAP_MS = 1000;

/**
 * Finds the periods of at least `MIN_GAP_MS` between `start` and `end` that contain none of the times.
 * @param {number[]} times in ascending order @param {number} start @param {number} end @returns {Gap[]}
 */
export function gapsIn(times, start, end) {
  return [start, ...times.filter((at) => at > start && at < end)]
    .map((from, index, all) => ({ from, to: all[index + 1] ?? end, isOpen: index === all.length - 1 }))
    .filter(({ from, to }) => to - from >= MIN_GAP_MS);
}

/**
 * Formats a local time, as in the server logs.
 * @param {number} at
 */
const formatTime = (at) => `${new Date(at).toTimeString().slice(0, 8)}.${Math.floor((at % 1000) / 100)}`;

/** @param {Gap[]} gaps */
const listGaps = (gaps) =>
  gaps
    .map(
      ({ from, to, isOpen }) =>
        `${formatTime(from)} for ${((to - from) / 1000).toFixed(1)} s${isOpen ? ', until the end' : ''}`,
    )
    .join('; ') || 'none';

/** @param {Truth} truth @returns {string} */
export function describeTruth({ actions, gaps, stalls, modes, end }) {
  const states = Object.entries(modes).map(([name, mode]) => `${name} ${mode}`);
  return [
    ...actions.map(({ at, text }) => `${formatTime(at)}  ${text}`),
    `${formatTime(end)}  The logs are collected: ${states.join(', ')}`,
    ...Object.entries(gaps).map(
      ([name, serverGaps]) => `Gaps in writes through ${name}: ${listGaps(serverGaps)}`,
    ),
    ...(stalls.length > 0 ? [`This machine was too busy to run the lab: ${listGaps(stalls)}`] : []),
  ].join('\n');
}

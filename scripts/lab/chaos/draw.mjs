// Draws random faults and their timing from a seed. A seed always gives the same faults, but real servers
// react differently in each run.
import { createHash } from 'node:crypto';
import { fileFaults, linkFaults, processFaults } from './faults.mjs';

/**
 * @typedef {object} DrawnFault
 * @property {import('./faults.mjs').ChaosFault} fault
 * @property {boolean} hitsLeader whether it hits the leader, if there is one that no other fault affects
 * @property {number} choice a number from 0 to 1 that selects the server if the leader is not hit
 * @property {boolean} overlaps whether it begins before the previous fault is over
 * @property {number} delaySeconds counted from the previous fault's start if it overlaps, else from its end
 * @property {number} seconds the wait before the repair, even a skipped one; unused without `fault.repair`
 * @property {boolean} isRepaired false if the repair is skipped
 */

/** @param {string} seed @returns {DrawnFault[]} */
export function drawFaults(seed) {
  let count = 0;
  const random = () => createHash('sha256').update(`${seed}/${count++}`).digest().readUInt32BE() / 2 ** 32;
  const between = (min, max) => min + Math.floor(random() * (max - min + 1));
  const oneOf = (all) => all[between(0, all.length - 1)];
  return Array.from({ length: between(2, 3) }, (_, index) => {
    const overlaps = index > 0 && random() < 0.5;
    return {
      fault: oneOf(oneOf([processFaults, linkFaults, fileFaults])),
      hitsLeader: random() < 0.4,
      choice: random(),
      overlaps,
      delaySeconds: overlaps ? between(1, 8) : between(5, 9),
      // Longer than syncLimit, which is 10 s.
      seconds: between(13, 20),
      isRepaired: random() < 0.7,
    };
  });
}

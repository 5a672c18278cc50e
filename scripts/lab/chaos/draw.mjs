// Turns a seed into faults and their timing. A seed always gives the same faults, but real servers vary between runs.
import { createHash } from 'node:crypto';
import { fileFaults, linkFaults, processFaults } from './faults.mjs';

/**
 * @typedef {object} DrawnFault
 * @property {import('./faults.mjs').ChaosFault} fault
 * @property {boolean} hitsLeader whether it hits the leader, if there is one that no other fault affects
 * @property {number} choice from 0 to 1: which of the other servers it hits otherwise
 * @property {boolean} overlaps whether it begins before the previous fault is over
 * @property {number} delaySeconds after the previous fault began if it overlaps, or else after that was over
 * @property {number} seconds until the repair, or until the next fault if there is none
 * @property {boolean} isRepaired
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

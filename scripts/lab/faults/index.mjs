import { clientFaults } from './clients.mjs';
import { configurationFaults } from './configuration.mjs';
import { dataFaults } from './data.mjs';
import { diskFaults } from './disk.mjs';
import { networkFaults } from './network.mjs';

/**
 * @typedef {import('../runFault.mjs').Lab} Lab
 * @typedef {object} Fault
 * @property {string} name
 * @property {string} title
 * @property {string} cause the id that log-lens must name
 * @property {number} [servers] 3 unless given; 1 is a standalone server
 * @property {(lab: Lab) => unknown} [prepare] before the first start
 * @property {(lab: Lab) => Promise<void>} provoke returns when the logs show the fault
 * @property {import('../followAdvice.mjs').SentenceHandler[]} [handlers] for sentences that need knowledge of this fault
 * @property {(lab: Lab) => Promise<string | undefined>} [checkRepaired] returns what is still wrong although all servers serve
 */

/** @type {Fault[]} */
export const faults = [
  ...diskFaults,
  ...dataFaults,
  ...configurationFaults,
  ...networkFaults,
  ...clientFaults,
];

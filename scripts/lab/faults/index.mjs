import { clientFaults } from './clients.mjs';
import { configurationFaults } from './configuration.mjs';
import { dataFaults } from './data.mjs';
import { diskFaults } from './disk.mjs';
import { dropoutFaults } from './dropouts.mjs';
import { expiryFaults } from './expiries.mjs';
import { generatedFaults } from './generated.mjs';
import { kafkaFaults } from './kafka.mjs';
import { largePacketFaults } from './largePackets.mjs';
import { networkFaults } from './network.mjs';
import { securedFaults } from './secured.mjs';
import { startFaults } from './starts.mjs';
import { znodeFaults } from './znodes.mjs';

/**
 * @typedef {import('../runFault.mjs').Lab} Lab
 * @typedef {object} Fault
 * @property {string} name
 * @property {string} title
 * @property {string} [cause] the cause id that log-lens must report
 * @property {number} [servers] the size of the ensemble: 3 by default, and 1 for a standalone server
 * @property {Omit<import('../kafka/judge.d.mts').Expected, 'cause'>} [kafka] adds Kafka, and says how to judge the answers
 * @property {'before 3.10' | 'from 3.10'} [releases] set if only those have this fault
 * @property {true} [capturesPackets] set if it needs tcpdump and ping
 * @property {true} [isSecured] adds the hosts of a KDC and of an application
 * @property {true} [needsJdk] set if it compiles a client of its own
 * @property {(lab: Lab) => unknown} [prepare] runs before the servers first start
 * @property {(lab: Lab) => Promise<void>} provoke injects the fault, and returns when the logs show it
 * @property {typeof import('../diagnose.mjs').mainCause} [chooseCause] picks the advice to follow, by default the first
 * @property {(answer: import('../diagnose.mjs').Answer) => string | undefined} [checkAnswer] describes what is wrong
 *   with the answer, apart from its cause
 * @property {(lab: Lab) => Promise<void>} [afterCollection] changes the ensemble after the logs were collected
 * @property {import('../followAdvice.mjs').SentenceHandler[]} [handlers] carry out the sentences of the advice
 *   that are specific to this fault
 * @property {(lab: Lab) => Promise<string | undefined>} [checkRepaired] describes what is still wrong after
 *   the repair, although all servers are available
 */

/** @type {Fault[]} */
export const faults = [
  ...diskFaults,
  ...dataFaults,
  ...startFaults,
  ...configurationFaults,
  ...generatedFaults,
  ...networkFaults,
  ...largePacketFaults,
  ...dropoutFaults,
  ...expiryFaults,
  ...clientFaults,
  ...securedFaults,
  ...znodeFaults,
  ...kafkaFaults,
];

/** @param {string} name @returns {Fault | undefined} */
export const faultNamed = (name) => faults.find((fault) => fault.name === name);

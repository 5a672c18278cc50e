// Runs each fault in turn and prints a table of the results. This is PID 1 in the lab's namespaces.
import { enterLab } from './enterLab.mjs';
import { faultNamed } from './faults/index.mjs';
import { reportEach } from './results.mjs';
import { runFault } from './runFault.mjs';

/**
 * @typedef {object} Plan
 * @property {string[]} names the names of the faults, or the random seeds in chaos mode
 * @property {import('./requirements.mjs').Installation} installation
 * @property {string[]} kafkaJars empty unless a fault needs them
 * @property {string} [packages] the unpacked programs for `--collect`
 * @property {string} folder an empty folder
 * @property {string} [keepFolder] where to keep the logs
 */

const plan = enterLab();
process.exit(await reportEach(plan.names.map(faultNamed), (fault) => runFault(fault, plan)));

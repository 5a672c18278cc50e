// Runs the checks of `log-lens collect` on one ensemble. This is PID 1 in the lab's namespaces.
import { join } from 'node:path';
import { Ensemble } from '../ensemble.mjs';
import { enterLab } from '../enterLab.mjs';
import { checks } from './checks.mjs';
import { Operator } from './operator.mjs';

process.env.TZ = 'Asia/Shanghai';
const { names, installation, packages, folder, keepFolder } = enterLab();
const ensemble = new Ensemble(3, join(folder, 'hosts'));
const operator = new Operator(join(folder, 'operator'), join(keepFolder ?? folder, `collect-${Date.now()}`));
await ensemble.create(installation);
await operator.allowLogins(ensemble.servers, packages);
for (const server of ensemble.servers) server.set('admin.enableServer', 'false');
await ensemble.start();

let failed = 0;
for (const name of Object.keys(checks).filter((check) => names.includes(check))) {
  try {
    console.log(`${name}: ${(await checks[name](operator, ensemble)) ?? 'passed'}`);
  } catch (error) {
    failed++;
    console.log(`${name}: FAILED: ${error.message}`);
  }
}
console.log(`${names.length - failed} passed, ${failed} failed`);
process.exit(failed > 0 ? 1 : 0);

// `npm run accuracy`: compares Log Lens's results for the given folders with their ground truth. Without a
// folder, it runs the corpus tests if LOG_LENS_RECORDINGS names their recordings.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { accuracyOf } from './accuracyOf.mjs';

const root = path.join(import.meta.dirname, '../..');
const folders = process.argv.slice(2);

if (folders.length === 0 && process.env.LOG_LENS_RECORDINGS) {
  const tests = spawnSync(process.execPath, ['test/run.mjs', '--only', 'corpus'], {
    cwd: root,
    stdio: 'inherit',
  });
  process.exitCode = tests.status ?? 1;
} else {
  const { code, out, err } = await accuracyOf(folders);
  process.stdout.write(out);
  process.stderr.write(err);
  process.exitCode = code;
}

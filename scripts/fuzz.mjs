import { randomInt } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../test/runner/testFiles.mjs';
import { fuzzGuided } from './fuzzGuided.mjs';

const USAGE = `npm run fuzz -- [--minutes N] [--only WORDS] [--guided]
Tries the properties of test/properties/ on new inputs, for N minutes (default: 10).
With --guided, inputs are changed byte by byte, and kept where they reach new code.`;

/** How long one property runs before the next one starts. */
const TIME_SLICE_MS = 5_000;

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    only: { type: 'string', default: '' },
    guided: { type: 'boolean' },
    help: { type: 'boolean' },
  },
});
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
const minutes = Number(values.minutes);
const folder = path.join(root, 'dist-test', `fuzz-${process.pid}`);
process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }));
if (values.guided && minutes > 0) process.exit(await fuzzGuided({ minutes, only: values.only, folder }));
const { properties } = await import('../test/properties/all.ts');
const chosen = properties.filter(({ name }) => name.includes(values.only));
if (!(minutes > 0) || chosen.length === 0) {
  console.error(USAGE);
  process.exit(2);
}

const end = Date.now() + minutes * 60_000;
const inputCounts = new Map(chosen.map(({ name }) => [name, 0]));
/** The estimated number of inputs that fill one time slice, by property. */
const inputsPerSlice = new Map(chosen.map(({ name, defaultRuns }) => [name, defaultRuns]));
let failures = 0;
while (Date.now() < end) {
  for (const { name, check } of chosen) {
    const seed = randomInt(2 ** 31);
    // If an input hangs, its seed is the last one printed.
    process.stderr.write(`\r${name}, seed ${seed}\u001b[K`);
    const start = Date.now();
    const { inputs, failure, slow } = await check(seed, inputsPerSlice.get(name));
    const ms = Math.max(1, Date.now() - start);
    inputCounts.set(name, inputCounts.get(name) + inputs);
    inputsPerSlice.set(name, Math.ceil(inputsPerSlice.get(name) * Math.min(10, TIME_SLICE_MS / ms)));
    if (failure !== undefined) console.log(`\n✖ ${name}\n${failure}`);
    if (slow)
      console.log(
        `\n✖ ${name}: ${Math.round(slow.ms)} ms for ${JSON.stringify(slow.input).slice(0, 600)}, seed ${seed}`,
      );
    if (failure !== undefined || slow) failures++;
  }
}
process.stderr.write('\r\u001b[K');
for (const [name, inputs] of inputCounts) console.log(`${inputs.toLocaleString('en').padStart(12)}  ${name}`);
const sum = [...inputCounts.values()].reduce((a, b) => a + b, 0);
console.log(`${sum.toLocaleString('en').padStart(12)}  inputs, ${failures} failures`);
process.exit(failures > 0 ? 1 : 0);

import fs from 'node:fs';
import path from 'node:path';
import { root } from './testFiles.mjs';

/** The time zone is the same on every machine, and not UTC, which would hide a dependence on the local one. */
export const TEST_ENVIRONMENT = { TZ: 'America/New_York' };
/** Less compiling and fewer GCs save a fifth of the CPU time of these short, allocation-heavy processes. */
export const V8_FLAGS = [
  '--no-turbo-inlining',
  '--min-semi-space-size=64',
  '--max-semi-space-size=128',
  '--initial-old-space-size=768',
  '--no-flush-bytecode',
];

/**
 * Matches test files that cannot share a process. They measure the whole process (executed steps, bytes read,
 * memory), install a top-level mock, or have an "Own process" comment.
 */
const NEEDS_OWN_PROCESS = /support\/(?:steps|bytesRead)\.ts'|setFlagsFromString|^mock\.|^\/\/ Own process: /m;

/** Whether a test file, given by its path from the project root, cannot share a process. */
export const needsOwnProcess = (file) =>
  NEEDS_OWN_PROCESS.test(fs.readFileSync(path.join(root, file), 'utf8'));

/**
 * Groups test files into one process per folder of `test/`, so that the code under test is compiled once for each.
 * @param {string[]} files paths from the project root
 * @returns {string[][]} the files of each process, in the order of their first file
 */
export function groupByProcess(files) {
  const groups = new Map();
  for (const file of files) {
    const key = needsOwnProcess(file) ? file : file.split('/', 2).join('/');
    groups.set(key, [...(groups.get(key) ?? []), file]);
  }
  return [...groups.values()];
}

import fs from 'node:fs';
import path from 'node:path';
import { root } from './testFiles.mjs';

/**
 * Matches test files that cannot share a process. They measure the whole process (executed steps, bytes read,
 * memory), install a top-level mock, or have an "Own process" comment.
 */
const NEEDS_OWN_PROCESS = /support\/(?:steps|bytesRead)\.ts'|setFlagsFromString|^mock\.|^\/\/ Own process: /m;

/**
 * Groups test files into one process per folder, so that the code under test is compiled once per folder.
 * @param {string[]} files paths from the project root
 * @returns {string[][]} the files of each process, in the order of their first file
 */
export function groupByProcess(files) {
  const groups = new Map();
  for (const file of files) {
    const isAlone = NEEDS_OWN_PROCESS.test(fs.readFileSync(path.join(root, file), 'utf8'));
    const key = isAlone ? file : path.dirname(file);
    groups.set(key, [...(groups.get(key) ?? []), file]);
  }
  return [...groups.values()];
}

import { setTimeout as sleep } from 'node:timers/promises';

export { sleep };

/**
 * Calls `check` until its result is truthy or time runs out. Returns the last result.
 * @template T
 * @param {() => T | Promise<T>} check
 * @param {number} seconds
 * @returns {Promise<T>}
 */
export async function poll(check, seconds) {
  const deadline = Date.now() + seconds * 1000;
  for (;;) {
    const result = await check();
    if (result || Date.now() > deadline) return result;
    await sleep(250);
  }
}

/**
 * Like `poll`, but throws when time runs out.
 * @param {string} description
 * @param {() => unknown} check
 */
export async function waitUntil(description, check, seconds = 120) {
  if (!(await poll(check, seconds))) throw new Error(`Waited ${seconds} s in vain until ${description}`);
}

import asyncHooks from 'node:async_hooks';
import { createRequire } from 'node:module';

// `node:test` has no option for its async hook, so it is intercepted while `node:test` loads.
const hooks = [];
const { createHook } = asyncHooks;
asyncHooks.createHook = (callbacks) => {
  hooks.push(createHook(callbacks));
  return hooks.at(-1);
};
createRequire(import.meta.url)('node:test');
asyncHooks.createHook = createHook;

/**
 * Turns the async hook of `node:test` on or off. The hook tracks every promise, which takes a fifth of the
 * time of tests that analyse logs. It must be on while tests are registered. While it is off, an uncaught
 * error ends the process instead of failing one test.
 * @param {boolean} isOn
 */
export function setAsyncTracking(isOn) {
  for (const hook of hooks) {
    if (isOn) hook.enable();
    else hook.disable();
  }
}

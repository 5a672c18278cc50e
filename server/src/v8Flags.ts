import { setFlagsFromString } from 'node:v8';

/** Most questions are answered in seconds, in which V8 compiles more than it gains. Hot code is still optimised. */
const FLAGS = [
  '--invocation-count-for-maglev=2000',
  '--invocation-count-for-turbofan=40000',
  // Otherwise a pattern is compiled to bytecode, and again to machine code at its second use.
  '--no-regexp-tier-up',
];

/** The bytecode that comes with Node fits only the default flags, so these are loaded first. */
const BUILT_IN_MODULES = [
  'async_hooks',
  'crypto',
  'fs/promises',
  'stream/promises',
  'worker_threads',
  'zlib',
];

/** Sets V8 up for short runs. Call it before the saved bytecode is read, which depends on the flags. */
export function useShortRunFlags(): void {
  for (const name of BUILT_IN_MODULES) process.getBuiltinModule(name);
  // Flags hold for all threads.
  if (!process.getBuiltinModule('node:worker_threads').isMainThread) return;
  // Node loads the code of these streams at their first use.
  for (const name of ['stdout', 'stderr']) Reflect.get(process, name);
  for (const flag of FLAGS) setFlagsFromString(flag);
}

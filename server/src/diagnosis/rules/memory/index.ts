import type { Rule } from '../../rule.ts';
import { heapFull } from './heapFull.ts';
import { nativeMemory } from './nativeMemory.ts';
import { oomKilled } from './oomKilled.ts';
import { outOfMemory } from './outOfMemory.ts';

/** Rules for a JVM or container that runs out of memory. */
export const memoryRules: readonly Rule[] = [outOfMemory, oomKilled, nativeMemory, heapFull];

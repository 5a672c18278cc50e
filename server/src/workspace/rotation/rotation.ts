import { basename, dirname } from 'node:path';
import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { rotationStem } from '../nodes/nodeNames.ts';

/**
 * Groups logs into rotation sets, which share a folder, a base name and a time base. Sets with only one log
 * are dropped.
 */
export function rotationSets<T>(items: readonly T[], logOf: (item: T) => LogFile): T[][] {
  const sets = new Map<string, T[]>();
  for (const item of items) {
    const { path, dialect } = logOf(item);
    if (path === undefined) continue;
    const key = [dirname(path), rotationStem(basename(path)), dialect.timeBase].join('\n');
    const set = sets.get(key);
    if (set) set.push(item);
    else sets.set(key, [item]);
  }
  return [...sets.values()].filter((set) => set.length > 1);
}

/**
 * Sorts a rotation set from oldest to newest by file name. Uses the rotation number (`zookeeper.log.3` before
 * `zookeeper.log.2`) or the date, and puts the active log last. Undefined if the names do not determine the
 * order.
 */
export function byRotation<T>(set: readonly T[], logOf: (item: T) => LogFile): T[] | undefined {
  const ranked = set.map((item) => ({ item, rank: rankOf(nameOf(logOf(item))) }));
  const kinds = new Set(ranked.map(({ rank }) => rank?.kind).filter((kind) => kind !== 'current'));
  const ranks = new Set(ranked.map(({ rank }) => rank?.value));
  if (kinds.size !== 1 || kinds.has(undefined) || ranks.size < set.length) return undefined;
  return ranked
    .sort((a, b) => ((a.rank?.value ?? '') < (b.rank?.value ?? '') ? -1 : 1))
    .map(({ item }) => item);
}

/** A log's name without its folder. */
export const nameOf = ({ path, uri }: LogFile): string => basename(path ?? fileOf(uri));

/**
 * Counts the rotations between two files of one log: 1 for `zookeeper.log.1` and `zookeeper.log`, and for the
 * files of consecutive days. Undefined if their names do not show it.
 */
export function rotationDistance(older: string, newer: string): number | undefined {
  const stem = rotationStem(older);
  if (stem !== rotationStem(newer)) return undefined;
  const dayOf = (name: string): number =>
    Date.parse(/\d{4}-\d\d-\d\d(?=(?:\.log)?$)/.exec(name)?.[0] ?? '') / 86_400_000;
  if (dayOf(newer) - dayOf(older) === 1) return 1;
  return Math.abs(rotationNumber(stem, older) - rotationNumber(stem, newer)) || undefined;
}

/** Returns the rotation number: 3 for `zookeeper.log.3`, 0 for `zookeeper.log`, and NaN for other names. */
export function rotationNumber(stem: string, name: string): number {
  if (name === stem) return 0;
  const suffix = name.startsWith(`${stem}.`) ? name.slice(stem.length + 1) : '';
  return /^[1-9]\d{0,4}$/.test(suffix) ? Number(suffix) : NaN;
}

interface Rank {
  readonly kind: 'number' | 'date' | 'zxid' | 'current';
  /** Sorts as text. */
  readonly value: string;
}

const padNumbers = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(6, '0'));

function rankOf(name: string): Rank | undefined {
  // A rotated tcpdump file is named by the start time of its period (-G), then a file number within it (-C).
  const capture = /((?:[-_.]\d{4,14}){0,3})\.pcap(\d{0,5})$/.exec(name);
  if (capture) return { kind: 'date', value: padNumbers(`${capture[1]} ${capture[2] || '0'}`) };
  // A transaction log is named by the zxid of its first transaction.
  const zxid = /^log\.([0-9a-f]{9,16})$/.exec(name)?.[1];
  if (zxid !== undefined) return { kind: 'zxid', value: zxid.padStart(16, '0') };
  const date = /(?:\d{4}-\d\d-\d\d|20\d\d(?:0\d|1[0-2])[0-3]\d(?!\d))[-\d_.T]*/.exec(name)?.[0];
  // A date may be followed by a number that counts up within the day: logback's %i.
  if (date !== undefined) return { kind: 'date', value: padNumbers(date) };
  const number = /\.(\d{1,5})$/.exec(name)?.[1];
  if (number !== undefined) return { kind: 'number', value: String(1e6 - Number(number)).padStart(7, '0') };
  return /\.(?:log|out|txt)$/.test(name) ? { kind: 'current', value: '\uffff' } : undefined;
}

import { compareVersions, hasChange, type Version } from '../../server/src/zookeeper/version.ts';

/** Completes `3.5` with a patch number. */
function complete(text: string, patch: number): Version {
  const [major = 0, minor = 0, stated = patch] = text.split('.').map(Number);
  return [major, minor, stated];
}

/**
 * Reads the `versions` of a catalogue row, up to its first remark. Undefined if it names no release of Apache's.
 * In `3.4.10, 3.5.4 and later`, each number is the first release of its line.
 */
export function parseStatedVersions(text: string): ((version: Version) => boolean) | undefined {
  const [stated = ''] = text.split(/;|, (?=[a-z])/);
  if (stated === 'all') return () => true;
  const isOpen = stated.endsWith(' and later');
  const firsts: string[] = [];
  const ranges: [Version, Version][] = [];
  for (const part of stated
    .replace(' and later', '')
    .replace('up to', '3.0 to')
    .split(/, | and /)) {
    const [, from, to] = /^(\d[\d.]+)(?: to (\d[\d.]+))?$/.exec(part) ?? [];
    if (from === undefined) return undefined;
    if (isOpen && to === undefined) firsts.push(complete(from, 0).join('.'));
    else ranges.push([complete(from, 0), complete(to ?? from, Infinity)]);
  }
  return (version) =>
    hasChange(version, firsts) ||
    ranges.some(([from, to]) => compareVersions(from, version) <= 0 && compareVersions(version, to) <= 0);
}

import { createHash } from 'node:crypto';
import { basename, dirname, join } from 'node:path';

const DATE_SUFFIX = /[._-]\d{4}-\d\d-\d\d[\d_.-]{0,30}?(?=\.[a-z]|$)/;
const NUMBER_SUFFIX = /\.\d+(?=(?:\.gz|\.current)?$)/;

const unrotated = (path: string): string =>
  join(
    dirname(path),
    basename(path).replace(DATE_SUFFIX.test(basename(path)) ? DATE_SUFFIX : NUMBER_SUFFIX, ''),
  );

/** Chooses half of the middle files of each rotated log, or else all logs of one of several servers. */
export function filesToRemove(
  paths: readonly string[],
  logsOfServers: readonly string[][],
  seed: string,
): string[] {
  const draw = (name: string): number =>
    createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  const rotated = paths
    .filter((path) => unrotated(path) !== path)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const chosen = [...Map.groupBy(rotated, unrotated).values()].flatMap((parts) => {
    const middle = parts.slice(1, -1).sort((a, b) => draw(a) - draw(b));
    return middle.slice(0, Math.ceil(middle.length / 2));
  });
  if (chosen.length > 0) return chosen;
  const servers = logsOfServers.filter((logs) => logs.length > 0);
  return servers.length > 1 ? (servers[draw('server') % servers.length] ?? []) : [];
}

// Reads and writes `collected.txt`, in which `log-lens collect` describes a host, a pod or a namespace.
import { t } from '#translate';
import { MINUTE_MS } from '../protocol/units.ts';

export const MANIFEST_NAME = 'collected.txt';
/** Has a folder with a manifest for each host or namespace that failed. */
export const FAILED_FOLDER = 'not-collected';
export const JOURNAL_NAME = 'journal.log';
export const MANIFEST_TITLE = 'log-lens collect 1';
/** More than the longest list of gaps needs. */
export const MAX_MANIFEST_BYTES = 1 << 20;
/** A container logs its first line within this time. A log that begins later has probably been rotated. */
export const ROTATED_AFTER_MS = MINUTE_MS;
const MAX_NAMED = 3;
/** Stands for the gaps of a kind that the script only counted. */
const COUNTED = /^\((\d{1,9})\)$/;

/** A path comes from a host, so it goes into a flag only if no shell can read more into it. */
function addFlag(path: string): string {
  if (/^\/[\w./@:+-]*$/.test(path)) return `--add ${path}`;
  return /^\/[\p{L}\p{N} ./@:+_-]*$/u.test(path) ? `--add '${path}'` : '--add PATH';
}

/** Says what each kind of gap lacks, and how to get it. `collect/collect.sh` writes the same keys. */
const GAP_TEXTS = {
  'not-collected': () => t('Nothing could be collected. Collect it again.'),
  'not-root': () => t("Other users' logs may be missing. Collect again with --sudo."),
  unreadable: (paths) => t('No permission to read {0}.', paths),
  'no-server-log': (configs, first) =>
    first === ''
      ? t('No log file of the server was found. Unless it logs to the journal, name it with --add PATH.')
      : t(
          'No recent log file was found for the server that uses {0}. Unless it logs to the journal, name its log with --add PATH.',
          configs,
        ),
  'no-program': () => t('No log of ZooKeeper or of a running client was found. Name it with --add PATH.'),
  'no-system-log': () => t('No recent syslog or journal could be read.'),
  container: () => t('ZooKeeper runs in a container. Add its output with docker logs, or use --namespace.'),
  'not-found': (paths) => t('No recent file was found at {0}. Check the path and --since.', paths),
  'only-end': (paths) => t('Only the last 4 GiB of {0} were collected.', paths),
  'capture-data': (paths) =>
    t(
      'Left out {0}, whose packets may hold znodes and passwords. To take them, collect again with --data.',
      paths,
    ),
  'capture-size': (paths, first) =>
    t(
      'Left out {0}, beyond the newest 1 GiB of captures. Name each that you need: {1}',
      paths,
      addFlag(first),
    ),
  'capture-unknown': (paths, first) =>
    t('Left out {0}, whose packets may hold znodes. Name each that you need: {1}', paths, addFlag(first)),
  rotations: (paths) =>
    t(
      'Rotated logs may be missing, because {0} names them by a variable. Name their folder with --add FOLDER.',
      paths,
    ),
  'not-text': (paths, first) =>
    t('Left out {0}, which could not be read as text. Name each that you need: {1}', paths, addFlag(first)),
  link: (paths, first) =>
    t(
      'Did not follow {0}, because links to folders are skipped. Name each folder that you need: {1}',
      paths,
      addFlag(first),
    ),
  'shared-folder': (paths, first) =>
    t(
      'Left out {0}, which other programs may have written. To take all logs of a folder: {1}',
      paths,
      addFlag(first.slice(0, first.lastIndexOf('/')) || '/'),
    ),
  'other-files': (paths, first) =>
    t(
      'Left out {0}, because only logs and other evidence are taken. Check each that you need for secrets, and name it: {1}',
      paths,
      addFlag(first),
    ),
  znodes: (paths, first) =>
    t('Left out {0}, which may hold znodes. Name each that you need: --data {1}', paths, addFlag(first)),
  failed: (names) => t('Reading failed for {0}. Collect again.', names),
  forbidden: (names) => t('The cluster denied access to {0}. Use a --context that may read that.', names),
  gone: (names) => t('The cluster no longer has {0}. Only a log platform may have a copy.', names),
  rotated: (names) =>
    t(
      "The first line of {0} is well after its container's start. kubectl returns only the newest log file, and older ones may be in /var/log/pods on the pod's node.",
      names,
    ),
  'no-answer': (addresses) => t('The server at {0} did not answer srvr.', addresses),
  secret: (paths) => t('Left out {0}, which may hold secrets. No option takes keys or memory dumps.', paths),
  // Only archives of 1.6.0 and earlier have it.
  more: (count) => t('{0} more gaps are not listed.', count),
} as const satisfies Record<string, (subjects: string, first: string) => string>;

/** Something that was not collected. */
export interface Gap {
  readonly kind: keyof typeof GAP_TEXTS;
  /** Usually a path. Empty if the kind says it all. */
  readonly subject: string;
}

/** What applies to all files beside and below a `collected.txt`. Every value is untrusted. */
export interface Manifest {
  /** The host or pod. A namespace has none. */
  readonly host?: string | undefined;
  /** When it was collected, with the host's UTC offset: `2024-01-31T10:32:00+0800`. */
  readonly date?: string | undefined;
  readonly zone?: string | undefined;
  /** The time zone on the server's command line. */
  readonly serverZone?: string | undefined;
  /** Set if the time zone is stated only in a part of the archive that has not been read. */
  readonly isZonePending?: true;
  /** How many servers were running, or had logged recently. */
  readonly servers: number;
  /** The folders of the logs that were not found through a server. */
  readonly otherFolders: readonly string[];
  readonly gaps: readonly Gap[];
}

/** A manifest, and the folder that it is in. */
export type Collection = Manifest & { readonly folder: string };

const isGapKind = (kind: string): kind is Gap['kind'] => Object.hasOwn(GAP_TEXTS, kind);

/** Returns undefined unless the text is a whole manifest. */
export function parseManifest(text: string): Manifest | undefined {
  const lines = text.trim().split(/\r?\n/);
  if (lines[0] !== MANIFEST_TITLE || lines.at(-1) !== 'end') return undefined;
  const valuesOf = (key: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${key}: `) && line.slice(key.length + 2)) || []);
  return {
    host: valuesOf('host').find((name) => /^\w[\w.-]{0,252}$/.test(name)),
    date: valuesOf('date')[0],
    zone: valuesOf('zone')[0],
    serverZone: valuesOf('server-zone')[0],
    servers: Math.max(valuesOf('server-process').length, valuesOf('server-config').length),
    otherFolders: valuesOf('other-folder'),
    gaps: valuesOf('gap').flatMap((gap) => {
      const [kind = ''] = gap.split(' ', 1);
      return isGapKind(kind) ? { kind, subject: gap.slice(kind.length + 1, 300) } : [];
    }),
  };
}

export const formatManifest = (fields: Readonly<Record<string, string>>, gaps: readonly Gap[]): string =>
  [
    MANIFEST_TITLE,
    ...Object.entries(fields).map(([key, value]) => `${key}: ${value}`),
    ...gaps.map(({ kind, subject }) => `gap: ${kind} ${subject}`),
    'end',
  ]
    .map((line) => `${line.replace(/\p{Cc}/gu, ' ')}\n`)
    .join('');

/** Words the gaps of several hosts. Hosts with the same text share a line. */
export function describeGaps(
  hosts: readonly { readonly name: string; readonly gaps: readonly Gap[] }[],
): string[] {
  const namesByText = new Map<string, string[]>();
  for (const [kind, describe] of Object.entries(GAP_TEXTS))
    for (const { name, gaps } of hosts) {
      const subjects = gaps.filter((gap) => gap.kind === kind).map(({ subject }) => subject);
      if (subjects.length === 0) continue;
      const named = subjects.filter((subject) => !COUNTED.test(subject));
      const unnamedCount = subjects.reduce(
        (sum, subject) => sum + Number(COUNTED.exec(subject)?.[1] ?? 0),
        0,
      );
      const text = describe(firstOf(named, unnamedCount), named[0] ?? '');
      namesByText.set(text, [...(namesByText.get(text) ?? []), name]);
    }
  return [...namesByText].map(([text, names]) => t('{0}: {1}', firstOf(names), text));
}

function firstOf(names: readonly string[], unnamedCount = 0): string {
  if (names.length <= MAX_NAMED + 2 && unnamedCount === 0) return names.join(t(', '));
  const first = names.slice(0, MAX_NAMED);
  return t('{0} and {1} more', first.join(t(', ')), names.length - first.length + unnamedCount);
}

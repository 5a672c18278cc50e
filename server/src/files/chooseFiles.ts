import { t } from '#translate';
import { addTo } from '../log/lists.ts';
import { BUNDLE_EXTENSION } from '../protocol/documentUris.ts';
import type { UnreadFile } from '../protocol/unread.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { utf16In } from '../reading/text/encodings.ts';
import { yieldToOthers } from '../reading/yielder.ts';
import { recogniseAttachment } from '../zookeeper/attachments.ts';
import { kindsOf } from './binary/binaryKinds.ts';

/** How many files of one folder tree or archive are opened. Collected logs usually are some hundreds. */
export const MAX_FILES = 10_000;
/** From this many files on, checking each one is too slow for a hover, and analysing them takes seconds. */
export const MANY_FILES = 1_000;
/** Of how many files the first bytes are checked, and how many bytes those are. */
const MAX_CHECKED = 20_000;
const CHECKED_BYTES = 4 << 10;
/** If there are too many files to check, this many stand for all whose paths differ only in numbers. */
const SAMPLES = 32;

/** The names of logs, of ZooKeeper's own files, and of what Kubernetes reported. */
const LOG_NAME =
  /\.(?:log|out|err)\b|^(?:syslog|messages|dmesg|myid)\b|^zoo.{0,40}\.cfg|^(?:log|snapshot)\.[\da-f]|^tcpmon|^(?:events|pods)\.|(?:current|accepted)Epoch$/i;
const ZOOKEEPER_NAME = /zoo|myid|tcpmon|version-2|(?<![a-z])(?:zk|gc)(?![a-z])/i;
/** The folders of the kernel and the operating system, which make up most of a support bundle. */
const SYSTEM_FOLDER =
  /(?:^|\/)(?:proc|sys|etc|boot|usr\/(?:lib|lib64|share)|(?:lib|run)\/(?:modules|systemd|udev))\/(?!(?:.{0,200}\/)?(?:logs?|zookeeper|kafka)\/)/;
/** A time of day near the start of a line, a Unix time, or the uptime of a GC log. */
const TIMED_LINE = /^.{0,80}\d:\d\d:\d\d|(?<![\w.])1\d{9}(?:\d{3})?\b|^\[?\d{1,9}[.,]\d{3}(?:s\]|: )/;
const KNOWN_TEXT =
  /zookeeper|myid|^server\.\d|clientPort|\b(?:leader|follower)\s{1,40}0x|\[gc\b|Server VM|\bjava\.\w{1,20}\.|^tcp,/im;
const LEVEL = /\b(?:DEBUG|INFO|WARN|WARNING|ERROR)\b/;

/** Whether a relative path is in a folder that holds no logs, unless a name says so. */
export const isSystemPath = (path: string): boolean => SYSTEM_FOLDER.test(path);

/** The files of a folder tree or an archive that are worth opening. */
export interface Choice {
  /** Sorted. */
  readonly chosen: readonly string[];
  /** Says what was left out without a look at it. */
  readonly note?: Omit<UnreadFile, 'uri'>;
}

/**
 * Chooses among relative paths with slashes. Of a few files, all are opened. Of thousands, only those whose
 * name or first bytes suggest a log or other evidence. Never rejects.
 */
export async function chooseFiles(
  paths: readonly string[],
  readStart: (path: string, bytes: number) => Promise<Uint8Array>,
): Promise<Choice> {
  if (paths.length < MANY_FILES) return { chosen: paths.toSorted() };
  const likely: string[] = [];
  const unclear = new Map<string, string[]>();
  for (const [index, path] of paths.entries()) {
    if (LOG_NAME.test(nameOf(path))) likely.push(path);
    else if (!isSystemPath(path) && !/\.ya?ml$/.test(path)) {
      if (BUNDLE_EXTENSION.test(path)) likely.push(path);
      else addTo(unclear, patternOf(path), path);
    }
    if (index % 4096 === 0) await yieldToOthers();
  }
  if (paths.length - likely.length < MANY_FILES && paths.length <= MAX_FILES)
    return { chosen: paths.toSorted() };
  const families = [...unclear.values()];
  const isSampled = families.reduce((sum, { length }) => sum + length, 0) > MAX_FILES;
  const samples = families.flatMap((family) => {
    const step = isSampled ? Math.ceil(family.length / SAMPLES) : 1;
    return family.filter((_, index) => index % step === 0);
  });
  const verdicts = new Map(
    await mapConcurrently(likeliest(samples, MAX_CHECKED), 16, async (path) => {
      // An unreadable file is opened, so that it is reported.
      const start = await readStart(path, CHECKED_BYTES).catch(() => undefined);
      return [path, !start || mayBeEvidence(nameOf(path), start)] as const;
    }),
  );
  const unlikely: string[] = [];
  const unknown: string[] = [];
  const listForFamily = (known: readonly boolean[]): string[] => {
    if (known.length === 0) return unknown;
    return known.includes(true) ? likely : unlikely;
  };
  for (const family of families) {
    const list = listForFamily(family.flatMap((path) => verdicts.get(path) ?? []));
    for (const path of family) if (verdicts.get(path) !== false) list.push(path);
  }
  const chosen = new Set(likeliest(likely, MAX_FILES));
  const note = noteOn([...likely.filter((path) => !chosen.has(path)), ...unknown], unlikely);
  return { chosen: [...chosen].sort(), ...(note && { note }) };
}

function noteOn(excess: readonly string[], unlikely: readonly string[]): Choice['note'] {
  const count = excess.length || unlikely.length;
  const example = excess[0] ?? unlikely[0];
  if (example === undefined) return undefined;
  const files = count === 1 ? t('1 file ({0})', example) : t('{0} files ({1}, …)', count, example);
  return excess.length > 0
    ? { partly: true, incomplete: true, reason: t('skipped {0}, because there are too many files', files) }
    : { partly: true, reason: t('skipped {0}, because others with such names are not logs', files) };
}

/**
 * Keeps at most `max` paths: those named after ZooKeeper, then those in folders of logs. Of equals, those with
 * the fewest similar paths come first, and all hosts take turns.
 */
export function likeliest(paths: readonly string[], max: number): readonly string[] {
  if (paths.length <= max) return paths;
  const ranked = [...Map.groupBy(paths, patternOf).values()].flatMap((family) =>
    family.map((path) => ({
      path,
      rank: rankOf(path),
      similar: family.length,
      key: `${nameOf(path)} ${path}`,
    })),
  );
  return ranked
    .sort((a, b) => a.rank - b.rank || a.similar - b.similar || (a.key < b.key ? -1 : 1))
    .slice(0, max)
    .map(({ path }) => path);
}

/** Files named after ZooKeeper come first, and then those in a folder for logs. */
function rankOf(path: string): number {
  if (ZOOKEEPER_NAME.test(path.split('/').slice(-2).join('/'))) return 0;
  return /(?:^|\/)logs?\//.test(path) ? 1 : 2;
}

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const patternOf = (path: string): string => path.replace(/[\da-f-]{8,}|\d+/g, '#');

/** Whether a file's first bytes may be those of a log, supported data, a configuration or an attachment. */
function mayBeEvidence(name: string, start: Uint8Array): boolean {
  if (start.length < 16) return false;
  if (start[0] === 0 || utf16In(start) || kindsOf(name, start).length > 0) return true;
  const text = Buffer.from(start).toString('latin1');
  if (KNOWN_TEXT.test(text)) return true;
  const lines = text.split('\n', 40);
  const timed = lines.filter((line) => TIMED_LINE.test(line)).length;
  return (
    timed >= (LEVEL.test(text) ? 1 : Math.max(2, lines.length / 4)) ||
    recogniseAttachment(name, lines) !== undefined
  );
}

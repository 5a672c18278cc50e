import { readFileSync } from 'node:fs';
import { DateTime } from 'luxon';
import { isForeign, shortPath } from './files.mjs';
import { recordsOf } from './logs.mjs';
import { formatShare } from './table.mjs';

/** The share of records at WARN and above that must have a `kind`, that is, be a known message. */
const MIN_SHARE_WITH_KIND = 0.9;
/**
 * A file counts as a ZooKeeper log if at least `MIN_FIRST_LINES` lines begin a record, and these are at least
 * `MIN_SHARE` of its lines with a date.
 */
const MIN_FIRST_LINES = 5;
const MIN_SHARE = 0.5;

/** The first line of a record as grep would find it: the date, an optional myid, the level and a bracket. */
const DATE = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[,.]\d{3}/;
const LEVEL = /^(?: \[myid:[^\]]*\])? - (FATAL|ERROR|WARN|INFO|DEBUG|TRACE) +\[/;
/** Captures the class and the message in `:QuorumPeer@1000] - message`. */
const CLASS_AND_MESSAGE = /:(?:[\w/]+\.)*([\w$]+)@(?:\d+|\?)\](?:\[[^\]]*\])? - (.*)$/;

/**
 * Compares the records of ZooKeeper logs with what a simple regular expression finds.
 * Needs no ground truth.
 * @param {string[]} files
 */
export async function measureZookeeperRecords(files) {
  const totals = { logs: 0, firstLines: 0, parsed: 0, mistaken: 0, warnings: 0, withKind: 0 };
  const notes = { firstLines: [], mistaken: [], kinds: new Map() };
  for (const file of files.filter((candidate) => !isForeign(candidate))) {
    const firstLines = findFirstLines(file);
    if (firstLines.size === 0) continue;
    const records = await recordsOf(file);
    totals.logs++;
    totals.firstLines += firstLines.size;
    if (typeof records === 'string') {
      notes.firstLines.push(`${shortPath(file)}: not read: ${records}`);
      continue;
    }
    const recordsByLine = new Map(records.map((record) => [record.line, record]));
    for (const [line, expected] of firstLines) {
      const record = recordsByLine.get(line);
      const problem = record ? describeDifference(record, expected) : 'no record begins there';
      if (problem === undefined) totals.parsed++;
      else notes.firstLines.push(`${shortPath(file)}:${line + 1}: ${problem}`);
    }
    for (const { line, level, kind, message, fields } of records) {
      if (!firstLines.has(line)) {
        totals.mistaken++;
        notes.mistaken.push(`${shortPath(file)}:${line + 1}: ${message.slice(0, 80)}`);
      } else if (level === 'WARN' || level === 'ERROR' || level === 'FATAL') {
        totals.warnings++;
        const site = `${fields.class}: ${message.replace(/\d+/g, '0').slice(0, 60)}`;
        if (kind !== undefined) totals.withKind++;
        else notes.kinds.set(site, (notes.kinds.get(site) ?? 0) + 1);
      }
    }
  }
  if (totals.logs === 0) return [];
  return [
    {
      label: `ZooKeeper: head lines of ${totals.logs} logs: stamp, level, class, message`,
      measured: formatShare(totals.parsed, totals.firstLines),
      bound: '100 %',
      met: totals.parsed === totals.firstLines,
      notes: notes.firstLines,
    },
    {
      label: 'ZooKeeper: continuation lines taken for head lines',
      measured: String(totals.mistaken),
      bound: '0',
      met: totals.mistaken === 0,
      notes: notes.mistaken,
    },
    {
      label: 'ZooKeeper: head lines at WARN and above with a kind',
      measured: formatShare(totals.withKind, totals.warnings),
      bound: `≥ ${MIN_SHARE_WITH_KIND * 100} %`,
      met: totals.withKind >= MIN_SHARE_WITH_KIND * totals.warnings,
      notes: [...notes.kinds].sort((a, b) => b[1] - a[1]).map(([site, count]) => `${count} × ${site}`),
    },
  ];
}

/** Returns the first lines of the records by 0-based line, or none if the file is not a ZooKeeper log. */
function findFirstLines(file) {
  const firstLines = new Map();
  let dated = 0;
  const lines = readFileSync(file, 'latin1').split('\n');
  for (const [line, rawLine] of lines.entries()) {
    const text = rawLine
      .replace(/^\u00ef\u00bb\u00bf/, '')
      .replace(/^\0+/, '')
      .replace(/\r$/, '');
    const date = DATE.exec(text)?.[0];
    if (date === undefined) continue;
    dated++;
    const stamp = parseTimestamp(date);
    const rest = LEVEL.exec(text.slice(date.length));
    if (rest && !Number.isNaN(stamp))
      firstLines.set(line, { stamp, level: rest[1], site: CLASS_AND_MESSAGE.exec(text) });
  }
  return firstLines.size >= MIN_FIRST_LINES && firstLines.size >= MIN_SHARE * dated ? firstLines : new Map();
}

/**
 * Parses a date. Returns NaN for a day that does not exist, which `Date.parse` would move into the next
 * month. A leap second counts as the next second.
 */
function parseTimestamp(date) {
  const leapMs = date.slice(17, 19) === '60' ? 1000 : 0;
  const iso = `${date.slice(0, 10)}T${date.slice(11, 17)}${leapMs ? '59' : date.slice(17, 19)}.${date.slice(20)}Z`;
  return DateTime.fromISO(iso).toMillis() + leapMs;
}

/** Returns how a record differs from what the regular expressions find in its first line. */
function describeDifference({ stamp, level, message, fields }, expected) {
  if (stamp !== expected.stamp) return `stamp ${stamp} for ${expected.stamp}`;
  if (level !== expected.level) return `level ${level} for ${expected.level}`;
  if (!expected.site) return undefined;
  const [, className = '', text = ''] = expected.site;
  if (fields.class !== className) return `class ${fields.class} for ${className}`;
  const expectedMessage = Buffer.from(text, 'latin1').toString().trimEnd();
  return message === expectedMessage
    ? undefined
    : `message "${message.slice(0, 60)}" for "${expectedMessage.slice(0, 60)}"`;
}

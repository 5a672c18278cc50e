// Checks how damaged and unusual tcpmon data files and backups are read.
import path from 'node:path';
import { isLog } from '../../server/src/files/logFile.ts';
import { filesNamed } from './files.mjs';
import { openFile, recordsOf } from './logs.mjs';

/**
 * Creates the check for a readable file of raw data. Between `min` and `max` records of its source file may
 * be missing, and one of its notes must match `notePattern`.
 */
const expectReadable = (min, max, notePattern) => (file, files) =>
  checkRaw(file, files, { min, max, notePattern });
const expectRefused = (notePattern) => async (file) => {
  const log = await openFile(file);
  if (isLog(log)) return `taken for a ${log.recognition.format.title}`;
  return notePattern.test(log.reason) ? undefined : `it is only said: ${log.reason}`;
};

const ANY_NOTE = /\w/;

/** The checks by file name. Each returns what is wrong with a file, or undefined. */
export const rawChecks = {
  'tcpmon-dataf-1': expectRefused(/empty tcpmon data file/),
  'tcpmon-dataf-2.zst': expectRefused(/empty tcpmon data file/),
  'tcpmon-dataf-3': expectReadable(1, 1, ANY_NOTE),
  'tcpmon-dataf-4': expectReadable(0, 0, ANY_NOTE),
  'tcpmon-dataf-5': expectReadable(1, 1, ANY_NOTE),
  'tcpmon-dataf-6': expectReadable(0, 0),
  'tcpmon-dataf-7': expectReadable(0, 0),
  'tcpmon-dataf-8': (file) => checkReadable(file),
  'tcpmon-dataf-9': (file) => checkReadable(file),
  'tcpmon-dataf-10.zst': expectReadable(0, 0),
  'tcpmon-dataf-11.zst': expectReadable(0, 0, ANY_NOTE),
  'tcpmon-dataf-12.zst': expectReadable(1, Infinity, ANY_NOTE),
  'tcpmon-dataf-13.zst': expectReadable(0, 0),
  'tcpmon-dataf-14': expectReadable(0, 0),
  'tcpmon-datastore-cut.tar': expectReadable(0, 0, ANY_NOTE),
  'tcpmon-datastore-json-tail.tar': expectReadable(0, 0, ANY_NOTE),
  'tcpmon-datastore-empty.tar': expectRefused(/empty tcpmon backup/),
  'tcpmon-dump-host-10.255.0.143.bak': expectRefused(/badger/),
};

async function checkReadable(file) {
  const records = await recordsOf(file);
  return typeof records === 'string' ? `not read: ${records}` : undefined;
}

/** Compares a file with the intact data files in the `db` folder, from which it was made. */
async function checkRaw(file, files, { min, max, notePattern }) {
  const records = await recordsOf(file);
  if (typeof records === 'string') return `not read: ${records}`;
  const actual = valuesBySecond(records);
  const source = await findSource(actual, file, files);
  if (source === undefined) return 'no data file in db holds the same seconds';
  for (const [second, values] of actual) {
    for (const value of values)
      if (!source.all.get(second)?.has(value)) return `${second}: ${value} is not in db`;
  }
  const lost = [...source.nearest.keys()].filter((second) => !actual.has(second)).length;
  if (lost < min || lost > max) return `${lost} records lost, ${min} to ${max} expected`;
  if (notePattern === undefined) return undefined;
  const log = await openFile(file);
  const notes = isLog(log) ? ((await log.decoded?.notes()) ?? []) : [];
  return notes.some((note) => notePattern.test(note)) ? undefined : 'nothing is said of its damage';
}

/** Groups the values of raw data by measurement and second. */
function valuesBySecond(records) {
  const seconds = new Map();
  for (const { stamp, fields } of records) {
    const { measurement, ...rest } = fields;
    const key = `${measurement} ${stamp}`;
    const values = seconds.get(key) ?? new Set();
    seconds.set(key, values);
    const subject = `${rest.LocalAddr ?? ''}>${rest.PeerAddr ?? ''}${rest.Name ?? ''}${rest.Process ?? ''}`;
    for (const [name, value] of Object.entries(rest))
      if (/^[A-Z]/.test(name) && name !== 'Hostname') values.add(`${subject} ${name}=${value}`);
  }
  return seconds;
}

const dataFileCache = new Map();

/**
 * Finds the host in the `db` folder whose data a file was made from. Returns the values of all that host's
 * data files (`all`), and of the most similar one (`nearest`).
 */
async function findSource(actual, file, files) {
  const db = path.join(
    path.dirname(filesNamed(files, 'truth.json').find((truth) => file.startsWith(path.dirname(truth))) ?? ''),
    'db',
  );
  let best;
  for (const dataFile of files.filter((candidate) => candidate.startsWith(db + path.sep))) {
    if (!dataFileCache.has(dataFile)) {
      const records = await recordsOf(dataFile);
      dataFileCache.set(dataFile, valuesBySecond(typeof records === 'string' ? [] : records));
    }
    const nearest = dataFileCache.get(dataFile);
    const shared = [...actual].filter(([key, values]) => hasAll(nearest.get(key), values)).length;
    if (shared > (best?.shared ?? 0)) best = { shared, nearest, host: path.dirname(dataFile) };
  }
  if (best === undefined) return undefined;
  const all = new Map();
  for (const [dataFile, seconds] of dataFileCache) {
    if (path.dirname(dataFile) !== best.host) continue;
    for (const [key, values] of seconds) all.set(key, new Set([...(all.get(key) ?? []), ...values]));
  }
  return { nearest: best.nearest, all };
}

const hasAll = (available, values) =>
  available !== undefined && [...values].every((value) => available.has(value));

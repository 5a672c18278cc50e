import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { filesNamed, shortPath } from './files.mjs';
import { recordsOf } from './logs.mjs';
import { parseExportLine, seriesKey, seriesKeyOfRecord } from './exportLine.mjs';
import { formatShare } from './table.mjs';

/**
 * Compares the values decoded from tcpmon's binary data files with tcpmon's own text export of the same host.
 * @param {string[]} files
 */
export async function measureRawValues(files) {
  const rows = [];
  for (const truth of filesNamed(files, 'truth.json')) {
    const folder = path.dirname(truth);
    const hosts = JSON.parse(readFileSync(truth, 'utf8')).hosts ?? {};
    let [equal, all] = [0, 0];
    const notes = [];
    for (const host of Object.keys(hosts)) {
      const exportFile = path.join(folder, 'exports', `${host}.txt`);
      const dataFiles = files.filter((file) => file.startsWith(path.join(folder, 'db', host) + path.sep));
      const backups = files.filter((file) => file.startsWith(folder) && isBackupOf(file, host));
      if (!existsSync(exportFile) || dataFiles.length + backups.length === 0) {
        notes.push(`${host}: absent`);
        continue;
      }
      const expected = valuesOfText(readFileSync(exportFile, 'utf8'));
      const actual = await valuesOfRaw(dataFiles, notes);
      const missing = dataFiles.length === 0 ? [] : [...expected.keys()].filter((key) => !actual.has(key));
      if (missing.length > 0)
        notes.push(`${host}: ${missing.length} values are not in db, such as ${missing[0]}`);
      for (const rawValues of [
        actual,
        ...(await Promise.all(backups.map((backup) => valuesOfRaw([backup], notes)))),
      ]) {
        for (const [key, value] of rawValues) {
          all++;
          if (expected.get(key) === value) equal++;
          else notes.push(`${host}: ${key} = ${value} for ${expected.get(key)}`);
        }
      }
      all += missing.length;
    }
    if (all === 0) continue;
    rows.push({
      label: `tcpmon: values of raw data as in the export, ${shortPath(folder)}`,
      measured: formatShare(equal, all),
      bound: '100 %, none missing',
      met: equal === all,
      notes,
    });
  }
  return rows;
}

const isBackupOf = (file, host) =>
  /^tcpmon-(?:datastore|db)-(.+)\.tar$/.exec(path.basename(file))?.[1] === host;

/** @param {string} text */
function valuesOfText(text) {
  const values = new Map();
  for (const line of text.split('\n')) {
    const parsed = parseExportLine(line);
    if (!parsed) continue;
    for (const [name, value] of parsed.fields) values.set(`${seriesKey(parsed)} ${name}`, normalise(value));
  }
  return values;
}

/** @param {string[]} files @param {string[]} notes */
async function valuesOfRaw(files, notes) {
  const values = new Map();
  for (const file of files) {
    const records = await recordsOf(file);
    if (typeof records === 'string') notes.push(`${shortPath(file)}: not read: ${records}`);
    else for (const record of records) addValues(record, values);
  }
  return values;
}

/** Matches the fields that are not measured values: tags, and the lower-case fields that the parser adds. */
const NOT_A_VALUE = /^(?:measurement|Hostname|LocalAddr|PeerAddr|Name|Process|[a-z]\w*)$/;

function addValues(record, values) {
  for (const [name, value] of Object.entries(record.fields)) {
    if (!NOT_A_VALUE.test(name)) values.set(`${seriesKeyOfRecord(record)} ${name}`, normalise(String(value)));
  }
}

/** Strips trailing zeros from decimals: `0.107000` becomes `0.107`. Integers keep all their digits. */
const normalise = (value) => (/^-?\d+\.\d+$/.test(value) ? String(Number(value)) : value);

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogFile } from '../../server/src/files/openLogFile.ts';
import { chunksOf, eachRecord } from '../../server/src/reading/records/eachRecord.ts';

/**
 * Opens a file as the language server does. Returns a log, or the reason why the file is not one.
 * @param {string} file
 */
export const openFile = (file) => openLogFile(pathToFileURL(file).href);

/**
 * Returns all records of a file in order, or the reason why there are none. A `.gz` that cannot be read
 * directly is decompressed first.
 * @param {string} file
 * @returns {Promise<import('../../server/src/log/record.ts').LogRecord[] | string>}
 */
export async function recordsOf(file) {
  const log = await openFile(file);
  if (isLog(log)) return readAll(log);
  if (!file.endsWith('.gz')) return log.reason;
  const folder = mkdtempSync(path.join(os.tmpdir(), 'accuracy-'));
  try {
    const decompressedPath = path.join(folder, path.basename(file, '.gz'));
    writeFileSync(decompressedPath, gunzipSync(readFileSync(file)));
    const decompressed = await openFile(decompressedPath);
    return isLog(decompressed) ? await readAll(decompressed) : decompressed.reason;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @param {import('../../server/src/files/logFile.ts').LogFile} log */
function readAll(log) {
  return log.read(async (bytes) => {
    const records = [];
    for await (const batch of eachRecord(chunksOf(bytes), log.dialect)) records.push(...batch);
    return records;
  });
}

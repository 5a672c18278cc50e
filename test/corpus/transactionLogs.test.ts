import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { eachRecordOfLog } from '../../server/src/files/eachRecordOfLog.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { bundleUri } from '../../server/src/protocol/documentUris.ts';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus/capture');

interface Expected {
  readonly transaction_logs: Readonly<Record<string, LogCounts>>;
  readonly snapshots: Readonly<
    Record<string, { readonly sessions: Readonly<Record<string, { timeout: number }>> }>
  >;
}

interface LogCounts {
  readonly transactions: number;
  readonly first_zxid: string;
  readonly last_zxid: string;
  readonly by_type: Readonly<Record<string, number>>;
  readonly by_session: Readonly<Record<string, number>>;
}

const catalogue = new LogCatalogue();

/** Returns all records of a plain or compressed file, or of an archive entry named as `archive!entry`. */
async function recordsOf(run: string, name: string): Promise<LogRecord[]> {
  const [path = '', inside] = name.split('!');
  const file = uriOfFile(join(CORPUS, run, path));
  const uncompressedName = /([^/]+)\.(?:gz|snappy)$/.exec(path)?.[1] ?? '';
  const uri = uncompressedName === '' ? file : bundleUri({ file, inside: [inside ?? uncompressedName] });
  const log = await catalogue.find(uri);
  assert.ok(isLog(log), `${uri}: ${isLog(log) ? '' : log.reason}`);
  assert.deepEqual(await log.decoded?.notes(), []);
  return log.read(async (source) => {
    const bytes = new Uint8Array(source.size);
    await source.read(bytes, 0);
    const records: LogRecord[] = [];
    for await (const batch of eachRecordOfLog(chunks(bytes), log)) records.push(...batch);
    return records;
  });
}

async function* chunks(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield Promise.resolve(bytes);
}

function countedBy(records: readonly LogRecord[], field: string): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { fields } of records) counts[String(fields[field])] = (counts[String(fields[field])] ?? 0) + 1;
  return counts;
}

for (const run of ['run1', 'run1b']) {
  const truth = join(CORPUS, run, 'expected.json');
  describe(`transaction logs of a real ensemble, ${run}`, () => {
    const expected = JSON.parse(readFileSync(truth, 'utf8')) as Expected;
    for (const [name, counts] of Object.entries(expected.transaction_logs))
      it(`${name} has the transactions that ZooKeeper's own tool counts`, async () => {
        const records = await recordsOf(run, name);
        assert.deepEqual(
          {
            transactions: records.length,
            first_zxid: records[0]?.fields['zxid'],
            last_zxid: records.at(-1)?.fields['zxid'],
            by_type: countedBy(records, 'operation'),
            by_session: countedBy(records, 'sessionId'),
          },
          {
            transactions: counts.transactions,
            first_zxid: counts.first_zxid,
            last_zxid: counts.last_zxid,
            by_type: counts.by_type,
            by_session: counts.by_session,
          },
        );
        assert.deepEqual(
          records.map(({ line }) => line),
          records.map((_, index) => index),
        );
      });
    for (const [name, { sessions }] of Object.entries(expected.snapshots))
      it(`${name} has the sessions that were alive`, async () => {
        const [snapshot, ...records] = await recordsOf(run, name);
        assert.equal(snapshot?.fields['sessions'], records.length);
        assert.deepEqual(
          Object.fromEntries(records.map(({ fields }) => [fields['sessionId'], fields['timeoutMs']])),
          Object.fromEntries(Object.entries(sessions).map(([id, { timeout }]) => [id, timeout])),
        );
      });
  });
}

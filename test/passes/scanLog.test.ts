import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';
import { searchTexts } from '../../server/src/formats/zookeeper/searchTexts.ts';
import type { Dialect } from '../../server/src/log/format.ts';
import { MAX_ROWS, MAX_SAMPLED_ROWS, type ScanTable, rowsOf } from '../../server/src/passes/scanTable.ts';
import { scanLog } from '../../server/src/passes/scanLog.ts';
import { sectionOf } from '../../server/src/reading/records/block.ts';
import { manyTexts } from '../../server/src/reading/search/manyTexts.ts';
import { textSource } from '../../server/src/reading/source/byteSource.ts';

const START = Date.UTC(2026, 11, 18);

const line = (ms: number, source: string, message: string): string =>
  `${new Date(START + ms).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',')} [myid:2] - WARN  [main:${source}@7] - ${message}\n`;

const fsync = (ms: number): string =>
  line(
    ms,
    'FileTxnLog',
    'fsync-ing the write ahead log in SyncThread:2 took 1402ms which will adversely effect operation latency.',
  );
const expiry = (ms: number): string =>
  line(ms, 'ZooKeeperServer', 'Expiring session 0x100001b03550001, timeout of 12000ms exceeded');
const routine = (ms: number): string => line(ms, 'NIOServerCnxn', 'Processing ruok command from /10.0.0.9:1');
const repeated = (count: number, lineAt: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => lineAt(index)).join('');

const dialectOf = (text: string): Dialect | undefined =>
  detect({ name: 'zookeeper.log', lines: text.slice(0, 60_000).split('\n') })?.dialect;

async function tableOf(text: string): Promise<ScanTable> {
  const dialect = dialectOf(text);
  assert.ok(dialect);
  return (await scanLog.read(textSource(text), dialect)).table;
}

describe('the scan of a server log', () => {
  it('finds the same records as a full parse of the fixtures, for the kinds it searches for', async () => {
    const root = join(import.meta.dirname, '../fixtures');
    let compared = 0;
    for (const name of readdirSync(root, { recursive: true, encoding: 'utf8' })) {
      const text = /\.(?:log|out)$/.test(name) ? readFileSync(join(root, name), 'utf8') : '';
      const dialect = dialectOf(text);
      if (!dialect?.catalogue) continue;
      const isCompared = ({ kind = '' }: { readonly kind?: string }): boolean =>
        kind !== '' && kind !== 'session-expired' && searchTexts.isScanned(kind);
      const [found, parsed] = [
        rowsOf(await tableOf(text)),
        dialect.read(sectionOf(Buffer.from(text), 0, 0)),
      ].map((records) =>
        records.filter(isCompared).map((record) => [record.line, record.kind, record.fields]),
      );
      assert.deepEqual(found, parsed, name);
      compared += parsed?.length ?? 0;
    }
    assert.ok(compared > 1_000, `${compared} records`);
  });

  it('has search strings that are few and long enough for the fastest multi-string search', () => {
    const needles = searchTexts
      .scanTexts()
      .map(({ text, beginsMessage }) => Buffer.from(beginsMessage ? searchTexts.beforeMessage + text : text));
    assert.equal(manyTexts(needles, new Uint8Array(8))?.step, 8);
  });

  it('finds an exception deep in a stack trace, with the line of its record', async () => {
    const trace = `java.io.IOException: accept failed\n${'\tat a.B.c(B.java:1)\n'.repeat(60)}Caused by: java.io.IOException: Too many open files\n`;
    const text = repeated(60_000, routine) + line(60_000, 'Plugin', 'Failed') + trace + routine(60_001);
    const rows = (await tableOf(text)).get('Too many open files')?.rows ?? [];
    assert.deepEqual(
      rows.map(({ line: number, message, causes }) => [number, message, causes]),
      [[60_000, 'Failed', ['java.io.IOException: Too many open files']]],
    );
  });

  it('counts the sessions that expire within a second', async () => {
    const rows = (await tableOf(repeated(30, (index) => expiry(100 * index)))).get('session-expired')?.rows;
    assert.equal(
      rows?.reduce((sum, { count }) => sum + count, 0),
      30,
    );
    assert.equal(rows[0]?.count, 10);
  });

  it('keeps the newest records of a frequent kind, notes the cut-off, and keeps an older rare one', async () => {
    const count = 60_000;
    const table = await tableOf(expiry(0) + repeated(count, (index) => fsync(1_000 * (index + 1))));
    const { rows = [], truncation } = table.get('fsync-slow') ?? {};
    assert.deepEqual(
      [rows.length, rows[0]?.line, rows.at(-1)?.line],
      [MAX_ROWS, count - MAX_ROWS + 1, count],
    );
    assert.equal(truncation?.stamp, START + 1_000 * (count - MAX_ROWS));
    const expiries = table.get('session-expired');
    assert.deepEqual([expiries?.rows.map((row) => row.line), expiries?.truncation], [[0], undefined]);
  });

  it('keeps all records up to the limit, even if they have the same timestamp', async () => {
    const { rows, truncation } = (await tableOf(repeated(MAX_ROWS, () => fsync(0)))).get('fsync-slow') ?? {};
    assert.deepEqual([rows?.length, truncation], [MAX_ROWS, undefined]);
  });

  it('does not let a short burst push out the records before it', async () => {
    const text = fsync(0) + repeated(60_000, (index) => fsync(60_000 + index));
    const { rows = [], truncation } = (await tableOf(text)).get('fsync-slow') ?? {};
    assert.equal(rows[0]?.line, 0);
    assert.ok(truncation && rows.length <= 2 * MAX_ROWS);
  });

  it('keeps fewer records of each kind if four kinds flood a log, but not if three do', async () => {
    const floods = [
      fsync,
      expiry,
      (ms: number) => line(ms, 'Follower', 'Follower ping() takes 812'),
      (ms: number) => line(ms, 'FileTxnSnapLog', 'Snapshotting: 0x100000008 to /data/snapshot.100000008'),
    ];
    const count = MAX_ROWS + 100;
    for (const [kinds, kept] of [
      [3, MAX_ROWS],
      [4, MAX_SAMPLED_ROWS],
    ] as const) {
      const second = (index: number): string =>
        repeated(kinds, (kind) => floods[kind]?.(1_000 * index) ?? '');
      const { rows = [], truncation } = (await tableOf(repeated(count, second))).get('fsync-slow') ?? {};
      assert.deepEqual([rows.length, rows.at(-1)?.line], [kept, (count - 1) * kinds]);
      assert.equal(truncation?.stamp, START + 1_000 * (count - kept - 1));
    }
  });

  it('keeps every change of role', async () => {
    const text = repeated(3 * MAX_ROWS, (index) => line(1_000 * index, 'QuorumPeer', 'LOOKING'));
    assert.equal((await tableOf(text)).get('election-started')?.rows.length, 3 * MAX_ROWS);
  });
});

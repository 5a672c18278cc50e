import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { compareCopies } from '../../server/src/files/znodes/compareCopies.ts';
import type { CopyFile, DataCopy } from '../../server/src/files/znodes/dataCopy.ts';
import { type CopyState, scanCopy, type Znode } from '../../server/src/files/znodes/scanCopy.ts';
import { summariseCopy } from '../../server/src/files/znodes/summary.ts';
import { bytesSource } from '../../server/src/reading/source/byteSource.ts';
import { DataServer } from '../support/dataServer.ts';
import { type Property, property } from './property.ts';

const paths = fc.constantFrom('/a', '/a', '/ab', '/锁', '/a/x', '/a/x', '/a/y', '/a/x/z', '/ab/x', '/锁/x');
const verbs = fc.constantFrom('create', 'create', 'ephemeral', 'container', 'ttl', 'set', 'delete', 'delete');
const operations = fc
  .tuple(verbs, paths, fc.constantFrom('', '1', '2', 'longer'))
  .map((words) => words.join(' '));
const multis = fc.array(operations, { minLength: 2, maxLength: 3 }).map((parts) => parts.join(' + '));
const requests = fc.array(
  fc
    .tuple(
      fc.constantFrom('@0x1', '@0x2', '@0xc800001234560000'),
      fc.oneof({ arbitrary: operations, weight: 7 }, multis, fc.constant('close')),
    )
    .map((words) => words.join(' ')),
  { minLength: 1, maxLength: 25, size: 'max' },
);
const steps = fc.array(fc.tuple(fc.constantFrom('run', 'snapshot', 'snapshot', 'elect'), requests), {
  minLength: 1,
  maxLength: 4,
});
type Steps = readonly (readonly [string, string[]])[];

function play(server: DataServer, history: Steps): DataServer {
  for (const [step, batch] of history) {
    if (step === 'elect') server.epoch++;
    if (step === 'snapshot') server.snapshot(batch);
    else server.run(...batch);
  }
  return server;
}

const start = (isRecent: boolean, history: Steps): DataServer =>
  play(Object.assign(new DataServer(), { isRecent }).snapshot().run('create /first'), history);

function copyOf(files: Readonly<Record<string, Buffer>>): DataCopy {
  const named = (prefix: string): CopyFile[] =>
    Object.entries(files)
      .filter(([uri]) => uri.startsWith(prefix))
      .map(([uri, bytes]) => ({
        uri,
        name: uri.slice(1),
        size: bytes.length,
        zxid: BigInt(`0x${uri.slice(prefix.length)}`),
        read: (use) => use(bytesSource(bytes)),
      }));
  return { uri: '', snapshots: named('/snapshot.'), logs: named('/log.') };
}

async function list(copy: DataCopy): Promise<[string[], CopyState]> {
  const { state, visitor } = await scanCopy(copy, () => {
    const rows: string[] = [];
    return {
      rows,
      add: ({ path, dataBytes, owner }: Znode) => void rows.push(`${path} ${dataBytes} ${owner}`),
    };
  });
  return [visitor.rows.sort(), state];
}

const rowsOf = ({ tree }: DataServer): string[] =>
  [...tree].map(([path, { data, session }]) => `${path} ${data.length} ${session}`).sort();

/** Compares two servers, checks the counts against their trees, and returns the verdict. */
async function verdictOf(...servers: DataServer[]): Promise<string> {
  const [pair] = (await compareCopies(servers.map((server) => copyOf(server.files(''))))).comparisons;
  const [a, b] = [servers[pair?.a ?? -1]?.tree, servers[pair?.b ?? -1]?.tree];
  assert.ok(pair && a && b);
  const counts = [
    [...a.keys()].filter((path) => !b.has(path)).length,
    [...b.keys()].filter((path) => !a.has(path)).length,
    [...a].filter(([path, { data }]) => data !== (b.get(path)?.data ?? data)).length,
  ];
  assert.deepEqual([pair.onlyInA, pair.onlyInB, pair.changed], counts);
  assert.equal(pair.verdict === 'same', !counts.some(Boolean));
  return pair.verdict;
}

const damage = fc.record({
  file: fc.nat(),
  at: fc.nat(),
  bytes: fc.oneof(
    fc.constantFrom<number[] | 'cut'>(
      'cut',
      [0x7f, 0xff, 0xff, 0xf0],
      [0x03, 0xff, 0xff],
      [0xff, 0xff, 0xff, 0xff],
    ),
    fc.array(fc.nat(255), { minLength: 1, maxLength: 2 }),
    fc.constant(Array.from({ length: 40 }, () => 0)),
  ),
  isCompressed: fc.boolean(),
});

/** Properties of the reader of znodes, against a plain tree. */
export const znodeProperties: readonly Property[] = [
  property(
    'a copy has the znodes of a plain tree',
    fc.tuple(fc.boolean(), steps),
    async ([isRecent, history]) => {
      const server = start(isRecent, history);
      const copy = copyOf(server.files(''));
      const [rows, { zxid, doubts }] = await list(copy);
      assert.deepEqual([rows, zxid, doubts], [rowsOf(server), server.zxid, []]);
      assert.deepEqual((await list({ ...copy, snapshots: [] }))[0], rows);
      const below = (path: string): string[] =>
        server.children(path).flatMap((child) => [child, ...below(child)]);
      const [{ largest, children }, { root }] = [
        await summariseCopy(copy),
        await summariseCopy(copy, { path: '/a' }),
      ];
      assert.equal(root !== undefined, server.tree.has('/a'));
      for (const { path, ...found } of [...largest, ...children, ...(root ? [root] : [])]) {
        const data = [path, ...below(path)].map((znode) => server.tree.get(znode)?.data).join('');
        assert.deepEqual(
          [found.children, found.descendants, found.dataBytes],
          [server.children(path).length, below(path).length, data.length],
        );
      }
    },
  ),
  property(
    'an earlier copy is the same or behind',
    fc.tuple(fc.boolean(), steps, steps),
    async ([isRecent, shared, later]) => {
      const earlier = start(isRecent, shared);
      assert.match(await verdictOf(play(earlier.clone(), later), earlier), /same|behind/);
    },
  ),
  property(
    'copies with separate writes have diverged',
    fc.tuple(steps, steps, steps),
    async ([shared, first, second]) => {
      const a = start(true, shared);
      const b = Object.assign(a.clone(), { time: a.time + 1 });
      assert.equal(
        await verdictOf(play(a.run('create /onA'), first), play(b.run('create /onB'), second)),
        'diverged',
      );
    },
  ),
  property(
    'a damaged copy is never silently wrong, and has not diverged',
    fc.tuple(fc.boolean(), steps, damage),
    async ([isRecent, history, { file, at, bytes, isCompressed }]) => {
      const server = start(isRecent, history);
      const files = server.files('');
      const [name = '', plain = Buffer.of()] =
        Object.entries(files).at(-(file % Object.keys(files).length)) ?? [];
      const stored = isCompressed && name.includes('snapshot') ? gzipSync(plain) : plain;
      if (bytes !== 'cut') Buffer.from(bytes).copy(stored, at % stored.length);
      const copy = copyOf({
        ...files,
        [name]: bytes === 'cut' ? stored.subarray(0, at % stored.length) : stored,
      });
      const [rows, { zxid, doubts, isExact }] = await list(copy);
      // A log that ends between two transactions is valid, and nothing shows where an epoch ended.
      if (bytes === 'cut' && name.includes('log') && stored[(at % stored.length) - 1] === 0x42) return;
      if (doubts.length === 0 || (isExact && zxid === server.zxid)) assert.deepEqual(rows, rowsOf(server));
      const { comparisons } = await compareCopies([copy, copyOf(server.files(''))]);
      assert.notEqual(comparisons[0]?.verdict, 'diverged');
    },
    200,
  ),
];

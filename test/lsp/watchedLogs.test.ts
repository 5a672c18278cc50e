import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { describe, it, type TestContext } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { withNewRows } from '../../client/src/views/allLogs/rows.ts';
import { FolderWatches } from '../../server/src/files/folderWatches.ts';
import { CpuBudget } from '../../server/src/workspace/watching/cpuBudget.ts';
import type {
  Correlation,
  IncidentsAnswer,
  LogChanges,
  LogFilter,
  LogLineAnswer,
  MergedLog,
  NewRows,
  SliceAnswer,
} from '../../server/src/protocol/index.ts';
import { bundle } from '../support/bundles.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';

const LOG = 'zk1/zookeeper.log';
const warning = (second: number, text: string): string => zookeeperLine(`10:00:${second},000`, text, 'WARN');

interface Watched {
  readonly folder: LogFolder;
  readonly client: Client;
  readonly changes: LogChanges[];
  /** Changes the disk, and waits until the server reports that. */
  readonly after: (change: () => unknown, field: keyof LogChanges) => Promise<void>;
  readonly append: (text: string, name?: string) => Promise<void>;
  /** The second of the last record that the findings cover. */
  readonly readUpTo: (isUpdate?: boolean) => Promise<number>;
}

/** Starts a server that has analysed two logs, and has no CPU time left to repeat that. */
async function watch(test: TestContext, options: Parameters<typeof connectClient>[0] = {}): Promise<Watched> {
  test.mock.method(CpuBudget.prototype, 'tryStart', () => false);
  const folder = new LogFolder({
    [LOG]: warning(10, 'first'),
    'zk2/zookeeper.log': warning(11, 'second'),
    'zk1/messages': [1, 2, 3].map((n) => `Oct 24 10:00:0${n} zk1 cron[7]: job ${n}\n`).join(''),
  });
  const client = await connectClient({ folders: [folder], watchesLogs: true, ...options });
  test.after(() => client.connection.sendRequest('shutdown').then(() => client.dispose()));
  await client.connection.sendNotification('logLens/openTabs', { uris: [folder.uri(LOG)] });
  const changes: LogChanges[] = [];
  client.connection.onNotification('logLens/changed', (change: LogChanges) => void changes.push(change));
  const after: Watched['after'] = async (change, field) => {
    changes.length = 0;
    await change();
    while (!changes.some((other) => field in other)) await setTimeout(20, undefined, { signal: test.signal });
  };
  const readUpTo = async (isUpdate = true): Promise<number> =>
    new Date(
      ((await client.execute('logLens.incidents', { isUpdate })) as IncidentsAnswer).span!.to,
    ).getSeconds();
  await readUpTo();
  const append: Watched['append'] = (text, name = LOG) =>
    after(() => appendFileSync(folder.at(name), text), 'hasGrown');
  return { folder, client, changes, after, append, readUpTo };
}

/** Opens All Logs, and returns a function that adds the new rows and lists all. */
async function follow({ connection }: Client, filter: LogFilter): Promise<() => Promise<string[]>> {
  let merged = await connection.sendRequest<MergedLog>('logLens/merged', { filter });
  return async () => {
    merged = withNewRows(
      merged,
      await connection.sendRequest<NewRows>('logLens/newRows', { filter, sources: merged.sources }),
    );
    return merged.rows.map(({ text }) => text);
  };
}

describe('watched logs', { timeout: 300_000 }, () => {
  it('keep their findings while they grow, until the user asks', async (test) => {
    const { append, after, readUpTo } = await watch(test);
    await after(() => append(warning(20, 'new')), 'isBehind');
    assert.equal(await readUpTo(), 11);
    await after(async () => assert.equal(await readUpTo(false), 20), 'isDue');
  });

  it('are watched without a folder', async (test) => {
    const { append, readUpTo } = await watch(test, { folders: [] });
    await append(warning(20, 'new'));
    assert.deepEqual([await readUpTo(), await readUpTo(false)], [10, 20]);
  });

  it('are polled where the system reports no writes', async (test) => {
    test.mock.method(FolderWatches.prototype, 'set', () => undefined);
    const { append, readUpTo } = await watch(test);
    await append(warning(20, 'new'));
    await append(warning(21, 'newer'));
    assert.deepEqual([await readUpTo(), await readUpTo(false)], [11, 21]);
  });

  it('are watched by the thread of a large workspace', async (test) => {
    const { client, append, readUpTo } = await watch(test, { thread: bundle('server.js') });
    const rows = await follow(client, { hide: [{ text: 'job' }] });
    await append(warning(20, 'new'));
    assert.deepEqual([await rows(), await readUpTo(false)], [['first', 'second', 'new'], 20]);
  });

  it('give All Logs filtered rows in time order, and complete a half-written record', async (test) => {
    const { client, append, readUpTo } = await watch(test);
    const rows = await follow(client, { hide: [{ text: 'job' }] });
    await append(warning(20, 'a job') + warning(30, 'half').trimEnd());
    assert.deepEqual(await rows(), ['first', 'second', 'half']);
    await append(' and whole\njava.io.EOFException\n');
    await append('Oct 24 10:00:25 zk1 kernel: late\n', 'zk1/messages');
    const expected = ['first', 'second', 'kernel: late', 'half and whole | java.io.EOFException'];
    assert.deepEqual([await rows(), await rows(), await readUpTo()], [expected, expected, 11]);
  });

  it('describe a new line without an analysis, and correlate it with one', async (test) => {
    const { client, folder, append, readUpTo } = await watch(test);
    await append(warning(20, 'new') + warning(21, 'newest'));
    const location = { uri: folder.uri(LOG), line: 2 };
    const { template } = await client.connection.sendRequest<LogLineAnswer>('logLens/line', location);
    assert.deepEqual([template, await readUpTo()], ['newest', 11]);
    const { pivot } = (await client.execute('logLens.correlate', location)) as Correlation;
    assert.deepEqual([pivot.text, await readUpTo()], ['newest', 21]);
  });

  it('count as replaced when they are rewritten or removed, but not when a longer copy arrives', async (test) => {
    const { folder, changes, after, readUpTo } = await watch(test);
    const replaced = (): string[] => changes.flatMap((change) => change.replaced ?? []);
    folder.write('copy', readFileSync(folder.at(LOG), 'utf8') + warning(20, 'synced'));
    await after(() => renameSync(folder.at('copy'), folder.at(LOG)), 'hasGrown');
    assert.deepEqual(replaced(), []);
    await after(() => folder.write(LOG, warning(30, 'rewritten').repeat(9)), 'replaced');
    assert.deepEqual([replaced(), await readUpTo()], [[folder.uri(LOG)], 30]);
    await after(() => rmSync(folder.at('zk2'), { recursive: true }), 'replaced');
    assert.deepEqual(replaced(), [folder.uri('zk2/zookeeper.log')]);
  });

  it('extend a slice, whose new lines can be correlated, and begin another when it is full', async (test) => {
    const { client, folder, append } = await watch(test);
    const cut = (params: object): Promise<SliceAnswer> =>
      client.connection.sendRequest('logLens/slice', { bytes: 0, ...params });
    const { uri } = await cut({ source: folder.uri(LOG), at: { line: 0 } });
    await append(warning(20, 'new'));
    await client.open(uri, (await cut({ slice: uri, step: 'end' })).text);
    assert.equal(
      ((await client.execute('logLens.correlate', { uri, line: 1 })) as Correlation).pivot.text,
      'new',
    );
    await append(warning(30, 'more').repeat(5_000));
    const { isStart, isEnd } = await cut({ slice: uri, step: 'end' });
    assert.deepEqual([isStart, isEnd], [false, true]);
  });
});

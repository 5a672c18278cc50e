import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import {
  type ProgressToken,
  WorkDoneProgress,
  WorkDoneProgressCancelNotification,
  WorkDoneProgressCreateRequest,
} from 'vscode-languageserver/node';
import { listCases } from '../../scripts/cases/caseFiles.ts';
import {
  bundleRequests,
  type Correlation,
  type IncidentsAnswer,
  type OpenedBundle,
  type SettledParams,
} from '../../server/src/protocol/index.ts';
import { ArchiveFolder, zookeeperLines } from '../support/archiveFolder.ts';
import { enlargeArchives } from '../support/largeCollection.mjs';
import { longCapture } from '../support/longCapture.ts';
import { type Client, connectClient, type EditorOptions } from '../support/lspClient.ts';

const LEADER = 'hci-33-23.tar.gz';
const LEADER_LOG = 'hci-33-23/var/log/zookeeper/zookeeper.log';
/** The leader times out waiting for server 5. */
const TIMEOUT_LINE = 223;
const HOSTS_WITH_TRAFFIC = 3;

async function collection(): Promise<ArchiveFolder> {
  const folder = new ArchiveFolder();
  await listCases(['five-hosts/rack-uplink'])[0]!.writeTo(folder.path);
  return folder;
}

async function correlate(client: Client, folder: ArchiveFolder, more = {}): Promise<Correlation> {
  const question = { uri: folder.entryUri(LEADER, LEADER_LOG), line: TIMEOUT_LINE, before: 'ifQuick' };
  return (await client.execute('logLens.correlate', { ...question, ...more })) as Correlation;
}

const connect = (folder: ArchiveFolder, options: EditorOptions = {}): Promise<Client> =>
  connectClient({ folders: [folder], ...options });

const openLeader = (client: Client, folder: ArchiveFolder): Promise<OpenedBundle> =>
  client.connection.sendRequest(bundleRequests.open, { uri: folder.uri(LEADER) });

const settled = (client: Client): Promise<SettledParams> =>
  new Promise((resolve) =>
    client.connection.onNotification('logLens/settled', (news: SettledParams) => {
      if (news.uris.some((uri) => uri.endsWith(LEADER))) resolve(news);
    }),
  );

const markedServerLines = ({ logs }: Correlation): string[] =>
  logs.flatMap(({ uri, format, marked }) => (format === 'zookeeper' ? `${uri} ${marked?.line}` : [])).sort();

describe('a collection with large captures and tcpmon data', () => {
  it('answers from the logs without a cause, and then as if it had read everything at once, also after a change', async () => {
    const folder = await collection();
    const atOnce = await connect(folder);
    const expected = await correlate(atOnce, folder, { provisional: false });
    assert.equal(expected.incident?.cause.id, 'network/packet-loss');
    atOnce.dispose();

    enlargeArchives(folder.path);
    const client = await connect(folder);
    const arrived = settled(client);
    const opened = await openLeader(client, folder);
    assert.deepEqual([opened.serverLog, opened.isUnfinished], [folder.entryUri(LEADER, LEADER_LOG), true]);
    assert.deepEqual(opened.notes, []);
    const first = await correlate(client, folder);
    assert.equal(first.pending.length, HOSTS_WITH_TRAFFIC);
    assert.deepEqual([first.incident, first.state, first.before], [undefined, undefined, undefined]);
    assert.ok(first.logs.every(({ uri }) => !/pcap|tcpmon/.test(uri)));
    assert.equal(first.pivot.instant, expected.pivot.instant);

    assert.deepEqual((await arrived).uris, first.pending);
    const final = await correlate(client, folder, { provisional: false });
    assert.deepEqual(final, expected);
    assert.deepEqual((await correlate(client, folder)).incident, expected.incident);
    assert.deepEqual(markedServerLines(first), markedServerLines(final));

    copyFileSync(folder.at('hci-31-56.tar.gz'), folder.at('hci-31-57.tar.gz'));
    assert.ok((await correlate(client, folder)).pending.includes(folder.uri('hci-31-57.tar.gz')));
    const { logs } = await correlate(client, folder, { provisional: false });
    assert.ok(logs.every(({ uri }) => !uri.includes('hci-31-57/')));
    client.dispose();
  });

  it('is incomplete after the user cancels, until the next correlation', async () => {
    const folder = await collection();
    enlargeArchives(folder.path);
    const client = await connect(folder, { capabilities: { window: { workDoneProgress: true } } });
    const { connection } = client;
    // The reading waits while requests keep coming.
    const keepBusy = setInterval(() => void connection.sendRequest('logLens/owners', {}), 50);
    const token = await new Promise<ProgressToken>((resolve) =>
      connection.onRequest(WorkDoneProgressCreateRequest.type, (bar) => {
        connection.onProgress(WorkDoneProgress.type, bar.token, (step) => {
          if (step.kind === 'begin' && step.title === 'Reading captures and tcpmon data') resolve(bar.token);
        });
      }),
    );
    await connection.sendNotification(WorkDoneProgressCancelNotification.type, { token });
    clearInterval(keepBusy);
    const incidents = async (): Promise<IncidentsAnswer> =>
      (await client.execute('logLens.incidents', { isUpdate: true })) as IncidentsAnswer;
    const incomplete = await incidents();
    assert.match(incomplete.omissions?.join() ?? '', /hci-31-56\.tar\.gz/);
    assert.match(incomplete.unread[0]?.reason ?? '', /was cancelled\. Correlate again/);

    assert.equal((await correlate(client, folder)).pending.length, HOSTS_WITH_TRAFFIC);
    const complete = await incidents();
    assert.deepEqual(
      [complete.omissions, complete.incidents[0]?.cause.id],
      [undefined, 'network/packet-loss'],
    );
    client.dispose();
  });
});

it('the first answer has the time zone that an archive states before its bulky files', async () => {
  const manifestStart = 'log-lens collect 1\nhost: a\nzone: Asia/Tokyo\ndate: 2023-10-24T10:00:00+0900\n';
  const tar = pack();
  tar.entry({ name: 'a/jvm-7.args' }, 'java\n');
  tar.entry({ name: 'a/zookeeper.log' }, zookeeperLines(0, 100));
  tar.entry({ name: 'a/collected.txt' }, manifestStart);
  tar.entry({ name: 'a/quorum.pcap0' }, Buffer.from(longCapture([Date.UTC(2023, 9, 23)], 'pcap')));
  tar.entry({ name: 'a/collected.txt' }, `${manifestStart}end\n`);
  tar.finalize();
  const folder = new ArchiveFolder();
  folder.write('a.tar.gz', gzipSync(await buffer(tar)));
  enlargeArchives(folder.path);
  const client = await connect(folder);
  const ask = async (more = {}): Promise<unknown[]> => {
    const question = { uri: folder.entryUri('a.tar.gz', 'a/zookeeper.log'), line: 50, ...more };
    const { pending, pivot, unread } = (await client.execute('logLens.correlate', question)) as Correlation;
    return [pending.length, pivot.zone.name, unread];
  };
  assert.deepEqual(await ask(), [1, 'Asia/Tokyo', []]);
  assert.deepEqual(await ask({ provisional: false }), [0, 'Asia/Tokyo', []]);
  client.dispose();
});

it('a large capture beside a server log follows the first answer', async () => {
  const folder = new ArchiveFolder({ 'zk-8/zookeeper.log': zookeeperLines(0, 100) });
  const times = Array.from({ length: 230_000 }, (_, index) => Date.UTC(2023, 9, 24) + index * 10);
  const capture = folder.write('zk-8/quorum.pcap0', longCapture(times, 'pcap'));
  const client = await connect(folder, { settings: { zones: { '*': 'UTC' } } });
  const ask = async (more = {}): Promise<[string[], number]> => {
    const question = { time: '2023-10-24T00:00:50Z', ...more };
    const { pending, logs } = (await client.execute('logLens.correlate', question)) as Correlation;
    return [pending, logs.length];
  };
  assert.deepEqual(await ask(), [[capture], 1]);
  assert.deepEqual(await ask({ provisional: false }), [[], 2]);
  client.dispose();
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { describe, it, type TestContext } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import {
  bundleUri,
  type Correlation,
  type EditorPage,
  type IncidentsAnswer,
  type NamedLog,
  type OpenTabs,
} from '../../server/src/protocol/index.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { dropsOut, logsWith, notesWithCommand } from '../support/recurringDropouts.ts';
import { runCli } from '../support/terminal.ts';
import { zipFile } from '../support/zipFile.ts';

const LEADER = 'node9/zookeeper.log';
const line = incident[LEADER].split('\n').findIndex((text) => text.includes('GOODBYE'));

async function connect(t: TestContext, ...folders: LogFolder[]): Promise<Client> {
  const client = await connectClient({ folders, settings: { zones: { '*': '+08:00' } } });
  t.after(() => client.dispose());
  return client;
}

/** Returns a function that counts the different snapshots that requests have used since. */
function watchSnapshots(t: TestContext): () => Promise<number> {
  const { mock } = t.mock.method(Workspace.prototype, 'logsFirst');
  return async () => {
    // Only requests pass a signal. The server of an earlier test may still be opening its logs.
    const requests = mock.calls.filter(({ arguments: [, signal] }) => signal);
    return new Set(await Promise.all(requests.map(({ result }) => result as Promise<Snapshot>))).size;
  };
}

const showTabs = (client: Client, tabs: OpenTabs): Promise<void> =>
  client.connection.sendNotification('logLens/openTabs', tabs);
const listIncidents = (client: Client) => client.execute('logLens.incidents') as Promise<IncidentsAnswer>;
const correlate = (client: Client, uri: string, at = line) =>
  client.execute('logLens.correlate', { uri, line: at, provisional: false }) as Promise<Correlation>;
const listLogs = async (client: Client): Promise<string[]> =>
  (await client.connection.sendRequest<NamedLog[]>('logLens/logs', {})).map(({ uri }) => uri);

describe('a log in a folder whose name needs escaping', () => {
  const NAME = '故障 logs (1)';
  const folder = new LogFolder(
    new Map(Object.entries(incident).map(([name, text]) => [`${NAME}/${name}`, text])),
  );
  const script = folder.write('collect.py', 'print("collected")\n');
  const canonical = `${folder.uri()}/%E6%95%85%E9%9A%9C%20logs%20%281%29/${LEADER}`;
  const ofNode = pathToFileURL(folder.at(`${NAME}/${LEADER}`)).href;
  const spellings = {
    'VS Code': canonical,
    Node: ofNode,
    Neovim: ofNode.replace(/%../g, (escape) => escape.toLowerCase()),
  };

  for (const [editor, uri] of Object.entries(spellings))
    it(`keeps its URI and the analysis when it is opened with the spelling of ${editor}`, async (t) => {
      const client = await connect(t, folder);
      const countSnapshots = watchSnapshots(t);
      const before = await listIncidents(client);
      await client.open(uri, incident[LEADER]);
      await showTabs(client, { uris: [uri, script] });
      assert.ok(await client.hover(uri, line, 3));
      assert.equal((await correlate(client, uri)).pivot.uri, canonical);
      assert.deepEqual(await listIncidents(client), before);
      assert.equal(await countSnapshots(), 1);
      await client.close(uri);
      assert.equal(await client.hover(uri, line, 3), undefined);
    });

  it('is still quoted on the page after it was opened', async (t) => {
    const sample = new LogFolder();
    await cp(fileURLToPath(new URL('../../samples/recorded/incident', import.meta.url)), sample.at(NAME), {
      recursive: true,
    });
    const client = await connectClient({ folders: [sample] });
    t.after(() => client.dispose());
    const { incidents } = await listIncidents(client);
    const gcLog = sample.at(`${NAME}/zk-4/gc.log`);
    await client.open(pathToFileURL(gcLog).href, readFileSync(gcLog, 'utf8'));
    const about = { incident: incidents[0] };
    const { body } = await client.connection.sendRequest<EditorPage>('logLens/page', { about });
    assert.match(body, /GC\(\d+\) Pause Full/);
  });

  it('lists a change once while the notes about it are open', async (t) => {
    const notes = notesWithCommand(100, 'Pinned the interrupts', 'systemctl stop irqbalance');
    const files = Object.entries({ ...logsWith([dropsOut(60)], 600), 'notes.md': notes });
    const logs = new LogFolder(new Map(files.map(([name, text]) => [`${NAME}/${name}`, text])));
    const client = await connectClient({ folders: [logs], settings: { zones: { '*': 'UTC' } } });
    t.after(() => client.dispose());
    await client.open(pathToFileURL(logs.at(`${NAME}/notes.md`)).href, notes);
    await showTabs(client, { uris: [logs.uri(`${NAME}/notes.md`)] });
    assert.equal((await listIncidents(client)).changes?.length, 1);
  });

  it("has Node's spelling in the terminal's JSON", async () => {
    const { out } = await runCli(['correlate', folder.at(NAME), '--at', `${LEADER}:${line + 1}`, '--json'], {
      isVerbatim: true,
    });
    assert.equal(
      (JSON.parse(out) as Correlation).pivot.uri,
      ofNode.replace(/\/[a-z]:/, (drive) => drive.toUpperCase()),
    );
  });
});

describe('without a workspace', () => {
  it('Correlate and the list of incidents use the same files, and name the same cause', async (t) => {
    const client = await connect(t);
    const paths = [
      'zk-8-node-141/gc.log.0.current',
      'zk-9-node-143/tcpmon-export.txt',
      'zk-8-node-141/zookeeper.log',
      'zk-9-node-143/zookeeper.log',
    ].map((name) => fileURLToPath(new URL(`../../samples/generated/${name}`, import.meta.url)));
    for (const path of paths) await client.open(uriOfFile(path), readFileSync(path, 'utf8'));
    const leader = uriOfFile(paths[3]!);
    const { incidents } = await listIncidents(client);
    const countSnapshots = watchSnapshots(t);
    const atTimeout = (await correlate(client, leader, 558)).incident;
    assert.equal(atTimeout?.cause.id, 'network/packet-loss');
    assert.equal(incidents.find(({ from }) => from === atTimeout.from)?.cause.id, 'network/packet-loss');
    await correlate(client, uriOfFile(paths[2]!), 20);
    await listIncidents(client);
    assert.equal(await countSnapshots(), 1);
  });

  it('the files next to a log count while its tab or preview is open, unlike those next to another file', async (t) => {
    const client = await connect(t);
    const folder = new LogFolder({
      'a.log': incident[LEADER],
      'b.log': incident[LEADER].replaceAll('2023-10-24', '2023-10-25'),
      'todo.txt': 'Buy milk\n',
    });
    await showTabs(client, { uris: [], previews: [folder.uri('a.log')] });
    assert.deepEqual((await listLogs(client)).sort(), [folder.uri('a.log'), folder.uri('b.log')]);
    await showTabs(client, { uris: [folder.uri('todo.txt')] });
    assert.deepEqual(await listLogs(client), []);
  });

  it('a log in an archive brings that archive, and not the one next to it', async (t) => {
    const client = await connect(t);
    const zip = zipFile(
      Object.entries(incident).map(([name, content]) => ({ name, bytes: Buffer.from(content) })),
    );
    const folder = new LogFolder({ 'today.zip': zip, 'last-year.zip': zip });
    const uri = bundleUri({ file: folder.uri('today.zip'), inside: [LEADER] });
    await showTabs(client, { uris: [uri] });
    const countSnapshots = watchSnapshots(t);
    const logs = await listLogs(client);
    assert.ok(logs.length > 1 && logs.every((log) => log.includes('today.zip')));
    await correlate(client, uri);
    assert.equal(await countSnapshots(), 1);
  });
});

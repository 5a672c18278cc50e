import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { pack } from 'tar-stream';
import { buffer } from 'node:stream/consumers';
import { editorPage } from '../../../server/src/features/page/editorPage.ts';
import { roleCharts } from '../../../server/src/features/page/roleChart.ts';
import { znodeText } from '../../../server/src/features/sessions/sessionOutcome.ts';
import { timeline } from '../../../server/src/features/timeline/timeline.ts';
import { incidents } from '../../../server/src/findings/list/incidents.ts';
import {
  commands,
  type CursorAnswer,
  requests,
  type SessionAnswer,
} from '../../../server/src/protocol/index.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { incident } from '../../support/ensemble.ts';
import { gcLog } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { visibleLines } from '../../support/markdown.ts';
import { openEditor } from '../../support/testEditor.ts';

describe('the chart of the summary', () => {
  for (const [folder, stopsWrites] of [
    ['test/fixtures/incidents/quorum-lost', true],
    ['samples/recorded/incident/zk-5/zookeeper.log', false],
  ] as const)
    it(`has the servers and the red of the timeline in ${folder}`, async () => {
      const { snapshot } = await openPaths([join(import.meta.dirname, '../../..', folder)], DEFAULT_SETTINGS);
      const drawn = (await timeline(snapshot)) ?? assert.fail('no timeline');
      const [chart] = await roleCharts(drawn.incidents, 'UTC', snapshot, {});
      assert.ok(chart && 'svg' in chart);
      assert.equal(chart.svg.match(/>Server \d+</g)?.length, drawn.lanes.length);
      assert.equal(chart.svg.includes('fill="var(--still)"'), stopsWrites);
      assert.equal(Boolean(drawn.noWrites?.length), stopsWrites);
    });
});

describe('a page', () => {
  function workspaceOf(folder: LogFolder): Workspace {
    const workspace = new Workspace({ unsaved: () => undefined });
    workspace.update({ folders: [folder.uri('')] });
    return workspace;
  }

  it('leaves out the archive that holds all logs, as the report does', async () => {
    const tar = pack();
    for (const [name, text] of Object.entries(incident)) tar.entry({ name }, text);
    tar.finalize();
    const folder = new LogFolder({ 'zookeeper-logs.tar': await buffer(tar) });
    const workspace = workspaceOf(folder);
    const [first = assert.fail('no incident')] = (await incidents(await workspace.snapshot(), {})).incidents;
    const { body } = await editorPage({ about: { incident: first } }, workspace, new AbortController());
    assert.match(body, /href="command:[^"]*logs\.tar/);
    assert.doesNotMatch(body.replace(/<[^<>]*>/g, ''), /logs\.tar/);
  });

  it('asks for no larger heap beside a server that holds the same znodes in a small one', async () => {
    const { snapshot } = await openPaths(
      [join(import.meta.dirname, '../../../samples/recorded/incident')],
      DEFAULT_SETTINGS,
    );
    const advice = JSON.stringify((await incidents(snapshot, {})).incidents[0]?.cause);
    assert.match(advice, /held the same znodes/);
    assert.doesNotMatch(advice, /Raise -Xmx/);
  });

  it('lists the caveats with the files', async () => {
    const workspace = workspaceOf(new LogFolder(incident));
    const about = { files: { notes: ['A log is missing.'] } };
    assert.match((await editorPage({ about }, workspace, new AbortController())).body, /A log is missing/);
  });
});

it("the status bar has the name and the clock of an application's log", async () => {
  const text = [1, 2, 3, 4, 5]
    .map((second) => `2023-10-24T08:02:0${second}.000+05:30 WARN Order failed\n`)
    .join('');
  const { client, folder } = await openEditor({ ...incident, 'web1/shop.log': text });
  await client.execute(commands.incidents, {});
  const params = { uri: folder.uri('web1/shop.log'), line: 0 };
  const { origin, zone } = await client.connection.sendRequest<CursorAnswer>(requests.cursor, params);
  client.dispose();
  assert.deepEqual([origin, zone?.offset], ['shop on web1', '+05:30']);
});

describe('a hover', () => {
  it('marks a corrected time, and no other', async () => {
    const text = gcLog('2023-10-24T10:01:00.000+0800');
    const line = text.split('\n').findIndex((other) => other.includes('Pause'));
    const hoverWith = async (clockOffsets: object): Promise<string> => {
      const folder = new LogFolder({ 'zk1/gc.log': text });
      const client = await connectClient({ folders: [folder], settings: { clockOffsets } });
      const uri = folder.uri('zk1/gc.log');
      await client.open(uri, text);
      const hover = await client.hover(uri, line, (text.split('\n')[line] ?? '').indexOf('Pause') + 1);
      client.dispose();
      return visibleLines(hover ?? '').join('\n');
    };
    assert.match(await hoverWith({ zk1: -11_000 }), /10:01:11.*corrected by \+11/s);
    assert.match(await hoverWith({}), /^(?!.*corrected).*10:01:00/s);
  });

  it('names the znode that an expiry cost, and otherwise what the session deleted', () => {
    const textAfter = (kind: string): string | undefined =>
      znodeText({
        logs: { life: [{ kind }] },
        deleted: { count: 1, latest: [{ path: '/queue/item-13' }] },
        owned: { count: 2, paths: ['/brokers/ids/1', '/controller'] },
        disruptions: [{ ephemerals: ['/controller', '/brokers/ids/1'] }],
      } as SessionAnswer);
    assert.equal(textAfter('expired'), 'Owned “/controller” and at least 1 more');
    assert.equal(textAfter('closing'), 'Deleted “/queue/item-13”');
  });
});

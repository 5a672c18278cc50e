import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type Content, keepsLinesUpTo, layOut, movedLine } from '../../../client/src/views/allLogs/layout.ts';
import { rawDataOfServer } from '../../../scripts/bench/rawData.mjs';
import {
  lacksRawData,
  type LogFilter,
  type MergedLog,
  requests,
} from '../../../server/src/protocol/index.ts';
import { incident } from '../../support/ensemble.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { runCli } from '../../support/terminal.ts';

const DATA_FILE = 'node8/tcpmon-dataf-1';
const START = Date.parse('2023-10-24T10:32:20Z') / 1000;
const SOCKET = { local: '::ffff:10.255.0.141:41168', peer: '::ffff:10.255.0.143:2888' };

/** Eight seconds of raw data beside the server logs, with retransmissions in the last two. */
function logsWith(clients: number): LogFolder {
  const framesAt = rawDataOfServer(8, clients);
  const frames = [0, 0, 0, 0, 0, 0, 2, 5].flatMap((retransmissions, second) =>
    framesAt(START + second, [{ ...SOCKET, retransmissions }]),
  );
  return new LogFolder({ ...incident, [DATA_FILE]: Buffer.concat(frames) });
}

const folder = logsWith(60);

async function ask(filter: LogFilter, defersRawData: boolean, logs = folder): Promise<MergedLog> {
  const client = await connectClient({ folders: [logs] });
  try {
    return await client.connection.sendRequest(requests.merged, { filter, defersRawData });
  } finally {
    client.dispose();
  }
}

const textsOf = ({ rows, sources }: MergedLog, isRaw: boolean): string[] =>
  rows.filter(({ source }) => (sources[source]?.name === DATA_FILE) === isRaw).map(({ text }) => text);

describe('All Logs with raw tcpmon data', () => {
  const filter: LogFilter = { hidesRoutine: true };

  it('first has all rows of the text logs, and says what it lacks', async () => {
    const first = await ask(filter, true);
    const complete = await ask(filter, false);
    assert.deepEqual(textsOf(first, true), []);
    assert.match(textsOf(complete, true).join(), /RetransTotal \+3/);
    assert.deepEqual(textsOf(first, false), textsOf(complete, false));
    assert.match(layOut(first, filter, []).lines[0]?.text ?? '', /without the raw tcpmon data$/);
    assert.doesNotMatch(layOut(complete, filter, []).lines[0]?.text ?? '', /tcpmon/);
  });

  it('does not leave out data that is quick to read', async () =>
    assert.match(textsOf(await ask(filter, true, logsWith(0)), true).join(), /RetransTotal \+3/));

  it('waits for the data if it opens at one of its lines', async () =>
    assert.equal(
      lacksRawData(await ask({ ...filter, pinned: [{ uri: folder.uri(DATA_FILE), line: 3 }] }, true)),
      false,
    ));

  it('keeps a filter for the data in force while that is not read', async () => {
    const first = await ask({ logs: [folder.uri(DATA_FILE)] }, true);
    assert.deepEqual([first.rows, lacksRawData(first)], [[], true]);
  });

  it('is complete in the terminal', async () =>
    assert.match(
      (await runCli(['merge', '.', '--hide-routine'], { cwd: folder.path })).out,
      /RetransTotal \+3/,
    ));

  it('knows whether later rows would move a line in view', async () => {
    const complete = await ask(filter, false);
    const before = layOut({ ...complete, rows: complete.rows.slice(0, -1) }, filter, []);
    const after = layOut(complete, filter, []);
    assert.equal(keepsLinesUpTo(4, before, after), true);
    assert.equal(keepsLinesUpTo(after.lines.length, before, after), false);
  });

  it('keeps the cursor on the line of a finding when rows come after it', async () => {
    const findings = [{ from: START * 1000, to: START * 1000, title: 'Incident 1' }];
    const contentOf = (merged: MergedLog): Content => ({ merged, layout: layOut(merged, filter, findings) });
    const before = contentOf(await ask(filter, true));
    const after = contentOf(await ask(filter, false));
    const line = before.layout.lines.findIndex(({ finding }) => finding);
    assert.match(after.layout.lines[movedLine(line, before, after)]?.text ?? '', /-- Incident 1 --/);
  });
});

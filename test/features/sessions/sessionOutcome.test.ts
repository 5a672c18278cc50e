import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { ids, sessionLogs } from '../../support/sessionLogs.ts';
import { type TestEditor, openEditor } from '../../support/testEditor.ts';

const editors: TestEditor[] = [];
after(() => editors.forEach(({ client }) => client.dispose()));

const SERVER_9_LOG = 'node9/zookeeper.log';

/** Returns the outcome line from the hover on a session's first mention in the log of server 9. */
async function outcomeOf(id: string, files: Record<string, string>): Promise<string | undefined> {
  const editor = await openEditor(files, { clientCommands: true });
  editors.push(editor);
  await editor.client.execute('logLens.incidents', {});
  const line = (files[SERVER_9_LOG] ?? '').split('\n').findIndex((text) => text.includes(id));
  const rows = (await editor.hover(SERVER_9_LOG, line, id)).split('\n');
  assert.equal(rows.at(-1), 'History · References · Correlate · Copy');
  return rows[4];
}

const fullGc = (end: string, ms: number): string =>
  `[2023-10-24T${end}+0800][info][gc] GC(1) Pause Full (Ergonomics) 100M->20M(300M) ${ms}.000ms\n`;

describe('the outcome of a session in its hover', () => {
  const MOVED = 'Created 10:30:11 · moved to server 9 · expired 10:35:00';
  const STAYED = 'Created 10:30:11 · expired 10:35:00';
  /** The same logs, except that the client does not move to server 9. */
  const staying = {
    ...sessionLogs,
    [SERVER_9_LOG]: sessionLogs[SERVER_9_LOG].replace(/.*Revalidating client.*\n/, ''),
  };

  it('has no cause if the logs show none', async () => {
    assert.equal(await outcomeOf(ids.expired, sessionLogs), MOVED);
  });

  it("names a pause of the session's server that covers the session timeout", async () => {
    const files = { ...staying, 'node8/gc.log': fullGc('10:35:01.000', 5200) };
    assert.equal(await outcomeOf(ids.expired, files), `${STAYED}: server 8 paused for 5.2 s (Full GC)`);
  });

  it('does not blame the server that its client had left', async () => {
    const files = { ...sessionLogs, 'node8/gc.log': fullGc('10:35:01.000', 5200) };
    assert.equal(await outcomeOf(ids.expired, files), MOVED);
  });

  it('does not blame a pause that began after its client fell silent', async () => {
    const files = { ...staying, 'node8/gc.log': fullGc('10:35:09.000', 10_000) };
    assert.equal(await outcomeOf(ids.expired, files), STAYED);
  });

  it('calls an expiry uncertain if the leader was about to step down', async () => {
    const alone = { [SERVER_9_LOG]: sessionLogs[SERVER_9_LOG] };
    assert.equal(await outcomeOf(ids.falselyExpired, alone), 'Created 10:30:12 · possibly expired 10:40:10');
  });

  it('has dates for days other than that of the hovered line', async () => {
    const later = sessionLogs[SERVER_9_LOG].replace(/2023-10-24(?= 10:(?:35|40))/g, '2023-10-25');
    assert.equal(
      await outcomeOf(ids.expired, { [SERVER_9_LOG]: later }),
      'Created 10:30:11 · expired 2023-10-25 10:35:00',
    );
  });
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { ClocksAnswer } from '../../server/src/protocol/clocks.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { SettledParams } from '../../server/src/protocol/methods.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { shiftTimestamps } from '../support/shiftedLog.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures/clocks');

/** A real election among three servers, with the third one's clock 3.2 s ahead. */
const election = (): LogFolder =>
  new LogFolder(
    Object.fromEntries(
      ['node2', 'node9', 'node3'].map((node) => {
        const text = readFileSync(join(FIXTURES, `${node}.log`), 'utf8');
        return [`${node}/zookeeper.log`, shiftTimestamps(text, { aheadMs: node === 'node3' ? 3_200 : 0 })];
      }),
    ),
  );

const zones = { '*': '+08:00' };

/**
 * Waits for a `logLens/settled` notification that reports a wrong clock. Skips earlier ones, which may report
 * that the servers were identified.
 */
function waitForClockNotification({
  connection,
}: Awaited<ReturnType<typeof connectClient>>): Promise<unknown> {
  // The server's own timer does not keep the process alive.
  const alive = setInterval(() => undefined, 1_000);
  return new Promise((resolve) =>
    connection.onNotification(
      'logLens/settled',
      (settled: SettledParams) => settled.clocks && resolve(settled),
    ),
  ).finally(() => clearInterval(alive));
}

describe('logLens.clocks', () => {
  it('corrects a clock after the first correlation, and notifies the client to ask again', async () => {
    const folder = election();
    const client = await connectClient({ folders: [folder], settings: { zones } });
    const notification = waitForClockNotification(client);
    const offsetOfNode3 = async (): Promise<number | undefined> => {
      const params = { uri: folder.uri('node9/zookeeper.log'), line: 5, scope: 'workspace' };
      const { logs } = (await client.execute('logLens.correlate', params)) as Correlation;
      return logs.find(({ node }) => node === 'node3')?.offsetMs;
    };
    assert.equal(await offsetOfNode3(), 0);
    assert.deepEqual(await notification, { uris: [folder.uri('node3/zookeeper.log')], clocks: true });
    assert.ok(Math.abs(((await offsetOfNode3()) ?? 0) - 3_200) < 20);
    client.dispose();
  });

  it('with correction off, measures the skew after a correlation and reports it without subtracting it', async () => {
    const folder = election();
    const client = await connectClient({ folders: [folder], settings: { zones, correctClocks: false } });
    const notified = waitForClockNotification(client);
    const ask = async (): Promise<Correlation> =>
      (await client.execute('logLens.correlate', {
        uri: folder.uri('node9/zookeeper.log'),
        line: 5,
        scope: 'workspace',
      })) as Correlation;
    const first = await ask();
    assert.ok([first.pivot.reason, ...first.logs.map(({ clockNote }) => clockNote)].every((note) => !note));
    assert.deepEqual(await notified, { uris: [folder.uri('node3/zookeeper.log')], clocks: true });
    // Wait for the full measurement, since the first one uses only a sample of the logs.
    await client.execute('logLens.clocks', {});
    const second = await ask();
    const node3Log = second.logs.find(({ node }) => node === 'node3');
    const others = second.logs.filter((log) => log !== node3Log);
    const note = /clock 3\.\d+ s ahead of node9 ± [\d.]+ ms \(not corrected\)/;
    assert.match(node3Log?.clockNote ?? '', note);
    assert.match(node3Log?.explanation ?? '', note);
    assert.equal(node3Log?.offsetMs, 0);
    assert.deepEqual(
      others.map(({ clockNote }) => clockNote),
      [undefined],
    );
    assert.deepEqual(
      second.logs.map(({ nearest }) => nearest).sort(byText),
      first.logs.map(({ nearest }) => nearest).sort(byText),
    );
    client.dispose();
  });

  it('returns skews and configured offsets, and a correlation has no clock warning if the offset is right', async () => {
    const folder = election();
    const client = await connectClient({
      folders: [folder],
      settings: { zones, clockOffsets: { node3: '+3200ms' } },
    });
    const { nodes } = (await client.execute('logLens.clocks', {})) as ClocksAnswer;
    const node3 = nodes.find(({ node }) => node === 'node3');
    assert.equal(node3?.offsetMs, 3_200);
    assert.ok((node3.skew?.from ?? 0) > 3_100 && (node3.skew?.to ?? 0) < 3_300);
    const answer = (await client.execute('logLens.correlate', {
      uri: folder.uri('node3/zookeeper.log'),
      line: 2,
      scope: 'workspace',
    })) as Correlation;
    assert.equal(answer.pivot.reason, undefined);
    client.dispose();
  });
});

const byText = (
  a: { byteOffset: number; text: string } | undefined,
  b: { byteOffset: number; text: string } | undefined,
): number => (a?.text ?? '').localeCompare(b?.text ?? '');

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

/** One log in Shanghai time, as the GC log next to it shows. */
const shanghaiLogs = (): LogFolder =>
  new LogFolder({
    'node8/zookeeper.log': zookeeperLine('10:32:31,687', 'GOODBYE', 'WARN'),
    'node8/gc.log': gcLog('2023-10-24T10:00:00.000+0800'),
  });

const PASTED =
  zookeeperLine('10:32:21,662', 'before') + zookeeperLine('10:32:31,666', 'Read timed out', 'WARN');

async function correlatePasted(text: string, line: number): Promise<string[]> {
  const client = await connectClient({ folders: [shanghaiLogs()] });
  try {
    const argument = { uri: 'untitled:Untitled-1', line, text };
    const { pivot: pivotText, logs } = (await client.execute('logLens.correlate', argument)) as Correlation;
    return [pivotText.text, ...logs.map(({ explanation }) => explanation)];
  } finally {
    client.dispose();
  }
}

describe('a correlation from a text that is sent with the request instead of being opened', () => {
  it('works on log lines', async () => {
    const [pivotText, nearest] = await correlatePasted(PASTED, 1);
    assert.equal(pivotText, 'Read timed out');
    assert.match(nearest ?? '', /^21 ms after/);
  });

  it('uses the current text', async () => {
    const client = await connectClient({ folders: [shanghaiLogs()] });
    const ask = async (text: string): Promise<string> => {
      const argument = { uri: 'untitled:Untitled-1', line: 0, text };
      return ((await client.execute('logLens.correlate', argument)) as Correlation).pivot.text;
    };
    assert.equal(await ask(PASTED), 'before');
    assert.equal(await ask(zookeeperLine('10:32:31,666', 'pasted over it')), 'pasted over it');
    client.dispose();
  });

  it('uses the time on the line if the text is not a log, in the time zone of all logs', async () => {
    const notes = 'The follower left:\n\n* 2023-10-24 10:32:31,666 it said goodbye\n  and came back\n';
    const [pivotText, nearest] = await correlatePasted(notes, 3);
    assert.equal(pivotText, '2023-10-24 10:32:31,666');
    assert.match(nearest ?? '', /^21 ms after/);
  });

  it('explains the failure if the text has no time', () =>
    assert.rejects(correlatePasted('Dear diary\n', 0), /^[^]*not in a supported log format/));
});

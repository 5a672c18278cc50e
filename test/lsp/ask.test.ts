import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { AskAnswer } from '../../server/src/protocol/assistants.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

describe('logLens/ask', () => {
  it('answers assistants only from the logs in the workspace', async () => {
    const client = await connectClient({
      folders: [new LogFolder(incident)],
      settings: { zones: { '*': '+08:00' } },
    });
    const ask = (tool: string, input: object): Promise<AskAnswer> =>
      client.connection.sendRequest('logLens/ask', { tool, input });
    const { text } = await ask('search', { text: 'GOODBYE' });
    assert.match(
      text,
      /node9[\\/]zookeeper\.log: 1 line\n {2}11 {2}2023-10-24 10:32:31\.666 \+08:00 {2}WARN {2}│ \*/,
    );
    const outside = new LogFolder({ 'outside.log': incident['node9/zookeeper.log'] });
    const refused = await ask('records', { file: outside.at('outside.log') });
    assert.equal(refused.isError, true);
    assert.match(refused.text, /Other files cannot be read/);
    client.dispose();
  });
});

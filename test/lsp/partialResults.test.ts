import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import { type Correlation, type LogHits, LOGS_PER_PARTIAL_RESULT } from '../../server/src/protocol/index.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';

const TEXT = zookeeperLine('10:32:31,100', 'LOOKING');
const SERVERS = 5;

/** Each server drops out once. Hundreds of dropouts, or of equal files, would take long to analyse. */
const textOf = (at: number): string => (at < SERVERS ? TEXT : zookeeperLine('10:32:31,100', `Message ${at}`));

describe('a correlation among hundreds of logs', () => {
  const names = Array.from(
    { length: LOGS_PER_PARTIAL_RESULT + 3 },
    (_, at) => `zk-${at % SERVERS}/zookeeper.log.${at}`,
  );
  const folder = new LogFolder(Object.fromEntries(names.map((name, at) => [name, textOf(at)])));
  const params = { uri: folder.uri('zk-0/zookeeper.log.0'), line: 0, provisional: false };
  let client: Client;
  before(async () => (client = await connectClient({ folders: [folder] })));
  after(() => client.dispose());

  const ask = async (extraParams: object): Promise<{ answer: Correlation; parts: LogHits[][] }> => {
    const parts: LogHits[][] = [];
    client.connection.onNotification(
      '$/progress',
      ({ token, value }: { token: string; value: LogHits[] }) => {
        if (token === 'logs') parts.push(value);
      },
    );
    const answer = (await client.execute('logLens.correlate', { ...params, ...extraParams })) as Correlation;
    return { answer, parts };
  };

  it('names the servers in its first answer if provisional results are turned off', async () => {
    const { answer } = await ask({});
    assert.equal(answer.membersPending, undefined);
    assert.ok(answer.logs.every(({ member }) => member !== undefined));
  });

  it('is sent in parts if the client asks for that, and they add up to the whole answer', async () => {
    const whole = await ask({});
    const { answer, parts } = await ask({ partialResultToken: 'logs' });
    assert.deepEqual(whole.parts, []);
    assert.deepEqual(
      [...parts, answer.logs].map(({ length }) => length),
      [LOGS_PER_PARTIAL_RESULT, 2, 0],
    );
    assert.deepEqual({ ...answer, logs: parts.flat() }, whole.answer);
  });

  it('is sent whole if it covers few logs', async () => {
    await client.open(folder.uri('zk-1/zookeeper.log.1'), TEXT);
    const { answer, parts } = await ask({ partialResultToken: 'logs', scope: 'open' });
    assert.deepEqual([parts.length, answer.logs.length], [0, 1]);
  });
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, describe, it } from 'node:test';
import { editors, editor, plainSearch, goodbye, LEARNER_END } from '../features/hover/socketsHelpers.ts';
import { dataPath } from './dataFolder.ts';

after(() => editors.forEach(({ client }) => client.dispose()));

describe('the socket addresses of a real incident', () => {
  const CORPUS = dataPath('corpus/tcpmon');
  const lost = (time: string, end: string, line: number): string =>
    `${time} [myid:] - ERROR [LearnerHandler-/${end}:LearnerHandler@${line}] - Unexpected exception causing shutdown while sock still open\n` +
    'java.net.SocketTimeoutException: Read timed out\n' +
    '        at java.net.SocketInputStream.socketRead0(Native Method) ~[?:1.8.0_131]\n';
  const timeoutsOn43 = [
    ['2023-10-24T07:01:13,084', '10.255.0.141:33556'],
    ['2023-10-24T10:32:31,666', '10.255.0.141:41168'],
    ['2023-10-24T10:32:42,971', '10.255.0.141:56950'],
    ['2023-10-24T10:36:22,892', '10.255.0.141:57366'],
    ['2023-10-24T10:39:17,733', '10.255.0.141:41480'],
  ] as const;
  const timeoutsOn41 = [
    ['2023-10-20T13:38:53,486', '10.255.0.143:41668'],
    ['2023-10-20T13:39:28,618', '10.255.0.143:32828'],
  ] as const;
  const files = (): Record<string, string> => ({
    '19-43/zookeeper.log':
      timeoutsOn43.map(([time, end]) => lost(time, end, 615)).join('') +
      goodbye('2023-10-26T17:51:46,625', '10.255.0.141:37630') +
      goodbye('2023-10-26T17:55:44,304', LEARNER_END),
    '19-41/zookeeper.log': timeoutsOn41.map(([time, end]) => lost(time, end, 629)).join(''),
    '19-43/tcpmon.txt': readFileSync(join(CORPUS, 'exports/dogfood-idc-elf-19-43.txt'), 'utf8'),
    '19-41/tcpmon.txt': readFileSync(join(CORPUS, 'exports/dogfood-idc-elf-19-41.txt'), 'utf8'),
  });

  it('are found in both the ZooKeeper logs and the tcpmon exports', async (context) => {
    const all = files();
    const { references } = await editor(all);
    const lines = Object.entries(all)
      .filter(([name]) => name.endsWith('.log'))
      .flatMap(([name, text]) => text.split('\n').map((line, index) => ({ name, line, index })));
    let measured = 0;
    for (const { name, line, index } of lines) {
      const [, end, host = '', port] = /LearnerHandler-\/((.*?):(\d+)):/.exec(line) ?? [];
      if (end === undefined) continue;
      const found = await references(name, index, end);
      const mentions = plainSearch(all, host, Number(port));
      const isSample = (location: string): boolean => location.includes('tcpmon');
      // Of the samples, only the first and those with a change are listed.
      assert.deepEqual(
        found,
        mentions.filter((location) => !isSample(location) || found.includes(location)),
        end,
      );
      assert.equal(found.some(isSample), mentions.some(isSample), end);
      assert.ok(found.includes(`${name}:${index}`), end);
      const series = found.filter(isSample).length;
      context.diagnostic(`${end}: ${found.length - series} lines of ZooKeeper, ${series} of tcpmon`);
      if (series > 0) measured++;
    }
    assert.ok(measured >= 2, `${measured} of them are in tcpmon's exports`);
  });

  it('show the retransmissions before the leader dropped its learner', async () => {
    const { hover, definition } = await editor(files());
    const text = await hover('19-43/zookeeper.log', 3, '10.255.0.141');
    assert.match(text, /^Retransmitted \| at 10:31:50, then after 3 s, 2 s, 7 s, 19 s$/m);
    assert.match(text, /tcp\.port == 2888 && tcp\.port == 41168 && ip\.addr == 10\.255\.0\.143/);
    const [first] = await definition('19-43/zookeeper.log', 3, '10.255.0.141');
    assert.match(first ?? '', /tcpmon\.txt:\d+$/);
  });
});

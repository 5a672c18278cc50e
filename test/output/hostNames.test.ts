import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { withHosts } from '../../server/src/output/hostNames.ts';
import { asText } from '../../server/src/output/text.ts';
import { serverHostsOf } from '../../server/src/workspace/nodes/serverHosts.ts';
import { snapshotIn } from '../features/allLogs/support.ts';
import { follows, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';

const HOSTS = [
  { myid: 4, host: 'store-b2' },
  { myid: 5, host: 'store-c1' },
];

describe('a server is named with its host', () => {
  for (const [text, expected = text] of [
    ['Server 4 froze. Check server 4.', 'Server 4 (store-b2) froze. Check server 4.'],
    ['Server 4 (leader) lost server 5.', 'Server 4 (store-b2, leader) lost server 5 (store-c1).'],
    ['Servers 4 and 5 were cut off.', 'Servers 4 (store-b2) and 5 (store-c1) were cut off.'],
    ['Servers 4, 5 and 6 saw server 4.', 'Servers 4, 5 and 6 saw server 4 (store-b2).'],
    ["Server 4's disk is slow. Stop server 4.", "Server 4's disk is slow. Stop server 4 (store-b2)."],
    ['Server 45 logged “server 4 is gone”.'],
    ['The server 4.5.6.7 is an observer 4.'],
    ['server 4 · store-b2 · follower'],
  ] as [string, string?][])
    it(text, () => {
      const entry = { prefix: '', title: '', headline: text, fields: [] };
      assert.equal(asText(withHosts([{ entry }], HOSTS)).trim(), expected);
    });

  it('but not as one of a pair below the headline', () => {
    const text = 'Servers 4 and 5 lost the leader.';
    assert.equal(asText(withHosts([{ text }], HOSTS)), `${text}\n`);
  });

  it('in the first headline, even after a remark, and never in log text', () => {
    const entry = { prefix: '', title: '', headline: 'Server 4 froze.', fields: [] };
    const blocks = [{ code: 'server 5 failed' }, { text: 'The clock of server 4 is fast.' }, { entry }];
    assert.equal(
      asText(withHosts(blocks, HOSTS)),
      '  server 5 failed\nThe clock of server 4 (store-b2) is fast.\n  Server 4 (store-b2) froze.\n',
    );
  });
});

describe('the host of server 4', () => {
  for (const [folder, stated, expected] of [
    ['store-b2', '', 'store-b2'],
    ['zk-3', '', 'zk-3'],
    ['zk-4', '', undefined],
    ['zookeeper04', '', undefined],
    ['leader', '', undefined],
    ['yesterday', '', undefined],
    ['zk-4', 'atlas.example.org', 'atlas'],
    ['zk-4', '3f9a1c0b7d2e', undefined],
  ] as const)
    it(`is ${expected} in the folder ${folder}, with the name "${stated}" in its log`, async () => {
      const name = stated
        ? [`10:00:00.500 INFO ZooKeeperServer: Server environment:host.name=${stated}`]
        : [];
      const log = serverLog(4, starts('10:00:00'), ...name, follows('10:00:02'));
      const other = serverLog(1, starts('10:00:00'), follows('10:00:02'));
      const snapshot = await snapshotIn(
        new LogFolder({ [`${folder}/zookeeper.log`]: log, 'zk-1/zookeeper.log': other }),
      );
      await snapshot.ensemble();
      assert.equal(serverHostsOf(snapshot).find(({ myid }) => myid === 4)?.host, expected);
    });
});

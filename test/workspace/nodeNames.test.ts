import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Dialect } from '../../server/src/log/format.ts';
import { nodeNames, rotationStem } from '../../server/src/workspace/nodes/nodeNames.ts';

/**
 * Checks the server name that each log path gets. A file with `gc` or `tcpmon` in its name is given UTC
 * timestamps, and any other file local ones.
 */
function checkNames(expected: Record<string, string | undefined>): void {
  const logs = Object.keys(expected).map((path) => ({
    path,
    dialect: { timeBase: /gc|tcpmon/.test(path.slice(path.lastIndexOf('/'))) ? 'utc' : 'local' } as Dialect,
  }));
  const names = nodeNames(logs);
  assert.deepEqual(Object.fromEntries(logs.map(({ path }) => [path, names.get(path)])), expected);
}

describe('server names', () => {
  it('come from the nearest folder whose name is not generic', () => {
    checkNames({
      '/c/node2/log/zookeeper.log': 'node2',
      '/c/node2/gc.log': 'node2',
      '/c/node8/zookeeper.log': 'node8',
      '/c/node8/gc/gc.log.0.current': 'node8',
      '/c/node8/conf/data/version-2/zookeeper.log': 'node8',
    });
  });

  it('come from the host above a tree such as var/log/zookeeper', () => {
    checkNames({
      '/c/zk-bj-08/var/log/zookeeper/zookeeper.log': 'zk-bj-08',
      '/c/zk-bj-09/var/log/zookeeper/zookeeper.log': 'zk-bj-09',
      '/c/zk-bj-09/var/log/gc/gc.log': 'zk-bj-09',
    });
  });

  it("are the host's for data in any folder of its var/lib", () => {
    const logs = ['log/zookeeper/zookeeper.log', 'lib/store/metad/zookeeper/version-2/log.1'].map(
      (file, at) => ({
        path: `/c/hci-8/var/${file}`,
        dialect: { timeBase: 'utc', ...(at === 0 && { catalogue: {} }) } as Dialect,
      }),
    );
    assert.deepEqual([...nodeNames(logs).values()], ['hci-8', 'hci-8']);
  });

  it('are not invented for logs of several servers in one folder', () => {
    checkNames({
      '/c/flat/node2-zookeeper.log': undefined,
      '/c/flat/node3-zookeeper.log': undefined,
      '/c/flat/node2-gc.log': undefined,
      '/c/node9/zookeeper.log': 'node9',
    });
  });

  it("come from the folder if it holds only one server's logs, including rotated ones", () => {
    checkNames({
      '/c/incident-4711/zookeeper.log': 'incident-4711',
      '/c/incident-4711/zookeeper.log.1': 'incident-4711',
      '/c/incident-4711/zookeeper.log.2023-10-12': 'incident-4711',
      '/c/incident-4711/zookeeper_audit.log': 'incident-4711',
      '/c/incident-4711/gc.log': 'incident-4711',
    });
  });

  it("come from file name suffixes if a folder holds several servers' logs", () => {
    checkNames({
      '/c/flat/zookeeper.log.hostA': 'hostA',
      '/c/flat/gc.log.hostA': 'hostA',
      '/c/flat/zookeeper.log.hostB': 'hostB',
      '/c/flat/gc.log.hostB': 'hostB',
      '/c/one/zookeeper.log.old': 'one',
      '/c/one/gc.log.old': 'one',
      '/c/one/zookeeper.log.bak': 'one',
      '/c/one/gc.log.bak': 'one',
    });
  });

  it('are absent if all folders up to the root are generic, or if the log has no path', () => {
    checkNames({ '/var/log/zookeeper/zookeeper.log': undefined });
    assert.equal(nodeNames([{ path: undefined, dialect: { timeBase: 'local' } as Dialect }]).size, 0);
  });
});

describe('the stem of a log name, without its rotation number or date', () => {
  const stems: Record<string, string> = {
    'zookeeper.log': 'zookeeper.log',
    'zookeeper.log.3': 'zookeeper.log',
    'zookeeper.log.2023-10-12': 'zookeeper.log',
    'zookeeper.2023-10-12.log': 'zookeeper.log',
    'zookeeper-2023-10-12-13.log': 'zookeeper.log',
    'gc.log.0.current': 'gc.log',
    'gc.log.start04': 'gc.log',
    'zookeeper.out.1': 'zookeeper.out',
    'node2-zookeeper.log.1': 'node2-zookeeper.log',
  };
  for (const [name, stem] of Object.entries(stems)) {
    it(`${name} has the stem ${stem}`, () => assert.equal(rotationStem(name), stem));
  }
});

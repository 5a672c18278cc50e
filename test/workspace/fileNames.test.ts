import assert from 'node:assert/strict';
import { posix, win32 } from 'node:path';
import { it } from 'node:test';
import { isSamePath } from '../../server/src/workspace/fileNames.ts';

it('compares paths case-insensitively on Windows only', () => {
  for (const enteredPath of ['C:\\logs\\zk-1\\zookeeper.log', 'c:/Logs/zk-1/zookeeper.log'])
    assert.ok(isSamePath('c:\\logs', 'zk-1\\zookeeper.log', enteredPath, win32));
  assert.ok(!isSamePath('c:\\logs', 'zk-1\\zookeeper.log', 'D:\\logs\\zk-1\\zookeeper.log', win32));
  assert.ok(!isSamePath('/logs', 'zk-1/zookeeper.log', '/Logs/zk-1/zookeeper.log', posix));
});

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { hoverProvider } from '../support/hover.ts';
import { inChinese } from '../support/inChinese.ts';
import { logLiteral } from '../support/logFolder.ts';
import { visibleLines } from '../support/markdown.ts';
import { runCli } from '../support/terminal.ts';

const ROOT = join(import.meta.dirname, '..', '..');
const SAMPLE = join(ROOT, 'samples', 'generated');
const INCIDENTS = join(ROOT, 'test', 'fixtures', 'incidents');

/** Returns what a command prints in Chinese, and asserts that no translation is missing. */
async function runInChinese(...args: readonly string[]): Promise<string> {
  const { answer, missing } = await inChinese(() => runCli(args, { cwd: SAMPLE }));
  assert.deepEqual(missing, []);
  return answer.out;
}

/** Checks the rendered text of a hover in Chinese. `<|>` in `text` marks the hovered position. */
async function checkHover(text: string, expected: string): Promise<void> {
  const { files, cursor } = logLiteral(text);
  const { answer, missing } = await inChinese(async () => {
    const at = await hoverProvider(files, cursor!.name);
    return at(cursor!.line, cursor!.character);
  });
  assert.deepEqual(missing, []);
  assert.equal(`\n${visibleLines(answer ?? '').join('\n')}`, expected);
}

const line = (message: string): string => `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - ${message}
// gc: node9/gc.log
[2023-10-24T10:00:00.000+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
`;

describe('a hover in Chinese', () => {
  it('explains a session id', () =>
    checkHover(
      line('Expiring session <|>0x2001776d0d90000, timeout of 4000ms exceeded'),
      `
会话 0x2001776d0d90000 = 0x02 001776d0d9 0000
myid | 0x02 | 2
时间戳 | 0x001776d0d9 | 服务器进入当前角色时，主机已运行 4 d 13:21:02.681（不是日期）
计数器 | 0x0000 | 0`,
    ));

  it('explains a zxid', () =>
    checkHover(
      line('Snapshotting: <|>0x11100000003 to /var/lib/zookeeper'),
      `
zxid 0x11100000003 · epoch 273，计数器 3
epoch | 273 (0x111)
计数器 | 3 (0x3)`,
    ));

  it('explains a time', () =>
    checkHover(
      line('Read timed out').replace('2023-10-24 10:32:31,666', '2023-10-24 <|>10:32:31,666'),
      `
2023-10-24 10:32:31.666 +08:00 · 星期二
UTC | 02:32:31.666 UTC
时区 | +08:00，取自同目录的 JVM GC 日志 gc.log
关联此行前后的日志`,
    ));
});

describe('the sample incident in Chinese', () => {
  it('says what happened and why', async () => {
    const text = await runInChinese('incidents', '.');
    assert.deepEqual(text.match(/^[\d#].*$/gm), [
      '2 次故障 · 5 台服务器 · 2023-10-25 · 时间按 +08:00',
      '#1  14:17:38  服务器 8（zk-8-node-141）停顿了 12.9 s（Full GC）。',
      '#2  14:42:07  服务器 8 因丢包与服务器 9 的连接断开。',
    ]);
    assert.match(
      text,
      /^ {4}影响 {6}ZooKeeper 未失去 quorum。服务器 8 恢复运行后 0\.2 s 重新加入。其间有 1 个客户端会话过期。$/m,
    );
  });

  it('correlates all logs around a line', async () => {
    const text = await runInChinese('correlate', '.', '--at', 'zk-8-node-141/zookeeper.log:373');
    assert.equal(
      text.replace(/(?<=处理建议 {2}).*网络.*(?:\n {10}.*)*/, '…'),
      `2023-10-25 14:42:17.247 +08:00 前后，8 · 10.20.0.141 · looking · zk-8-node-141/zookeeper.log:373（向前 10 s：tickTime 2000 × syncLimit 5；因 …:42652 → …:2888 上的 TCP 重传扩大到 10.2 s）
  时区 +08:00（取自同目录的 JVM GC 日志 gc.log.0.current）
  Exception when following the leader · java.net.SocketTimeoutException: Read timed out

发生了什么
  服务器 8（zk-8-node-141）因丢包与服务器 9（zk-9-node-143）的连接断开。
  影响  ZooKeeper 未失去 quorum。~13 s 后，服务器 8 重新加入。
  leader 为服务器 9。

流量
  服务器 9 → 服务器 8：丢失，5 次 TCP 重传后仍未收到  (zk-9-node-143/tcpmon-export.txt:7404)
  服务器 8 → 服务器 9：丢失，5 次 TCP 重传后仍未收到  (zk-8-node-141/metrics.txt:3156)

按时间顺序
  +3.029 s  服务器 8  FOLLOWING  (服务器 8 重新加入 · zk-8-node-141/zookeeper.log:429)
  … 另有 1 行 (--all 可列出全部)

此刻
  服务器 9  zk-9-node-143 · leader    +0.016 s  Unexpected exception causing shutdown while sock still open · java.net.SocketTimeoutException: Read timed out  (关于服务器 8 · zk-9-node-143/zookeeper.log:559)
  服务器 2  zk-2-node-96 · follower             其余未见异常  (zk-2-node-96/zookeeper.log:322)
  服务器 3  zk-3-node-97 · follower             其余未见异常  (zk-3-node-97/zookeeper.log:310)
  服务器 7  zk-7-node-109 · follower            其余未见异常  (zk-7-node-109/zookeeper.log:301)
  … 7 个其他日志 (--all 可列出全部)

处理建议  …
`,
    );
  });

  it('explains the Java hash and the timestamp in the details of a session', async () => {
    const text = await runInChinese('session', '0x2001776d0d90000');
    assert.match(text, /Java hash +0xd2d91776$/m);
    assert.match(text, /不是日期.*早于 2014-12-25/);
  });

  it('has translations for all other commands', async () => {
    await runInChinese('correlate', '.', '--all', '--at', 'zk-8-node-141/zookeeper.log:179');
    await runInChinese('correlate', '.', '--format', 'markdown', '--at', '2023-10-25T14:17:45+08:00');
    await runInChinese('nodes', '.');
    await runInChinese('clocks', '.');
    await runInChinese('session', '0x80000af480856bb', '.');
    await runInChinese('sessions', '.');
  });
});

describe('the incident fixtures are fully translated into Chinese', () => {
  for (const name of readdirSync(INCIDENTS))
    it(name, async () => {
      const text = await runInChinese('incidents', join(INCIDENTS, name));
      assert.match(text, /^\d+ 次故障/);
    });
});

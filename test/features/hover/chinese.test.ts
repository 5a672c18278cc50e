import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { checkHover } from '../../support/hover.ts';
import { inChinese } from '../../support/inChinese.ts';

/** Compares a Chinese hover with the expected lines, and asserts that no translation is missing. */
async function checkChinese(text: string, expected: string): Promise<void> {
  const { missing } = await inChinese(() => checkHover(text, expected, ZONE));
  assert.deepEqual(missing, []);
}

const ZONE = { zones: [{ pattern: '*', value: '+08:00' }] };

describe('a hover in Chinese', () => {
  it('explains a lost learner', () =>
    checkChinese(
      `
// zookeeper: zk-9/zookeeper.log
2023-10-24T10:32:31,666 [myid:] - ERROR [LearnerHandler-/10.255.0.141:41168:LearnerHandler@615] - Unexpected <|>exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out
`,
      `失去 learner：10.255.0.141:41168
含义 | leader 失去了这个 learner，其地址在线程名里。“Read timed out”表示在 tickTime × syncLimit（同步期间为 initLimit）内没有收到它的任何数据。
异常 | 在允许的时间内没有收到任何数据：leader 与 learner 之间为 tickTime × syncLimit，同步完成之前为 tickTime × initLimit。
版本 | 3.3 至 3.6.4
级别 | ERROR`,
    ));

  it('explains a GC pause', () =>
    checkChinese(
      `
// gc: zk-9/gc.log
2023-10-24T17:51:04.420+0800: 85165.827: [Full <|>GC (Ergonomics) [PSYoungGen: 232448K->147728K(412160K)] [ParOldGen: 1228786K->1228665K(1228800K)] 1461234K->1376394K(1640960K), [Metaspace: 16501K->16501K(1064960K)], 1.1882767 secs] [Times: user=3.84 sys=0.30, real=1.19 secs]
`,
      `Full GC (Ergonomics)：停顿 1.188 s（stop-the-world）
开始 | 2023-10-24 17:51:04.420 +08:00
结束 | 2023-10-24 17:51:05.608 +08:00
原因 | 老年代接近占满，Parallel GC 因此执行 Full GC。
堆 | 1427 MB → 1344 MB，共 1603 MB，释放 83 MB
老年代 | 1200 MB → 1200 MB，共 1200 MB
CPU | 使用 4.14 s（用户 3.84，系统 0.30），经过 1.19 s`,
    ));

  it('explains a tcpmon value', () =>
    checkChinese(
      `
// tcpmon: zk-9/metrics.txt
tcp,LocalAddr=[::ffff:10.255.0.141]:42652,PeerAddr=[::ffff:10.255.0.143]:2888,Hostname=h,Process=cmd:java;pid:5283;fd:167 Retrans<|>Total=3 1698137509
`,
      `RetransTotal：3 个报文段
含义 | 连接建立以来的重传数
类型 | 计数器，自连接建立起累计`,
    ));
});

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { parseLine } from '../../server/src/formats/tcpmonLog/line.ts';
import { checkHover } from '../support/hover.ts';

/** Every object has a `constructor` property, which a lookup table must not return. */
describe('the word "constructor" in a log', () => {
  it('is an unknown tcpmon field', () =>
    checkHover(
      `
// tcpmon: n/tcpmon.log
2023-10-17T14:50:48+08:00 INF cmd/export2.go:69 > File exported with target time point in it file=tcpmon-dataf-198
2023-10-17T14:50:49+08:00 INF cmd/export2.go:69 > File ignored since there is no target time point in it con<|>structor=tcpmon
`,
      'constructor\nValue | tcpmon',
    ));

  it('is an unknown audit operation', () =>
    checkHover(
      `
// zookeeper: n/zookeeper_audit.log
2023-10-24 10:32:31,666 INFO audit.Slf4jAuditLogger: user=a\top<|>eration=constructor\tznode=/a\tresult=success
`,
      'Audit: constructor\nMeaning | A client, or the server itself, requested this operation.…',
    ));

  it('is an unknown GC cause', () =>
    checkHover(
      `
// gc: n/gc.log
2023-10-24T17:51:04.420+0800: 85165.827: [Full <|>GC (constructor) 1461234K->1376394K(1640960K), 1.1882767 secs]
`,
      `Full GC (constructor): 1.188 s stop-the-world pause
Started | 2023-10-24 17:51:04.420 +08:00
Ended | 2023-10-24 17:51:05.608 +08:00
Heap | 1427 MB → 1344 MB of 1603 MB, 83 MB freed`,
    ));

  it('is not a level of a JSON event', () => {
    const line = (level: string): string =>
      `{"level":"${level}","time":"2023-10-17T14:50:48+08:00","message":"File exported"}`;
    assert.deepEqual(
      ['info', '__proto__', 'constructor'].map((level) => parseLine(line(level)).level),
      ['INFO', undefined, undefined],
    );
  });
});

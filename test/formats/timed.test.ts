import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect, detectAny } from '../../server/src/formats/detect.ts';

/** Logs of other programs: the text, and the time, level and message expected for each record. */
const LOGS: Readonly<Record<string, readonly [text: string, read: string]>> = {
  'logback, with a stack trace': [
    `2023-10-25 14:17:47,301 ERROR [worker-1] c.e.Orders - order 2 failed
java.lang.IllegalStateException: no lock
	at c.e.Orders.lock(Orders.java:7)
2023-10-25 14:18:10,100  INFO [worker-1] c.e.Orders - order 3 accepted`,
    `2023-10-25T14:17:47.301 ERROR [worker-1] c.e.Orders - order 2 failed
2023-10-25T14:18:10.100 INFO [worker-1] c.e.Orders - order 3 accepted`,
  ],
  'java.util.logging, on two lines': [
    `Oct 25, 2023 2:17:47 PM org.apache.catalina.core.StandardWrapperValve invoke
SEVERE: Servlet.service() threw exception
java.lang.IllegalStateException: no lock
Oct 25, 2023 2:18:10 PM org.apache.catalina.startup.Catalina start
INFO: Server startup in 812 ms`,
    `2023-10-25T14:17:47.000 ERROR Servlet.service() threw exception
2023-10-25T14:18:10.000 INFO Server startup in 812 ms`,
  ],
  'more Caused by lines than records': [
    ['46', '47']
      .map(
        (second) =>
          `2023-10-25 14:17:${second},100 ERROR no lock\njava.io.IOException\nCaused by: a\nCaused by: b`,
      )
      .join('\n'),
    '2023-10-25T14:17:46.100 ERROR no lock\n2023-10-25T14:17:47.100 ERROR no lock',
  ],
  'levels in angle brackets': [
    '2023.10.25 14:17:46.123456 [ 12 ] {} <Error> Keeper: expired\n2023.10.25 14:17:47.123456 [ 12 ] {} <Debug> Keeper: again',
    '2023-10-25T14:17:46.123 ERROR [ 12 ] {} <Error> Keeper: expired\n2023-10-25T14:17:47.123 DEBUG [ 12 ] {} <Debug> Keeper: again',
  ],
  'an offset in hours': [
    '2023-10-25 14:17:46+08 WARN a\n2023-10-25 14:17:47+08 INFO b',
    '2023-10-25T06:17:46.000 WARN a\n2023-10-25T06:17:47.000 INFO b',
  ],
  'journalctl -o export': [
    ['6', '7']
      .map(
        (second) =>
          `__CURSOR=s=1\n__REALTIME_TIMESTAMP=169824346${second}100999\nPRIORITY=3\nMESSAGE=link down\n`,
      )
      .join('\n'),
    '2023-10-25T14:17:46.100 ERROR link down\n2023-10-25T14:17:47.100 ERROR link down',
  ],
  'JSON with epoch timestamps': [
    `{"a":"${'x'.repeat(900)}","__REALTIME_TIMESTAMP":"1698243466100999","PRIORITY":"4","MESSAGE":"a"}\n{"level":50,"time":1698243467100,"msg":"b"}`,
    '2023-10-25T14:17:46.100 WARN a\n2023-10-25T14:17:47.100 ERROR b',
  ],
  'JSON with a short name for its time': [
    '{"t":1698243466100,"msg":"a"}\n{"t":1698243467100,"msg":"b"}',
    '2023-10-25T14:17:46.100 - a\n2023-10-25T14:17:47.100 - b',
  ],
  'ping -D': [
    '[1698243466.1] 64 bytes\n[1698243467.123456] no answer',
    '2023-10-25T14:17:46.100 - 64 bytes\n2023-10-25T14:17:47.123 - no answer',
  ],
  'blocks below their dates': [
    Array.from(
      { length: 10 },
      (_, at) => `10/25/2023 02:17:4${at} PM disks\nDevice await\nsda 1\nsdb 2`,
    ).join('\n'),
    Array.from({ length: 10 }, (_, at) => `2023-10-25T14:17:4${at}.000 - disks`).join('\n'),
  ],
  syslog: [
    `Oct  5 14:17:46 host8 kernel: eth0: link is down
Oct  5 14:17:49 host8 kernel: eth0: link is up`,
    `1999-10-05T14:17:46.000 - host8 kernel: eth0: link is down
1999-10-05T14:17:49.000 - host8 kernel: eth0: link is up`,
  ],
  'dmesg -T': [
    `[Wed Oct 25 14:17:46 2023] eth0: link is down
[Wed Oct 25 14:17:49 2023] eth0: link is up`,
    `2023-10-25T14:17:46.000 - eth0: link is down
2023-10-25T14:17:49.000 - eth0: link is up`,
  ],
  'a web server’s requests': [
    `10.0.0.7 - - [25/Oct/2023:14:17:46 +0800] "GET /a HTTP/1.1" 200 512
10.0.0.17 - ann [25/Oct/2023:14:17:49 +0800] "GET /b HTTP/1.1" 503 9`,
    `2023-10-25T06:17:46.000 - 10.0.0.7 - - GET /a HTTP/1.1" 200 512
2023-10-25T06:17:49.000 - 10.0.0.17 - ann GET /b HTTP/1.1" 503 9`,
  ],
  klog: [
    `I1025 14:17:46.123456    1 main.go:7] started
E1025 14:17:47.000001    1 main.go:9] stopped`,
    `1999-10-25T14:17:46.123 INFO 1 main.go:7] started
1999-10-25T14:17:47.000 ERROR 1 main.go:9] stopped`,
  ],
  JSON: [
    `{"level":"warn","ts":"2023-10-25T14:17:46.100+08:00","msg":"slow answer"}
{"level":"info","ts":"2023-10-25T14:17:47.100+08:00","msg":"order 3 accepted"}`,
    `2023-10-25T06:17:46.100 WARN slow answer
2023-10-25T06:17:47.100 INFO order 3 accepted`,
  ],
  'JSON whose level follows a long message': [
    ['46', '47']
      .map(
        (second) =>
          `{"@timestamp":"2023-10-25T14:17:${second}.100Z","message":"${'no ticket '.repeat(13)}found","level":"WARN"}`,
      )
      .join('\n'),
    ['46', '47']
      .map((second) => `2023-10-25T14:17:${second}.100 WARN ${'no ticket '.repeat(13)}found`)
      .join('\n'),
  ],
  'JSON without a message, whose date comes late in the line': [
    `{"a":"${'x'.repeat(265)}","at":"2023-10-25T14:17:46.100Z"}
{"a":"${'x'.repeat(266)}","at":"2023-10-25T14:17:47.100+08:00"}`,
    `2023-10-25T14:17:46.100 - {"a":"${'x'.repeat(265)}","at":"2023-10-25T14:17:46.100Z"}
2023-10-25T06:17:47.100 - {"a":"${'x'.repeat(266)}","at":"2023-10-25T14:17:47.100+08:00"}`,
  ],
  'a log that was written within one second': [
    ['a', 'b', 'c', 'd', 'e'].map((name) => `2023-10-25 14:17:46 status installed lib${name}`).join('\n'),
    ['a', 'b', 'c', 'd', 'e']
      .map((name) => `2023-10-25T14:17:46.000 - status installed lib${name}`)
      .join('\n'),
  ],
};

const NOT_LOGS: Readonly<Record<string, string>> = {
  'notes that name a time':
    'What happened\n\nAt 2023-10-25 14:17:46 the leader paused.\nNobody knows why.\nAsk Ops.',
  'a configuration with a heading': '#Wed Oct 25 14:17:46 CST 2023\nclientPort=2181\nserver.1=a:2888:3888',
  'a table with one time and a column of text': '2023-10-25 14:17:46 | disk is full\n'.repeat(9),
  'a listing of files of one second': '-rw-r--r-- 1 ops ops 9 2023-10-25 14:17:46 notes.txt\n'.repeat(9),
  'rows that all begin with the time of a query': 'a,2023-10-25T14:17:46Z,2023-10-25T14:00:00Z\n'.repeat(9),
};

const read = (text: string): string => {
  const lines = text.split('\n');
  const records = detectAny({ name: '', lines })?.dialect.read({ firstLine: 0, lines, offsets: [] }) ?? [];
  return records
    .map(
      ({ stamp, level = '-', message }) =>
        `${new Date(stamp).toISOString().slice(0, 23)} ${level} ${message}`,
    )
    .join('\n');
};

describe('a log of another program', () => {
  for (const [name, [text, expected]] of Object.entries(LOGS))
    it(`is read by its dates: ${name}`, () => {
      assert.equal(detect({ name: '', lines: text.split('\n') }), undefined);
      assert.equal(read(text), expected);
    });

  for (const [name, text] of Object.entries(NOT_LOGS))
    it(`is not detected in: ${name}`, () => assert.equal(read(text), ''));
});

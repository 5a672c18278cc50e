import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect, type Recognised } from '../../server/src/formats/detect.ts';
import { chunksOf, eachRecord } from '../../server/src/reading/records/eachRecord.ts';
import { textSource } from '../../server/src/reading/source/byteSource.ts';

const ZOOKEEPER = `2023-10-25 14:03:10,427 [myid:9] - INFO  [NIOWorkerThread-1:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:51706
2023-10-25 14:03:13,001 [myid:9] - ERROR [LearnerHandler-/10.20.0.8:43210:LearnerHandler@714] - Unexpected exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out
2023-10-25 14:03:14,120 [myid:9] - INFO  [SessionTracker:ZooKeeperServer@628] - Expiring session 0x80000af480856bb, timeout of 30000ms exceeded`;

const GC = `2023-10-25T14:03:10.100+0800: 100.100: [GC (Allocation Failure) [PSYoungGen: 1000K->100K(2000K)] 5000K->4000K(9000K), 0.0100000 secs] [Times: user=0.01 sys=0.00, real=0.01 secs]
2023-10-25T14:03:12.100+0800: 102.100: [Full GC (Ergonomics) [PSYoungGen: 100K->0K(2000K)] [ParOldGen: 4000K->3000K(7000K)] 4100K->3000K(9000K), 1.5000000 secs] [Times: user=1.50 sys=0.00, real=1.50 secs]`;

/** Ways in which copying and pasting alters a line. */
const CHANGES: Readonly<Record<string, (line: string) => string>> = {
  'no-break spaces of a web page': (line) => line.replaceAll(' ', '\u00a0'),
  'no-break spaces within runs of spaces': (line) => line.replaceAll('  ', ' \u00a0'),
  'long dashes of a word processor': (line) => line.replaceAll(' - ', ' \u2013 '),
  'trailing spaces': (line) => `${line}  `,
  'a terminal’s colours': (line) =>
    `\x1b[36m${line.replace(/\b(?:INFO|ERROR|GC)\b/, '\x1b[32m$&\x1b[0;39m')}\x1b[0m`,
};

function recognised(text: string): Recognised {
  const detected = detect({ name: '', lines: text.split('\n') });
  assert.ok(detected);
  return detected;
}

async function recordsOf(text: string): Promise<unknown[]> {
  const records: unknown[] = [];
  for await (const batch of eachRecord(chunksOf(textSource(text)), recognised(text).dialect))
    for (const { line, endLine, stamp, level, message } of batch)
      records.push({ line, endLine, stamp, level, message });
  return records;
}

describe('a pasted line with', () => {
  for (const [change, alter] of Object.entries(CHANGES)) {
    it(`${change} still starts its record, whether one line or all were altered`, async () => {
      for (const text of [ZOOKEEPER, GC]) {
        const expected = await recordsOf(text);
        const lines = text.split('\n');
        assert.deepEqual(await recordsOf(lines.map(alter).join('\n')), expected);
        const last = lines.length - 1;
        assert.deepEqual(
          await recordsOf([...lines.slice(0, last), alter(lines[last]!)].join('\n')),
          expected,
        );
      }
    });

    it(`${change} has its tokens at the columns that an editor shows`, () => {
      const lines = ZOOKEEPER.split('\n').map(alter);
      const { dialect } = recognised(lines.join('\n'));
      const session = dialect.tokens(lines, 3).find(({ kind }) => kind === 'session');
      assert.ok(session);
      assert.equal(lines[3]?.slice(session.start, session.end), '0x80000af480856bb');
    });
  }
});

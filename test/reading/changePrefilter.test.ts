import assert from 'node:assert/strict';
import { it } from 'node:test';
import { tcpmon } from '../../server/src/formats/tcpmon/index.ts';
import { mayMatter } from '../../server/src/formats/tcpmon/mayMatter.ts';
import { trackedValue } from '../../server/src/formats/tcpmon/series.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { readAround } from '../../server/src/reading/around/neighbourhood.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { chunksOf, eachRecord } from '../../server/src/reading/records/eachRecord.ts';
import { seeded, randomInt } from '../log/random.ts';
import { dialectOf } from '../support/section.ts';
import { sourceOf } from './generatedLog.ts';

const START = 1698114690;
const SECONDS = 8;
const SOCKETS = 700;
const FIELDS = [
  'State',
  'RecvQ',
  'SendQ',
  'Rtt',
  'RetransNow',
  'RetransTotal',
  'Cwnd',
  'BytesSent',
  'BytesAcked',
];

/**
 * Generates a tcpmon export in which `RetransTotal` occasionally increases. Each second has more lines than
 * one query decodes. The unchanged values are "details": records with `detail` set.
 */
function busyExport(lineEnd: string): string {
  const random = seeded(91);
  const total = Array.from({ length: SOCKETS }, () => randomInt(random, 0, 500));
  const lines: string[] = [];
  for (let second = START; second < START + SECONDS; second++) {
    total.forEach((_, socket) => {
      if (random() < 0.0006) total[socket]! += 1;
      const tags = `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.${socket >> 8}.${socket & 255}:41168,Hostname=elf-43`;
      for (const field of FIELDS) {
        const value =
          field === 'State' ? '"TCP_ESTABLISHED"' : field === 'RetransTotal' ? total[socket] : socket;
        lines.push(`${tags} ${field}=${value} ${second}`);
      }
    });
  }
  return lines.join(lineEnd) + lineEnd;
}

for (const lineEnd of ['\n', '\r\n']) {
  it(`changes are found among more details than can be decoded, with ${JSON.stringify(lineEnd)}`, async () => {
    const text = busyExport(lineEnd);
    const source = sourceOf(Buffer.from(text));
    const dialect = dialectOf(tcpmon, text.slice(0, 60_000));
    const all: LogRecord[] = [];
    for await (const records of eachRecord(chunksOf(source), dialect)) all.push(...records);
    const timeIndex = await buildTimeIndex(source, dialect.headerFinder());
    const from = (START + 1) * 1000;
    const to = (START + SECONDS - 1) * 1000;
    const steps = all.filter(({ detail, stamp }) => !detail && stamp >= from && stamp <= to);
    assert.ok(steps.length >= 5 && steps.length < 100, `${steps.length} steps`);
    assert.ok(timeIndex.recordCounts.reduce((a, b) => a + b) > 45_000);
    const around = { stamp: from + 3_000, from, to, limit: 200 };
    const found = await readAround(source, dialect, timeIndex, around);
    const places = (records: readonly LogRecord[]) =>
      records
        .filter(({ detail }) => !detail)
        .map(({ line, byteOffset, stamp, message }) => [line, byteOffset, stamp, message]);
    assert.deepEqual(places(found.hits), places(steps));
    assert.equal(found.more, 0);
  });
}

it('the prefilter skips no line with a tracked field, in any dialect', async () => {
  const { readdirSync, readFileSync } = await import('node:fs');
  const folder = new URL('../fixtures/tcpmon/', import.meta.url);
  let lines = 0;
  for (const name of readdirSync(folder)) {
    const text = readFileSync(new URL(name, folder), 'utf8');
    const dialect = tcpmon.recognise({ name, lines: text.split('\n') }).dialect;
    if (!dialect?.mayMatter) continue;
    const records = dialect.read({ firstLine: 0, lines: text.split('\n'), offsets: [] }, dialect.memory?.());
    for (const { line, fields } of records) {
      const values = Object.entries(fields).map(([field, value]) => ({ name: field, value: String(value) }));
      const tags = ['Hostname', 'LocalAddr', 'PeerAddr', 'Name'].map((tag) => ({ name: tag, value: 'x' }));
      const sample = { measurement: fields['measurement'], tags, values } as unknown as Parameters<
        typeof trackedValue
      >[0];
      if (!trackedValue(sample)) continue;
      lines++;
      const bytes = Buffer.from((text.split('\n')[line] ?? '').replace(/\r$/, ''));
      assert.ok(mayMatter(bytes, 0, bytes.length), `${name}:${line + 1}`);
    }
  }
  assert.ok(lines > 10, `${lines} lines`);
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { packets } from '../../server/src/formats/packets/index.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { readCapture } from '../support/packetText.ts';
import { dialectOf, sectionOf } from '../support/section.ts';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus/capture');

/** tshark's figures for one direction of a connection. */
interface Direction {
  readonly packets: number;
  readonly bytes: number;
  readonly retransmissions: number;
  readonly out_of_order: number;
  readonly zero_windows: number;
  readonly fin_rst: readonly (readonly [kind: string, ms: number])[];
}

interface Expected {
  readonly captures: Readonly<
    Record<
      string,
      {
        readonly tcp_packets: number;
        readonly connections: readonly {
          readonly ends: readonly [string, string];
          readonly first_ms: number;
          readonly last_ms: number;
          readonly from: Readonly<Record<string, Direction>>;
        }[];
      }
    >
  >;
}

const readExpected = (path: string): unknown => JSON.parse(readFileSync(join(CORPUS, path), 'utf8'));

async function recordsOf(path: string): Promise<LogRecord[]> {
  const bytes = readFileSync(join(CORPUS, path));
  const { lines } = await readCapture(path.endsWith('.gz') ? gunzipSync(bytes) : bytes);
  const text = lines.join('\n');
  return text === '' ? [] : dialectOf(packets, text).read(sectionOf(text));
}

describe('captures in every file format and link type', () => {
  const variants = readExpected('variants/expected.json') as Record<
    string,
    { tcp_segments: number; with_data: number; first_epoch: string | null }
  >;
  for (const [name, { tcp_segments: segments, with_data: withData, first_epoch: first }] of Object.entries(
    variants,
  ))
    it(`have the segments that tshark finds: ${name}`, async () => {
      const records = await recordsOf(`variants/${name}`);
      assert.equal(records.length, segments);
      assert.equal(records.filter(({ fields }) => Number(fields['bytes']) > 0).length, withData);
      if (first !== null) assert.equal(records[0]?.stamp, Math.floor(Number(first) * 1e6) / 1e3);
    });
});

/**
 * Retransmissions that only tshark counts, guessing from their timing. The originals were lost before the
 * capture point, so the capture contains each of these bytes once.
 */
const TSHARK_ONLY_RETRANSMISSIONS: Readonly<Record<string, number>> = {
  '10.77.0.104:54334 > 10.77.0.105:2888': 3,
};

describe('captures of a real cluster', () => {
  const expected = (readExpected('run1/expected.json') as Expected).captures;
  for (const [name, { tcp_packets: count, connections }] of Object.entries(expected))
    it(`match tshark for each connection: ${name}`, async () => {
      const records = await recordsOf(`run1/${name}`);
      assert.equal(records.length, count);
      const differences: string[] = [];
      for (const { ends, first_ms: first, last_ms: last, from } of connections)
        for (const [local, direction] of Object.entries(from)) {
          const peer = ends.find((end) => end !== local);
          const sent = records.filter(
            ({ fields, stamp }) =>
              fields['from'] === local &&
              fields['to'] === peer &&
              stamp >= first - 0.01 &&
              stamp <= last + 0.01,
          );
          const finsAndResets = sent.filter(({ fields }) => /FIN|RST/.test(String(fields['flags'])));
          const ours = {
            packets: sent.length,
            bytes: sent.reduce((sum, { fields }) => sum + Number(fields['bytes']), 0),
            retransmissions: sent.filter(({ fields }) => fields['retransmission']).length,
            zeroWindows: sent.filter(
              ({ fields }) => fields['window'] === 0 && !/RST|FIN|SYN/.test(String(fields['flags'])),
            ).length,
            finsAndResets: finsAndResets.length,
          };
          const tsharkOnly = name.startsWith('zk-sh-05')
            ? (TSHARK_ONLY_RETRANSMISSIONS[`${local} > ${peer}`] ?? 0)
            : 0;
          const theirs = {
            packets: direction.packets,
            bytes: direction.bytes,
            retransmissions: direction.retransmissions + direction.out_of_order - tsharkOnly,
            zeroWindows: direction.zero_windows,
            finsAndResets: direction.fin_rst.length,
          };
          if (JSON.stringify(ours) !== JSON.stringify(theirs))
            differences.push(`${local} > ${peer}: ${JSON.stringify(ours)}, tshark ${JSON.stringify(theirs)}`);
        }
      assert.deepEqual(differences, []);
    });

  it('give the same fields for packets truncated to 96 bytes as for whole packets', async () => {
    const truncated = await recordsOf('run1/zk-sh-05/capture/tcpdump-trace-261218-084930.pcap0');
    const truncatedByStamp = new Map(truncated.map((record) => [record.stamp, record.fields]));
    let compared = 0;
    for (const { stamp, fields } of await recordsOf(
      'run1/zk-sh-05/whole-packets/around-the-frozen-follower.pcap',
    )) {
      // Two programs captured in parallel, so not all times are equal to the microsecond.
      const truncatedFields = truncatedByStamp.get(stamp);
      if (truncatedFields?.['packet'] === undefined || truncatedFields['from'] !== fields['from']) continue;
      assert.deepEqual(truncatedFields, fields);
      compared++;
    }
    assert.ok(compared > 500, `${compared} packets`);
  });
});

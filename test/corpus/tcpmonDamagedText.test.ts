import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogFile } from '../../server/src/files/openLogFile.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { chunksOf, eachRecord } from '../../server/src/reading/records/eachRecord.ts';
import { dataUrl } from './dataFolder.ts';

const FOLDER = dataUrl('corpus/tcpmon/edge/text/');

/** A line of an export, parsed without the product. Tags are not escaped, so it is parsed from the right. */
interface Sample {
  readonly host: string;
  readonly connection: string;
  readonly fields: ReadonlyMap<string, string>;
  readonly second: number;
}

/** Text may precede a sample, such as a progress bar that was printed to the same terminal. */
const SAMPLE =
  /(?:tcp,LocalAddr=([^,]*),PeerAddr=([^,]*),|nic,Name=[^,]*,|net,)Hostname=(.*) ([A-Z]\w*=\S+) (\d{10})(?:\d{3}|\d{9})?\r?$/;

function parseSample(line: string): Sample | undefined {
  const [, local, peer, tags, fields, second] = SAMPLE.exec(line) ?? [];
  if (tags === undefined || fields === undefined) return undefined;
  const pairs = fields.split(',').map((field) => field.replaceAll('"', '').split('=') as [string, string]);
  return {
    host: tags.split(',Process=cmd:')[0]!,
    connection: `${local}>${peer}`,
    fields: new Map(pairs),
    second: Number(second),
  };
}

async function recordsOf(file: URL): Promise<LogRecord[]> {
  const log = await openLogFile(file.href);
  assert.ok(isLog(log));
  return log.read(async (bytes) => {
    const records: LogRecord[] = [];
    for await (const batch of eachRecord(chunksOf(bytes), log.dialect)) records.push(...batch);
    return records;
  });
}

const isReadAs = ({ host, fields, second }: Sample, record: LogRecord): boolean =>
  record.stamp === second * 1000 &&
  record.fields['Hostname'] === host &&
  [...fields].every(
    ([name, text]) => String(record.fields[name]) === text || record.fields[name] === Number(text),
  );

/** Lists each increase of RetransTotal as `LOCAL>PEER FROM → TO +COUNT`. */
function increasesIn(samples: readonly Sample[]): string[] {
  const totals = new Map<string, Map<number, number>>();
  for (const { host, connection, fields, second } of samples) {
    if (!fields.has('RetransTotal')) continue;
    const bySecond = totals.get(`${connection} ${host}`) ?? new Map<number, number>();
    bySecond.set(second, Math.max(Number(fields.get('RetransTotal')), bySecond.get(second) ?? 0));
    totals.set(`${connection} ${host}`, bySecond);
  }
  return [...totals].flatMap(([key, bySecond]) =>
    [...bySecond]
      .sort(([a], [b]) => a - b)
      .flatMap(([to, total], index, sorted) => {
        const [from, before] = sorted[index - 1] ?? [to, total];
        return total > before ? `${key.split(' ')[0]} ${from} → ${to} +${total - before}` : [];
      }),
  );
}

const increaseOf = ({ eventPeriod, fields }: LogRecord): string =>
  `${fields['LocalAddr']}>${fields['PeerAddr']} ${eventPeriod!.start / 1000} → ${eventPeriod!.end / 1000} +${fields['retransmitted']}`;

describe('a damaged or unusual tcpmon export gives exactly its intact lines and their retransmissions', () => {
  for (const name of readdirSync(FOLDER)) {
    it(name, async () => {
      const file = new URL(name, FOLDER);
      const samples = readFileSync(file, 'utf8').split('\n').map(parseSample);
      const records = await recordsOf(file);
      const readLines = records.filter((record) => {
        const sample = samples[record.line];
        assert.ok(sample, `line ${record.line + 1} is no sample`);
        return isReadAs(sample, record);
      });
      const intactLines = samples.flatMap((sample, line) => (sample ? line : []));
      assert.deepEqual(new Set(readLines.map(({ line }) => line)), new Set(intactLines));
      assert.deepEqual(
        new Set(records.filter(({ kind }) => kind === 'retransmission').map(increaseOf)),
        new Set(increasesIn(samples.filter((sample) => sample !== undefined))),
      );
    });
  }
});

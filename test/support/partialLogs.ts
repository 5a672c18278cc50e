import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gunzipSync } from 'node:zlib';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { LogFolder } from './logFolder.ts';
import { lens } from './terminal.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures/hangsAndCuts');

/**
 * An injected fault: what, when, on which servers, how long until recovery, and the description that complete
 * logs give.
 */
type Fault = readonly [
  what: string,
  time: string,
  servers: readonly number[],
  seconds: number,
  words: string,
];

/** Selects the records that were collected from each server. */
export type RecordFilter = (records: readonly string[], myid: number) => readonly string[];

export const instantOf = (minuteAndSecond: string): number => Date.parse(`2026-12-25T18:${minuteAndSecond}Z`);
const writtenAt = (record: string): number => instantOf(record.slice(14, 19));

export const between =
  (from: number, to: number): RecordFilter =>
  (records) =>
    records.filter((record) => writtenAt(record) >= from && writtenAt(record) <= to);

/** Kafka's layout, which has no thread names, and so does not show which learner a leader drops. */
const withoutThreads: RecordFilter = (records) =>
  records.map((record) =>
    record.replace(
      /^(.{23}) \S+ - (\w+) +\[.*?:(\w+)[\w$]*@\d+\] - (.*)/,
      '[$1] $2 $4 (org.apache.zookeeper.server.quorum.$3)',
    ),
  );

export function collectLogs(run: string, steps: readonly RecordFilter[]): string {
  const files: Record<string, string> = {};
  for (const myid of [1, 2, 3, 4, 5]) {
    const log = gunzipSync(readFileSync(join(FIXTURES, run, `zk-${myid}.log.gz`))).toString();
    const records = steps.reduce<readonly string[]>(
      (selected, step) => step(selected, myid),
      log.split(/^(?=2026-)/m),
    );
    if (records.length === 0) continue;
    files[`zk-${myid}/zookeeper.log`] = records.join('');
    files[`zk-${myid}/myid`] = String(myid);
    files[`zk-${myid}/zoo.cfg`] = readFileSync(join(FIXTURES, 'zoo.cfg'), 'utf8');
  }
  return new LogFolder(files).at('.');
}

export async function incidentsIn(
  run: string,
  steps: readonly RecordFilter[],
): Promise<IncidentsAnswer['incidents']> {
  const { out } = await lens(['incidents', collectLogs(run, steps), '--zone', 'UTC', '--json']);
  return (JSON.parse(out) as IncidentsAnswer).incidents;
}

function waysToCollect([, time, [atFault], seconds]: Fault): Record<string, readonly RecordFilter[]> {
  const at = instantOf(time);
  const over = between(0, at + 1_000 * seconds);
  const midst = between(0, at + 7_000);
  const rotated = between(at - 4_000, Infinity);
  const quiet: RecordFilter = (records) => records.filter((record) => !record.includes('srvr'));
  const missing: RecordFilter = (records, myid) => (myid === atFault ? [] : records);
  const sinceStart: RecordFilter = (records, myid) =>
    myid === atFault
      ? records.slice(records.findLastIndex((record) => record.includes('Reading configuration')))
      : records;
  return {
    whole: [over],
    'in a layout without threads': [over, withoutThreads],
    'in its midst': [midst],
    'rotated just before': [over, rotated],
    'rotated by its first line': [over, rotated, quiet],
    'rotated, in its midst': [midst, rotated, quiet],
    'rotated, without the server': [over, rotated, missing],
    'the server since its last start': [over, sinceStart],
  };
}

/** Checks each fault of a recording with every way of collecting its logs. */
export function checkPartialLogs(run: string, faults: readonly Fault[]): void {
  describe('however the logs were collected, one incident names the server where', () => {
    for (const fault of faults) {
      const [what, time, servers, , words] = fault;
      it(what, async () => {
        const at = instantOf(time);
        for (const [way, steps] of Object.entries(waysToCollect(fault))) {
          const found = (await incidentsIn(run, steps)).filter(({ to }) => to >= at);
          const label = `${way}: ${found.map(({ title }) => title).join('; ')}`;
          const [only, ...more] = found;
          assert.ok(only && more.length === 0 && servers.includes(only.first.myid ?? NaN), label);
          // A server that is cut off serves until its timeout of 5 s.
          assert.ok(only.from > at - 1_000 && only.from < at + 6_000, `${label} at ${only.from - at} ms`);
          if (way === 'whole') assert.ok(only.words.startsWith(words), only.words);
        }
      });
    }
  });
}

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gunzipSync } from 'node:zlib';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { LogFolder } from './logFolder.ts';
import { runCli } from './terminal.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures/hangsAndCuts');

/**
 * An injected fault: its title, time, servers, seconds until recovery, and the description expected from
 * complete logs.
 */
type Fault = readonly [
  title: string,
  time: string,
  servers: readonly number[],
  seconds: number,
  description: string,
];

/** Selects the records that were collected from each server. */
export type RecordFilter = (records: readonly string[], myid: number) => readonly string[];

export const instantOf = (minuteAndSecond: string): number => Date.parse(`2026-12-25T18:${minuteAndSecond}Z`);
const timeOfRecord = (record: string): number => instantOf(record.slice(14, 19));

/** Keeps the records between two instants. */
export const between =
  (from: number, to: number): RecordFilter =>
  (records) =>
    records.filter((record) => {
      const at = timeOfRecord(record);
      return at >= from && at <= to;
    });

/** Converts records to Kafka's layout. Without thread names, it hides which learner a leader drops. */
const withoutThreads: RecordFilter = (records) =>
  records.map((record) =>
    record.replace(
      /^(.{23}) \S+ - (\w+) +\[.*?:(\w+)[\w$]*@\d+\] - (.*)/,
      '[$1] $2 $4 (org.apache.zookeeper.server.quorum.$3)',
    ),
  );

const recordsByPath = new Map<string, readonly string[]>();

function recordsOf(path: string): readonly string[] {
  const records = recordsByPath.get(path) ?? String(gunzipSync(readFileSync(path))).split(/^(?=2026-)/m);
  recordsByPath.set(path, records);
  return records;
}

/** Writes the filtered logs of a recording to a new folder, and returns its path. */
export function collectLogs(recording: string, filters: readonly RecordFilter[]): string {
  const files: Record<string, string> = {};
  for (const myid of [1, 2, 3, 4, 5]) {
    const records = filters.reduce<readonly string[]>(
      (selected, filter) => filter(selected, myid),
      recordsOf(join(FIXTURES, recording, `zk-${myid}.log.gz`)),
    );
    if (records.length === 0) continue;
    files[`zk-${myid}/zookeeper.log`] = records.join('');
    files[`zk-${myid}/myid`] = String(myid);
    files[`zk-${myid}/zoo.cfg`] = readFileSync(join(FIXTURES, 'zoo.cfg'), 'utf8');
  }
  return new LogFolder(files).at('.');
}

export async function incidentsIn(
  recording: string,
  filters: readonly RecordFilter[],
): Promise<IncidentsAnswer['incidents']> {
  const { out } = await runCli(['incidents', collectLogs(recording, filters), '--zone', 'UTC', '--json']);
  return (JSON.parse(out) as IncidentsAnswer).incidents;
}

function collectionScenarios([, time, [faultyServer], seconds]: Fault): Record<
  string,
  readonly RecordFilter[]
> {
  const at = instantOf(time);
  const untilRecovered = between(0, at + 1_000 * seconds);
  const untilMidFault = between(0, at + 7_000);
  const rotated = between(at - 4_000, Infinity);
  const withoutProbes: RecordFilter = (records) => records.filter((record) => !record.includes('srvr'));
  const withoutFaultyServer: RecordFilter = (records, myid) => (myid === faultyServer ? [] : records);
  const sinceStart: RecordFilter = (records, myid) =>
    myid === faultyServer
      ? records.slice(records.findLastIndex((record) => record.includes('Reading configuration')))
      : records;
  return {
    whole: [untilRecovered],
    'in a layout without threads': [untilRecovered, withoutThreads],
    'collected during the fault': [untilMidFault],
    'rotated just before': [untilRecovered, rotated],
    'rotated, without srvr probes': [untilRecovered, rotated, withoutProbes],
    'rotated, collected during the fault': [untilMidFault, rotated, withoutProbes],
    'rotated, without the server': [untilRecovered, rotated, withoutFaultyServer],
    'the server since its last start': [untilRecovered, sinceStart],
  };
}

/** Checks each fault of a recording with every way of collecting its logs. */
export function checkPartialLogs(recording: string, faults: readonly Fault[]): void {
  describe('complete and partial logs give one incident that names the faulty server when', () => {
    for (const fault of faults) {
      const [name, time, servers, , expectedDescription] = fault;
      it(name, async () => {
        const at = instantOf(time);
        for (const [scenario, filters] of Object.entries(collectionScenarios(fault))) {
          const incidents = (await incidentsIn(recording, filters)).filter(({ to }) => to >= at);
          const label = `${scenario}: ${incidents.map(({ title }) => title).join('; ')}`;
          const [only, ...more] = incidents;
          assert.ok(only && more.length === 0 && servers.includes(only.first.myid ?? NaN), label);
          // A server that is cut off serves until its timeout of 5 s.
          assert.ok(only.from > at - 1_000 && only.from < at + 6_000, `${label} at ${only.from - at} ms`);
          if (scenario === 'whole') assert.ok(only.words.startsWith(expectedDescription), only.words);
        }
      });
    }
  });
}

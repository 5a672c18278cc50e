// Which line Correlate marks in a log without the other end, and in a copy.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { ensemble, type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { goodbye, JOINS, losesLeader, markOf, timesOut, TWO_DROPPED } from '../support/marks.ts';

describe('a log without the other end', () => {
  const start = 'zk-1/zookeeper.log odd';
  const beside = (...lines: string[]): Files => ensemble({ 1: ['10:01:00.000 WARN Plugin: odd'], 2: lines });

  it('has its nearest warning in the window marked', async () => {
    const files = beside(
      '10:00:56 WARN Plugin: far',
      '10:01:00.001 INFO Plugin: near',
      '10:01:03 WARN Plugin: late',
    );
    assert.equal(await markOf(files, start, 'zk-2/zookeeper.log'), 'server 2 · +3.0 s | 10:01:03,000 late');
  });

  it('has its nearest record marked otherwise, but no probe', async () => {
    const files = beside(runs('10:01:00.001'), '10:01:02 INFO Plugin: near', '10:01:30 WARN Plugin: outside');
    assert.equal(await markOf(files, start, 'zk-2/zookeeper.log'), 'server 2 · +2.0 s | 10:01:02,000 near');
  });

  it('has the cause marked, and not a nearer record', async () => {
    const pause = (end: string, id: number, ms: number): string =>
      `[2026-03-02T${end}+0800][5.000s][info][gc] GC(${id}) Pause Full (Allocation Failure) 100M->20M(300M) ${ms}.000ms\n`;
    const files = {
      ...ensemble({
        1: [losesLeader('10:01:05.010', 'SocketException: Broken pipe')],
        3: [...JOINS, timesOut('10:01:00.000', 1), goodbye('10:01:00.001', 1)],
      }),
      'zk-1/gc.log': pause('10:01:05.000', 1, 15_000) + pause('10:01:05.011', 2, 1),
    };
    assert.match(
      await markOf(files, 'zk-1/zookeeper.log Broken pipe', 'zk-1/gc.log'),
      /began 15\.0 s before/,
    );
  });

  it('says why it has no mark if it misses the moment', async () => {
    const files = {
      ...beside(),
      'zk-2/zookeeper.log': serverLog(2, starts('10:00:00'), follows('10:00:02')),
    };
    assert.match(await markOf(files, start, 'zk-2/zookeeper.log'), /^ends 57\.7 s earlier/);
  });
});

describe('an open log that the list leaves out', () => {
  const inFolder = (folder: string, files: Files): Files =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
  const twice = { ...inFolder('first', TWO_DROPPED), ...inFolder('second', TWO_DROPPED) };
  const OTHER_END = 'server 3 · about server 1 · +2 ms | 10:01:00,002 Unexpected exception causing s';

  for (const from of ['first', 'second'])
    for (const to of ['first', 'second'])
      it(`has the other end marked, from the ${from} of two copies to the ${to}`, async () => {
        const leader = `${to}/zk-3/zookeeper.log`;
        assert.equal(
          await markOf(twice, `${from}/zk-1/zookeeper.log Exception when`, leader, { open: [leader] }),
          OTHER_END,
        );
      });

  it('has it marked in a copy whose lines have other numbers', async () => {
    const tail = TWO_DROPPED['zk-3/zookeeper.log']?.split('\n').slice(3).join('\n') ?? '';
    const files = { ...TWO_DROPPED, 'zk-3/tail.log': tail };
    const setup = { open: ['zk-3/tail.log'] };
    assert.equal(await markOf(files, 'zk-1/zookeeper.log Exception when', 'zk-3/tail.log', setup), OTHER_END);
  });

  it('says that a shorter copy ends earlier', async () => {
    const head = `${TWO_DROPPED['zk-3/zookeeper.log']?.split('\n').slice(0, 7).join('\n')}\n`;
    const files = { ...TWO_DROPPED, 'earlier/zk-3/zookeeper.log': head };
    const copy = 'earlier/zk-3/zookeeper.log';
    assert.match(
      await markOf(files, 'zk-1/zookeeper.log Exception when', copy, { open: [copy] }),
      /^ends 57\.8 s earlier/,
    );
  });

  it('says that it belongs to another ensemble', async () => {
    const config = (net: number): string =>
      [1, 2, 3].map((myid) => `server.${myid}=10.0.${net}.${myid}:2888:3888\n`).join('');
    const test = Object.entries(ensemble()).map(
      ([name, text]) => [name, text.replaceAll(',200', ',250')] as const,
    );
    const files = {
      ...inFolder('prod', { ...TWO_DROPPED, 'zk-1/zoo.cfg': config(0) }),
      ...inFolder('test', { ...Object.fromEntries(test), 'zk-1/zoo.cfg': config(1) }),
    };
    const other = 'test/zk-3/zookeeper.log';
    assert.equal(
      await markOf(files, 'prod/zk-1/zookeeper.log Exception when', other, { open: [other] }),
      'belongs to another ensemble (test)',
    );
  });
});

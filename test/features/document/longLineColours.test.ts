import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detect } from '../../../server/src/formats/detect.ts';
import type { Dialect } from '../../../server/src/log/format.ts';
import { headOf } from '../../support/section.ts';
import { expressionsIn, findSuperlinear, isSlow } from '../../support/steps.ts';

const dialectOf = (text: string): Dialect => detect(headOf(text))!.dialect;

const zookeeperLine = (message: string): string =>
  `2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - ${message}`;

describe('a pathological line', () => {
  const seeds: Readonly<Record<string, string>> = {
    zookeeper: zookeeperLine('LOOKING'),
    gc: '[1.000s][info][gc] GC(1) Pause Young (Normal) 10M->1M(20M) 1.500ms',
    tcpmon: 'nic,Name=lo,Hostname=node-a RxDropped=520 1698114690',
    tcpmonLog:
      '2023-11-10T12:00:00+08:00 INF github.com/zperf/tcpmon/cmd/start.go:31 > Datastore config loaded BaseDir=/x',
  };
  const prefixes: Readonly<Record<string, readonly string[]>> = {
    zookeeper: ['', zookeeperLine(''), '2023-10-24 10:32:31,666 [myid:', '2023-10-24 10:32:31,666 - WARN  ['],
    gc: ['', '[1.000s][info][gc] GC(1) ', '1.111: [GC ('],
    tcpmon: ['', 'tcp,LocalAddr=', 'nic,Name=', 'net,Hostname=a A='],
    tcpmonLog: ['', '2023-11-10T12:00:00+08:00 INF ', '{"level":"info",'],
  };
  const runs = [
    '1',
    'a',
    'a.',
    '.',
    '[',
    '(',
    '()',
    '"',
    "' ",
    '0x',
    '1.',
    '/',
    '//',
    ':',
    'a:',
    'a=',
    ',',
    ',Name=',
    'a,b=',
    ' ',
    '1 ',
    '-',
    '$',
    '\\"',
    '\u001b[1m',
    '[a]',
    '1K->',
  ];

  for (const [format, seed] of Object.entries(seeds)) {
    it(`takes at most linear time: ${format}`, () => {
      const dialect = dialectOf(seed);
      for (const prefix of prefixes[format]!) {
        const colour = (run: string, columns: number): unknown =>
          dialect.colours!([prefix + run.repeat(columns / run.length) + ' x']);
        const colourAll = (columns: number): void => {
          for (const run of runs) colour(run, columns);
        };
        assert.deepEqual(expressionsIn(() => colourAll(100)).filter(isSlow), []);
        assert.deepEqual(findSuperlinear(colourAll, { lengths: [4_000, 16_000] }), [], prefix);
      }
    });

    it(`is coloured only at its start if it has over 20,000 columns: ${format}`, () => {
      const [colours = []] = dialectOf(seed).colours!([`${seed} ${'a=1 '.repeat(250_000)}`]);
      assert.ok(colours.length > 0);
      assert.ok(Math.max(...colours.map(({ end }) => end)) <= 2_000);
    });
  }
});

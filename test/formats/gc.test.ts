import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gc } from '../../server/src/formats/gc/index.ts';
import { UNDATED } from '../../server/src/log/instant.ts';
import { dialectOf, headOf, sectionOf, stampsOf } from '../support/section.ts';
import { assertFinderMatchesRecords } from './gcHelpers.ts';

const fixtures = join(import.meta.dirname, '../fixtures/gc');
const fixture = (name: string): string => readFileSync(join(fixtures, name), 'utf8');

describe('recognition of GC logs', () => {
  it('recognises every fixture with high confidence, whatever its name', () => {
    for (const name of readdirSync(fixtures)) {
      const { confidence, reason } = gc.recognise(headOf(fixture(name), 'zookeeper.log'));
      assert.ok(confidence > 0.85, `${name}: ${confidence}, ${reason}`);
    }
  });

  it('detects the timestamp type and the UTC offset', () => {
    const detected = readdirSync(fixtures)
      .filter((name) => name.endsWith('.log'))
      .sort()
      .map((name) => {
        const { timeBase, writtenOffset } = dialectOf(gc, fixture(name));
        return `${name} ${timeBase} ${writtenOffset ?? '-'}`;
      });
    assert.deepEqual(detected, [
      'legacy-cms.log utc +02:00',
      'legacy-g1.log utc +00:00',
      'legacy-parallel.log utc +00:00',
      'legacy-serial.log utc +08:00',
      'legacy-wrapped.log utc +08:00',
      'unified-g1.log utc +08:00',
      'unified-parallel.log utc +08:00',
      'unified-serial.log utc +08:00',
    ]);
  });

  it('takes the timestamp type from the JVM flags before the first event', () => {
    const banner = fixture('legacy-g1.log').split('\n').slice(0, 3).join('\n');
    assert.equal(dialectOf(gc, banner).timeBase, 'utc');
    assert.equal(dialectOf(gc, banner.replace('-XX:+PrintGCDateStamps ', '')).timeBase, 'uptime');
  });

  const foreign: Record<string, string> = {
    'a ZooKeeper log that quotes GC text': `2023-10-24T17:51:04,410 [myid:9] - WARN  [main:X@1] - [GC (Allocation Failure) [PSYoungGen: 283839K->21478K(284672K)] 391035K->213657K(634368K), 1.2315290 secs]
2023-10-24T17:51:05,000 [myid:9] - INFO  [main:X@1] - [Times: user=5.79 sys=9.66, real=1.23 secs]`,
    'a ZooKeeper log':
      '2023-10-24 17:51:04,410 [myid:9] - INFO  [main:QuorumPeerConfig@137] - Reading configuration',
    'application heap lines': '[2026-11-23T08:14:32.296+0800][info][heap] app heap used 12M',
    'an untagged version': '[2026-11-23T08:14:32.296+0800] Version: 3',
    'an untagged memory line': '[1.2s] Memory: 12',
    'GC(3) followed by text that no JVM prints': '[12.3s] GC(3) is what the user typed',
    'prose about GC': 'The pause was [GC] long.\nWe saw 12.345: it hurt.',
    'a tcpmon export': 'tcp,Hostname=a,LocalAddr=10.0.0.1:1 RTT=1i 1698114711',
    'an empty file': '',
  };
  for (const [name, text] of Object.entries(foreign)) {
    it(`rejects ${name}`, () => {
      const { confidence, reason, dialect } = gc.recognise(headOf(text, 'gc.log'));
      assert.equal(confidence, 0);
      assert.equal(dialect, undefined);
      assert.match(reason, /\w/);
    });
  }

  it('quotes the first line of a file that it rejects', () => {
    const { reason } = gc.recognise(headOf('hello there', 'gc.log.0.current'));
    assert.equal(reason, 'no GC events found, the first line is "hello there"');
  });
});

describe('reading only the events', () => {
  const stop = (uptime: number, seconds: string): string =>
    `${uptime}.000: Total time for which application threads were stopped: ${seconds} seconds`;
  const safepoint = (uptime: number, ns: number): string =>
    `[${uptime}.000s][info][safepoint] Safepoint "Cleanup", Time since last: 1000 ns, Reaching safepoint: 1000 ns, At safepoint: 1000 ns, Total: ${ns} ns`;
  const texts = {
    'short and long stops': [
      '1.000: [GC (Allocation Failure)  900K->400K(1024K), 0.0100000 secs]',
      ...['0.0001000', '0.0499999', '0.0500000', '0.0001000', '0.0001000'].map((seconds, at) =>
        stop(at + 2, seconds),
      ),
      ' CMS: abort preclean due to time 7.000: [CMS-concurrent-abortable-preclean: 0.500/5.000 secs]',
    ].join('\n'),
    'short and long safepoints': [
      '[0.010s][info][gc] Using G1',
      ...[9_999_999, 49_000_000, 50_000_000, 100_000_000].map((ns, at) => safepoint(at + 1, ns)),
    ].join('\n'),
    ...Object.fromEntries(
      readdirSync(fixtures)
        .filter((file) => file.endsWith('.log'))
        .map((name) => [name, fixture(name)]),
    ),
  };
  for (const [name, text] of Object.entries(texts))
    it(`misses none in ${name}`, () => {
      const eventsFor = (purpose?: 'events'): unknown[] =>
        dialectOf(gc, text)
          .read(sectionOf(text), undefined, purpose)
          .filter(({ detail }) => !detail)
          .map(({ line, stamp, level, message }) => [line, stamp, level, message]);
      assert.deepEqual(eventsFor('events'), eventsFor());
    });
});

describe('the header finder and the record reader', () => {
  for (const name of readdirSync(fixtures).filter((file) => file.endsWith('.log'))) {
    it(`agree on ${name}`, () => assertFinderMatchesRecords(fixture(name), name));
  }

  const undated: Record<string, string> = {
    'a legacy log without timestamps': `[GC 8700K->954K(97216K), 0.0293009 secs]
[GC [PSYoungGen: 8700K->954K(97216K)] 8700K->954K(97216K), 0.0293009 secs]
Total time for which application threads were stopped: 0.2500000 seconds

{Heap before GC invocations=1 (full 0):
[GC (torn [PSYoungGen: 8700K
[Full GC 1759K->1000K(97216K), 0.1000000 secs]`,
    'a legacy log with timestamps on some lines': `[GC 8700K->954K(97216K), 0.0293009 secs]
1.500: [GC 8700K->954K(97216K), 0.0293009 secs]
Application time: 0.4720950 seconds
[GC 8700K->954K(97216K), 0.0293009 secs]
2.500: [GC 8700K->954K(97216K), 0.0293009 secs]`,
    'a legacy log with dates on some lines': `2011-01-01T00:00:10.000+0000: [GC 8K->4K(16K), 0.0010000 secs]
11.000: [GC 8K->4K(16K), 0.0010000 secs]
[GC 8K->4K(16K), 0.0010000 secs]`,
    'a unified log without decorators': `GC(0) Pause Full (System.gc()) 17M->4M(61M) 10.881ms

   \t
[1.2] a bracket that is none
GC(1) Pause Full (System.gc()) 17M->4M(61M) 10.881ms`,
    'a unified log whose decorators have no time': `[vm][info][gc] GC(0) Pause Full (System.gc()) 17M->4M(61M) 10.881ms
something printed between
[vm][info][gc] GC(1) Pause Full (System.gc()) 17M->4M(61M) 10.881ms`,
  };
  for (const [name, text] of Object.entries(undated)) {
    it(`agree on ${name}`, () => {
      assertFinderMatchesRecords(text, name);
      assert.ok(stampsOf(dialectOf(gc, text), text).includes(UNDATED));
    });
  }
});

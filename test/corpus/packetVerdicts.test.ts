import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Correlation, PacketVerdict } from '../../server/src/protocol/correlation.ts';
import { runCli } from '../support/terminal.ts';
import { dataPath } from './dataFolder.ts';

async function verdictsAt(time: string, ...paths: readonly string[]): Promise<PacketVerdict[]> {
  const { out, err } = await runCli(['correlate', ...paths, '--at', time, '--json']);
  assert.notEqual(out, '', err);
  return (JSON.parse(out) as Correlation).packets ?? [];
}

const RUN = dataPath('corpus/capture/run1');

/**
 * A fault injected into a server or a link, and what tshark shows on the affected connections.
 * `t` and `t_end` are its start and end in epoch ms. A connection's key is its two ends, sorted.
 */
interface InjectedFault {
  readonly kind: string;
  readonly t: number;
  readonly t_end?: number;
  readonly connections: Readonly<
    Record<
      string,
      {
        readonly last_data_before_ms: Readonly<Record<string, number>>;
        readonly first_data_after_ms: Readonly<Record<string, number>>;
      }
    >
  >;
}

describe('packets of a real cluster', () => {
  const KINDS: Readonly<Record<string, PacketVerdict['kind']>> = {
    gc_pause: 'process-stopped',
    link_cut: 'link-cut',
  };
  const { incidents } = JSON.parse(readFileSync(join(RUN, 'expected.json'), 'utf8')) as {
    incidents: readonly InjectedFault[];
  };
  const captures = ['zk-sh-03', 'zk-sh-04', 'zk-sh-05'].map((host) => join(RUN, host, 'capture'));
  // Skip faults of up to 3 s, because a healthy connection can be quiet for that long.
  const long = incidents.filter(({ t, t_end: end = t }) => end - t > 3_000);
  const stops = long.filter(({ kind }) => /^(?:sigstop_follower|gc_pause)/.test(kind));
  for (const { kind, t, t_end: end = t } of stops)
    it(`alone do not tell a follower's stop from a blocked thread: ${kind} at ${new Date(t).toISOString()}`, async () =>
      assert.deepEqual(await verdictsAt(new Date((t + end) / 2).toISOString(), ...captures), []));

  const faults = long.filter(({ kind }) => KINDS[kind]);
  for (const { kind, t, t_end: end = t, connections } of faults)
    it(`prove the injected fault: ${kind} at ${new Date(t).toISOString()}`, async () => {
      const paths = kind === 'gc_pause' ? [RUN] : captures;
      const [first] = await verdictsAt(new Date((t + end) / 2).toISOString(), ...paths);
      assert.ok(first);
      assert.equal(first.kind, KINDS[kind]);
      const connection = connections[[first.silent, first.other].sort().join(' ')];
      assert.ok(connection, `${first.silent} ${first.other}`);
      // Allow for captures on other hosts: they see each packet slightly later, and may include packets sent
      // just after the link was cut.
      const near = (ms: number, expected: number | undefined): boolean =>
        expected !== undefined && Math.abs(ms - expected) < (kind === 'link_cut' ? 300 : 1);
      assert.ok(near(first.from, connection.last_data_before_ms[first.silent]), `from ${first.from}`);
      // After a cut link, the silent end sends no more data, so the silence ends with its peer's data.
      const resumed = kind === 'link_cut' ? first.other : first.silent;
      assert.ok(near(first.to, connection.first_data_after_ms[resumed]), `to ${first.to}`);
    });
});

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findCopies } from '../../client/src/correlation/copies.ts';
import type { LogHits, PivotHit } from '../../server/src/protocol/correlation.ts';

const zone = { name: 'UTC', reason: '', assumed: false };
const hit = (text: string, instant = 1_000) => ({ text, instant, byteOffset: 0, deltaMs: 0 });
const nodeOf = (uri: string): string => uri.split('/')[0] ?? '';

const log = (uri: string, format: string, text: string, instant?: number): LogHits => ({
  uri,
  node: nodeOf(uri),
  format,
  zone,
  offsetMs: 0,
  landing: 'exact',
  explanation: '',
  nearest: hit(text, instant),
  hits: [],
  more: 0,
});

function copies(logs: LogHits[], uri = 'zk-9/zookeeper.log', text = 'Read timed out'): object {
  const pivot: PivotHit = { ...hit(text), uri, node: nodeOf(uri), zone, zoneOffsetMinutes: 0 };
  return Object.fromEntries(findCopies({ pivot, logs }));
}

describe('duplicate logs, which Next and Previous skip,', () => {
  const transactions = ['zk-1', 'zk-2', 'zk-3'].map((node) =>
    log(`${node}/log.1`, 'transaction-log', 'create /a'),
  );

  it('are the transaction logs after the first', () => {
    assert.deepEqual(copies(transactions), { 'zk-2/log.1': 'zk-1/log.1', 'zk-3/log.1': 'zk-1/log.1' });
  });

  it('are all transaction logs if the correlation started from that transaction', () => {
    assert.deepEqual(
      Object.values(copies(transactions, 'zk-4/log.1', 'create /a')),
      Array(3).fill('zk-4/log.1'),
    );
  });

  it('include a second file in which one server writes the same line', () => {
    const logs = ['zk-1/zookeeper.log', 'zk-1/zookeeper.out'].map((uri) => log(uri, 'zookeeper', 'LOOKING'));
    assert.deepEqual(copies(logs), { 'zk-1/zookeeper.out': 'zk-1/zookeeper.log' });
  });

  it('include the second capture of a packet', () => {
    const logs = [log('zk-1/a.pcap', 'capture', '[R]'), log('zk-2/a.pcap', 'capture', '[R]', 1_001)];
    assert.deepEqual(copies(logs), { 'zk-2/a.pcap': 'zk-1/a.pcap' });
  });

  it('include neither a lagging transaction log nor two servers that log the same message', () => {
    const logs = [
      log('zk-1/log.1', 'transaction-log', 'create /a'),
      log('zk-2/log.1', 'transaction-log', 'create /a', 400),
      log('zk-1/zookeeper.log', 'zookeeper', 'LOOKING'),
      log('zk-2/zookeeper.log', 'zookeeper', 'LOOKING'),
    ];
    assert.deepEqual(copies(logs), {});
  });
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { ClocksAnswer } from '../../server/src/protocol/clocks.ts';
import { LogFolder } from '../support/logFolder.ts';
import { shiftTimestamps } from '../support/shiftedLog.ts';
import { runCli } from '../support/terminal.ts';

const election = Object.fromEntries(
  ['node2', 'node3', 'node9'].map((node) => {
    const text = readFileSync(join(import.meta.dirname, '../fixtures/clocks', `${node}.log`), 'utf8');
    return [`${node}/zookeeper.log`, shiftTimestamps(text, { aheadMs: node === 'node3' ? 3_200 : 0 })];
  }),
);
const folder = new LogFolder(election);

describe('log-lens clocks', { concurrency: 2 }, () => {
  it("prints each clock's offset, with the evidence", async () => {
    const { code, out, err } = await runCli(['clocks', '.', '--zone', '+08:00'], { cwd: folder.path });
    assert.deepEqual([code, err], [0, '']);
    const lines = out.split('\n');
    assert.match(
      lines[0]!,
      /^The reference clock is node9, because the clocks of 2 of 3 servers agree within 100 ms/,
    );
    const at = lines.indexOf('3 · node3');
    assert.match(lines[at + 1]!, /^ {2}clock {6}3\.\d+ s ahead of node9 ± [\d.]+ ms, based on \d+ votes/);
    assert.match(
      lines[at + 2]!,
      /^ {2}evidence {3}[^:]+: sent after node\d\/zookeeper\.log:\d+, received before node\d\/zookeeper\.log:\d+ \(timestamp difference [+−]/,
    );
    assert.match(
      out,
      /^ {2}node3\/zookeeper\.log +3 +08:15 +\+08:00 set by you for "\*"; clock corrected by −3\.2/m,
    );
  });

  it('--json has 1-based lines, and reports the --offset in effect', async () => {
    const args = ['clocks', folder.path, '--zone', '+08:00', '--offset', 'node3=+3200ms', '--json'];
    const { code, out } = await runCli(args);
    assert.equal(code, 0);
    const { nodes } = JSON.parse(out) as ClocksAnswer;
    const node3 = nodes.find(({ node }) => node === 'node3');
    assert.equal(node3?.offsetMs, 3_200);
    const evidence = node3.skew?.evidence ?? [];
    assert.equal(evidence.length, 2);
    for (const { sent, received, what } of evidence)
      for (const { uri, line, byteOffset } of [sent, received]) {
        const path = Object.keys(election).find((name) => uri.endsWith(name)) ?? '';
        const text = election[path]?.split('\n')[(line ?? 0) - 1] ?? '';
        assert.match(text, /^2026-11-23 08:15:\d\d/, `${what}: ${uri}:${line}`);
        const before = Buffer.from(election[path] ?? '').toString('utf8', 0, byteOffset);
        assert.equal(line, before.split('\n').length, `${what}: ${uri}, byte ${byteOffset}`);
      }
  });

  it('reports no clock change or drift if a server joins twice at the same zxid', async () => {
    const { out, err } = await runCli(['clocks', join(import.meta.dirname, '../fixtures/failedStarts')]);
    assert.doesNotMatch(out + err, /was changed|drifted/);
    assert.equal(out.match(/clock +in sync within \d+ ms/g)?.length, 2);
  });

  it('exits with 1 without a server log, and with 2 for a usage error', async () => {
    const empty = new LogFolder({ 'notes.txt': 'nothing\n' });
    assert.deepEqual(await runCli(['clocks', empty.path]), {
      code: 1,
      out: '',
      err: 'log-lens: no logs found in the given paths\n',
    });
    const none = await runCli(['clocks']);
    assert.equal(none.code, 2);
    assert.match(none.err, /^log-lens: clocks: specify log files[^\n]*\n$/);
  });
});

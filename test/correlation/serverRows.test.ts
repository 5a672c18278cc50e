import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { layOutCorrelation } from '../../server/src/protocol/correlationLayout.ts';
import { ensemble } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

it("a server's row has its marked line, even if another is nearer", async () => {
  const files = ensemble({
    1: ['10:02:00.100 INFO Plugin: The queue is long', '10:02:00.900 ERROR Plugin: The queue is full'],
  });
  const args = ['correlate', '.', '--at', '2026-03-02T10:02:00Z', '--zone', 'UTC', '--json'];
  const { out } = await runCli(args, { cwd: new LogFolder(files).path });
  // As the pick first shows it, before any line has a row of its own.
  const { before: _before, keyLines: _keyLines, ...answer } = JSON.parse(out) as Correlation;
  const row = layOutCorrelation(answer).servers.find(({ uri }) => uri.includes('zk-1'));
  assert.match(row?.line?.text ?? '', /The queue is full/);
  assert.equal(row?.line, row?.log?.marked);
});

it('a server with only routine lines is listed above if one of them is', async () => {
  const files = ensemble({
    1: ['10:02:00.100 INFO Plugin: The queue is empty', '10:02:00.200 INFO Plugin: The cache is warm'],
  });
  const args = ['correlate', '.', '--at', '2026-03-02T10:02:00Z', '--zone', 'UTC', '--json'];
  const { out } = await runCli(args, { cwd: new LogFolder(files).path });
  const { before: _before, keyLines: _keyLines, ...answer } = JSON.parse(out) as Correlation;
  const log = answer.logs.find(({ uri }) => uri.includes('zk-1')) ?? assert.fail('no log');
  const statusWith = (except: { uri: string; line: number }[]): string | undefined => {
    const layout = layOutCorrelation({ ...answer, logs: [{ ...log, routine: {} }] }, { except });
    return layout.servers.find(({ uri }) => uri === log.uri)?.status;
  };
  assert.equal(statusWith([]), 'only routine');
  assert.equal(statusWith([{ uri: log.uri, line: log.hits[0]!.line! }]), 'listed above');
});

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { readRecords } from '../../../server/src/features/logs/records.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { dataFile } from '../../support/tcpmonData.ts';
import { zstdFrame } from '../../support/zstdFrame.ts';

/** The decoded text has 54 lines per socket, 9 per interface and 216 for the host. */
const LINES_PER_SECOND = 30 * 54 + 2 * 9 + 216;
const FIRST_SECOND = 1_698_114_690;

describe('the records that logLens.records returns for a tcpmon data file', () => {
  const folder = new LogFolder();
  writeFileSync(folder.at('tcpmon-dataf-1.zst'), zstdFrame(dataFile(FIRST_SECOND, 20, 30)));
  const uri = folder.uri('tcpmon-dataf-1.zst');
  const workspace = new Workspace({ unsaved: () => undefined });

  it('are one per socket, interface and host in each second, also from the middle of the file', async () => {
    const fromLine = 7 * LINES_PER_SECOND;
    const { records, next } = await readRecords(await workspace.snapshot(uri), {
      uri,
      fromLine,
      toLine: fromLine + LINES_PER_SECOND - 1,
    });
    assert.equal(next, undefined);
    assert.equal(records.length, 33);
    assert.deepEqual([records[0]!.line, records[0]!.endLine], [fromLine, fromLine + 53]);
    assert.deepEqual(
      [records[32]!.line, records[32]!.endLine],
      [fromLine + LINES_PER_SECOND - 216, fromLine + LINES_PER_SECOND - 1],
    );
    assert.ok(
      records.every(({ instant, format }) => instant === (FIRST_SECOND + 7) * 1000 && format === 'tcpmon'),
    );
  });

  it('can be read page by page, without gaps or duplicates', async () => {
    const lines: number[] = [];
    let from: number | undefined = 0;
    while (from !== undefined) {
      const { records, next } = await readRecords(await workspace.snapshot(uri), {
        uri,
        fromLine: from,
        limit: 50,
      });
      lines.push(...records.map(({ line }) => line));
      from = next;
    }
    assert.equal(lines.length, 20 * 33);
    assert.equal(new Set(lines).size, lines.length);
  });
});

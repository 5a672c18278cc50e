import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { tcpmonLog } from '../../server/src/formats/tcpmonLog/index.ts';
import type { Dialect } from '../../server/src/log/format.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { dialectOf, headOf, sectionOf, stampsOf } from '../support/section.ts';
import { dataUrl } from './dataFolder.ts';

const read = (text: string): LogRecord[] => dialectOf(tcpmonLog, text).read(sectionOf(text));

function assertSameTimestamps(dialect: Dialect, text: string): void {
  const scanned = stampsOf(dialect, text).flatMap((stamp, i) => (Number.isNaN(stamp) ? [] : [[i, stamp]]));
  const records = dialect.read(sectionOf(text)).map(({ line, stamp }) => [line, stamp]);
  assert.deepEqual(records, scanned);
}

const CORPUS = dataUrl('corpus/');

describe('tcpmon log samples', () => {
  const files = (folder: string): URL[] =>
    readdirSync(new URL(folder, CORPUS)).map((name) => new URL(`${folder}${name}`, CORPUS));

  it('have every line parsed', (t) => {
    let lines = 0;
    for (const file of files('tcpmon/logs/')) {
      const text = readFileSync(file, 'utf8');
      const records = read(text);
      assert.equal(records.length, text.trimEnd().split('\n').length, file.pathname);
      assert.ok(records.every(({ level, fields }) => level !== undefined && fields['caller'] !== undefined));
      assert.ok(
        records.every(({ explanation: reading }) => reading !== undefined),
        file.pathname,
      );
      assertSameTimestamps(dialectOf(tcpmonLog, text), text);
      lines += records.length;
    }
    t.diagnostic(`${lines} lines of tcpmon's log, each with what it means`);
  });

  it('are not detected in other files', () => {
    for (const folder of [
      'tcpmon/edge/not-tcpmon/',
      'tcpmon/edge/text/',
      'tcpmon/exports/',
      'tcpmon/dialects/',
      'gc/',
    ]) {
      for (const file of files(folder)) {
        if (!/\.(?:txt|log|lp)$/.test(file.pathname)) continue;
        const beginning = readFileSync(file).subarray(0, 65_536).toString();
        assert.equal(tcpmonLog.recognise(headOf(beginning)).confidence, 0, file.pathname);
      }
    }
  });
});

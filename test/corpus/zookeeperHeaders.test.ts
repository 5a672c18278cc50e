import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { parseHeader } from '../../server/src/formats/zookeeper/header.ts';
import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import { assertFinderMatchesRecords } from '../formats/zookeeperHeaderFinderHelpers.ts';
import { dialectOf } from '../support/section.ts';
import { dataUrl } from './dataFolder.ts';

const CORPUS = dataUrl('corpus/');

describe('the logs of two real ensembles', () => {
  const logs = [
    ...[2, 3, 7, 8, 9].map((node) => `ensemble-a/node${node}/log/zookeeper.log`),
    ...[2, 9].map((node) => `ensemble-t-layout/node${node}/zookeeper.log`),
  ];
  for (const log of logs) {
    it(`${log}: every record header is parsed, and no other line is mistaken for one`, () => {
      const text = readFileSync(new URL(log, CORPUS), 'utf8');
      const lines = text.split('\n');
      const headerLines = assertFinderMatchesRecords(dialectOf(zookeeper, text.slice(0, 65_536)), text);
      assert.ok(headerLines.length > 1_000, `${headerLines.length} headers`);
      assert.deepEqual(
        headerLines.filter((line) => parseHeader(lines[line]!) === undefined),
        [],
        'headers that do not fit the layout',
      );
      const linesWithTimestamp = lines.flatMap((line, index) =>
        /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d,\d{3} .*\] - /.test(line) ? [index] : [],
      );
      assert.deepEqual(headerLines, linesWithTimestamp);
    });
  }
});

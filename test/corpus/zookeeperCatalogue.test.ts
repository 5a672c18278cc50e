import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { dialectOf, sectionOf } from '../support/section.ts';
import { dataUrl } from './dataFolder.ts';

const CORPUS = dataUrl('corpus/');

describe('the messages of two real ensembles', () => {
  const ensembles = {
    'ensemble-a': [2, 3, 7, 8, 9].map((node) => `ensemble-a/node${node}/log/zookeeper.log`),
    'ensemble-t-layout': [2, 9].map((node) => `ensemble-t-layout/node${node}/zookeeper.log`),
  };
  for (const [ensemble, logs] of Object.entries(ensembles)) {
    it(`${ensemble}: nearly all are known`, (context) => {
      const records = logs.flatMap((log) => {
        const text = readFileSync(new URL(log, CORPUS), 'utf8');
        return dialectOf(zookeeper, text.slice(0, 65_536)).read(sectionOf(text));
      });
      const warnings = records.filter(
        ({ level }) => level === 'WARN' || level === 'ERROR' || level === 'FATAL',
      );
      const knownShareOf = (subset: readonly LogRecord[]): number =>
        subset.filter(({ kind }) => kind !== undefined).length / subset.length;
      const unknown = new Map<string, number>();
      for (const { kind, level, message, fields } of records) {
        if (kind !== undefined) continue;
        const template = `${level} ${fields['class']}: ${message.replace(/\d+/g, '#').slice(0, 120)}`;
        unknown.set(template, (unknown.get(template) ?? 0) + 1);
      }
      const [all, warningShare] = [knownShareOf(records), knownShareOf(warnings)];
      context.diagnostic(
        `${(100 * all).toFixed(2)} % of ${records.length} records, ${(100 * warningShare).toFixed(2)} % of ${warnings.length} from WARN up`,
      );
      for (const [template, count] of [...unknown].sort((a, b) => b[1] - a[1]).slice(0, 10))
        context.diagnostic(`unknown, ${count} times: ${template}`);
      assert.ok(warningShare >= 0.99, `${warningShare} from WARN up`);
      assert.ok(all >= 0.98, `${all} of all`);
    });
  }
});

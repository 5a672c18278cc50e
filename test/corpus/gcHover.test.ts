import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gc } from '../../server/src/formats/gc/index.ts';
import { recordAtLine } from '../../server/src/log/lineSource.ts';
import { seeded, randomInt } from '../log/random.ts';
import { lineSource } from '../support/hover.ts';
import { headOf } from '../support/section.ts';
import { dataPath } from './dataFolder.ts';

const corpus = dataPath('corpus/gc');

describe('real GC lines', () => {
  it('have a hover on at least 99% of their words', () => {
    const random = seeded(7);
    let words = 0;
    const withoutHover: string[] = [];
    for (const name of readdirSync(corpus, { recursive: true, encoding: 'utf8' })) {
      const path = join(corpus, name);
      if (!statSync(path).isFile() || /\.(?:tsv|gz)$/.test(name)) continue;
      const text = readFileSync(path, 'utf8').replaceAll('\r', '');
      const { dialect } = gc.recognise(headOf(text.slice(0, 65_536)));
      if (!dialect) continue;
      const source = lineSource(text);
      for (let sample = 0; sample < 4; sample++) {
        const at = randomInt(random, 0, source.lineCount - 1);
        const [line = ''] = source.lines(at, at + 1);
        const record = recordAtLine(source, dialect, at)?.record;
        const lines = record ? source.lines(record.line, record.endLine + 1) : [line];
        const tokens = dialect.tokens(lines, record ? at - record.line : 0);
        for (const { index } of line.matchAll(/[\w.,%$/#:-]*\w/g)) {
          words++;
          if (!tokens.some(({ start, end }) => start <= index && index < end))
            withoutHover.push(`${name}:${at + 1}`);
        }
      }
    }
    assert.ok(words > 5_000, `${words} words`);
    assert.ok(
      withoutHover.length * 100 < words,
      `${withoutHover.length} of ${words}: ${withoutHover.slice(0, 20).join(', ')}`,
    );
  });
});

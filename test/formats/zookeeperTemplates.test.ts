import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { catalogue } from '../../server/src/formats/zookeeper/catalogue/index.ts';
import { compileTemplate, matchTemplate } from '../../server/src/formats/zookeeper/catalogue/template.ts';
import { classify } from '../../server/src/formats/zookeeper/classify.ts';
import { expressionsIn, findSuperlinear, isSlow } from '../support/steps.ts';

describe('message templates', () => {
  const spansOf = (template: string, message: string): string[] | undefined => {
    const spans = matchTemplate(compileTemplate(template), message);
    return spans?.flatMap((start, index) =>
      index % 2 === 0 ? [message.slice(start, spans[index + 1])] : [],
    );
  };

  it('capture their placeholders regardless of the number of spaces', () => {
    assert.deepEqual(spansOf('a {n} b {word}', 'a 1 b c'), ['1', 'c']);
    assert.deepEqual(spansOf('a {n} b {word}', 'a   1b  c  '), ['1', 'c']);
    assert.deepEqual(spansOf('a {n}', 'a 1 2'), undefined);
    assert.deepEqual(spansOf('a {n}', 'ba 1'), undefined);
    assert.deepEqual(spansOf('a {rest}', 'a'), ['']);
  });

  it('end a free-text placeholder where the literal text after it first matches', () => {
    assert.deepEqual(spansOf('from {path} to {rest}', 'from a/to/b to c to d'), ['a/to/b', 'c to d']);
    assert.deepEqual(spansOf('{text} exited!', 'x exited! y exited!'), ['x exited! y']);
    assert.deepEqual(spansOf('{text} for {text} failed', 'a for b failed'), ['a', 'b']);
    assert.equal(spansOf('{text} for {text} failed', 'a for b'), undefined);
  });

  it('are rejected if they are invalid', () => {
    assert.throws(() => compileTemplate('{text}{n}'), /Literal text must separate/);
    assert.throws(() => compileTemplate('{nothing}'), /No such placeholder/);
  });

  it('match in linear time, even on worst-case messages', () => {
    const worstCases = [
      (length: number) =>
        'Got user-level KeeperException when processing sessionid:0x1 type:create cxid:0x2 zxid:0x3 txntype:-1 reqpath:' +
        ' Error Path: Error:'.repeat(length / 19),
      (length: number) => `Quota exceeded: ${' '.repeat(length)}x`,
      (length: number) => '*'.repeat(length),
      (length: number) => ' '.repeat(length),
      (length: number) => `New election. My id = ${'9'.repeat(length)}`,
      (length: number) => `Have quorum of supporters, sids: ${'[];'.repeat(length / 3)}`,
      (length: number) => `Failed to process ${'0x1 '.repeat(length / 4)}`,
    ];
    const classes = [...new Set(catalogue.flatMap((row) => row.classes)), ''];
    for (const make of worstCases) {
      const work = (length: number): void => {
        const message = make(length);
        for (const className of classes) classify(className, message);
      };
      assert.deepEqual(expressionsIn(() => work(100)).filter(isSlow), []);
      assert.deepEqual(findSuperlinear(work), [], make(100));
    }
  });
});

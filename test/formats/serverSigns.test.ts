import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { detectAny, isConfiguration } from '../../server/src/formats/detect.ts';
import { hasServerSign } from '../../server/src/formats/zookeeper/serverSigns.ts';

const syslog = (textOf: (index: number) => string): string[] =>
  Array.from({ length: 200 }, (_, index) => `Mar  2 10:00:${10 + (index >> 2)} host-1 ${textOf(index)}`);
const formatOf = (lines: string[]): string | undefined => detectAny({ name: 'syslog', lines })?.format.id;
const OTHER = 'shop[7]: 2026-03-02 10:00:10,000 INFO Connection opened for a session';

describe('the quick refusal of other files', () => {
  it("learns no layout for another program's log", () => {
    const lines = syslog(() => OTHER);
    assert.deepEqual([hasServerSign(lines), formatOf(lines)], [false, 'other']);
  });

  it('finds a server that names no class or thread among other programs', () => {
    const own = 'java[9]: 2026-03-02 10:00:10,000 INFO Accepted socket connection from /10.0.0.9:4100';
    assert.equal(formatOf(syslog((index) => (index % 5 === 2 ? own : OTHER))), 'zookeeper');
  });

  it('searches a configuration for pasted lines only if it has a sign of them', () => {
    const lines = ['# The settings', 'tickTime=2000'];
    assert.ok(isConfiguration({ name: 'zoo.cfg', lines }));
    assert.ok(!isConfiguration({ name: 'zoo.cfg', lines: [...lines, OTHER] }));
  });
});

import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { describe, it } from 'node:test';
import { parseKnownFailures, report } from '../../scripts/cases/report.ts';
import type { FailedCheck } from '../../scripts/cases/truth.ts';
import { listCases, withRecording } from '../support/recordings.ts';

describe('the report of the cases', () => {
  const reportOf = (list: string, ...verdicts: FailedCheck['verdict'][]): string => {
    const failed = verdicts.map((verdict, index) => ({
      check: `text#${index + 1}`,
      verdict,
      reasons: ['why'],
    }));
    return report(
      new Map([
        ['set/a', failed],
        ['set/b', []],
      ]),
      parseKnownFailures(list),
    ).text;
  };
  const LIST = '# A comment\r\nset/a text#1 incomplete\r\nother/c text#1 false\r\n';

  it('fails on a check that is not listed', () =>
    assert.match(reportOf('', 'false'), /Failed\n {2}set\/a text#1 false\n +why\n\n1 passed, 1 failed$/));

  it('lists a known failure, and counts it as neither', () =>
    assert.match(reportOf(LIST, 'incomplete'), /^Known failures\n {2}set\/a .*\n1 passed, 0 failed$/s));

  it('fails if a known failure gets worse', () => {
    assert.match(reportOf(LIST, 'false'), /1 passed, 1 failed$/);
    assert.match(reportOf(LIST, 'incomplete', 'incomplete'), /1 passed, 1 failed$/);
  });

  it('fails if a known failure passes', () =>
    assert.match(reportOf(LIST), /remove it from \S+\n\n1 passed, 1 failed$/));
});

describe('the cases', () => {
  it('are chosen by whole names', () => {
    assert.ok(listCases(['notes']).every(({ name }) => name.startsWith('notes/')));
    assert.throws(() => listCases(['note']), /no set or case note /);
  });

  it('each have a check, and say how their truth is known', () => {
    for (const { name, truth } of listCases()) assert.ok(truth.checks.length > 0 && truth.labelled, name);
  });

  it('are unpacked without their truth', async () => {
    const [recording] = listCases(['znode-hovers/chroot']);
    assert.ok(recording);
    assert.deepEqual(await withRecording(recording, (folder) => readdir(folder)), ['app-1', 'zk-1']);
  });
});

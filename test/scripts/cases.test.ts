import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { describe, it } from 'node:test';
import { Product } from '../../scripts/cases/product.ts';
import { parseKnownFailures, report } from '../../scripts/cases/report.ts';
import { Terminal } from '../../scripts/cases/terminal.ts';
import { type Check, type FailedCheck, judge } from '../../scripts/cases/truth.ts';
import { LogFolder } from '../support/logFolder.ts';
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

describe('a check that only forbids a text', () => {
  /** The stub runs its first argument. It finds no incidents, whose wording every case checks. */
  const stub = new LogFolder({
    'cli.js': 'process.argv[2] === "incidents" ? process.stdout.write("{}") : eval(process.argv[2]);',
  });

  async function reasonsFor(
    ...checks: readonly (readonly [script: string, exitCode?: number])[]
  ): Promise<string[]> {
    const terminal = new Terminal(stub.path);
    const asCheck = ([script, exitCode = 0]: (typeof checks)[number]): Check => ({
      check: 'text',
      run: [script],
      mustNotSay: ['false'],
      exitCode,
    });
    try {
      const failed = await judge(
        { labelled: 'no', checks: checks.map(asCheck) },
        new Product(terminal, stub.path, {}),
      );
      return failed.map(({ check, reasons }) => `${check}: ${reasons.join()}`);
    } finally {
      terminal.close();
    }
  }

  const ANSWER = 'process.stdout.write("answer");';
  const WARNING = 'process.stderr.write("warning");';
  const REFUSAL = `${WARNING} process.exitCode = 2;`;

  it('fails on empty output', async () => {
    const reasons = await reasonsFor([';'], [WARNING], ['process.exitCode = 1;', 1]);
    assert.equal(reasons.filter((reason) => reason.endsWith('prints nothing')).length, 3);
  });

  it('fails on an unexpected exit code, which the next command does not inherit', async () => {
    const reasons = await reasonsFor([ANSWER + REFUSAL], [ANSWER], [ANSWER, 1]);
    assert.match(
      reasons.join('\n'),
      /^text#1: .* exits with 2 instead of 0\. warning\ntext#3: .* 0 instead of 1\.$/,
    );
  });

  it('passes on an expected refusal', async () => assert.deepEqual(await reasonsFor([REFUSAL, 2]), []));
});

describe('the cases', () => {
  it('require no pattern that any text matches', () => {
    const isMetByAnyText = (pattern: string): boolean => new RegExp(pattern).test('~');
    const vacuous = listCases().filter(({ truth }) =>
      truth.checks.some((check) => 'mustSay' in check && check.mustSay?.some(isMetByAnyText)),
    );
    assert.deepEqual(
      vacuous.map(({ name }) => name),
      [],
    );
  });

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

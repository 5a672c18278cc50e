import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { causesPage } from '../../scripts/causesPage.mjs';
import { hedged } from '../../server/src/diagnosis/hedge.ts';
import type { Diagnosed, OutageFinding } from '../../server/src/diagnosis/rule.ts';
import { rules } from '../../server/src/diagnosis/rules/index.ts';
import { instant } from '../../server/src/log/instant.ts';
import { diagnose, ensemble, follows } from '../support/diagnosis.ts';

const ROOT = join(import.meta.dirname, '../..');

describe('every rule', () => {
  const tests = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.ts'))
    .map((name) => readFileSync(join(ROOT, 'test', name), 'utf8'))
    .join('\n');
  const untested = (check: string): string[] => {
    const tested = new Set(
      [...tests.matchAll(new RegExp(`${check}(?:OfSession|OfClient)?\\(\\s*'([^']+)'`, 'g'))].map(
        ([, id]) => id,
      ),
    );
    return rules.map(({ id }) => id).filter((id) => !tested.has(id));
  };

  it('has a unique id', () => assert.equal(new Set(rules.map(({ id }) => id)).size, rules.length));

  it('has a test in which it fires', () => assert.deepEqual(untested('checkDiagnosis'), []));

  it('has a test with similar logs in which it must not fire', () =>
    assert.deepEqual(untested('checkNoDiagnosis'), []));

  it('is in docs/reference/causes.md', () => {
    assert.equal(
      readFileSync(join(ROOT, 'docs/reference/causes.md'), 'utf8'),
      causesPage(),
      'Run npm run docs.',
    );
  });
});

describe('a finding that is not proven', () => {
  const finding: Diagnosed<OutageFinding> = {
    id: 'network/timeout',
    kind: 'network',
    certainty: 'likely',
    servers: [],
    label: 'Timeout',
    verbPhrase: 'was cut off',
    fix: () => [],
    evidence: [],
  };

  it('says so in its label and its sentence', () => {
    const { label, verbPhrase } = hedged(finding);
    assert.deepEqual([label, verbPhrase], ['Timeout (probably)', 'was probably cut off']);
    assert.equal(
      hedged({ ...finding, certainty: 'possible', verbPhrase: 'froze' }).verbPhrase,
      'possibly froze',
    );
  });

  it('hedges only the first sentence, and ignores a "probably" in quoted log text', () => {
    const [from, sentences] = [instant(0), ['It logged “No. It probably closed”.', 'More.']];
    assert.deepEqual(hedged({ ...finding, from, to: from, count: 1, sentences }).sentences, [
      'It logged “No. It probably closed” (probably).',
      'More.',
    ]);
  });
});

it('repeated warnings are grouped by template, those that are new in an incident first', async () => {
  const routineWarning = (time: string, id: number): string =>
    `${time} WARN Widget: Cache ${id} of /10.0.0.${id}:80 is cold (SHA1)`;
  const newWarning = (time: string): string => `${time} WARN Widget: Something odd at 0x1f${time.slice(-1)}`;
  const { patterns } = await diagnose(
    ensemble({
      1: [
        routineWarning('10:00:10', 1),
        routineWarning('10:00:20', 2),
        '10:01:00 INFO QuorumPeer: LOOKING',
        newWarning('10:01:01'),
        newWarning('10:01:02'),
        follows('10:01:05'),
      ],
      2: [routineWarning('10:00:30', 3), '10:00:40 WARN Widget: Only once'],
    }),
  );
  assert.deepEqual(
    patterns.map(({ template, count, servers, newIn }) => [
      template,
      count,
      servers.map(({ myid }) => myid),
      newIn,
    ]),
    [
      ['Something odd at …', 2, [1], 0],
      ['Cache … of … is cold (SHA1)', 3, [1, 2], undefined],
    ],
  );
});

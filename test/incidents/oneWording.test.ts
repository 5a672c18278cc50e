// Every view shows a finding's own statements, and none of them twice.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/features/incidents/incidents.ts';
import { entryTexts } from '../../server/src/features/render/blocks.ts';
import { findingEntry, outputStyleFor } from '../../server/src/features/render/incidentBlocks.ts';
import { headlineOf } from '../../server/src/features/render/overview.ts';
import type { Statement } from '../../server/src/protocol/statements.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { runCli } from '../support/terminal.ts';

const ROOT = join(import.meta.dirname, '../..');
const FOLDERS = [
  ...['incident', 'kafka', 'kubernetes', 'firewall'].map((name) => `samples/recorded/${name}`),
  ...readdirSync(join(ROOT, 'test/fixtures/incidents'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `test/fixtures/incidents/${name}`),
];
const style = outputStyleFor('UTC', String);

/** Removes each statement once. What is left was reworded or repeated. */
const withoutStatements = (shown: readonly string[], statements: readonly Statement[]): string =>
  statements
    .toSorted((a, b) => b.text.length - a.text.length)
    .reduce((rest, { text }) => rest.replace(text, ''), shown.join(' '))
    .trim();

describe('a finding has one wording', () => {
  for (const folder of FOLDERS)
    it(`in ${folder}`, async () => {
      const answer = await incidents((await openPaths([join(ROOT, folder)], DEFAULT_SETTINGS)).snapshot);
      for (const finding of [...answer.incidents, ...answer.problems]) {
        const entry = findingEntry(finding, style);
        const impact = entry.fields.flatMap((field) =>
          field.label === 'Impact' && 'text' in field ? field.text : [],
        );
        for (const shown of [[...entryTexts(entry), ...impact], [finding.words], finding.brief])
          assert.equal(withoutStatements(shown, finding.statements), '');
      }
      for (const entry of answer.summary) {
        const [index = -1, second] = entry.incidents;
        const finding = answer.problems[entry.problem ?? -1] ?? answer.incidents[index];
        const { title, text } = headlineOf(entry, answer, style);
        const isOfOne = second === undefined && entry.harm !== 'data';
        assert.equal(
          withoutStatements([title, text], isOfOne && finding ? finding.statements : entry.statements),
          '',
        );
      }
    });
});

describe('the answer about the main sample', () => {
  it('begins with the news, and says each finding once', async () => {
    const { out } = await runCli(['incidents', join(ROOT, 'samples/recorded/incident')]);
    assert.match(out, /Server 4 paused for 15\.7 s \(Full GC\)\.\n +ZooKeeper kept its quorum\.\n/);
    assert.deepEqual(out.match(/Server 4 (?:paused|was cut off)|15\.8 s|Log lines/g), [
      'Server 4 paused',
      'Server 4 was cut off',
    ]);
  });
});

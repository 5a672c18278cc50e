// People comment on the lines that they paste. Set SEED for other choices, and CASES=all for every paste.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { oneOf, randomInt, seeded } from '../log/random.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const SEED = Number(process.env['SEED'] ?? 1);
const SAMPLED_SHARE = process.env['CASES'] ? 1 : 0.25;
const CASES = join(import.meta.dirname, '../cases');
const MAX_RECORDS = 40;

/** A log file is read as one server's, so these are compared with the plain paste. */
const SEVERAL_SERVERS = /lines-of-several-servers|election-hides-refusals|follower-is-not-the-leader/;

const RECORD_START = /^(?=\[?\d{2,4}[-/]\d\d[-/]\d\d[ T]\d\d:\d\d)/m;
const SENTENCES = [
  'Then, in the middle of the import:',
  'A little later it logs this.',
  'I do not understand what the next lines mean, any idea?',
  '然后出现了下面的日志：',
];

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\`\n`;

/** Returns the records of each short log among the cases that has no comment yet, by its path. */
function readPastes(): Map<string, string[]> {
  const pastes = new Map<string, string[]>();
  const paths = readdirSync(CASES, { recursive: true, encoding: 'utf8' }).sort();
  for (const path of paths.filter((name) => /^(?:pastes|notes|reports).*\.(?:log|txt)$/.test(name))) {
    const text = `${readFileSync(join(CASES, path), 'utf8').trimEnd()}\n`;
    const records = text.split(RECORD_START);
    const isPlain = text.search(RECORD_START) === 0 && !text.includes('\n\n');
    if (isPlain && records.length > 1 && records.length <= MAX_RECORDS) pastes.set(path, records);
  }
  return pastes;
}

async function causesOf(text: string, source: '-' | 'paste.log'): Promise<string[]> {
  const folder = new LogFolder();
  folder.write('paste.log', text);
  const { out } = await runCli(['incidents', source, '--json', '--zone', 'UTC'], {
    cwd: folder.path,
    input: text,
  });
  if (out === '') return [];
  const { incidents, problems } = JSON.parse(out) as IncidentsAnswer;
  return [...incidents, ...problems].map(({ cause }) => `${cause.id} ${cause.certainty}`).sort();
}

describe(`a paste with sentences between its records (seed ${SEED})`, () => {
  const random = seeded(SEED);
  for (const [path, records] of readPastes()) {
    const cut = randomInt(random, 1, records.length - 1);
    const halves = [records.slice(0, cut).join(''), records.slice(cut).join('')];
    const comment = `\n${oneOf(random, SENTENCES)}\n`;
    if (random() >= SAMPLED_SHARE) continue;

    it(`has the causes of the file ${path}`, async () => {
      const expected = await causesOf(records.join(''), SEVERAL_SERVERS.test(path) ? '-' : 'paste.log');
      const variants = {
        'no sentence': records.join(''),
        [`a sentence after record ${cut}`]: halves.join(comment),
        [`a new fence after record ${cut}`]: halves.map(fenced).join(comment),
        'a sentence after each record': records.join(comment),
      };
      for (const [name, text] of Object.entries(variants)) {
        const actual = await causesOf(text, '-');
        assert.deepEqual(actual, expected, `With ${name}: ${actual.join()} instead of ${expected.join()}`);
      }
    });
  }
});

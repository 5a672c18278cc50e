// Own process: it pretends that standard output is a terminal.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { runCli } from '../support/terminal.ts';

const ROOT = join(import.meta.dirname, '../..');
const PAGES = [
  'README.md',
  'samples/README.md',
  ...readdirSync(join(ROOT, 'docs')).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : [])),
];

/** The width of the terminal that the manual shows. */
const COLUMNS = 100;

/** The lines from which the quoted verdicts were taken, by sample or case. */
const VERDICT_LINES = {
  'samples/recorded/incident': 'zk-5/zookeeper.log:286',
  'samples/recorded/kafka': 'mq3/server.log:493',
  'sites/hbase-rs-paused': 'rs1/hbase/hbase-hbase-regionserver-rs1.log:181',
};

/** The filters of jq that the manual uses. */
const FILTERS: Readonly<Record<string, (answer: IncidentsAnswer) => string[]>> = {
  "jq -r '.incidents[].cause.id'": ({ incidents }) => incidents.map(({ cause }) => cause.id),
};

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const unwrapped = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Returns the groups of each match in the manual, after the name of its page. */
const findAll = (pattern: RegExp): string[][] =>
  PAGES.flatMap((page) => [...read(page).matchAll(pattern)].map(([, ...groups]) => [page, ...groups]));

/** Runs the arguments of `log-lens`, as they are typed into a terminal, and returns the output. */
async function outputOf(line: string, cwd = ROOT): Promise<string> {
  const [typed = '', filter] = line.split(' | ');
  const args = [...typed.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  process.env['NO_COLOR'] = '1';
  Object.assign(process.stdout, { isTTY: filter === undefined, columns: COLUMNS });
  const { code, out, err } = await runCli([...args, '--no-cache'], { cwd });
  assert.equal(code, 0, err);
  if (filter === undefined) return out;
  const select = FILTERS[filter];
  assert.ok(select, `Add ${filter} to FILTERS.`);
  return select(JSON.parse(out) as IncidentsAnswer).join('\n');
}

/** Asserts that an excerpt is the output, apart from line breaks. A line `…` stands for any text. */
function checkExcerpt(excerpt: string, output: string): void {
  const parts = excerpt.split(/^ *…$/m).map((part) => unwrapped(part).replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  const isSame = new RegExp(`^${parts.join('.*')}$`).test(unwrapped(output));
  assert.ok(isSame, `The manual has:\n${excerpt}\nThe product prints:\n${output}`);
}

async function correlateIn(logs: string, at: string): Promise<string> {
  const correlate = (folder: string): Promise<string> => outputOf(`correlate . --at ${at} --json`, folder);
  return logs.startsWith('samples/')
    ? correlate(join(ROOT, logs))
    : withRecording(listCases([logs])[0]!, correlate);
}

describe('the manual', () => {
  const transcripts = findAll(/^\$ log-lens (.+)\r?\n([^]*?)^(?=```|\$ log-lens )/gm);
  const commands = findAll(/^log-lens (\w+ samples\/.*)/gm);
  const verdicts = findAll(/((?:^> .*\r?\n)+)/gm);

  it('has examples of each kind', () =>
    assert.ok([transcripts, commands, verdicts].every(({ length }) => length > 0)));

  for (const [page, line = '', excerpt = ''] of transcripts)
    it(`shows what log-lens ${line} prints, in ${page}`, async () =>
      checkExcerpt(excerpt, await outputOf(line)));

  for (const [page, line = ''] of commands.filter(([, each]) => !each?.includes('--output')))
    it(`gets an answer from log-lens ${line}, in ${page}`, async () =>
      assert.notEqual(await outputOf(line), ''));

  it('quotes verdicts that Correlate gives', async () => {
    const given: string[] = [];
    for (const [logs, at] of Object.entries(VERDICT_LINES)) {
      const { incident } = JSON.parse(await correlateIn(logs, at)) as Correlation;
      given.push(unwrapped(incident?.verdict?.words ?? ''));
    }
    for (const [page, quote = ''] of verdicts) {
      const text = unwrapped(quote.replace(/^> /gm, ''));
      assert.ok(
        given.some((verdict) => verdict.startsWith(text)),
        `${page} has:\n${text}\nThe lines in VERDICT_LINES give:\n${given.join('\n')}`,
      );
    }
  });

  it('gives the times that the linked lines of the recordings have', () => {
    const links = findAll(/(\d\d:\d\d:\d\d\.\d+)\s+\(\[[^\]]+\]\((recorded\/[^#]+)#L(\d+)\)/g);
    assert.ok(links.length > 0);
    for (const [, time, file, number] of links) {
      const line = read(`samples/${file}`).split('\n')[Number(number) - 1] ?? '';
      assert.equal(time, /\d\d:\d\d:\d\d[,.]\d{3}/.exec(line)?.[0].replace(',', '.'), `${file}:${number}`);
    }
  });
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { measureClocks } from '../../server/src/features/clocks/clocks.ts';
import { documentSymbols } from '../../server/src/features/document/documentSymbols.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { type StepBack, StepSearch } from '../../server/src/passes/clockSteps.ts';
import { stepsBackIn } from '../../server/src/workspace/clocks/stepsBack.ts';
import { ensembleOf } from '../../server/src/workspace/nodes/ensemble.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { shiftTimestamps } from '../support/shiftedLog.ts';

/** Finds where the timestamps jump back. `301: -2000` is a jump of 2,000 ms at line 301. */
function stepsAmong(stamps: readonly number[]): string[] {
  const search = new StepSearch();
  stamps.forEach((at, line) => search.add(at, line, line * 100));
  return search.finish().map(({ line, from, to }: StepBack) => `${line}: ${to - from}`);
}

const every = (from: number, to: number, ms: number): number[] =>
  Array.from({ length: Math.floor((to - from) / ms) + 1 }, (_, index) => from + index * ms);

describe('clock steps within a file', () => {
  it('are found where timestamps jump back and stay back', () => {
    assert.deepEqual(stepsAmong([...every(0, 60_000, 200), ...every(58_000, 90_000, 200)]), ['301: -2000']);
    const hour = 3_600_000;
    assert.deepEqual(stepsAmong([...every(0, hour, 5_000), ...every(5_000, 2 * hour, 5_000)]), [
      `721: ${5_000 - hour}`,
    ]);
    assert.deepEqual(
      stepsAmong([...every(0, 60_000, 500), ...every(50_000, 80_000, 500), ...every(70_000, 99_000, 500)]),
      ['121: -10000', '182: -10000'],
    );
  });

  it('are found where a quiet log has only one burst of records before it catches up', () => {
    const before = every(0, 60_000, 200);
    const burst = every(40_000, 40_099, 1);
    assert.deepEqual(stepsAmong([...before, ...burst, 70_000]), ['301: -20000']);
    assert.deepEqual(stepsAmong([...before, ...burst, 60_001]), [], 'current records follow late ones');
    assert.deepEqual(stepsAmong([...before, ...burst.slice(0, 10), 70_000]), [], 'few records may be late');
  });

  it('are not found where threads log out of order, or log late after a pause', () => {
    assert.deepEqual(stepsAmong([0, 40, 20, 60, 43, 90]), []);
    const pause = [...every(0, 5_000, 100), 17_900, 5_010, 5_010, 5_011, 17_901, 5_012, 5_012];
    assert.deepEqual(stepsAmong([...pause, ...every(17_902, 30_000, 100)]), []);
    assert.deepEqual(
      stepsAmong([...every(0, 5_000, 100), 17_900, 5_010, 5_011, 5_011, 5_012, 5_013, 17_950]),
      [],
    );
    assert.deepEqual(stepsAmong([...every(0, 5_000, 100), 3_000]), [], 'one record is not enough');
  });

  it('are reported by the clock check and the outline', async () => {
    const second = (index: number): string =>
      zookeeperLine(new Date(index * 1_000).toISOString().slice(11, 23).replace('.', ','), `Line ${index}`);
    const text = [...every(36_000, 36_600, 1), ...every(36_500, 37_000, 1)].map(second).join('');
    const { log, symbols, steps } = await analyse(text);
    assert.deepEqual(
      steps.map(({ line, from, to }) => [line, to - from]),
      [[601, -100_000]],
    );
    const names = symbols.map(({ name, range }) => [name, range.start.line]);
    assert.deepEqual(names, [['Timestamps jump back by 1 min 40 s', 601]]);
    assert.ok(log.size > 0);
    assert.deepEqual(await stepsInClockCheck(text, 'America/New_York'), [['back', -100_000]]);
  });

  it('are not reported by the clock check for the repeated hour of daylight saving time', async () => {
    // New York went from 02:00 back to 01:00 on that day, and Shanghai did not.
    const text = ['01:57', '01:58', '01:59', '01:00', '01:01', '01:02', '01:03', '01:04']
      .map((time) => zookeeperLine(`${time}:00,000`, 'Line', 'INFO', '2023-11-05'))
      .join('');
    assert.deepEqual(await stepsInClockCheck(text, 'Asia/Shanghai'), [['back', -59 * 60_000]]);
    assert.deepEqual(await stepsInClockCheck(text, 'America/New_York'), []);
    // The outline shows the timestamps as they are written, so it names both explanations.
    const { symbols } = await analyse(text);
    assert.match(symbols[0]?.detail ?? '', /The clock was changed, or daylight saving time ended/);
  });

  it("split a server's clock skew into two periods", async () => {
    const FIXTURES = join(import.meta.dirname, '../fixtures/clocks');
    const election = (node: string): string => readFileSync(join(FIXTURES, `${node}.log`), 'utf8');
    // A second election an hour later, with other zxids. The clock of node3 is set back in between.
    const later = (node: string): string =>
      shiftTimestamps(election(node), { aheadMs: 3_600_000 })
        .replaceAll('0x10000', '0x90000')
        .replace(/round:0x2/g, 'round:0x7')
        .replaceAll('0x200000', '0x900000');
    const files = Object.fromEntries(
      ['node2', 'node3', 'node9'].map((node) => {
        const both = [election(node), later(node)];
        const [first, second] =
          node === 'node3'
            ? both.map((text, index) => shiftTimestamps(text, { aheadMs: index === 0 ? 0 : -20_000 }))
            : both;
        return [`${node}/zookeeper.log`, `${first}${second}`];
      }),
    );
    const folder = new LogFolder(files);
    const catalogue = new LogCatalogue();
    const { logs } = await catalogue.findAll(Object.keys(files).map((path) => folder.uri(path)));
    const nameOf = (uri: string): string => uri;
    const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] };
    const sources = { logs, nonLogFiles: [], bundles: catalogue.bundles, nameOf };
    const { nodes } = await measureClocks(await ensembleOf({ ...sources, settings }), nameOf);
    const node3 = nodes.find(({ node }) => node === 'node3');
    assert.equal(node3?.steps.length, 1, JSON.stringify(nodes.map(({ words, steps }) => [words, steps])));
    const [step] = node3.steps;
    assert.equal(step?.is, 'moved');
    assert.ok(step.by < -19_000 && step.by > -21_000, `${step.by}`);
    const spans = node3.eras?.map(({ skew }) => [skew?.from ?? NaN, skew?.to ?? NaN]) ?? [];
    assert.equal(spans.length, 2);
    for (const [index, truth] of [0, -20_000].entries())
      assert.ok(spans[index]![0]! <= truth && truth <= spans[index]![1]!, `${spans[index]?.join(' to ')}`);
    assert.match(
      node3.words,
      /^the clock was changed during the log: in sync within [\d.]+ ms, then 20 s behind/,
    );
  });
});

/** Returns the kind and size of each step that the clock check reports for a log in this time zone. */
async function stepsInClockCheck(text: string, zone: string): Promise<[string, number][]> {
  const catalogue = new LogCatalogue();
  const { logs } = await catalogue.findAll([new LogFolder().write('node8/zookeeper.log', text)]);
  const nameOf = (uri: string): string => uri;
  const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: zone }] };
  const sources = { logs, nonLogFiles: [], bundles: catalogue.bundles, nameOf };
  const { nodes } = await measureClocks(await ensembleOf({ ...sources, settings }), nameOf);
  assert.equal(nodes.length, 1);
  return nodes[0]!.steps.map(({ is, by }) => [is, by]);
}

async function analyse(text: string): Promise<{
  log: { size: number };
  steps: readonly StepBack[];
  symbols: Awaited<ReturnType<typeof documentSymbols>>;
}> {
  const folder = new LogFolder({ 'node8/zookeeper.log': text });
  const log = await new LogCatalogue().find(folder.uri('node8/zookeeper.log'));
  assert.ok(isLog(log));
  const lines = text.split('\n').slice(0, -1);
  const source = { lineCount: lines.length, lines: (from: number, to: number) => lines.slice(from, to) };
  return {
    log,
    steps: (await stepsBackIn(log)).steps,
    symbols: await documentSymbols(source, log.dialect),
  };
}

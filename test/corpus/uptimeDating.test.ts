import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { dateLogs } from '../../server/src/workspace/dating/dating.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dataPath } from './dataFolder.ts';

const SHANGHAI = { zones: [{ pattern: '*', value: '+08:00' }] };

const ensemble = dataPath('corpus/ensemble-a');

const withoutDates = (logText: string): string => logText.replace(/^\[\d{4}-[^\]]*\]/gm, '');

describe('dating the GC logs of real servers from their uptimes', () => {
  /**
   * For each GC log, returns its true first timestamp (NaN if it has only uptimes), and the one that is
   * inferred once its dates are removed.
   */
  async function datingResults(
    node: string,
  ): Promise<{ name: string; truth: number; found: number; uncertaintyMs: number }[]> {
    const names = readdirSync(join(ensemble, node)).filter((name) => name.startsWith('gc.log'));
    const files: Record<string, string> = {
      [`${node}/log/zookeeper.log`]: readFileSync(join(ensemble, node, 'log/zookeeper.log'), 'latin1'),
    };
    const truths = new Map<string, number>();
    for (const name of names) {
      const logText = readFileSync(join(ensemble, node, name), 'latin1');
      const [, date = ''] = /^\[(\d{4}-[^\]]*)\+0800\]/.exec(logText) ?? [];
      truths.set(name, Date.parse(`${date}+08:00`));
      files[`${node}/${name}`] = withoutDates(logText);
    }
    const folder = new LogFolder(files);
    const { logs } = await new LogCatalogue().findAll(Object.keys(files).map((name) => folder.uri(name)));
    const dated = await dateLogs(logs, { ...DEFAULT_SETTINGS, ...SHANGHAI });
    return Promise.all(
      names.map(async (name) => {
        const log = dated.find(({ uri }) => uri === folder.uri(`${node}/${name}`))!;
        assert.ok(log.dating && 'zone' in log.dating, `${node}/${name}: ${JSON.stringify(log.dating)}`);
        const { range } = await log.timeIndex();
        return {
          name,
          truth: truths.get(name)!,
          found: range!.min,
          uncertaintyMs: log.dating.zone.plusMinusMs!,
        };
      }),
    );
  }

  for (const node of ['node2', 'node3', 'node7', 'node9']) {
    it(`${node}: every run is dated without its dates, within the reported uncertainty`, async () => {
      for (const { name, truth, found, uncertaintyMs } of await datingResults(node)) {
        assert.ok(
          Math.abs(truth - found) <= uncertaintyMs,
          `${name}: ${found - truth} ms off, ± ${uncertaintyMs} reported`,
        );
      }
    });
  }

  it("no GC log is dated from another server's log", async () => {
    const nodes = ['node2', 'node3', 'node7', 'node8', 'node9'];
    const wrong: string[] = [];
    for (const node of nodes) {
      for (const other of nodes.filter((candidate) => candidate !== node)) {
        for (const name of readdirSync(join(ensemble, node)).filter((file) => file.startsWith('gc.log'))) {
          const folder = new LogFolder({
            'one/log/zookeeper.log': readFileSync(join(ensemble, other, 'log/zookeeper.log'), 'latin1'),
            'one/gc.log': withoutDates(readFileSync(join(ensemble, node, name), 'latin1')),
          });
          const uris = ['one/log/zookeeper.log', 'one/gc.log'].map((file) => folder.uri(file));
          const { logs } = await new LogCatalogue().findAll(uris);
          const [, log] = await dateLogs(logs, { ...DEFAULT_SETTINGS, ...SHANGHAI });
          assert.ok(log?.dating);
          if ('zone' in log.dating) wrong.push(`${node}/${name} by ${other}: ${log.dating.zone.reason}`);
        }
      }
    }
    assert.deepEqual(wrong, []);
  });

  it('node8, whose GC logs have no dates, gets the start times of the ground truth', async () => {
    const events = readFileSync(join(ensemble, 'ground-truth.jsonl'), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { t: number; kind: string; node: number | null });
    const launched = events
      .filter(({ kind, node }) => kind === 'server_start' && node === 8)
      .map(({ t }) => t);
    const runs = (await datingResults('node8')).sort((a, b) => a.found - b.found);
    assert.equal(runs.length, launched.length);
    runs.forEach(({ name, found, uncertaintyMs }, index) => {
      // A JVM begins its log some tens of milliseconds after it is launched.
      const late = found - launched[index]!;
      assert.ok(
        late > -uncertaintyMs && late < 200 + uncertaintyMs,
        `${name}: begins ${late} ms after its launch, ± ${uncertaintyMs} reported`,
      );
    });
  });
});

import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Metafile, Plugin } from 'esbuild';
import { parseSync } from 'oxc-parser';
import { bundleTests, withSourcePaths } from './bundleTests.mjs';
import { root } from '../../test/runner/testFiles.mjs';

const TEST_PROCESS = 'scripts/mutate/testProcess.mts';
const TEST_API = join(import.meta.dirname, 'testApi.mts');

/** A bundled test file. */
export interface TestFile {
  readonly name: string;
  readonly bundleUrl: string;
  /** The number of imports that lead from the test to each file that it loads. */
  readonly distances: ReadonlyMap<string, number>;
}

/** Bundles the tests with the mutated texts in place of their files, and the script that runs them. */
export async function bundleWithMutants(
  tests: readonly string[],
  texts: ReadonlyMap<string, string>,
  folder: string,
): Promise<{ script: string; files: TestFile[] }> {
  let inputs: Metafile['inputs'] = {};
  const plugin: Plugin = {
    name: 'mutants',
    setup(build) {
      build.onResolve({ filter: /^node:test$/ }, ({ importer }) =>
        importer === TEST_API ? undefined : { path: TEST_API },
      );
      build.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const name = relative(root, path).replaceAll(sep, '/');
        const contents = tests.includes(name) ? asFunction(path) : texts.get(name);
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
      build.onEnd(({ metafile }) => {
        inputs = metafile?.inputs ?? {};
      });
    },
  };
  const [[script] = [''], ...bundles] = await bundleTests([TEST_PROCESS, ...tests], folder, [plugin]);
  const files = bundles.map(([bundle, name]) => ({
    name,
    bundleUrl: pathToFileURL(bundle).href,
    distances: distancesFrom(name, inputs),
  }));
  return { script, files };
}

/** Makes a function of all that follows a test file's imports, so that each run starts with new data. */
function asFunction(path: string): string {
  const text = withSourcePaths(readFileSync(path, 'utf8'), path);
  const end = parseSync(path, text).module.staticImports.at(-1)?.end ?? 0;
  return `${text.slice(0, end)} export default async () => {${text.slice(end)}};`;
}

function distancesFrom(file: string, inputs: Metafile['inputs']): Map<string, number> {
  const distances = new Map([[file, 0]]);
  for (const [importer, distance] of distances) {
    for (const { path } of inputs[importer]?.imports ?? [])
      if (!distances.has(path)) distances.set(path, distance + 1);
  }
  return distances;
}

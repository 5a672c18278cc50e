import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import * as esbuild from 'esbuild';
import { root } from '../../test/runner/testFiles.mjs';

/**
 * Bundles test files. Code that several of them import goes into shared chunks.
 * @param {string[]} files paths from the project root
 * @param {string} folder
 * @param {import('esbuild').Plugin[]} [plugins]
 * @returns {Promise<Map<string, string>>} maps each bundle to its test file, in the order of `files`
 */
export async function bundleTests(files, folder, plugins = []) {
  const { metafile } = await esbuild.build({
    absWorkingDir: root,
    entryPoints: files,
    outdir: folder,
    outbase: root,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    external: ['binaryen', 'compress-utils', 'esbuild', 'jsonc-parser', 'oxc-parser'],
    // Bundled CommonJS packages call `require` for Node's built-in modules.
    banner: {
      js: "import { createRequire as makeRequire } from 'node:module'; const require = makeRequire(import.meta.url);",
    },
    platform: 'node',
    format: 'esm',
    target: 'node26',
    sourcemap: 'linked',
    sourcesContent: false,
    metafile: true,
    logLevel: 'warning',
    plugins: [...plugins, keepSourcePaths],
  });
  const bundles = new Map(
    Object.entries(metafile.outputs).map(([output, { entryPoint }]) => [entryPoint, output]),
  );
  return new Map(files.map((file) => [path.join(root, bundles.get(file)), file]));
}

/** Makes `import.meta` refer to a test's source instead of its bundle, so that it finds its fixtures. */
export const withSourcePaths = (text, file) =>
  text
    .replaceAll('import.meta.dirname', JSON.stringify(path.dirname(file)))
    .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(file).href));

const keepSourcePaths = {
  name: 'keep-source-paths',
  setup(build) {
    build.onLoad(
      { filter: /[\\/](?:test|scripts[\\/]cases)[\\/](?:.*\.ts|(?:runner|support)[\\/]\w+\.mjs)$/ },
      async ({ path: file }) => ({
        loader: 'ts',
        contents: withSourcePaths(await readFile(file, 'utf8'), file),
      }),
    );
  },
};

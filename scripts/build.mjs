import { chmod, copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { context, transform } from 'esbuild';
import { packedSamples, packSample } from './packSample.mjs';
import { billOfMaterials, bundledPackages, thirdPartyNotices } from './thirdParty.mjs';

const { values } = parseArgs({
  options: {
    watch: { type: 'boolean' },
    minify: { type: 'boolean' },
    release: { type: 'boolean' },
    extension: { type: 'boolean' },
    out: { type: 'string', default: 'dist' },
  },
});

/** The entry points. They need the other files in `dist`, but no node_modules. */
const entryPoints = {
  extension: 'client/src/extension.ts',
  server: 'server/src/main.ts',
  languageServer: 'server/src/languageServer.ts',
  // The extension does not need the terminal command.
  ...(values.extension ? {} : { cli: 'server/src/cli.ts', command: 'server/src/command.ts' }),
  collector: 'server/src/collector.ts',
  indexer: 'server/src/passes/worker.ts',
};
const dist = values.out;
/** compress-utils loads the WebAssembly of each format from beside its own code. */
const compressions = ['bz2', 'lz4', 'snappy', 'xz', 'zstd'];
/** The script that `collect` runs on hosts. It ships as a plain file, so that it can be reviewed. */
const collectScript = 'collect.sh';
const minify = (values.minify || values.release) ?? false;
const withMaps = !minify;
/** The bundles also run in VS Code, whose oldest supported version has Node 24. */
const common = { platform: 'node', target: 'node24', minify };

/**
 * Writes CommonJS, with which `log-lens` starts 5% faster. esbuild can split code only as ES modules, so each
 * output file is converted separately.
 */
const writeCommonJs = {
  name: 'write-common-js',
  setup: ({ onEnd }) =>
    onEnd(async ({ errors, outputFiles }) => {
      if (errors.length > 0) return;
      await mkdir(dist, { recursive: true });
      await writeFile(join(dist, 'package.json'), '{ "type": "commonjs" }\n');
      const written = await Promise.all(
        outputFiles.map(({ path, text }) => writeModule(outputName(path), text)),
      );
      await removeAllBut([
        ...written.flat(),
        ...Object.keys(packedSamples),
        ...pageFiles,
        ...compressions.map((name) => `${name}.wasm`),
        collectScript,
        'package.json',
      ]);
      if (!values.extension) await chmod(join(dist, 'cli.js'), 0o755);
    }),
};

/** VS Code loads an extension by the `type` in its manifest, unless the file's name says otherwise. */
const outputName = (path) => basename(path).replace(/^extension\.js$/, 'extension.cjs');

/**
 * Replaces the export clause that ends a module with plain values. esbuild would write a getter for each, which is
 * slow to load and to use. Only an export without a value gets one, because it is assigned later.
 */
function withPlainExports(module) {
  return module.replace(/\bexport ?\{([\w$,\s]+)\};$/m, (_, list) => {
    const properties = list.split(',').map((item) => item.trim().split(' as ').reverse().join(': '));
    return `const __values = () => ({ ${properties} });
      module.exports = Object.defineProperty(__values(), '__esModule', { value: true });
      for (const [name, value] of Object.entries(module.exports))
        if (value === undefined) Object.defineProperty(module.exports, name, { get: () => __values()[name] });`;
  });
}

const moduleUrlBanner = `'use strict'; const __moduleUrl = require('node:url').pathToFileURL(__filename).href;`;

/** Converts an ES module to CommonJS and writes it to `dist`. Returns the names of the written files. */
async function writeModule(name, module) {
  const { code, map } = await transform(withPlainExports(module), {
    ...common,
    format: 'cjs',
    // `import()` becomes `require()`, so loading our files does not wait for Node's ES module loader.
    supported: { 'dynamic-import': false },
    define: { 'import.meta.url': '__moduleUrl' },
    banner: module.includes('import.meta.url') ? moduleUrlBanner : '',
    sourcefile: name,
    sourcemap: withMaps && 'external',
  });
  if (!withMaps) {
    await writeFile(join(dist, name), code);
    return [name];
  }
  await writeFile(join(dist, `${name}.map`), map);
  await writeFile(join(dist, name), `${code}//# sourceMappingURL=${name}.map\n`);
  return [name, `${name}.map`];
}

/** Removes stale files. Shared chunks are named by content hash, so old ones would accumulate. */
async function removeAllBut(names) {
  const stale = (await readdir(dist)).filter((name) => !names.includes(name));
  await Promise.all(stale.map((name) => rm(join(dist, name), { recursive: true, force: true })));
}

/** The timeline page, which runs in a browser. */
const page = await context({
  entryPoints: [
    { in: 'client/src/webview/main.ts', out: 'timeline' },
    { in: 'client/src/webview/timeline.css', out: 'timeline' },
  ],
  outdir: dist,
  bundle: true,
  format: 'iife',
  platform: 'browser',
  target: 'es2025',
  minify: true,
  metafile: true,
  logLevel: 'warning',
});
const pageFiles = ['timeline.js', 'timeline.css'];

const build = await context({
  ...common,
  entryPoints,
  outdir: dist,
  bundle: true,
  splitting: true,
  chunkNames: 'shared-[hash]',
  format: 'esm',
  external: ['vscode'],
  // Its main file loads the others in a way that cannot be bundled.
  alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  sourcemap: withMaps && 'inline',
  write: false,
  metafile: true,
  logLevel: 'info',
  plugins: [writeCommonJs],
});

await mkdir(dist, { recursive: true });
for (const [name, folder] of Object.entries(packedSamples))
  await writeFile(join(dist, name), await packSample(folder));
for (const name of compressions)
  await copyFile(
    new URL(`${name}.wasm`, import.meta.resolve(`compress-utils/${name}/decompress`)),
    join(dist, `${name}.wasm`),
  );
await copyFile(join('server/src/collect', collectScript), join(dist, collectScript));
if (values.watch) {
  await Promise.all([build.watch(), page.watch()]);
} else {
  const built = await Promise.all([build.rebuild(), page.rebuild()]);
  if (minify) {
    const packages = await bundledPackages(built.map(({ metafile }) => metafile));
    await writeFile(join(dist, 'ThirdPartyNotices.txt'), await thirdPartyNotices(packages));
    if (values.release) await writeFile(join(dist, 'bom.cdx.json'), billOfMaterials(packages));
  }
  if (values.extension) {
    // The extension's page cannot open a link into the manual.
    const changelog = await readFile('CHANGELOG.md', 'utf8');
    await writeFile(
      join(dist, 'changelog.md'),
      changelog.replace(/\[([^[\]]+)\]\((?!https:)[^()]+\)/g, '$1'),
    );
  }
  await Promise.all([build.dispose(), page.dispose()]);
}

// `npm run audit -- FOLDER… [--thin SEED]…`: see README.md.
import { cpSync, existsSync, mkdtempSync, readdirSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { isUnknownCause } from '../../server/src/protocol/causeTraits.ts';
import { visibleText } from '../../server/src/protocol/visibleText.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { audit } from './audit.ts';
import { type Collection, readCollection } from './collection.ts';
import { filesToRemove } from './thin.ts';

const verdicts = { passed: 0, incomplete: 0, FALSE: 0, empty: 0 };

async function auditFolder(folder: string, label: string): Promise<Collection> {
  const collection = await readCollection((await openPaths([folder], DEFAULT_SETTINGS)).snapshot);
  const violations = audit(collection);
  let verdict: keyof typeof verdicts = collection.lines.length > 0 ? 'passed' : 'empty';
  if (violations.length > 0) verdict = violations.some(({ isFalse }) => isFalse) ? 'FALSE' : 'incomplete';
  verdicts[verdict]++;
  const { incidents } = collection.findings;
  const explained = incidents.filter(({ cause }) => !isUnknownCause(cause));
  console.log(
    `${verdict.padEnd(11)}${visibleText(label)}: incidents ${incidents.length}, with a cause ${explained.length}`,
  );
  for (const { text } of violations) console.log(`  ${text}`);
  return collection;
}

/** Audits a temporary copy that lacks some files. */
async function auditThinned(folder: string, seed: string, { nodes: { nodes } }: Collection): Promise<void> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const logs = nodes.map((node) =>
    node.logs.flatMap((uri) => (uri.startsWith('file:') ? relative(folder, fileURLToPath(uri)) : [])),
  );
  const removed = filesToRemove(paths, logs, seed);
  if (removed.length === 0 || logs.flat().every((path) => removed.includes(path))) return;
  const parent = mkdtempSync(join(tmpdir(), 'log-lens-audit-'));
  try {
    const copy = join(parent, basename(folder));
    const filter = (path: string): boolean => !removed.includes(relative(folder, path));
    cpSync(folder, copy, { recursive: true, preserveTimestamps: true, filter });
    await auditFolder(copy, `${basename(folder)}, seed ${seed}, without ${removed.sort().join(' ')}`);
  } finally {
    rmSync(parent, { recursive: true });
  }
}

const { values, positionals } = parseArgs({
  options: { thin: { type: 'string', multiple: true } },
  allowPositionals: true,
  strict: false,
});
const { thin: seeds = [], ...unknownOptions } = values;
const folders = positionals.map((path) => resolve(process.env['INIT_CWD'] ?? '', path));
const wrong = folders.find((path) => !existsSync(path) || !statSync(path).isDirectory());
if (folders.length === 0 || wrong !== undefined || Object.keys(unknownOptions).length > 0) {
  console.error(
    wrong === undefined ? 'Usage: npm run audit -- FOLDER… [--thin SEED]…' : `Not a folder: ${wrong}`,
  );
  process.exit(2);
}
for (const folder of folders.map((path) => realpathSync(path))) {
  const whole = await auditFolder(folder, basename(folder));
  for (const seed of [seeds].flat()) await auditThinned(folder, String(seed), whole);
}
console.log(
  Object.entries(verdicts)
    .map(([verdict, count]) => `${count} ${verdict.toLowerCase()}`)
    .join(', '),
);
process.exitCode = verdicts.FALSE > 0 ? 1 : verdicts.empty > 0 ? 2 : 0;

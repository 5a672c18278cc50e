import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Returns the path of a bundle in `dist`, which `npm test` builds before it runs any test. */
export const bundle = (name: 'server.js' | 'cli.js' | 'indexer.js' | 'collector.js'): string =>
  join(import.meta.dirname, '../../dist', name);

/** The size in bytes of a bundle and of the shared chunks that it loads. */
export function codeBytes(entry: string): number {
  const paths = new Set([entry]);
  for (const path of paths)
    for (const [name] of readFileSync(path, 'latin1').matchAll(/(?<=require\("\.\/)shared-\w+\.js/g))
      paths.add(join(dirname(entry), name));
  return [...paths].reduce((sum, path) => sum + statSync(path).size, 0);
}

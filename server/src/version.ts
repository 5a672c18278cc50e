import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the version in `package.json`, which is in the parent folder of the bundles. */
export function packageVersion(): string {
  const text = readFileSync(join(__dirname, '..', 'package.json'), 'utf8');
  return (JSON.parse(text) as { readonly version: string }).version;
}

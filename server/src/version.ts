import { readFileSync } from 'node:fs';
import { findPackageJSON } from 'node:module';

/** Returns the version in `package.json`, which is above the folder of the bundles. */
export function packageVersion(): string {
  const text = readFileSync(findPackageJSON('..', import.meta.url) ?? '', 'utf8');
  return (JSON.parse(text) as { readonly version: string }).version;
}

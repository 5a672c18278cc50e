import { enableCompileCache } from 'node:module';

/** The option that names the folder for Node's compile cache. Without it, nothing is written. */
const CODE_CACHE_OPTION = '--code-cache=';

const codeCache = process.argv
  .find((argument) => argument.startsWith(CODE_CACHE_OPTION))
  ?.slice(CODE_CACHE_OPTION.length);
if (codeCache) enableCompileCache(codeCache);
// Imported only now, so that it is compiled with the cache.
void import('./languageServer.ts');

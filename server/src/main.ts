import { runWithCodeCache } from './codeCache.ts';
import { useShortRunFlags } from './v8Flags.ts';

/** The option that names the folder for compiled code. Without it, nothing is written. */
const CODE_CACHE_OPTION = '--code-cache=';

const folder = process.argv
  .find((argument) => argument.startsWith(CODE_CACHE_OPTION))
  ?.slice(CODE_CACHE_OPTION.length);
useShortRunFlags();
runWithCodeCache('languageServer.js', { folder: folder || undefined, task: 'lsp', maySave: true });

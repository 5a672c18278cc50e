import { join } from 'node:path';

/** Returns the path of a bundle in `dist`, which `npm test` builds before it runs any test. */
export const bundle = (name: 'server.js' | 'cli.js' | 'indexer.js' | 'collector.js'): string =>
  join(import.meta.dirname, '../../dist', name);

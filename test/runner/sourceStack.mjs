import fs from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

/**
 * Rewrites the positions in a stack trace from bundles to their sources. With `--enable-source-maps`, every test
 * process would parse all maps, although only failures need them.
 * @param {string} text
 */
export function withSourcePositions(text) {
  return text.replace(/(file:\/\/\S+\.mjs):(\d+):(\d+)/g, (position, url, line, column) => {
    const mapFile = `${fileURLToPath(url)}.map`;
    if (!fs.existsSync(mapFile)) return position;
    const map = new SourceMap(JSON.parse(fs.readFileSync(mapFile, 'utf8')));
    const { originalSource, originalLine, originalColumn } = map.findEntry(line - 1, column - 1);
    if (originalSource === undefined) return position;
    return `${fileURLToPath(new URL(originalSource, url))}:${originalLine + 1}:${originalColumn + 1}`;
  });
}

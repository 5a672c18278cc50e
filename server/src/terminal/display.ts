import { t } from '@vscode/l10n';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseBundleUri } from '../protocol/documentUris.ts';
import type { RecordLocation } from '../protocol/recordLocation.ts';
import { visibleText } from '../protocol/visibleText.ts';
import { nameOfText } from '../workspace/pastedText.ts';
import { eraseProgress } from './progress.ts';

/** Writes a message to stderr on a single line, even if it quotes several. */
export function warn(text: string): void {
  eraseProgress();
  process.stderr.write(`log-lens: ${visibleText(text)}\n`);
}

/** Formats `node8/zookeeper.log:88`, or the byte offset if the line is unknown. */
export const formatLocation = ({ uri, line, byteOffset }: RecordLocation): string =>
  line === undefined ? t('{0} at byte {1}', displayPath(uri), byteOffset) : `${displayPath(uri)}:${line + 1}`;

/**
 * Returns the path to show for a uri, relative to the current folder if that is shorter. A part of a file
 * shows as the file.
 */
export function displayPath(uri: string): string {
  const bundlePath = parseBundleUri(uri);
  if (bundlePath) return [displayPath(bundlePath.file), ...bundlePath.inside].join('!/');
  if (!uri.startsWith('file:')) return nameOfText(uri) ?? uri;
  const path = fileURLToPath(uri);
  const relativePath = relative(process.cwd(), path);
  return relativePath.length < path.length ? relativePath : path;
}

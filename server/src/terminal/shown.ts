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
export const describePlace = ({ uri, line, byteOffset }: RecordLocation): string =>
  line === undefined ? t('{0} at byte {1}', shownPath(uri), byteOffset) : `${shownPath(uri)}:${line + 1}`;

/**
 * Returns the path to show for a uri, relative to the current folder if that is shorter. A part of a file
 * shows as the file.
 */
export function shownPath(uri: string): string {
  const inside = parseBundleUri(uri);
  if (inside) return [shownPath(inside.file), ...inside.inside].join('!/');
  if (!uri.startsWith('file:')) return nameOfText(uri) ?? uri;
  const path = fileURLToPath(uri);
  const near = relative(process.cwd(), path);
  return near.length < path.length ? near : path;
}

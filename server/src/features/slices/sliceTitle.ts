import { t } from '@vscode/l10n';
import type { LogFile } from '../../files/logFile.ts';
import type { Slice } from '../../protocol/documentUris.ts';
import { formatCount } from '../../protocol/units.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { nodeNames } from '../../workspace/nodes/nodeNames.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/**
 * Returns the text after the log's name in a tab: `(lines 1,200,001–1,238,000)` or `(server 4, decoded, all
 * 916 lines)`.
 */
export function sliceTitle(
  { fromLine, toLine }: Slice,
  { whole, decoded, server }: { whole: boolean; decoded: boolean; server: string | undefined },
): string {
  const isOneLine = toLine - fromLine === 1;
  const lines = isOneLine
    ? t('line {0}', formatCount(toLine))
    : whole
      ? t('all {0} lines', formatCount(toLine))
      : t('lines {0}–{1}', formatCount(fromLine + 1), formatCount(toLine));
  if (!decoded) return `(${lines})`;
  // The title is part of the slice's URI, where a slash would start a new path segment.
  return server === undefined
    ? t('(decoded, {0})', lines)
    : t('({0}, decoded, {1})', visibleText(server).replaceAll('/', ' '), lines);
}

/** Names the server of a log by its myid if that is known already, else by its folder. Reads nothing. */
export function serverNameOf(log: LogFile, snapshot: Snapshot | undefined): string | undefined {
  const node = snapshot?.ensembleIfBuilt?.memberOf(log.uri)?.node;
  if (node) return node.myid === undefined ? node.name : t('server {0}', node.myid);
  return nodeNames(snapshot?.logs ?? [log]).get(log.path ?? '');
}

/** Formats a number as `1,200,001`. */

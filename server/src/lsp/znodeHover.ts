import { t } from '#translate';
import type { Hover, Position } from 'vscode-languageserver/node';
import { renderCard } from '../features/hover/popup.ts';
import { type ZnodeCard, znodeCard } from '../features/hover/znode.ts';
import { cachedByKey } from '../log/cached.ts';
import type { Token } from '../log/token.ts';
import { copyLink, correlateLink, referencesLink } from '../output/markdownText.ts';
import { waitUpTo } from '../reading/promises.ts';
import { pathAt } from '../search/znodePaths.ts';
import { dataCopiesOf } from '../workspace/dataCopies.ts';
import type { DocumentInLog } from './documents.ts';
import type { Editor } from './editor.ts';

/** How long the hover waits for the transaction logs, in ms. Reading goes on, for the next hover. */
const TRANSACTIONS_WAIT_MS = 1_000;
/** The wait for a path that may be a file, inside a message that has its own hover. */
const MAX_WAIT_IN_MESSAGE_MS = 150;

const cardOfPath = cachedByKey<ZnodeCard>();

/**
 * Shows what the data files know about the path at a position. Undefined if there is no path, or if they
 * do not have it.
 */
export async function znodeHover(
  editor: Editor,
  { uri, source, log }: DocumentInLog,
  token: Token | undefined,
  position: Position,
): Promise<Hover | undefined> {
  const found = pathAt(source, token, position);
  if (!found) return undefined;
  const { path, start, end, isZnode } = found;
  const snapshot = await editor.workspace.quickSnapshot(log);
  if (!snapshot.logs.some(({ decoded }) => decoded?.transactions) && dataCopiesOf(snapshot).length === 0)
    return undefined;
  const lookup = cardOfPath(snapshot, `${log.uri} ${path}`, () => znodeCard(path, snapshot, log.uri));
  const answer = await waitUpTo(token && !isZnode ? MAX_WAIT_IN_MESSAGE_MS : TRANSACTIONS_WAIT_MS, lookup);
  const {
    card,
    key,
    fullPath = path,
  }: ZnodeCard = answer ?? {
    card: { rows: [], notes: [t('The logs are still being read.')] },
  };
  const ownRows = token?.kind === 'fact' && token.explanation.znode === path ? token.explanation.rows : [];
  if (card.rows.length + ownRows.length === 0 && (answer || !isZnode)) return undefined;
  const { line } = position;
  const hasLinks = editor.hasOurCommands && editor.supportsMarkdown;
  const links = [
    `[${t('References')}](${referencesLink(uri, line, start)})`,
    ...(key ? [`[${key.linkText}](${correlateLink(key.event.uri, key.event.line)})`] : []),
    `[${t('Copy')}](${copyLink(fullPath)})`,
  ];
  const value = renderCard(
    {
      ...card,
      title: t('Znode {0}', fullPath),
      rows: card.rows.length > 0 ? card.rows : ownRows,
      ...(hasLinks && { footer: links.join(' · ') }),
    },
    hasLinks ? { copyLink } : undefined,
  );
  return {
    contents: { kind: 'markdown', value },
    range: { start: { line, character: start }, end: { line, character: end } },
  };
}

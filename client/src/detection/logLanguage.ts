import * as path from 'node:path';
import * as vscode from 'vscode';
import { LANGUAGES } from '../connection/languageClient.ts';

/** The languages that VS Code falls back to for an unknown file. */
export const FALLBACK_LANGUAGES = new Set(['plaintext', 'log', 'xml', 'properties', 'ini']);

/** Whether VS Code may have guessed the language, as it does for a file without an extension. */
export const mayBeGuessed = ({ languageId, uri }: vscode.TextDocument): boolean =>
  uri.scheme === 'file' &&
  path.posix.extname(uri.path) === '' &&
  !LANGUAGES.includes(languageId) &&
  !/log|plaintext|markdown/.test(languageId);

/** Gives a recognised log its language, unless its name or the user chose a better one. */
export async function setLogLanguage(document: vscode.TextDocument, languageId: string): Promise<void> {
  const { languageId: current, uri, isUntitled, isClosed } = document;
  // Dated lines alone do not make a log of a text or a table.
  const isReplaceable =
    languageId === 'log'
      ? current === 'plaintext' && !/\.(?:te?xt|[ct]sv)$/i.test(uri.path)
      : isUntitled || FALLBACK_LANGUAGES.has(current);
  if (isClosed || !(isReplaceable || mayBeGuessed(document))) return;
  await vscode.languages.setTextDocumentLanguage(document, languageId);
  // VS Code asks for the colours in view again when the providers change, but not when the language does.
  const provider = { provideDocumentRangeSemanticTokens: () => null };
  vscode.languages
    .registerDocumentRangeSemanticTokensProvider(languageId, provider, new vscode.SemanticTokensLegend([]))
    .dispose();
}

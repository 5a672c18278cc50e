// Lets the server handle documents that keep their own language, such as notes and the logs of applications.
import {
  type LanguageClient,
  type StaticFeature,
  type TextDocumentFilter,
  TextDocumentSyncKind,
} from 'vscode-languageclient/node';

type FilterSets = ReadonlyMap<string, readonly TextDocumentFilter[]>;

/**
 * The library sends an edit, and VS Code asks for a hover, once for each registration that matches. So all
 * documents share this one.
 */
const id = 'other documents';

/** Registers the documents each time the server starts. */
export const otherDocumentsFeature = (
  client: LanguageClient,
  logs: readonly TextDocumentFilter[],
  others: FilterSets,
): StaticFeature => ({
  fillClientCapabilities: () => undefined,
  initialize: () => registerDocuments(client, logs, others),
  getState: () => ({ kind: 'static' }),
  clear: () => undefined,
});

/**
 * Replaces the registration of document sync, hover, definition, references and the colours of notes. Outline and
 * folding stay with the document's language. The `logs` have all of these already.
 */
export function registerDocuments(
  client: LanguageClient,
  logs: readonly TextDocumentFilter[],
  others: FilterSets,
): void {
  const filters = [...others.values()].flat();
  if (filters.length === 0) return;
  // A change of language closes and reopens a document. If its sync were registered anew at that moment, the client
  // would still count it as open and never send it again. So a single document is synced in any language.
  const synced = filters.map((filter) => (filter.pattern ? { ...filter, language: '*' } : filter));
  const all = [...logs, ...synced];
  const sync = {
    id,
    registerOptions: { documentSelector: all, syncKind: TextDocumentSyncKind.Incremental },
  } as const;
  client.getFeature('textDocument/didChange').clear();
  client.getFeature('textDocument/didChange').register(sync);
  client.getFeature('textDocument/didOpen').register(sync);
  client.getFeature('textDocument/didClose').register(sync);
  const documentSelector = filters.filter((filter) => !logs.some((log) => log.language === filter.language));
  for (const feature of [
    client.getFeature('textDocument/hover'),
    client.getFeature('textDocument/definition'),
    client.getFeature('textDocument/references'),
  ]) {
    feature.unregister(id);
    feature.register({ id, registerOptions: { documentSelector } });
  }
  const colours = client.initializeResult?.capabilities.semanticTokensProvider;
  const tokens = client.getFeature('textDocument/semanticTokens');
  tokens.unregister(id);
  if (colours) tokens.register({ id, registerOptions: { ...colours, documentSelector } });
}

import type { Connection, TextDocuments } from 'vscode-languageserver/node';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { canonicalUri } from '../files/fileUris.ts';

const URI_FIELDS = ['uri', 'source'];

/** Returns the parameters of a message with the URI of their document in its canonical spelling. */
export function withCanonicalUris<Params>(params: Params): Params {
  if (typeof params !== 'object' || params === null || Array.isArray(params)) return params;
  const copy = { ...params } as Record<string, unknown>;
  for (const field of URI_FIELDS)
    if (typeof copy[field] === 'string') copy[field] = canonicalUri(copy[field]);
  if ('textDocument' in copy) copy['textDocument'] = withCanonicalUris(copy['textDocument']);
  return copy as Params;
}

/** Keeps `documents` synchronised with the editor, under their canonical URIs. */
export function synchronise(documents: TextDocuments<TextDocument>, connection: Connection): void {
  const canonical =
    <Params>(handler: (params: Params) => unknown) =>
    (params: Params): void =>
      void handler(withCanonicalUris(params));
  documents.listen({
    ...connection,
    onDidOpenTextDocument: (handler) => connection.onDidOpenTextDocument(canonical(handler)),
    onDidChangeTextDocument: (handler) => connection.onDidChangeTextDocument(canonical(handler)),
    onDidCloseTextDocument: (handler) => connection.onDidCloseTextDocument(canonical(handler)),
  });
}

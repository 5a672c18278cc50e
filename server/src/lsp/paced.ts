import type { TextDocumentIdentifier } from 'vscode-languageserver/node';
import type { Handler } from './context.ts';

/** The next request rests this many times as long as the last one took. */
const REST_FACTOR = 50;
const MAX_REST_MS = 60_000;

/** Delays a request that reads a whole document, which an editor repeats whenever a growing log is reloaded. */
export function paced<Params extends { textDocument: TextDocumentIdentifier }, Result>(
  handler: Handler<Params, Result>,
): Handler<Params, Result> {
  const lastRuns = new WeakMap<object, { readonly version: number; readonly restsUntil: number }>();
  return async (context, params, signal) => {
    const { documents, watcher } = context.editor;
    const document = documents.all.get(params.textDocument.uri);
    if (!document || !watcher.isGrowing || document.uri.startsWith('untitled:'))
      return handler(context, params, signal);
    const last = lastRuns.get(document);
    if (last && last.version !== document.version)
      await new Promise((resolve) => setTimeout(resolve, Math.max(0, last.restsUntil - performance.now())));
    signal.throwIfAborted();
    const { version } = document;
    const startedAt = performance.now();
    try {
      return await handler(context, params, signal);
    } finally {
      const restMs = Math.min(MAX_REST_MS, REST_FACTOR * (performance.now() - startedAt));
      lastRuns.set(document, { version, restsUntil: startedAt + restMs });
    }
  };
}

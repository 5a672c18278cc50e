import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MessageConnection, Position } from 'vscode-languageserver/node';
import { uriOfFile } from '../../../server/src/files/fileUris.ts';
import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import { LanguageServer } from '../languageServer.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, matchPatterns, type Patterns, wrong } from './failure.ts';

export interface Cursor {
  readonly file: string;
  /** The text under the cursor. */
  readonly on: string;
  /** Counted from 1. By default the first line with that text. */
  readonly line?: number;
}

const execute = <Answer>(
  server: MessageConnection,
  command: string,
  argument: object,
): Promise<Answer | null> =>
  server.sendRequest('workspace/executeCommand', { command, arguments: [argument] });

/** Opens a file in the language server, and asks about a position in it. */
async function askAt<Answer>(
  { file, on, line: number }: Cursor,
  { dist, folder }: Product,
  ask: (server: MessageConnection, uri: string, position: Position) => Promise<Answer>,
): Promise<Answer> {
  const text = readFileSync(join(folder, file), 'utf8');
  const lines = text.split('\n');
  const line = number ? number - 1 : lines.findIndex((each) => each.includes(on));
  const column = lines[line]?.indexOf(on) ?? -1;
  if (column < 0) throw new Error(`${file} does not have "${on}"`);
  const editor = new LanguageServer(dist);
  try {
    const uri = uriOfFile(join(folder, file));
    const server = await editor.open(folder);
    const languageId = file.endsWith('.md') ? 'markdown' : 'log';
    await server.sendNotification('textDocument/didOpen', {
      textDocument: { uri, languageId, version: 1, text },
    });
    return await ask(server, uri, { line, character: column + Math.floor(on.length / 2) });
  } finally {
    editor.close();
  }
}

/** A hover waits only briefly for logs that are still being read. */
const HOVER_ATTEMPTS = 200;

/** Checks a hover, once the logs have been analysed. */
export async function* checkHover(check: Cursor & Patterns, product: Product): Failures {
  const text = await askAt(check, product, async (server, uri, position) => {
    await execute(server, 'logLens.incidents', {});
    for (let attempt = 0; attempt < HOVER_ATTEMPTS; attempt++) {
      const hover = await server.sendRequest<{ contents: { value: string } } | null>('textDocument/hover', {
        textDocument: { uri },
        position,
      });
      if (hover && !hover.contents.value.includes('Hover again')) return hover.contents.value;
    }
    return '';
  });
  yield* matchPatterns(text, check, '');
}

/** Checks the ISO 8601 time at which Correlate starts from a line. */
export async function* checkPivot(check: Cursor & { readonly time: string }, product: Product): Failures {
  const answer = await askAt(check, product, (server, uri, { line }) =>
    execute<Partial<Correlation>>(server, 'logLens.correlate', { uri, line, provisional: false }).catch(
      () => null,
    ),
  );
  const instant = answer?.pivot?.instant;
  if (instant === undefined) yield incomplete(`does not correlate from "${check.on}"`);
  else if (Math.abs(instant - Date.parse(check.time)) > 2)
    yield wrong(`correlates from ${new Date(instant).toISOString()} instead of ${check.time}`);
}

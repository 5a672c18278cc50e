import type { CodeLens } from 'vscode-languageserver-types';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import { weight, weightOf } from '../../log/record.ts';
import { CORRELATE_COMMAND } from '../../output/markdownText.ts';
import { correlateTitle } from './codeActions.ts';
import { recordsInDocument } from './recordsInDocument.ts';

/** More lenses in one document would hide the log. */
const MAX_LENSES = 2_000;

/** Returns a lens for every record of level WARN or above. Rejects with the signal's reason. */
export async function codeLens(
  uri: string,
  source: LineSource,
  dialect: Dialect,
  signal?: AbortSignal,
): Promise<CodeLens[]> {
  const lenses: CodeLens[] = [];
  for await (const records of recordsInDocument(source, dialect, signal)) {
    for (const record of records) {
      if (weight(record) < weightOf('WARN')) continue;
      const { line } = record;
      lenses.push({
        range: { start: { line, character: 0 }, end: { line, character: 0 } },
        command: { title: correlateTitle(), command: CORRELATE_COMMAND, arguments: [{ uri, line }] },
      });
      if (lenses.length >= MAX_LENSES) return lenses;
    }
  }
  return lenses;
}

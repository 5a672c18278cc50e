import assert from 'node:assert/strict';
import type { LineSource } from '../../server/src/features/document/lineSource.ts';
import { hover } from '../../server/src/features/hover/hover.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { clocksOf } from '../../server/src/workspace/clocks/zones.ts';
import { dateLogs } from '../../server/src/workspace/dating/dating.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import { logLiteral, LogFolder } from './logFolder.ts';
import { visibleLines } from './markdown.ts';

export function lineSource(text: string): LineSource {
  const lines = text.split('\n');
  return { lineCount: lines.length, lines: (from, to) => lines.slice(from, to) };
}

/** A placeholder for the target of a hover's "Correlate" link. */
export const LINK = 'command:correlate';

/**
 * Returns a function that gives the Markdown of the hover at a position in one of these logs, or undefined if
 * there is none.
 */
export async function hoverProvider(
  files: ReadonlyMap<string, string>,
  name: string,
  settings: Partial<Settings> = {},
): Promise<(line: number, character: number) => string | undefined> {
  const folder = new LogFolder(files);
  const found = await new LogCatalogue().findAll([...files.keys()].map((file) => folder.uri(file)));
  const logs = await dateLogs(found.logs, { ...DEFAULT_SETTINGS, ...settings });
  const log = logs.find(({ uri }) => uri === folder.uri(name));
  assert.ok(log && isLog(log), `${name} is a log`);
  const clocks = await clocksOf(logs, { ...DEFAULT_SETTINGS, ...settings });
  const context = {
    source: lineSource(files.get(name)!),
    dialect: log.dialect,
    clock: clocks.get(log.uri)!,
    zones: [...clocks.values()].map(({ zone }) => zone.name),
    correlateLink: (line: number) => `${LINK}?${line}`,
  };
  return (line, character) => {
    const result = hover(context, { line, character });
    return result && (result.contents as { value: string }).value;
  };
}

/**
 * Checks the rendered text of the hover at the `<|>` in `text`, which holds logs in the format of
 * `logLiteral`. In `expected`, `…` matches any text, and undefined means no hover.
 */
export async function checkHover(
  text: string,
  expected: string | undefined,
  settings: Partial<Settings> = {},
): Promise<void> {
  const { files, cursor } = logLiteral(text);
  const hoverAt = await hoverProvider(files, cursor!.name, settings);
  const markdown = hoverAt(cursor!.line, cursor!.character);
  if (expected === undefined) {
    assert.equal(markdown, undefined);
    return;
  }
  assert.ok(markdown !== undefined, 'there is a hover');
  const lines = visibleLines(markdown);
  const parts = expected.split('…').map((part) => part.trim());
  const actual = lines.join('\n');
  if (parts.length === 1) {
    assert.equal(actual, parts[0]);
    return;
  }
  let from = 0;
  for (const part of parts) {
    const index = actual.indexOf(part, from);
    assert.ok(index >= 0, `${JSON.stringify(part)} in\n${actual}`);
    from = index + part.length;
  }
}

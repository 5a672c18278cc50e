import assert from 'node:assert/strict';
import type { HoverContext, HoverSessions } from '../../server/src/features/hover/context.ts';
import { hover } from '../../server/src/features/hover/hover.ts';
import { sessionAnswer } from '../../server/src/features/sessions/session.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { withDisruptions } from '../../server/src/findings/clients/disruptions.ts';
import { type LineSource, tokenAt } from '../../server/src/log/lineSource.ts';
import { clocksOf } from '../../server/src/workspace/clocks/zones.ts';
import { dateLogs } from '../../server/src/workspace/dating/dating.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { logLiteral, LogFolder } from './logFolder.ts';
import { visibleLines } from './markdown.ts';

export function lineSource(text: string): LineSource {
  const lines = text.split('\n');
  return { lineCount: lines.length, lines: (from, to) => lines.slice(from, to) };
}

/** A placeholder for the target of a hover's "Correlate" link. */
export const LINK = 'command:correlate';

async function contextOf(
  files: ReadonlyMap<string, string>,
  folder: LogFolder,
  name: string,
  settings: Settings,
): Promise<HoverContext> {
  const found = await new LogCatalogue().findAll([...files.keys()].map((file) => folder.uri(file)));
  const logs = await dateLogs(found.logs, settings);
  const log = logs.find(({ uri }) => uri === folder.uri(name));
  assert.ok(log && isLog(log), `${name} is a log`);
  const clocks = await clocksOf(logs, settings);
  return {
    source: lineSource(files.get(name)!),
    dialect: log.dialect,
    clock: clocks.get(log.uri)!,
    zones: [...clocks.values()].map(({ zone }) => zone.name),
    correlateLink: (line: number) => `${LINK}?${line}`,
  };
}

/** Looks up a session in all logs of a folder, as the language server does for a hover. */
async function sessionsOf(id: bigint, folder: LogFolder, settings: Settings): Promise<HoverSessions> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()], settings });
  const snapshot = await workspace.snapshot();
  const catalogue = await snapshot.sessions.all();
  const answer = await withDisruptions(sessionAnswer(id, { catalogue, nameOf: snapshot.nameOf }), snapshot);
  return { answer, skippedLogs: catalogue.skipped.length };
}

function markdownAt(context: HoverContext, line: number, character: number): string | undefined {
  const result = hover(context, { line, character });
  return result && (result.contents as { value: string }).value;
}

/**
 * Returns a function that gives the Markdown of the hover at a position in one of these logs, or undefined if
 * there is none. It decodes a session id, but does not look it up.
 */
export async function hoverProvider(
  files: ReadonlyMap<string, string>,
  name: string,
  settings: Partial<Settings> = {},
): Promise<(line: number, character: number) => string | undefined> {
  const context = await contextOf(files, new LogFolder(files), name, { ...DEFAULT_SETTINGS, ...settings });
  return (line, character) => markdownAt(context, line, character);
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
  assert.ok(cursor, 'the text has a <|>');
  const folder = new LogFolder(files);
  const allSettings = { ...DEFAULT_SETTINGS, ...settings };
  const context = await contextOf(files, folder, cursor.name, allSettings);
  const token = tokenAt(context.source, context.dialect, cursor)?.token;
  const sessions = token?.kind === 'session' && (await sessionsOf(token.id, folder, allSettings));
  const markdown = markdownAt({ ...context, ...(sessions && { sessions }) }, cursor.line, cursor.character);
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

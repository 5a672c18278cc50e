import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { after, describe, it } from 'node:test';
import type { MessageConnection } from 'vscode-languageserver/node';
import { LanguageServers } from '../../scripts/cases/languageServer.ts';
import { type LogLineAnswer, requests } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { applyKeys, configure, fileOf, notedLinesOf, recordAt, selectionOf } from './effects.ts';
import {
  FOLDER_NAME,
  listInputs,
  listReleases,
  readStored,
  type Stored,
  type StoredNote,
} from './fixtures.ts';

const servers = new LanguageServers(resolve(process.env['LOG_LENS_BUILD'] ?? '.', 'dist'));
after(() => servers.close());

/** How much of a line's end identifies its message. */
const END_LENGTH = 24;
const lettersOf = (text: string): string => text.replaceAll(/&\w+;|[^a-z\d]/gi, '');

/** Returns the first folder or file below an input. Several hosts may have equal lines. */
const topNameOf = (uri: string): string | undefined => uri.split(`/${FOLDER_NAME}/`)[1]?.split(/%21|[/#]/)[0];

/** A file keeps its line numbers. A converted or restored log has the line's time, and the end of its text. */
function isSameLine(note: StoredNote, uri: string, line: number, text: string): boolean {
  if (topNameOf(note.file) !== topNameOf(uri)) return false;
  const isConverted = note.file !== fileOf(uri) || uri.includes('%21/');
  if (!isConverted) return line === note.line;
  const time = /\d\d:\d\d:\d\d(?:.\d{3})?/.exec(note.text)?.[0] ?? '';
  return [lettersOf(time), lettersOf(note.text).slice(-END_LENGTH)].every((part) =>
    lettersOf(text).includes(part),
  );
}

/** Finds the record of each note, by its Markdown. A note that leads to no line, or to another, has none. */
async function recordsOfNotes(
  server: MessageConnection,
  folder: string,
  all: readonly StoredNote[],
): Promise<Map<string, LogLineAnswer | undefined>> {
  const notes = [...new Map(all.map((note) => [note.markdown, note])).values()];
  const noted = await notedLinesOf(
    server,
    folder,
    notes.map(({ markdown }) => markdown),
  );
  const records = new Map<string, LogLineAnswer | undefined>();
  for (const [index, { original, comment }] of noted.sort((a, b) => a.line - b.line).entries()) {
    const note = notes[index];
    if (!original || note?.comment !== comment) continue;
    const [text = ''] = await server.sendRequest<string[]>(requests.recordText, original);
    if (isSameLine(note, original.uri, original.line, text))
      records.set(note.markdown, await recordAt(server, original));
  }
  return records;
}

/** Runs a question once, however many releases stored the same. */
function once<Question, Answer>(ask: (question: Question) => Promise<Answer>): typeof ask {
  const answers = new Map<string, Promise<Answer>>();
  return (question) => {
    const key = JSON.stringify(question);
    const answer = answers.get(key) ?? ask(question);
    answers.set(key, answer);
    return answer;
  };
}

/** Lists what no longer does what it did. */
async function* findLosses(
  server: MessageConnection,
  folder: string,
  releases: readonly (Stored & { readonly release: string })[],
): AsyncGenerator<string> {
  await configure(server, {});
  const records = await recordsOfNotes(
    server,
    folder,
    releases.flatMap(({ notes }) => notes),
  );
  const pinned = [...records.values()].flatMap((record) => record ?? []);
  const select = once((filter: Stored['filters'][number]['filter']) => selectionOf(server, filter, pinned));
  for (const { release, notes, filters } of releases) {
    for (const { markdown, text } of notes)
      if (!records.get(markdown)) yield `${release}: the note on ${text}`;
    for (const { filter, selects } of filters) {
      const isSelected = await select(filter);
      const now = notes.flatMap(({ markdown }, index) => (isSelected(records.get(markdown)) ? index : []));
      const hostOf = (index: number): string | undefined => records.get(notes[index]?.markdown ?? '')?.node;
      // A later release may recognise more of a server's lines, such as its GC log.
      const mayBeGained = (index: number): boolean =>
        !filter.like && (filter.counted !== undefined || selects.map(hostOf).includes(hostOf(index)));
      const kept = now.filter((index) => selects.includes(index) || !mayBeGained(index));
      if (kept.join() !== selects.join())
        yield `${release}: ${JSON.stringify(filter)} selects ${now.join()}, and not ${selects.join()}`;
    }
  }
  const apply = once((group: Stored['keys'][number]) => applyKeys(server, group));
  for (const { release, keys } of releases)
    for (const group of keys) {
      const now = await apply(group.map((stored) => ({ ...stored, settings: [] })));
      for (const [index, { key, settings }] of group.entries())
        for (const name of settings)
          if (!now[index]?.settings.includes(name)) yield `${release}: ${name} of ${key}`;
    }
}

void describe('the notes, filters and settings of every release still work', async () => {
  for (const { name, writeTo } of await listInputs())
    it(name, async () => {
      const folder = join(new LogFolder({}).path, FOLDER_NAME);
      await writeTo(folder);
      const releases = listReleases().flatMap((release) => {
        const stored = readStored(release, name, folder);
        return stored ? { ...stored, release } : [];
      });
      assert.notEqual(releases.length, 0);
      const losses: string[] = [];
      await servers.use(folder, async (server) => {
        for await (const loss of findLosses(server, folder, releases)) losses.push(loss);
      });
      assert.deepEqual(losses, []);
    });
});

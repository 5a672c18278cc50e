import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { listFiles } from '../../server/src/features/logs/listFiles.ts';
import { fileOf } from '../../server/src/files/partAt.ts';
import { listUnreadFiles } from '../../server/src/workspace/unreadFiles.ts';
import { LogFolder } from '../support/logFolder.ts';
import { randomFrom } from '../support/noisyLogs.mjs';
import { createWorkspace } from '../support/workspace.ts';

const ROOT = join(import.meta.dirname, '../fixtures');
const FIXTURES = readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
  .filter((name) => /\.(?:log|out|txt)$/.test(name))
  .sort();
const DATE = /20(\d\d)-(\d\d)-(\d\d)[ T](\d\d:\d\d:\d\d)(?:[.,]\d+)?/g;
const DATE_FORMS = [
  '$&',
  '20$1-$2-$3T$4Z',
  '$2/$3/$1 $4',
  '05/06/20$1 $4',
  '$2月 $3 $4',
  '$4',
  'day $3 $4',
  '$4 20$1-$2-$3',
  '',
];
const CHANGES: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => text.replaceAll(/\[.*\]|zookeeper/g, 'shop'),
  (text) => text.replaceAll(/^(?=.)/gm, '---\nkind: entry\ntext: '),
  (text) => text.replaceAll(' ', ' ~ ').replaceAll(/(?<=\d) ~ (?=\d)/g, ' '),
];
const NAMES = ['app.log', 'output.txt', 'messages', 'data'];

for (const seed of [1, 2, 3, 4])
  it(`lists every file, and none as both read and not read (seed ${seed})`, async () => {
    const random = randomFrom(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[random(items.length)]!;
    const texts = Array.from({ length: 40 }, (_, index): [string, string] => {
      const lines = readFileSync(join(ROOT, pick(FIXTURES)), 'utf8').split('\n', pick([3, 20, 120]));
      return [
        `host-${index}/${pick(NAMES)}`,
        pick(CHANGES)(lines.join('\n').replaceAll(DATE, pick(DATE_FORMS))),
      ];
    });
    const folder = new LogFolder(Object.fromEntries(texts));
    const snapshot = await createWorkspace(folder).snapshot();
    const files = await listFiles(snapshot);
    const unread = listUnreadFiles(snapshot).filter(({ partly }) => !partly);
    const dated = [...snapshot.logs, ...snapshot.otherLogs].filter(
      ({ dialect }) => dialect.timeBase !== 'none',
    );
    assert.ok(unread.length > 0 && dated.length > 0);
    for (const [name, text] of texts) {
      const isThis = ({ uri }: { readonly uri: string }): boolean => fileOf(uri) === folder.uri(name);
      const context = `${name}\n${text.slice(0, 500)}`;
      assert.ok(
        files.some(({ uri }) => uri.includes(name)),
        `missing: ${context}`,
      );
      assert.ok(!(unread.some(isThis) && dated.some(isThis)), `both: ${context}`);
      if (/(?<!\d)\d\d:\d\d:\d\d[Z ]/.test(text))
        assert.doesNotMatch(unread.find(isThis)?.reason ?? '', /no timestamps/, context);
    }
  });

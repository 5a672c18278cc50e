import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { MESSAGES, messageTitle } from '../../server/src/features/clocks/messageNames.ts';
import { HEAD_BYTES, headOf, recogniseAll } from '../../server/src/formats/detect.ts';
import { formats } from '../../server/src/formats/index.ts';
import { LAYOUTS, layoutText } from '../../server/src/formats/layoutNames.ts';
import { genericLog } from '../../server/src/formats/timed/index.ts';
import { COMMANDS, help, OPTIONS } from '../../server/src/terminal/help.ts';
import { checkTranslated, inChinese } from '../support/inChinese.ts';
import { textsIn } from '../support/sourceTexts.ts';

const ROOT = join(import.meta.dirname, '..', '..');
const chinese = read('l10n/bundle.l10n.zh-cn.json');

function read(name: string): Record<string, string> {
  return JSON.parse(readFileSync(join(ROOT, name), 'utf8')) as Record<string, string>;
}

const sources = ['client/src', 'server/src'].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(ROOT, folder, name)),
);

const placeholdersIn = (text: string): string[] => [...new Set(text.match(/\{\w+\}/g) ?? [])].sort();

describe('the Chinese texts', () => {
  it('exist for every text in the code', () => {
    const texts = new Set(sources.flatMap(textsIn));
    assert.ok(texts.size > 0);
    assert.deepEqual(
      [...texts].filter((text) => !Object.hasOwn(chinese, text)),
      [],
      'Translate these in l10n/bundle.l10n.zh-cn.json.',
    );
  });

  it('exist for the titles of formats', () =>
    checkTranslated(
      [...formats, genericLog].flatMap(({ title, shortTitle = [] }) => [title, shortTitle].flat()),
    ));

  it('exist for the names of layouts and of messages between servers', () =>
    checkTranslated([...LAYOUTS, ...MESSAGES]));

  it("exist for the terminal's help", () =>
    checkTranslated([
      ...Object.values(COMMANDS).map(([, description]) => description),
      ...OPTIONS.map(([, , description]) => description),
    ]));

  it('have the same placeholders as the English ones', () => {
    const different = Object.entries(chinese).filter(
      ([text, translated]) => placeholdersIn(text).join() !== placeholdersIn(translated).join(),
    );
    assert.deepEqual(different, []);
  });
});

describe('in Chinese', () => {
  it('every log layout in the fixtures has a translated name', async () => {
    const fixtures = join(ROOT, 'test/fixtures');
    const names = readdirSync(fixtures, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name)).subarray(0, HEAD_BYTES))
      .flatMap((bytes) => recogniseAll(headOf('', bytes, true))[0]?.dialect?.name ?? []);
    assert.ok(names.length > 0);
    const { answer } = await inChinese(() => names.filter((name) => layoutText(name) === name));
    assert.deepEqual([...new Set(answer)], []);
  });

  const itShows = (name: string, render: () => string, text: string): void =>
    void it(name, async () => {
      assert.equal((await inChinese(render)).answer, text);
    });

  itShows(
    'a layout is named, even if its file has several logs',
    () => layoutText('log4j 2 layout, [myid:], zk-1'),
    'log4j 2 布局，有 [myid:]、zk-1',
  );
  itShows(
    'a message between servers is named',
    () => messageTitle('vote from server 8 for server 8 (zxid 0x111001e1d10, epoch 273, round 43)'),
    '8 投给 8 的票（zxid 0x111001e1d10，epoch 273，第 43 轮）',
  );
  itShows(
    'a command has help',
    () => help('session').split('\n')[1]!,
    '  解码会话 ID（myid、时间戳、计数器），再显示日志中该会话的历史',
  );
});

describe('the Chinese manifest', () => {
  it('has every text of the English one, and no other', () => {
    const english = Object.keys(read('package.nls.json')).sort();
    assert.deepEqual(Object.keys(read('package.nls.zh-cn.json')).sort(), english);
    const used = readFileSync(join(ROOT, 'package.json'), 'utf8').matchAll(/"%([\w.]+)%"/g);
    assert.deepEqual([...new Set([...used].map(([, key]) => key))].sort(), english);
  });
});

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type Card, renderCard, type PopupRow } from '../../../server/src/features/hover/popup.ts';
import { visibleLines } from '../../support/markdown.ts';
import { table } from '../../support/table.ts';

const inPopup = (card: Card): string[] => visibleLines(renderCard(card, { copyLink: String }));
const rows = (count: number, value: string): PopupRow[] =>
  Array.from({ length: count }, (_, at) => [`Field ${at}`, value]);
const FULL_LINE = 'word '.repeat(16).trim();

describe("a hover in VS Code's popup", () => {
  it('is unchanged if it fits', () => {
    const card: Card = { title: 'Title', rows: [...rows(3, 'x'), ['Extra', 'y', 'optional']] };
    assert.deepEqual(inPopup(card), visibleLines(renderCard(card, undefined)));
  });

  it('drops optional rows and notes first', () => {
    const card: Card = {
      title: 'Title',
      rows: [['Extra', 'y', 'optional'], ...rows(9, 'x')],
      optionalNotes: ['Note'],
    };
    assert.deepEqual(inPopup(card), ['Title', ...rows(9, 'x').map((row) => row.join(' | '))]);
  });

  it('joins short rows without losing one', () => {
    const lines = inPopup({ title: 'Title', rows: rows(12, 'x') });
    assert.equal(lines.length, 3);
    assert.equal(lines.join().match(/Field \d+/g)?.length, 12);
  });

  it('truncates a huge value and keeps the other rows', () => {
    const lines = inPopup({ title: 'Title', rows: [['Path', '/a'.repeat(50_000)], ...rows(2, FULL_LINE)] });
    assert.match(lines[1] ?? '', /^Path \| [/a]{200,800}…$/);
    assert.equal(lines.length, 4);
  });

  it('truncates a huge note, and not the one before it', () => {
    const lines = inPopup({
      title: 'Title',
      rows: rows(2, FULL_LINE),
      notes: ['Short', 'word '.repeat(5_000)],
    });
    assert.equal(lines[3], 'Short');
    assert.match(lines[4] ?? '', /^[a-z ]{200,800}…$/);
  });

  it('marks where it leaves out rows', () => {
    const lines = inPopup({ title: 'Title', rows: rows(30, FULL_LINE) });
    assert.deepEqual([lines.length, lines.at(-1)], [9, '…']);
  });

  it('is complete in other editors', () => {
    assert.equal(
      visibleLines(renderCard({ title: 'Title', rows: rows(30, FULL_LINE) }, undefined)).length,
      31,
    );
  });
});

/** Gives the length of each line of a popup, and marks those that are cut. */
const shapeOf = (card: Card): string =>
  inPopup(card)
    .map((line) => `${line.length}${line.endsWith('…') ? '…' : ''}`)
    .join(' ');
const words = (count: number): string => 'word '.repeat(count).trim();

table('a popup that is too high', shapeOf, [
  [
    'keeps two lines of each long row, if that is enough',
    { title: 'T', rows: rows(4, words(100)) },
    '1 287… 287… 195… 195…',
  ],
  [
    'keeps one line of the last ones otherwise',
    { title: 'T', rows: rows(6, words(100)) },
    '1 195… 195… 195… 102… 102… 102…',
  ],
  [
    'cuts only the longest row',
    { title: 'T', rows: [...rows(2, words(30)), ['Long', words(400)]], notes: [words(30)] },
    '1 159 159 284… 149',
  ],
  [
    'counts capitals and digits as wider',
    { title: 'T', rows: rows(9, 'WORD1 '.repeat(14)) },
    '1 88… 88… 88… 88… 88… 88… 88… 88… 88…',
  ],
  [
    'counts a heading of two lines',
    { title: words(12), remark: words(6), links: [`[${words(4)}](command:a)`], rows: rows(9, FULL_LINE) },
    '113 89 89 89 89 89 89 89 1…',
  ],
  [
    'does not count the target of a link',
    { title: 'T', links: [`[Copy](command:${'a'.repeat(200)})`], rows: rows(9, FULL_LINE) },
    '8 89 89 89 89 89 89 89 89 89',
  ],
  [
    'leaves less room beside a long label',
    { title: 'T', rows: [[words(7), 'x'], ...rows(8, FULL_LINE)] },
    '1 38 75… 75… 75… 75… 75… 75… 75… 75…',
  ],
  [
    'drops the last notes before any row',
    { title: 'T', rows: rows(6, FULL_LINE), notes: ['a', 'bb', 'ccc', 'dddd'] },
    '1 89 89 89 89 89 89 1 1…',
  ],
  [
    'keeps its footer in place of the ellipsis',
    { title: 'T', rows: rows(6, FULL_LINE), notes: ['a', 'bb', 'ccc'], footer: 'Links' },
    '1 89 89 89 89 89 89 1 5',
  ],
]);

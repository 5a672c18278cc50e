import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type Card, renderCard, type PopupRow } from '../../server/src/features/hover/popup.ts';
import { visibleLines } from '../support/markdown.ts';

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

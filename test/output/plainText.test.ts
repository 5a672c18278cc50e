import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { explainTouches } from '../../server/src/features/hover/touches.ts';
import { card, inlineCode } from '../../server/src/output/markdownText.ts';
import { markdownAsText } from '../../server/src/output/plainText.ts';

describe('the plain text of a hover', () => {
  it('has a line for each row, and none for table borders', () => {
    const markdown = card(
      'Session 0x1',
      'created on server 8',
      [
        ['Life', 'created'],
        ['', 'expired'],
      ],
      ['A note.'],
    );
    assert.equal(
      markdownAsText(markdown),
      'Session 0x1 · created on server 8\n\nLife: created\n  expired\n\nA note.',
    );
  });

  it('restores every character that Markdown escapes', () => {
    for (const text of [
      'a|b \\| c\\',
      '**bold** `code` ``',
      '&amp; <b> &lt;',
      '$(x) http://www.a.b/  two',
      '- item',
      '1. item',
      '# ~~x~~ [a](b) !',
      '---',
    ])
      assert.equal(
        markdownAsText(card(text, '', [['label', text]], [text])),
        `${text}\n\nlabel: ${text}\n\n${text}`,
      );
  });

  it('keeps code unchanged', () => {
    for (const text of ['tcp.port == 1 || tcp.port == 2', '`a`', 'a `` b', '\\* &amp;'])
      assert.equal(markdownAsText(`Filter: ${inlineCode(text)}`), `Filter: ${text}`);
  });

  it('joins the cells of a wider table', () => {
    const touches = explainTouches([{ session: 0x2001776d0d90000n, timeoutMs: 4_000 }]);
    assert.match(
      markdownAsText(touches),
      /^Session · myid · .*\n0x2001776d0d90000 · 2 · uptime .* · 0 · 4000 ms$/m,
    );
  });
});

import assert from 'node:assert/strict';
import { it } from 'node:test';
import { htmlBody } from '../../server/src/output/html.ts';

it('a field without a label stays in the column of values', () => {
  const fields = [
    { label: 'Timestamp', text: '5 ms' },
    { label: '', text: 'It is host uptime.' },
  ];
  const html = htmlBody({
    title: 'Session',
    blocks: [{ entry: { prefix: '', title: '', fields } }],
  });
  assert.match(html, /<tr><td><\/td><td>[^\n]*It is host uptime/);
});

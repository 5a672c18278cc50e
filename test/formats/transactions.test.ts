import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { tokensOn } from '../../server/src/formats/transactions/tokens.ts';

it('finds the tokens of transaction lines, whichever optional parts they have', () => {
  const text = readFileSync('test/fixtures/transaction-log/log.log', 'utf8');
  const [created = '', ...others] = text.split('\n').filter((line) => /^\d{4}-/.test(line));
  const tokenTexts = tokensOn(created).map(({ start, end }) => created.slice(start, end));
  assert.deepEqual(tokenTexts.slice(0, 5), [
    '2023-10-24T02:32:24.118Z',
    '0x8001776d0d90000',
    '0x0',
    '0x700000001',
    'createSession',
  ]);
  for (const line of others) assert.ok(tokensOn(line).length >= 5, line);
});

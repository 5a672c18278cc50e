import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Damaged } from '../../server/src/decoders/unpack/limits.ts';
import { convertJson, convertLines, writeLog } from '../../server/src/files/exports/exportedLog.ts';
import { damagedText } from './damagedLogs.ts';
import { type Property, property } from './property.ts';

async function linesOf(json: string): Promise<string[]> {
  const pieces: Uint8Array[] = [];
  try {
    for await (const piece of writeLog(convertJson, Buffer.from(json))) pieces.push(piece);
  } catch (error) {
    if (!(error instanceof Damaged)) throw error;
  }
  return Buffer.concat(pieces).toString().split('\n').slice(0, -1);
}

const timeOf = (index: number): string => new Date(1_698_114_751_000 + index).toISOString();

const exportOf = (messages: readonly string[], isNewestFirst: boolean, indent: number): string => {
  const events = messages.map((message, index) => ({ timestamp: timeOf(index), message }));
  return JSON.stringify({ events: isNewestFirst ? events.reverse() : events }, undefined, indent);
};

const message = fc.string({ minLength: 1, unit: fc.constantFrom(...Array.from('ab "\\{}[]:,é€𝄞\t')) });

const TRACE = [
  `${timeOf(0)} WARN lost`,
  'java.io.EOFException',
  '\tat A.b(A.java:1)',
  `${timeOf(1)} INFO é`,
  '{',
  '',
];

export const exportProperties: readonly Property[] = [
  property(
    'an export yields its messages oldest first, and a truncated one yields some of them',
    fc.tuple(fc.array(message), fc.boolean(), fc.nat(4), fc.nat()),
    async ([messages, isNewestFirst, indent, cut]) => {
      const json = exportOf(messages, isNewestFirst, indent);
      const all = messages.map((text, index) => `${timeOf(index)} ${text}`);
      assert.deepEqual(await linesOf(json), all);
      for (const line of await linesOf(json.slice(0, cut % json.length))) assert.ok(all.includes(line), line);
    },
  ),
  property(
    'a damaged export is read without an exception',
    damagedText(exportOf(['LOOKING', 'a "b"\n\tat c', '2023-10-24 10:32:31,666 INFO'], true, 1).split('\n')),
    linesOf,
  ),
  property('a reversed log keeps every line', damagedText(TRACE), async (text) => {
    const bytes = Buffer.from(`${text}\n`);
    const pieces: Uint8Array[] = [];
    for await (const piece of writeLog(convertLines, bytes)) pieces.push(piece);
    const sorted = (all: Buffer): string[] => all.toString('latin1').split('\n').sort();
    assert.deepEqual(sorted(Buffer.concat(pieces)), sorted(bytes));
  }),
];

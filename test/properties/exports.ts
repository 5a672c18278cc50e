import assert from 'node:assert/strict';
import fc from 'fast-check';
import { bytesSource } from '../../server/src/reading/byteSource.ts';
import { Damaged } from '../../server/src/unpack/limits.ts';
import { unpackExport } from '../../server/src/workspace/packed/exportedLog.ts';
import { damagedText } from './damagedLogs.ts';
import { type Property, property } from './property.ts';

async function linesOf(json: string): Promise<string[]> {
  const pieces: Uint8Array[] = [];
  try {
    for await (const piece of unpackExport(bytesSource(Buffer.from(json)), {})) pieces.push(piece);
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

/** Properties of exports in JSON. */
export const exportProperties: readonly Property[] = [
  property(
    'an export gives its messages back, the oldest first; one that is cut off, some of them',
    fc.tuple(fc.array(message), fc.boolean(), fc.nat(4), fc.nat()),
    async ([messages, isNewestFirst, indent, cut]) => {
      const json = exportOf(messages, isNewestFirst, indent);
      const all = messages.map((text, index) => `${timeOf(index)} ${text}`);
      assert.deepEqual(await linesOf(json), all);
      for (const line of await linesOf(json.slice(0, cut % json.length))) assert.ok(all.includes(line), line);
    },
  ),
  property(
    'a damaged export is read without a fault',
    damagedText(exportOf(['LOOKING', 'a "b"\n\tat c', '2023-10-24 10:32:31,666 INFO'], true, 1).split('\n')),
    linesOf,
  ),
];

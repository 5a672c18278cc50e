import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { documentSymbols } from '../../server/src/features/document/documentSymbols.ts';
import { foldingRanges } from '../../server/src/features/document/foldingRanges.ts';
import { detectAny, partsIn } from '../../server/src/formats/detect.ts';
import type { Dialect } from '../../server/src/log/format.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { blockOf } from '../../server/src/reading/records/block.ts';
import { eachRecord } from '../../server/src/reading/records/eachRecord.ts';
import { lineSource } from '../support/hover.ts';
import { headOf } from '../support/section.ts';
import { damagedLines, damagedLogs, endlessLines } from './damagedLogs.ts';
import { type Property, property } from './property.ts';
import { SAMPLE_LINES } from './sampleLines.ts';

/**
 * Returns the dialect of each log in a text. With `onDisk`, it leaves out binary formats such as packet
 * captures, whose text exists only after decoding.
 */
function dialectsOf(text: string, onDisk = false): Dialect[] {
  const head = headOf(text);
  const found = detectAny(head);
  if (!found) return [];
  if (onDisk && found.format.isBinary) return [];
  const parts = partsIn(head, found);
  return (parts.length > 0 ? parts.map((part) => part.recognition) : [found]).map(({ dialect }) => dialect);
}

/** Reads all records, supplying `piece` bytes at a time and parsing in batches of size `batch`. */
async function recordsOf(
  bytes: Uint8Array,
  dialect: Dialect,
  piece = bytes.length,
  batch = 1 << 12,
): Promise<LogRecord[]> {
  const pieces = async function* (): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += piece)
      yield await Promise.resolve(bytes.subarray(at, at + piece));
  };
  const records: LogRecord[] = [];
  for await (const read of eachRecord(pieces(), dialect, undefined, 0, batch)) records.push(...read);
  return records;
}

/** Asserts that spans are within their line, in order and without overlaps. */
function assertSpansInOrder(
  line: string,
  spans: readonly { readonly start: number; readonly end: number }[],
): void {
  let last = 0;
  for (const { start, end } of spans) {
    assert.ok(start >= last && end >= start && end <= line.length, `${start} to ${end} of ${line.length}`);
    last = end;
  }
}

/** Matches text that shows that a missing or invalid value was formatted without a check. */
const LEAKED_VALUE = /Infinity|\bNaN\b|Invalid Date|\bundefined\b|\[object /;

/** Runs everything that an editor needs on a line, both alone and after intact lines of its log. */
function processLine(line: string): void {
  const intact =
    Object.values(SAMPLE_LINES).find((lines) =>
      lines.some((sample) => line.startsWith(sample.slice(0, 4))),
    ) ?? [];
  for (const head of [line, [...intact, line].join('\n')]) {
    const found = detectAny(headOf(head));
    const bytes = Buffer.from(line);
    found?.dialect.headerFinder().stampAt(bytes, 0, bytes.length);
    found?.dialect.tokens([line], 0);
    found?.dialect.colours?.([line]);
    found?.dialect.read({ firstLine: 0, lines: [line], offsets: [0] });
  }
}

/** A tcpmon export with a connection's retransmission counts for some seconds, in any order. */
const exports = fc.array(fc.tuple(fc.nat(9), fc.nat(4)), { minLength: 1, maxLength: 12 }).map((blocks) =>
  blocks
    .map(([second, total]) => {
      const tags = 'LocalAddr=10.0.0.1:2888,PeerAddr=10.0.0.2:41168,Hostname=a,Process=cmd:java;pid:1;fd:5';
      const stamp = 1_698_114_690 + second;
      return `tcp,${tags} RetransTotal=${total} ${stamp}\ntcp,${tags} State="TCP_ESTABLISHED" ${stamp}\n`;
    })
    .join(''),
);

/** Asserts that a block and the header finder agree on the dated lines, and that each begins a record. */
export async function checkRecords(text: string): Promise<void> {
  const bytes = Buffer.from(text);
  for (const dialect of dialectsOf(text, true)) {
    const { headerLines, stamps } = blockOf(bytes, dialect);
    const finder = dialect.headerFinder();
    const found = text.split('\n').flatMap((line, index) => {
      const lineBytes = Buffer.from(line.replace(/^\ufeff/, '').replace(/\r$/, ''));
      const stamp = finder.stampAt(lineBytes, 0, lineBytes.length);
      return Number.isNaN(stamp) ? [] : [[index, stamp]];
    });
    assert.deepEqual(
      Array.from(headerLines, (line, index) => [line, stamps[index]]),
      found,
    );
    const lines = new Set((await recordsOf(bytes, dialect)).map(({ line }) => line));
    for (const [index = 0] of found) assert.ok(lines.has(index), `no record begins on line ${index}`);
  }
}

export async function checkEditorFeatures(text: string): Promise<void> {
  const source = lineSource(text);
  const lines = text.split('\n');
  for (const dialect of dialectsOf(text)) {
    await documentSymbols(source, dialect);
    await foldingRanges(source, dialect);
    dialect.colours?.(lines).forEach((spans, index) => assertSpansInOrder(lines[index] ?? '', spans));
    const tokens = lines.map((_, index) => dialect.tokens(lines, index));
    tokens.forEach((spans, index) => assertSpansInOrder(lines[index] ?? '', spans));
    if (LEAKED_VALUE.test(text) || /NaN|undefined/.test(text)) continue;
    const output = inspect([tokens, await recordsOf(Buffer.from(text), dialect)], {
      depth: 9,
      maxArrayLength: null,
    });
    assert.doesNotMatch(
      output.replace(/(?:stamp|start|end|value|instant): -?(?:NaN|Infinity)/g, ''),
      LEAKED_VALUE,
    );
  }
}

export const logProperties: readonly Property[] = [
  property(
    'a log is read the same in pieces of any size',
    fc.tuple(damagedLogs, fc.integer({ min: 1, max: 300 })),
    async ([text, piece]) => {
      const bytes = Buffer.from(text);
      for (const dialect of dialectsOf(text))
        assert.deepEqual(await recordsOf(bytes, dialect, piece), await recordsOf(bytes, dialect));
    },
  ),
  property(
    'a log is read the same in batches of any size',
    fc.tuple(fc.oneof(damagedLogs, exports), fc.integer({ min: 1, max: 2_000 })),
    async ([text, batch]) => {
      const bytes = Buffer.from(text);
      for (const dialect of dialectsOf(text))
        assert.deepEqual(await recordsOf(bytes, dialect, undefined, batch), await recordsOf(bytes, dialect));
    },
  ),
  property('every dated line has a record', damagedLogs, checkRecords),
  property('a log has an outline, folds, colours and tokens', damagedLogs, checkEditorFeatures),
  property('any line is processed without an exception', damagedLines, processLine, 300),
  property('a line of a million characters is processed quickly', endlessLines, processLine, 8),
];

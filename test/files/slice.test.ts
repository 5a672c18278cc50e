import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LogFile } from '../../server/src/files/logFile.ts';
import { cutAround, type SliceRange } from '../../server/src/files/slices/sliceCut.ts';
import { readSliceText } from '../../server/src/files/slices/sliceText.ts';
import { viewThrough } from '../../server/src/files/slices/sliceView.ts';
import { gc as gcFormat } from '../../server/src/formats/gc/index.ts';
import { type Slice, parseSliceUri, sliceUri, sourceUriOf } from '../../server/src/protocol/documentUris.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { datedDialect } from '../../server/src/workspace/dating/datedDialect.ts';
import { dialect, generateLog, sourceOf as bytesOf } from '../reading/generatedLog.ts';
import { dialectOf } from '../support/section.ts';

const HEADER = '2023-10-24 10:32:31,666 [myid:8] - INFO  [SyncThread:8:FileTxnLog@1] - ';

/** Finds the offset of each line and whether it begins a record, without using the code under test. */
function linesOf(bytes: Uint8Array): { offsets: number[]; isHeader: boolean[] } {
  const text = Buffer.from(bytes).toString('latin1');
  const offsets: number[] = [];
  const isHeader: boolean[] = [];
  for (
    let at = 0;
    at < text.length;
    at = text.indexOf('\n', at) < 0 ? text.length : text.indexOf('\n', at) + 1
  ) {
    offsets.push(at);
    isHeader.push(/^\d{4}-\d\d-\d\d \d\d:/.test(text.slice(at, at + 17)));
  }
  return { offsets, isHeader };
}

/** Cuts a slice of at most `size` bytes around a line. `lead` is the fraction that may precede the line. */
async function sliceAround(bytes: Uint8Array, line: number, size: number, lead = 0.5): Promise<SliceRange> {
  const source = bytesOf(bytes);
  const timeIndex = await buildTimeIndex(source, dialect.headerFinder());
  return cutAround(source, timeIndex, { line, bytes: size, lead });
}

const text = async (bytes: Uint8Array, range: Pick<Slice, 'fromByte' | 'toByte'>): Promise<string> =>
  (await readSliceText(bytesOf(bytes), range)).text;

describe('a slice of a log', () => {
  const KIB = 1024;
  for (const traits of [
    { seed: 1, records: 9_000, disorder: 400 },
    { seed: 2, records: 9_000, lineEnd: '\r\n' as const },
    { seed: 3, records: 9_000, lastLineEnd: false, orphans: 40 },
  ]) {
    it(`has whole records and exactly the file's lines (${JSON.stringify(traits)})`, async () => {
      const { bytes, lineCount } = generateLog(traits);
      const { offsets, isHeader } = linesOf(bytes);
      assert.equal(offsets.length, lineCount);
      for (const line of [0, 1, 17, lineCount >> 2, lineCount >> 1, lineCount - 2, lineCount - 1]) {
        for (const [size, lead] of [
          [64 * KIB, 0.5],
          [300 * KIB, 0.5],
          [300 * KIB, 1 / 8],
          [300 * KIB, 7 / 8],
        ] as const) {
          const range = await sliceAround(bytes, line, size, lead);
          assert.ok(
            range.fromLine <= line && line < range.toLine,
            `line ${line} of ${JSON.stringify(range)}`,
          );
          assert.equal(range.fromByte, offsets[range.fromLine]);
          assert.equal(range.toByte, offsets[range.toLine] ?? bytes.length);
          assert.ok(range.fromLine === 0 || isHeader[range.fromLine], 'begins with a header line');
          assert.ok(range.toLine === lineCount || isHeader[range.toLine], 'ends before a header line');
          assert.ok(
            range.toByte - range.fromByte <= Math.max(size, 2 * 64 * KIB + 4 * KIB),
            'no longer than asked',
          );
          const shown = await text(bytes, range);
          assert.equal(shown, Buffer.from(bytes.subarray(range.fromByte, range.toByte)).toString());
          const shownLines = shown.split(/\r\n|\n|\r/);
          if (shownLines.at(-1) === '') shownLines.pop();
          assert.equal(shownLines.length, range.toLine - range.fromLine);
        }
      }
    });
  }

  it('has its full length at the start and the end of the log too', async () => {
    const { bytes, lineCount } = generateLog({ seed: 4, records: 12_000 });
    for (const line of [0, lineCount - 1, lineCount >> 1]) {
      const { fromByte, toByte } = await sliceAround(bytes, line, 512 * KIB);
      assert.ok(
        toByte - fromByte > 512 * KIB - 2 * 66 * KIB,
        `${toByte - fromByte} bytes around line ${line}`,
      );
    }
  });

  it('is the whole log if the log is smaller than the requested size', async () => {
    const { bytes, lineCount } = generateLog({ seed: 5, records: 3 });
    assert.deepEqual(await sliceAround(bytes, 1, 64 * KIB), {
      fromByte: 0,
      toByte: bytes.length,
      fromLine: 0,
      toLine: lineCount,
    });
    const singleLine = Buffer.from(`${HEADER}only`);
    assert.deepEqual(await sliceAround(singleLine, 0, 64 * KIB), {
      fromByte: 0,
      toByte: singleLine.length,
      fromLine: 0,
      toLine: 1,
    });
    assert.deepEqual(await sliceAround(Buffer.alloc(0), 0, 64 * KIB), {
      fromByte: 0,
      toByte: 0,
      fromLine: 0,
      toLine: 0,
    });
  });

  it('cuts an oversized record between lines, and pages through it without gaps', async () => {
    const frame = '\tat org.apache.zookeeper.server.quorum.QuorumPeer.run(QuorumPeer.java:1539)\n';
    const frames = 12_000;
    const huge = Buffer.from(`${HEADER}before\n${HEADER}huge\n${frame.repeat(frames)}${HEADER}after\n`);
    const { offsets } = linesOf(huge);
    let next = 0;
    let last: SliceRange | undefined;
    for (let steps = 0; next < offsets.length; steps++) {
      assert.ok(steps < 30, 'every step shows new lines');
      const range = await sliceAround(huge, next, 128 * KIB, 1 / 8);
      assert.ok(range.fromLine <= next && next < range.toLine);
      assert.ok(range.toByte - range.fromByte <= 128 * KIB + frame.length);
      assert.equal(range.fromByte, offsets[range.fromLine]);
      assert.equal(range.toByte, offsets[range.toLine] ?? huge.length);
      if (last) assert.ok(range.toLine > last.toLine && range.fromLine <= last.toLine);
      last = range;
      next = range.toLine;
    }
    assert.equal(last?.toByte, huge.length);
  });

  it('cuts an oversized line without splitting a character', async () => {
    const huge = Buffer.from(`${HEADER}before\n${HEADER}${'é€😀'.repeat(40_000)}\n${HEADER}after\n`);
    for (const size of [64 * KIB, 64 * KIB + 1, 64 * KIB + 2, 64 * KIB + 3]) {
      const range = await sliceAround(huge, 1, size);
      assert.deepEqual([range.fromLine, range.toLine], [1, 2]);
      const shown = await text(huge, range);
      assert.ok(!shown.includes('\ufffd'), 'no torn character');
      assert.ok(shown.length > 20_000 && huge.toString().includes(shown));
    }
  });

  it('replaces a lone carriage return, which an editor would take for a line break', async () => {
    const bytes = Buffer.from(`${HEADER}10 %\r20 %\r\n${HEADER}done\r`);
    const { text: shown, returns } = await readSliceText(bytesOf(bytes), {
      fromByte: 0,
      toByte: bytes.length,
    });
    assert.equal(shown, `${HEADER}10 %␍20 %\r\n${HEADER}done␍`);
    assert.equal(returns, 2);
  });

  it('keeps CRLF together across the chunks of a long text', async () => {
    const line = `${HEADER}${'x'.repeat(40)}\r\n`;
    const bytes = Buffer.from(line.repeat(30_000));
    for (const shift of [0, 1, 2, 3]) {
      const range = { fromByte: shift * line.length + shift, toByte: bytes.length };
      const { text: shown, returns } = await readSliceText(bytesOf(bytes), range);
      assert.equal(returns, 0);
      assert.equal(shown, bytes.subarray(range.fromByte).toString());
    }
    // The first chunk ends 1 MiB after `fromByte`, so one of these offsets makes it end between CR and LF.
    for (let from = 0; from < line.length; from++) {
      const range = { fromByte: from, toByte: bytes.length };
      assert.equal((await readSliceText(bytesOf(bytes), range)).returns, 0);
    }
  });
});

describe('a log seen through a slice', () => {
  it('dates an uptime by its JVM run, and counts lines from the start of the slice', () => {
    const gc = dialectOf(gcFormat, '[0.005s][info][gc] Using Serial');
    const starts = [
      { fromLine: 0, startedAt: 1_000_000 },
      { fromLine: 500, startedAt: 9_000_000 },
    ];
    const log = { dialect: datedDialect(gc, starts) } as LogFile;
    const { dialect: sliceDialect } = viewThrough(log, { fromLine: 600 });
    const line = '[5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms';
    const [record] = sliceDialect.read({ firstLine: 7, lines: [line], offsets: [0] });
    assert.deepEqual([record?.line, record?.endLine, record?.stamp], [7, 7, 9_005_000]);
    const bytes = Buffer.from(line);
    assert.equal(sliceDialect.headerFinder(7).stampAt(bytes, 0, bytes.length), 9_005_000);
    assert.deepEqual(sliceDialect.tokens([line], 0, 7), log.dialect.tokens([line], 0, 607));
    assert.notDeepEqual(sliceDialect.tokens([line], 0, 7), log.dialect.tokens([line], 0, 7));
  });
});

describe('the URI of a slice', () => {
  const slice = { fromByte: 10, toByte: 20, fromLine: 1, toLine: 2, sum: 4_000_000_000 };

  it('identifies its log for any file name, even after VS Code has re-encoded it', () => {
    for (const source of [
      'file:///a/zookeeper.log',
      'file:///a%20b/50%25%3F%23&x=%E6%97%A5.log',
      'file:///c%3A/logs/gc.log',
      'file://host/share/gc.log',
    ]) {
      const uri = sliceUri({ source, ...slice }, '(line 2)');
      assert.deepEqual(parseSliceUri(uri), { source, ...slice });
      // VS Code encodes more characters in a query, some of them in lower case.
      const query = decodeURIComponent(uri.slice(uri.indexOf('?') + 1));
      const respelled = `${uri.slice(0, uri.indexOf('?'))}?${[...Buffer.from(query)].map((byte) => `%${byte.toString(16).padStart(2, '0')}`).join('')}`;
      assert.deepEqual(parseSliceUri(respelled), { source, ...slice });
      assert.equal(sourceUriOf(respelled), source);
      assert.match(decodeURIComponent(new URL(uri).pathname), /\.log \(line 2\)$/);
    }
  });

  it('is not confused with other or malformed URIs', () => {
    const good = sliceUri({ source: 'file:///a.log', ...slice }, '(line 2)');
    for (const uri of [
      'file:///a.log',
      'log-lens-slice:/a.log',
      'log-lens-slice:/a.log?%7B',
      good.replace('%22toByte%22%3A20', '%22toByte%22%3A2'),
      good.replace('%22source%22', '%22sauce%22'),
    ]) {
      assert.equal(parseSliceUri(uri), undefined, uri);
      assert.equal(sourceUriOf(uri), uri);
    }
    assert.ok(parseSliceUri(good));
  });
});

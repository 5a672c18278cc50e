import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { deflateSync } from 'node:zlib';
import { transactionHeaderFinder } from '../../../server/src/formats/transactions/headerFinders.ts';
import { buildTimeIndex } from '../../../server/src/reading/indexing/timeIndex.ts';
import { bytesSource } from '../../../server/src/reading/source/byteSource.ts';
import { adler32 } from '../../../server/src/decoders/transactions/adler32.ts';
import { snapshotText } from '../../../server/src/decoders/transactions/snapshotText.ts';
import { indexTransactions } from '../../../server/src/decoders/transactions/transactionIndex.ts';
import {
  TransactionBlocks,
  TransactionText,
} from '../../../server/src/decoders/transactions/transactionText.ts';
import { entry, snapshot, transactionLog } from '../../support/transactionLog.ts';

async function textOf(
  pieces: AsyncGenerator<Uint8Array, string | undefined>,
): Promise<{ text: string; damage: string | undefined }> {
  let text = '';
  for (;;) {
    const { done, value } = await pieces.next();
    if (done) return { text, damage: value };
    text += Buffer.from(value).toString();
  }
}

/** Returns the text of a transaction log, read in arbitrary pieces, and the damage reported. */
async function read(bytes: Uint8Array): Promise<{ text: string; damage: string | undefined }> {
  const raw = bytesSource(bytes);
  const index = await indexTransactions(raw);
  const source = new TransactionText(raw, new TransactionBlocks(index));
  const text = Buffer.alloc(source.size);
  for (let at = 0; at < source.size; at += READ_BYTES)
    await source.read(text.subarray(at, Math.min(at + READ_BYTES, source.size)), at);
  // The time index is computed without printing any text, and must equal one built from the text.
  if (index.damage === undefined)
    assert.deepEqual(index.timeIndex, await buildTimeIndex(bytesSource(text), transactionHeaderFinder));
  return { text: text.toString(), damage: index.damage };
}

const READ_BYTES = 10_007;

const LOG = `
  2026-12-18T00:49:56.258Z 0x3000012d2570000 0x0 0x100000001 createSession 20000
  2026-12-18T00:49:57.001Z 0x3000012d2570000 0x1 0x100000002 create /app
  2026-12-18T00:49:57.001Z 0x3000012d2570000 0x2 0x100000003 error -110
  2026-12-18T00:49:56.999Z 0x3000012d2570000 0x3 0x100000004 multi check=/app create=/app/a delete=/app/b
  2026-12-18T00:49:58.000Z 0x3000012d2570000 0x4 0x100000005 closeSession
  2026-12-18T00:50:15.830Z 0x4000012a3150001 0x0 0x100000006 closeSession`;

const TEXT = `2026-12-18T00:49:56.258Z session 0x3000012d2570000 cxid 0x0 zxid 0x100000001 createSession, 36 bytes, timeout 20000 ms
2026-12-18T00:49:57.001Z session 0x3000012d2570000 cxid 0x1 zxid 0x100000002 create /app, 40 bytes
2026-12-18T00:49:57.001Z session 0x3000012d2570000 cxid 0x2 zxid 0x100000003 error NodeExists, 36 bytes
2026-12-18T00:49:56.999Z session 0x3000012d2570000 cxid 0x3 zxid 0x100000004 multi check /app, create /app/a, delete /app/b, 88 bytes
2026-12-18T00:49:58.000Z session 0x3000012d2570000 cxid 0x4 zxid 0x100000005 closeSession by the client, 32 bytes
2026-12-18T00:50:15.830Z session 0x4000012a3150001 cxid 0x0 zxid 0x100000006 closeSession by the server, 32 bytes
`;

describe('the text of a transaction log', () => {
  it('has one line per transaction, and ignores the zero padding at the end', async () => {
    assert.deepEqual(await read(transactionLog(LOG)), { text: TEXT, damage: undefined });
    assert.deepEqual(await read(transactionLog(LOG, 100_000)), { text: TEXT, damage: undefined });
  });

  it('says so if there are no transactions', async () => {
    assert.equal((await read(transactionLog('', 1000))).text, 'This file contains no transactions.\n');
  });

  it('prints a path on one line, whatever it contains', async () => {
    const path = '/a\nb\u001b[31m\u202ec ü, 5 bytes';
    const bytes = Buffer.concat([
      transactionLog(''),
      entry(`2026-12-18T00:49:57.001Z 0x1 0x1 0x1 setData ${path}`),
    ]);
    assert.match((await read(bytes)).text, /^.* setData \/a b c ü, 5 bytes, 61 bytes\n$/);
  });

  it('reads transactions longer than the read buffer', async () => {
    const long = entry(`2026-12-18T00:49:57.001Z 0x1 0x1 0x1 setData /${'x'.repeat(3 << 20)}`);
    const { text, damage } = await read(Buffer.concat([transactionLog(LOG), long, entry(LAST_TRANSACTION)]));
    assert.equal(text.split('\n').length, 9);
    assert.equal(damage, undefined);
  });

  it('has every transaction of a log that spans many blocks', async () => {
    const lines = Array.from({ length: 3_000 }, (_, at) => {
      const time = new Date(Date.UTC(2026, 11, 18) + ((at * 7_919) % 90_000)).toISOString();
      return `${time} 0x${(at ** 4).toString(16)} 0x${at.toString(16)} 0x${(at * 65_537).toString(16)} setData /é${'x'.repeat(at % 90)}`;
    });
    const { text } = await read(transactionLog(lines.join('\n'), 5_000));
    const printed = text
      .split('\n')
      .map((line) => line.replace(/ (?:session|cxid|zxid)(?= )|, \d+ bytes$/g, ''));
    assert.deepEqual(printed, [...lines, '']);
  });

  it('reports a truncated transaction', async () => {
    const whole = transactionLog(LOG);
    const lines = TEXT.split('\n');
    for (const missing of [1, 20, 40]) {
      const { text, damage } = await read(whole.subarray(0, whole.length - missing));
      assert.equal(damage, `the last transaction is truncated (${45 - missing} bytes not shown)`);
      assert.equal(text, [...lines.slice(0, 5), damage, ''].join('\n'));
    }
  });

  it('resumes after damage, and reports what is missing', async () => {
    const bytes = Buffer.concat([
      transactionLog(LOG),
      Buffer.from('no transaction at all'),
      entry(LAST_TRANSACTION),
    ]);
    const { text, damage } = await read(bytes);
    assert.match(
      text,
      /0x100000006 .*\n.* 0x100000007 setData .*\nbytes 358 to 378 are damaged and were skipped\n$/,
    );
    assert.equal(damage, 'bytes 358 to 378 are damaged and were skipped');
  });

  it('marks a transaction whose checksum is wrong', async () => {
    const bytes = transactionLog(LOG);
    bytes[bytes.length - 3] = 9;
    const { text, damage } = await read(bytes);
    assert.match(text, /, 32 bytes, wrong checksum\n/);
    assert.equal(damage, 'transactions with a wrong checksum (possibly corrupt): 1');
  });
});

const LAST_TRANSACTION = '2026-12-18T00:51:00.000Z 0x3000012d2570000 0x5 0x100000007 setData /app';

describe('the checksum of a transaction', () => {
  it("matches zlib's checksum for any number of bytes", () => {
    for (const count of [0, 1, 2, 3, 4, 5, 97, 3_799, 3_801, 20_003]) {
      const bytes = Buffer.alloc(count + 1, 0xff);
      const compressed = deflateSync(bytes.subarray(1));
      assert.equal(adler32(bytes, 1, bytes.length), compressed.readUInt32BE(compressed.length - 4));
    }
  });

  it('is the same if it is computed in two parts', () => {
    const bytes = Buffer.alloc(9_000, 0xff);
    for (const cut of [0, 1, 3_801, 9_000])
      assert.equal(adler32(bytes, cut, 9_000, adler32(bytes, 0, cut)), adler32(bytes, 0, 9_000));
  });
});

describe('the text of a snapshot', () => {
  const bytes = snapshot('0x3000012d2570000 20000\n0x4000012a3150001 8000');
  const lines = [
    'session 0x3000012d2570000 timeout 20000 ms',
    'session 0x4000012a3150001 timeout 8000 ms',
    '',
  ];

  it('has the zxid of the snapshot and the sessions that were alive', async () => {
    const { text, damage } = await textOf(snapshotText(bytesSource(bytes), 'snapshot.1000007b7.gz'));
    assert.equal(text, ['snapshot of zxid 0x1000007b7, 2 sessions', ...lines].join('\n'));
    assert.equal(damage, undefined);
  });

  it('reports that it is truncated', async () => {
    const { text, damage } = await textOf(snapshotText(bytesSource(bytes.subarray(0, 40)), 'copy'));
    assert.equal(text, ['snapshot, 2 sessions', lines[0], damage, ''].join('\n'));
  });
});

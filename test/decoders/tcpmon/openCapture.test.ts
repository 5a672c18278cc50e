import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, it } from 'node:test';
import { isLog, type LogFile } from '../../../server/src/files/logFile.ts';
import { openLogFile } from '../../../server/src/files/openLogFile.ts';
import { nodeNames } from '../../../server/src/workspace/nodes/nodeNames.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { readAll } from '../../support/memorySource.ts';
import { tarball } from '../../support/tarball.ts';
import { dataFile, frame } from '../../support/tcpmonData.ts';
import { decodeTcpmon } from '../../support/tcpmonText.ts';
import { zstdFrame } from '../../support/zstdFrame.ts';

const FIRST_SECOND = 1_698_114_690;
const data = dataFile(FIRST_SECOND, 6);
const later = dataFile(FIRST_SECOND + 6, 3);
const folder = new LogFolder();

/** Returns a block with a tar's magic number, but otherwise invalid. */
function corruptTarBlock(): Buffer {
  const block = Buffer.alloc(512, 'x');
  block.write('ustar  \0', 257);
  return block;
}

/** Writes a file with these bytes, and opens it. */
async function open(name: string, bytes: Uint8Array): ReturnType<typeof openLogFile> {
  mkdirSync(dirname(folder.at(name)), { recursive: true });
  writeFileSync(folder.at(name), bytes);
  return openLogFile(folder.uri(name));
}

async function openAsLog(name: string, bytes: Uint8Array): Promise<LogFile> {
  const found = await open(name, bytes);
  assert.ok(isLog(found), isLog(found) ? '' : found.reason);
  return found;
}

async function rejectionReason(name: string, bytes: Uint8Array): Promise<string> {
  const found = await open(name, bytes);
  assert.ok(!isLog(found) && found.problem === 'foreign');
  return found.reason;
}

const read = async (file: LogFile): Promise<[string, readonly string[]]> => [
  (await file.read((source) => readAll(source))).toString(),
  (await file.decoded?.notes()) ?? ['no notes'],
];

/** Checks that `bytes` open as tcpmon data, decode to the same text as `intact`, and have these notes. */
async function check(
  name: string,
  bytes: Uint8Array,
  intact: Uint8Array,
  notes: readonly string[] = [],
): Promise<LogFile> {
  const found = await openAsLog(name, bytes);
  const host = /Hostname "(.*?)"/.exec(found.recognition.reason)?.[1] ?? '';
  assert.deepEqual(await read(found), [(await decodeTcpmon([intact], host)).text, notes]);
  assert.equal(found.recognition.format.id, 'tcpmon');
  assert.equal(found.dialect.name, 'raw data, as dialect F');
  assert.equal(found.size, bytes.length);
  return found;
}

describe('tcpmon raw data opened as a log', () => {
  it('is recognised by its bytes', async () => {
    for (const name of ['node-9/db/tcpmon-dataf-197', 'node-9/renamed.log', 'node-9/x.txt']) {
      const found = await check(name, data, data);
      assert.equal(
        found.recognition.reason,
        'tcpmon data file; Hostname "node-9" is taken from the folder name, because the data does not identify the host',
      );
      assert.equal(found.recognition.confidence, 1);
    }
    await check(
      'node-9/one-record',
      data.subarray(0, 6 + data.readUInt32LE(2)),
      data.subarray(0, 6 + data.readUInt32LE(2)),
    );
  });

  it('is recognised when compressed', async () => {
    await check('db/tcpmon-dataf-198.zst', zstdFrame(data), data);
    await check('db/any-name', zstdFrame(data), data);
  });

  it('resumes after damage, and reports it', async () => {
    const truncated = data.subarray(0, -5);
    const body = data.length - data.lastIndexOf(Buffer.from([0xde, 0xad])) - 6;
    const note = `the last record is truncated (${body - 5} of ${body} bytes) and was skipped`;
    await check('db/tcpmon-dataf-3', truncated, data.subarray(0, data.length - body - 6), [note]);
    await check('db/tcpmon-dataf-4.zst', zstdFrame(truncated), data.subarray(0, data.length - body - 6), [
      note,
    ]);
    const garbage = Buffer.from('stale');
    await check('db/tcpmon-dataf-11.zst', Buffer.concat([zstdFrame(data), garbage]), data, [
      'the last 5 bytes are not zstd data',
    ]);
    await check('db/tcpmon-dataf-5', Buffer.concat([Buffer.alloc(9), data]), data, [
      'bytes 0 to 8 are damaged and were skipped',
    ]);
    await check('db/tcpmon-dataf-2', Buffer.concat([frame(new Uint8Array()), data]), data, [
      '1 empty record',
    ]);
    await check(
      'db/tcpmon-dataf-10.zst',
      Buffer.concat([zstdFrame(data.subarray(0, 999)), zstdFrame(data.subarray(999))]),
      data,
    );
  });

  it('gives the complete blocks of a truncated compressed file', async () => {
    const long = dataFile(FIRST_SECOND, 900, 3);
    const found = await openAsLog('db/tcpmon-dataf-12.zst', zstdFrame(long).subarray(0, 300_000));
    const [text, notes] = await read(found);
    assert.ok(text.length > 100_000 && (await decodeTcpmon([long], 'db')).text.length > text.length);
    assert.equal(notes[0], 'the zstd data is truncated in the middle of a block');
    assert.match(notes[1] ?? '', /^the (?:last record is truncated|file ends \d bytes)/);
  });

  it('reports when the file name is wrong about the compression', async () => {
    const raw = await check('db/tcpmon-dataf-13.zst', data, data);
    assert.match(raw.recognition.reason, /not compressed despite its name/);
    const compressed = await check('db/tcpmon-dataf-14', zstdFrame(data), data);
    assert.match(compressed.recognition.reason, /compressed with zstd despite its name/);
  });

  it('is rejected with a reason if it has no record yet', async () => {
    assert.match(await rejectionReason('db/tcpmon-dataf-1', new Uint8Array()), /^empty tcpmon data file /);
    assert.match(
      await rejectionReason('db/tcpmon-dataf-2.zst', new Uint8Array()),
      /^empty tcpmon data file /,
    );
    assert.match(
      await rejectionReason('tcpmon-datastore-h.tar', Buffer.alloc(1024)),
      /^empty tcpmon backup \(it contains no data files\)/,
    );
    assert.match(
      await rejectionReason('tcpmon-datastore-i.tar', Buffer.alloc(0)),
      /^empty tcpmon backup \(it contains no data files\)/,
    );
    assert.equal(
      await rejectionReason('db/tcpmon-dataf-9.zst', zstdFrame(data).subarray(0, 60)),
      'no readable data: the zstd data is truncated in the middle of a block',
    );
  });

  it('is recognised by its name if its start is damaged', async () => {
    const found = await openAsLog(
      'node-9/tcpmon-dataf-15.zst',
      zstdFrame(Buffer.concat([Buffer.alloc(9), data])),
    );
    const [text, notes] = await read(found);
    assert.equal(text, (await decodeTcpmon([data], 'node-9')).text);
    assert.equal(notes.length, 1);
    const invalid = await openAsLog('db/tcpmon-dataf-16.zst', zstdFrame(Buffer.from('nothing of the kind')));
    assert.deepEqual(await read(invalid), [
      '',
      ['the last 19 bytes (from offset 0) contain no valid record'],
    ]);
    assert.equal((await invalid.timeIndex()).range, undefined);
    const tar = Buffer.concat([corruptTarBlock(), Buffer.alloc(900, 'x')]);
    assert.match(
      await rejectionReason('tcpmon-datastore-x.tar', tar),
      /^no readable data: the archive is corrupt/,
    );
    assert.match(await rejectionReason('x.tar', tar), /compressed file \(tar\)/);
  });

  it('is not detected in other kinds of files', async () => {
    assert.match(
      await rejectionReason('zookeeper.log.zst', zstdFrame(Buffer.from('2023-10-24 10:32:31,666'))),
      /compressed file \(zstd\)/,
    );
    assert.match(
      await rejectionReason('other.tar', await tarball({ 'zookeeper.log': data })),
      /compressed file \(tar\)/,
    );
    const unknownFormat = /^the file is not a JVM GC log, ZooKeeper server log, tcpmon export or tcpmon log$/;
    assert.match(
      await rejectionReason('x.bin', Buffer.from([0xde, 0xad, 0xbe, 0xef, 1, 2, 3, 4])),
      unknownFormat,
    );
    assert.match(await rejectionReason('x.bin', Buffer.concat([Buffer.alloc(3), data])), unknownFormat);
    assert.ok(isLog(await open('a.log', Buffer.from(`net,Hostname=h TcpRetransSegs=5 ${FIRST_SECOND}\n`))));
  });

  it('is reported as unsupported if it is an old badger database', async () => {
    const entries = Buffer.from(`\x0a\x1e\x0a\x16tcp/1691130000000/0001\x12\x04abcd`, 'latin1');
    const length = Buffer.alloc(8);
    length.writeBigUInt64LE(BigInt(entries.length));
    const reason = await rejectionReason(
      'tcpmon-dump-host-10.255.0.143.bak',
      Buffer.concat([length, entries]),
    );
    assert.match(reason, /^backups from tcpmon 0\.9\.3 or older \(Badger databases\) are not supported/);
  });
});

describe('a tcpmon backup opened as a log', () => {
  const members = {
    'tcpmon-dataf-10.zst': zstdFrame(later),
    'tcpmon-dataf-9.zst': zstdFrame(data),
    'tcpmon-dataf-11.zst': new Uint8Array(),
  };
  const both = Buffer.concat([data, later]);

  it('is one text in time order, with the host taken from its name', async () => {
    const tar = await tarball(members);
    for (const [name, host] of [
      ['tcpmon-datastore-idc-elf-19-43.tar', 'idc-elf-19-43'],
      ['tcpmon-datastore-idc-elf-19-43-10.255.0.143.tar', 'idc-elf-19-43'],
      ['tcpmon-db-idc-elf-19-43.tar', 'idc-elf-19-43'],
    ] as const) {
      const found = await check(name, tar, both);
      assert.match(
        found.recognition.reason,
        new RegExp(`; Hostname "${host}" is taken from the backup's file name$`),
      );
    }
    const renamed = await check('node-8/data/copy.tar', tar, both);
    assert.match(renamed.recognition.reason, /Hostname "node-8" is taken from the folder name/);
  });

  it('is named after its host if it is next to backups of other hosts', async () => {
    const tar = await tarball(members);
    const names = (logs: readonly LogFile[]): (string | undefined)[] => {
      const found = nodeNames(logs);
      return logs.map(({ path }) => found.get(path ?? ''));
    };
    const first = await openAsLog('backups/tcpmon-datastore-a.tar', tar);
    const other = await openAsLog('backups/tcpmon-datastore-b.tar', tar);
    const raw = await openAsLog('backups/tcpmon-dataf-1', data);
    assert.deepEqual(names([first, other, raw]), ['a', 'b', 'backups']);
    assert.deepEqual(names([first, raw]), ['backups', 'backups']);
  });

  it('may contain a folder with compressed and uncompressed files', async () => {
    const tar = await tarball(
      { 'db/tcpmon-dataf-9.zst': zstdFrame(data), 'db/tcpmon-dataf-10': later, 'db/LOCK': Buffer.from('1') },
      false,
    );
    await check('tcpmon-db-a.tar', tar, both);
  });

  it('gives what remains if it is truncated, and names the incomplete file', async () => {
    const tar = await tarball({ 'tcpmon-dataf-9.zst': zstdFrame(data), 'tcpmon-dataf-10': later });
    const truncated = tar.subarray(0, tar.length - 1024 - 512 - 600);
    const found = await openAsLog('tcpmon-datastore-b.tar', truncated);
    const [text, notes] = await read(found);
    assert.ok((await decodeTcpmon([both], 'b')).text.startsWith(text));
    assert.ok(text.length > (await decodeTcpmon([data], 'b')).text.length);
    assert.equal(notes[0], 'the archive is truncated, so its last file is incomplete');
    assert.match(notes[1] ?? '', /^tcpmon-dataf-10: the last record is truncated /);
  });

  it('reports the error that tcpmon appended when it failed', async () => {
    const tar = (await tarball(members)).subarray(0, -1024);
    await check(
      'tcpmon-datastore-c.tar',
      Buffer.concat([tar, Buffer.from('{"error":"disk \\u001b full"}')]),
      both,
      ['tcpmon failed while writing the archive: "disk \\u001b full"'],
    );
  });

  it('may contain other files, and names with terminal escape codes', async () => {
    const name = 'x\u001b[2J\n/tcpmon-dataf-9';
    const tar = await tarball({ 'db/LOCK': Buffer.from('1'), [name]: data.subarray(0, -4) });
    const found = await openAsLog('tcpmon-datastore-e.tar', tar);
    const [note = '', ...others] = (await found.decoded?.notes()) ?? [];
    assert.match(note, /^x \[2J \/tcpmon-dataf-9: the last record is truncated/);
    assert.deepEqual(others, []);
    assert.equal(found.recognition.reason.includes('\u001b'), false);
    assert.match(await rejectionReason('e.tar', tar), /compressed file \(tar\)/);
  });

  it('lists 20 problems and counts the rest if many files are damaged', async () => {
    const files = Object.fromEntries(
      Array.from({ length: 30 }, (_, index) => [
        `tcpmon-dataf-${index}`,
        Buffer.concat([data, Buffer.from('x')]),
      ]),
    );
    const notes =
      (await (await openAsLog('tcpmon-datastore-f.tar', await tarball(files))).decoded?.notes()) ?? [];
    assert.equal(notes.length, 21);
    assert.equal(notes[20], '10 more problems in this file');
  });

  it('prefers the uncompressed copy of a file that is present in both forms', async () => {
    const tar = await tarball({
      'tcpmon-dataf-9': data,
      'tcpmon-dataf-9.zst': zstdFrame(data.subarray(0, 300)),
    });
    await check('tcpmon-datastore-d.tar', tar, data, [
      'the archive contains tcpmon-dataf-9 both compressed and uncompressed, so the compressed copy was skipped',
    ]);
  });
});

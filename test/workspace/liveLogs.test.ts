import assert from 'node:assert/strict';
import {
  appendFileSync,
  copyFileSync,
  readFileSync,
  renameSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { LogReader } from '../../server/src/files/logReader.ts';
import type { TimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { seeded, randomInt } from '../log/random.ts';
import { generateLog } from '../reading/generatedLog.ts';
import { bundle } from '../support/bundles.ts';
import { bytesRead, cannotCountBytes } from '../support/bytesRead.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_UNLINK } from '../support/platform.ts';

/** About 11 MB, which is too large to be read on the calling thread. */
const LARGE = Buffer.from(generateLog({ seed: 91, records: 60_000, disorder: 900 }).bytes);
/** How much of a grown log may be reread: its start, to detect the format, and its last blocks. */
const MAX_REREAD_BYTES = 600_000;

const newCatalogue = (script?: string): LogCatalogue => new LogCatalogue(undefined, new LogReader(script));

async function logAt(catalogue: LogCatalogue, uri: string): Promise<LogFile> {
  const file = await catalogue.find(uri);
  assert.ok(isLog(file), 'reason' in file ? file.reason : '');
  return file;
}

const timeIndexAt = async (catalogue: LogCatalogue, uri: string): Promise<TimeIndex> =>
  (await logAt(catalogue, uri)).timeIndex();

/** Asserts that the cached index of a file equals one that is built from scratch. */
async function assertIndexIsFresh(catalogue: LogCatalogue, uri: string): Promise<void> {
  assert.deepEqual(await timeIndexAt(catalogue, uri), await timeIndexAt(newCatalogue(), uri));
}

const samples = (path: string): string =>
  readFileSync(join(import.meta.dirname, '../../samples/generated', path), 'utf8');

const fixture = (path: string): string =>
  readFileSync(join(import.meta.dirname, '../fixtures', path), 'utf8');

describe('a log that is being written', () => {
  const kinds: Readonly<Record<string, string>> = {
    'zookeeper.log': Buffer.from(generateLog({ seed: 92, records: 2_000, disorder: 900 }).bytes).toString(),
    'crlf.log': Buffer.from(generateLog({ seed: 93, records: 2_000, lineEnd: '\r\n' }).bytes).toString(),
    'gc.log': samples('zk-2-node-96/gc.log').repeat(3),
    'legacy-gc.log': samples('zk-8-node-141/gc.log.0.current').repeat(6),
    'tcpmon-export.txt': samples('zk-9-node-143/tcpmon-export.txt').slice(0, 300_000),
    'tcpmon.log': fixture('tcpmon-log/console.log').repeat(300),
  };
  for (const [name, text] of Object.entries(kinds)) {
    it(`is indexed as if it were read in one go, wherever writing paused: ${name}`, async () => {
      const bytes = Buffer.from(text);
      assert.ok(bytes.length > 200_000, `${bytes.length} bytes`);
      const folder = new LogFolder();
      const [path, uri] = [folder.at(name), folder.uri(name)];
      const random = seeded(94);
      const catalogue = newCatalogue();
      let writtenBytes = randomInt(random, 66_000, 140_000);
      writeFileSync(path, bytes.subarray(0, writtenBytes));
      await assertIndexIsFresh(catalogue, uri);
      for (let round = 0; round < 12; round++) {
        // Pause within a line, within a record, and across the end of a block.
        const next = Math.min(
          bytes.length,
          writtenBytes + randomInt(random, 1, round % 3 === 2 ? 30_000 : 400),
        );
        appendFileSync(path, bytes.subarray(writtenBytes, next));
        writtenBytes = next;
        await assertIndexIsFresh(catalogue, uri);
      }
      appendFileSync(path, bytes.subarray(writtenBytes));
      await assertIndexIsFresh(catalogue, uri);
    });
  }

  it('reinterprets a partly written header line once it is complete', async () => {
    const folder = new LogFolder();
    const path = folder.at('zookeeper.log');
    const filler = zookeeperLine('10:00:00,000', 'x'.repeat(100)).repeat(2_000);
    const catalogue = newCatalogue();
    for (const cut of [
      '2023-10-24 10:00:01,000 [myid:] - WARN',
      '2023-10-24 10:00:01,000 [my',
      '2023-10-24 1',
    ]) {
      writeFileSync(path, filler + cut);
      await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
      appendFileSync(path, `x\n${zookeeperLine('10:00:02,000', 'after')}`);
      await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
    }
  });

  it(
    'is reread only at its end, however large, and is indexed immediately',
    { skip: cannotCountBytes },
    async () => {
      const folder = new LogFolder();
      const [path, uri] = [folder.at('zookeeper.log'), folder.uri('zookeeper.log')];
      writeFileSync(path, LARGE);
      const catalogue = newCatalogue();
      assert.equal((await logAt(catalogue, uri)).timeIndexIfBuilt?.(), undefined);
      const first = await bytesRead(() => timeIndexAt(catalogue, uri));
      assert.ok(first > LARGE.length, `${first} bytes`);
      for (let round = 0; round < 3; round++) {
        appendFileSync(path, zookeeperLine(`11:00:0${round},000`, 'newest', 'WARN', '2024-01-01'));
        const read = await bytesRead(async () => {
          const log = await logAt(catalogue, uri);
          assert.equal(log.timeIndexIfBuilt?.()?.range?.max, Date.UTC(2024, 0, 1, 11, 0, round));
        });
        assert.ok(read < MAX_REREAD_BYTES, `${read} bytes`);
      }
      await assertIndexIsFresh(catalogue, uri);
    },
  );

  it('is reread only at its end even if it is small', { skip: cannotCountBytes }, async () => {
    const folder = new LogFolder();
    const [path, uri] = [folder.at('zookeeper.log'), folder.uri('zookeeper.log')];
    writeFileSync(path, LARGE.subarray(0, 3_500_000));
    const catalogue = newCatalogue();
    await timeIndexAt(catalogue, uri);
    appendFileSync(path, LARGE.subarray(3_500_000, 3_600_000));
    const read = await bytesRead(() => timeIndexAt(catalogue, uri));
    assert.ok(read < MAX_REREAD_BYTES, `${read} bytes`);
    await assertIndexIsFresh(catalogue, uri);
  });
});

describe('a log that was truncated or replaced', () => {
  const indexedLargeLog = async (): Promise<{
    folder: LogFolder;
    path: string;
    uri: string;
    catalogue: LogCatalogue;
  }> => {
    const folder = new LogFolder();
    const [path, uri] = [folder.at('zookeeper.log'), folder.uri('zookeeper.log')];
    writeFileSync(path, LARGE);
    const catalogue = newCatalogue();
    await timeIndexAt(catalogue, uri);
    return { folder, path, uri, catalogue };
  };

  it('is reread after it was emptied and written again', async () => {
    const { path, uri, catalogue } = await indexedLargeLog();
    truncateSync(path);
    assert.equal(isLog(await catalogue.find(uri)), false);
    appendFileSync(path, zookeeperLine('10:00:00,000', 'a new one'));
    await assertIndexIsFresh(catalogue, uri);
    appendFileSync(path, LARGE);
    await assertIndexIsFresh(catalogue, uri);
  });

  it('is reread after it was truncated in the middle', async () => {
    const { path, uri, catalogue } = await indexedLargeLog();
    truncateSync(path, 5_500_000);
    await assertIndexIsFresh(catalogue, uri);
  });

  it('is reread after another file of the same size replaced it', NEEDS_UNLINK, async () => {
    const { folder, path, uri, catalogue } = await indexedLargeLog();
    const other = Buffer.from(LARGE.toString('latin1').replaceAll('2023-', '2022-'), 'latin1');
    assert.equal(other.length, LARGE.length);
    writeFileSync(folder.at('new'), other);
    renameSync(folder.at('new'), path);
    assert.equal(new Date((await timeIndexAt(catalogue, uri)).range?.min ?? 0).getUTCFullYear(), 2022);
    await assertIndexIsFresh(catalogue, uri);
  });

  it('is reread after it was rewritten in place with the same size and modification time', async () => {
    const { path, uri, catalogue } = await indexedLargeLog();
    const { atime, mtime } = statSync(path);
    const other = Buffer.from(LARGE.toString('latin1').replaceAll('2023-', '2022-'), 'latin1');
    await new Promise((resolve) => setTimeout(resolve, 20));
    writeFileSync(path, other);
    utimesSync(path, atime, mtime);
    await assertIndexIsFresh(catalogue, uri);
  });

  it('is not mistaken for a grown log when it begins and ends the same', async () => {
    const { path, uri, catalogue } = await indexedLargeLog();
    const cut = LARGE.indexOf('\n', 3_000_000) + 1;
    // Only the middle of the indexed bytes changes. The new line makes the file larger, as if it had grown.
    const rewritten = [LARGE.subarray(0, cut), LARGE.subarray(2 * cut), LARGE.subarray(-cut)];
    const newLine = Buffer.from(zookeeperLine('11:00:00,000', 'newest', 'WARN', '2024-01-01'));
    writeFileSync(path, Buffer.concat([...rewritten, newLine]));
    assert.equal(statSync(path).size, LARGE.length + newLine.length);
    await assertIndexIsFresh(catalogue, uri);
  });
});

describe('a log that was rotated', () => {
  it(
    'keeps its index under its new name, and adds the lines appended just before the rotation',
    { skip: cannotCountBytes },
    async () => {
      const folder = new LogFolder();
      const catalogue = newCatalogue();
      writeFileSync(folder.at('zookeeper.log'), LARGE);
      await timeIndexAt(catalogue, folder.uri('zookeeper.log'));
      appendFileSync(folder.at('zookeeper.log'), zookeeperLine('11:00:00,000', 'last', 'WARN', '2024-01-01'));
      for (const [from, to] of [
        ['zookeeper.log', 'zookeeper.log.1'],
        ['zookeeper.log.1', 'zookeeper.log.2'],
      ] as const) {
        renameSync(folder.at(from), folder.at(to));
        writeFileSync(
          folder.at('zookeeper.log'),
          zookeeperLine('11:00:01,000', 'first', 'WARN', '2024-01-01'),
        );
        const read = await bytesRead(async () => {
          // Open the new file first, as a walk through the folder may do.
          await timeIndexAt(catalogue, folder.uri('zookeeper.log'));
          assert.ok((await logAt(catalogue, folder.uri(to))).timeIndexIfBuilt?.());
        });
        assert.ok(read < MAX_REREAD_BYTES, `${read} bytes`);
        await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
        await assertIndexIsFresh(catalogue, folder.uri(to));
      }
    },
  );

  it('keeps its index after copytruncate', { skip: cannotCountBytes }, async () => {
    const folder = new LogFolder();
    const catalogue = newCatalogue();
    writeFileSync(folder.at('zookeeper.log'), LARGE);
    await timeIndexAt(catalogue, folder.uri('zookeeper.log'));
    copyFileSync(folder.at('zookeeper.log'), folder.at('zookeeper.log.1'));
    truncateSync(folder.at('zookeeper.log'));
    appendFileSync(folder.at('zookeeper.log'), LARGE.subarray(LARGE.indexOf('\n', 5_000_000) + 1));
    await timeIndexAt(catalogue, folder.uri('zookeeper.log'));
    const read = await bytesRead(() => timeIndexAt(catalogue, folder.uri('zookeeper.log.1')));
    assert.ok(read < MAX_REREAD_BYTES, `${read} bytes`);
    await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
    await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log.1'));
  });

  it('keeps its index across a restart of the language server', { skip: cannotCountBytes }, async () => {
    const folder = new LogFolder();
    const persistentCatalogue = (): LogCatalogue => {
      const passes = new LogReader();
      passes.useFolder(folder.at('storage'));
      return new LogCatalogue(undefined, passes);
    };
    writeFileSync(folder.at('zookeeper.log'), LARGE);
    await timeIndexAt(persistentCatalogue(), folder.uri('zookeeper.log'));
    renameSync(folder.at('zookeeper.log'), folder.at('zookeeper.log.1'));
    const read = await bytesRead(() => timeIndexAt(persistentCatalogue(), folder.uri('zookeeper.log.1')));
    // This count includes reading the stored index.
    assert.ok(read < MAX_REREAD_BYTES, `${read} bytes`);
    await assertIndexIsFresh(persistentCatalogue(), folder.uri('zookeeper.log.1'));
  });
});

describe('a log that changes while it is read', () => {
  /** Changes the file after the first MiB of it has been read, and waits for the indexing to end. */
  async function changeDuringRead(
    change: (folder: LogFolder) => void,
  ): Promise<{ folder: LogFolder; catalogue: LogCatalogue }> {
    const folder = new LogFolder();
    writeFileSync(folder.at('zookeeper.log'), LARGE);
    const catalogue = newCatalogue();
    const log = await logAt(catalogue, folder.uri('zookeeper.log'));
    let done = false;
    await log.timeIndex({
      progress: () => {
        if (!done) change(folder);
        done = true;
      },
    });
    assert.ok(done);
    return { folder, catalogue };
  }

  it('is read incrementally if it grew', { skip: cannotCountBytes }, async () => {
    const { folder, catalogue } = await changeDuringRead((changed) =>
      appendFileSync(changed.at('zookeeper.log'), zookeeperLine('11:00:00,000', 'newest')),
    );
    const read = await bytesRead(() => timeIndexAt(catalogue, folder.uri('zookeeper.log')));
    assert.ok(read < MAX_REREAD_BYTES, `${read} bytes`);
    await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
  });

  it('is reread if it was rewritten', async () => {
    for (const text of [zookeeperLine('11:00:00,000', 'a new one'), LARGE.subarray(5_000_000)]) {
      const { folder, catalogue } = await changeDuringRead((changed) =>
        writeFileSync(changed.at('zookeeper.log'), text),
      );
      await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
    }
  });

  it('reports an error if it was emptied', async () => {
    const cut = changeDuringRead((folder) => truncateSync(folder.at('zookeeper.log')));
    await assert.rejects(cut, /the file was truncated or replaced while it was being read/);
  });

  it(
    'is read once despite repeated requests under its old and new names',
    {
      skip: cannotCountBytes,
    },
    async () => {
      const folder = new LogFolder();
      const text = Buffer.concat(Array.from({ length: 6 }, () => LARGE));
      writeFileSync(folder.at('zookeeper.log'), text);
      const catalogue = newCatalogue(bundle('indexer.js'));
      const read = await bytesRead(async () => {
        const passes = [timeIndexAt(catalogue, folder.uri('zookeeper.log'))];
        await catalogue.find(folder.uri('zookeeper.log'));
        appendFileSync(folder.at('zookeeper.log'), zookeeperLine('11:00:00,000', 'newest'));
        passes.push(timeIndexAt(catalogue, folder.uri('zookeeper.log')));
        await catalogue.find(folder.uri('zookeeper.log'));
        renameSync(folder.at('zookeeper.log'), folder.at('zookeeper.log.1'));
        writeFileSync(folder.at('zookeeper.log'), zookeeperLine('11:00:01,000', 'first'));
        passes.push(
          timeIndexAt(catalogue, folder.uri('zookeeper.log.1')),
          timeIndexAt(catalogue, folder.uri('zookeeper.log')),
        );
        await Promise.all(passes);
      });
      assert.ok(
        read > text.length && read < text.length + 3 * MAX_REREAD_BYTES,
        `${read} of ${text.length} bytes`,
      );
      await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log'));
      await assertIndexIsFresh(catalogue, folder.uri('zookeeper.log.1'));
    },
  );
});

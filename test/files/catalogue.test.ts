import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile, type Unusable } from '../../server/src/files/logFile.ts';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';

const asLog = (result: LogFile | Unusable): LogFile => {
  assert.ok(isLog(result), 'reason' in result ? result.reason : '');
  return result;
};

const problemOf = (result: LogFile | Unusable): string =>
  isLog(result) ? 'a log' : `${result.problem}: ${result.reason}`;

const lineCount = async (result: LogFile | Unusable): Promise<number> => {
  const { lines, count } = await asLog(result).timeIndex();
  return lines[count]!;
};

describe('the catalogue of log files', () => {
  it('caches a log while its file is unchanged', async () => {
    const catalogue = new LogCatalogue();
    const uri = new LogFolder().write('zookeeper.log', zookeeperLine('10:00:00,000', 'LOOKING'));
    const first = asLog(await catalogue.find(uri));
    assert.equal(await catalogue.find(uri), first);
    assert.equal(await first.timeIndex(), await first.timeIndex(), 'one pass serves all requests');
  });

  it('sees lines that were appended to a file', async () => {
    const catalogue = new LogCatalogue();
    const folder = new LogFolder();
    const uri = folder.write('zookeeper.log', zookeeperLine('10:00:00,000', 'LOOKING'));
    assert.equal(await lineCount(await catalogue.find(uri)), 1);
    appendFileSync(folder.at('zookeeper.log'), zookeeperLine('10:00:01,000', 'FOLLOWING'));
    assert.equal(await lineCount(await catalogue.find(uri)), 2);
  });

  it('sees a file that is written while an earlier lookup finds it empty', async () => {
    const folder = new LogFolder();
    // Each delay makes the write happen at a different `await` of the first lookup.
    for (let delay = 0; delay < 60; delay++) {
      const catalogue = new LogCatalogue();
      const uri = folder.write(`${delay}.log`, '');
      const earlier = catalogue.find(uri);
      for (let step = 0; step < delay; step++) await Promise.resolve();
      appendFileSync(folder.at(`${delay}.log`), zookeeperLine('10:00:00,000', 'LOOKING'));
      assert.equal(problemOf(await catalogue.find(uri)), 'a log', `during the lookup, delay ${delay}`);
      await earlier;
      assert.equal(problemOf(await catalogue.find(uri)), 'a log', `after the lookup, delay ${delay}`);
    }
  });

  it('notices when a file is replaced by one of another format', async () => {
    const catalogue = new LogCatalogue();
    const folder = new LogFolder();
    const uri = folder.write('a.log', zookeeperLine('10:00:00,000', 'LOOKING'));
    assert.equal(asLog(await catalogue.find(uri)).recognition.format.id, 'zookeeper');
    folder.write('b.log', gcLog('2023-10-24T10:00:00.000+0800'));
    renameSync(folder.at('b.log'), folder.at('a.log'));
    assert.equal(asLog(await catalogue.find(uri)).recognition.format.id, 'gc');
  });

  it('forgets deleted files, however many there were', async () => {
    const catalogue = new LogCatalogue();
    const folder = new LogFolder();
    const keptUri = folder.write('zookeeper.log', zookeeperLine('10:00:00,000', 'LOOKING'));
    await catalogue.find(keptUri);
    for (let index = 0; index < 500; index++) {
      const name = `zookeeper.log.${index}`;
      await catalogue.find(folder.write(name, zookeeperLine('10:00:00,000', 'LOOKING')));
      rmSync(folder.at(name));
    }
    const knownUris = catalogue.known().map(({ uri }) => uri);
    assert.ok(knownUris.length < 250, `${knownUris.length} are known`);
    assert.ok(knownUris.includes(keptUri));
  });

  it('reports a deleted file, and notices when it returns', async () => {
    const catalogue = new LogCatalogue();
    const folder = new LogFolder();
    const uri = folder.write('zookeeper.log', zookeeperLine('10:00:00,000', 'LOOKING'));
    asLog(await catalogue.find(uri));
    rmSync(folder.at('zookeeper.log'));
    assert.equal(problemOf(await catalogue.find(uri)), 'unreadable: no such file');
    folder.write('zookeeper.log', zookeeperLine('10:00:00,000', 'LOOKING'));
    asLog(await catalogue.find(uri));
  });

  it('says why a file cannot be read', async () => {
    const folder = new LogFolder();
    mkdirSync(folder.at('folder.log'));
    assert.equal(
      problemOf(await new LogCatalogue().find(folder.uri('folder.log'))),
      'unreadable: is a directory',
    );
    assert.equal(
      problemOf(await new LogCatalogue().find('vscode-vfs://github/a/zookeeper.log')),
      'unreadable: the file is not on disk and not open in an editor',
    );
  });

  it('names the formats that an unrecognised file does not match', async () => {
    const catalogue = new LogCatalogue();
    const folder = new LogFolder();
    const result = await catalogue.find(folder.write('notes.txt', 'Dear diary\n'));
    assert.match(problemOf(result), /^foreign: the file is not a .*JVM GC log.*ZooKeeper server log/);
    assert.equal(await catalogue.find(folder.uri('notes.txt')), result, 'it is not examined again');
    assert.match(problemOf(await catalogue.find(folder.write('empty.log', ''))), /^foreign: /);
  });

  it('reads the latest version of a text that is not on disk', async () => {
    let text = { version: 1, text: zookeeperLine('10:00:00,000', 'LOOKING') };
    const catalogue = new LogCatalogue({
      unsaved: (uri) => (uri === 'untitled:Untitled-1' ? text : undefined),
    });
    const first = await catalogue.find('untitled:Untitled-1');
    assert.equal(asLog(first).path, undefined);
    assert.equal(await lineCount(first), 1);
    assert.equal(await catalogue.find('untitled:Untitled-1'), first);
    text = { version: 2, text: text.text + zookeeperLine('10:00:01,000', 'FOLLOWING') };
    assert.equal(await lineCount(await catalogue.find('untitled:Untitled-1')), 2);
    text = { version: 3, text: 'Dear diary' };
    assert.match(problemOf(await catalogue.find('untitled:Untitled-1')), /^foreign: /);
  });

  it('opens many files in order, and separates those that are not logs', async () => {
    const folder = new LogFolder({ 'notes.txt': 'Dear diary\n' });
    const uris = Array.from({ length: 40 }, (_, i) =>
      folder.write(`${i}.log`, zookeeperLine('10:00:00,000', String(i))),
    );
    const result = await new LogCatalogue().findAll([
      ...uris,
      folder.uri('notes.txt'),
      folder.uri('missing'),
    ]);
    assert.deepEqual(
      result.logs.map(({ uri }) => uri),
      uris,
    );
    assert.deepEqual(
      result.unusable.map((file) => file.problem),
      ['foreign', 'unreadable'],
    );
  });
});

describe('an indexing pass that several callers share', () => {
  it('continues for waiting callers if the first one cancels', async () => {
    const text = zookeeperLine('10:00:00,000', 'x'.repeat(200)).repeat(20_000);
    const result = asLog(await new LogCatalogue().find(new LogFolder().write('zookeeper.log', text)));
    const first = new AbortController();
    const cancelled = result.timeIndex({
      signal: first.signal,
      progress: () => first.abort(new Error('enough')),
    });
    const waiting = result.timeIndex();
    await assert.rejects(cancelled, /enough/);
    const { lines, count } = await waiting;
    assert.equal(lines[count], 20_000);
  });
});

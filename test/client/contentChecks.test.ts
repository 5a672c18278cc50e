import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { hasKnownKeywords, hasPastedLines, quotesLogs } from '../../client/src/detection/contentChecks.ts';
import { detect, HEAD_BYTES, headOf } from '../../server/src/formats/detect.ts';
import { zookeeperLine } from '../support/lines.ts';

const TESTS = join(import.meta.dirname, '..');

describe('the quick content check that decides whether to start the language server', () => {
  it('accepts every fixture that the server recognises as a text log', () => {
    const logs = readdirSync(join(TESTS, 'fixtures'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.name.endsWith('.tokens'))
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => ({ path, bytes: readFileSync(path).subarray(0, HEAD_BYTES) }))
      .filter(({ bytes }) => {
        const recognition = detect(headOf('', bytes, false));
        return recognition && !recognition.format.isBinary;
      });
    assert.ok(logs.length > 100);
    assert.deepEqual(
      logs.filter(({ bytes }) => !hasKnownKeywords(bytes.toString())).map(({ path }) => path),
      [],
    );
  });

  it('rejects everyday text and the logs of unrelated programs', () => {
    const foreign = [
      'prometheus.txt',
      'nginx-access.log',
      'postgresql.log',
      'python-logging.log',
      'telegraf.lp',
    ];
    const texts = [
      'Meeting at 10:30:00\nWho is leading the ZooKeeper upgrade?',
      '{"name": "zookeeper", "built": "2023-10-24T10:32:31Z"}',
      ...foreign.map((name) => readFileSync(join(TESTS, 'foreign', name), 'utf8')),
    ];
    assert.deepEqual(texts.filter(hasKnownKeywords), []);
  });

  it('accepts pasted lines without timestamps, but not a saved file that only mentions them', () => {
    const pastes = [
      'Expiring session 0x400021d7c6d0000, timeout of 4000ms exceeded',
      'WARN Cannot open channel to 2 at election address /10.0.0.2:3888',
      'java.io.EOFException\n\tat org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:153)',
      'org.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired',
    ];
    assert.deepEqual(
      pastes.filter((text) => !hasPastedLines(text, true)),
      [],
    );
    const mentions = [
      'To do: ask why we see Cannot open channel to 2, and read about QuorumPeer.',
      'import org.apache.zookeeper.KeeperException;',
      'kazoo==2.9.0\nrequests==2.31.0',
    ];
    assert.deepEqual(
      mentions.filter((text) => hasPastedLines(text, true)),
      [],
    );
    assert.equal(hasPastedLines('Buy milk', false), false);
  });

  it('does not take the sessions of another program for ZooKeeper’s', () => {
    for (const word of ['Session', 'Closed session']) {
      const line = `2026-03-02 10:00:00.120  INFO 1 --- [main] shop.Cart : ${word} 0x1000a2b3c4d0001 expired for user 7`;
      assert.deepEqual([hasKnownKeywords(line), hasPastedLines(line, true)], [false, false]);
    }
    assert.equal(hasPastedLines('WARN Session 0x0 for server null, unexpected error', true), true);
    assert.equal(hasPastedLines('Session 0x1000a2b3c4d0001 expired', false), true);
  });

  it('accepts notes that quote a log line or an id, wherever it stands', () => {
    const line = zookeeperLine('10:32:31,666', 'LOOKING').trim();
    const notes = [
      `# Notes\n\`\`\`\n${line}\n\`\`\`\n`,
      `From the chat: \`${line}\``,
      '> - 12.345: [Full GC (Ergonomics) 900K->800K(1000K), 2.1 secs]',
      '| store | E0302 10:32:31.666120 41 db.cc:7] 2026-03-02 10:32:31,666:40(0x7f10):ZOO_ERROR@zookeeper_interest@1: lost |',
      'The lock was held by session `0x2001776d0d90000`.',
      '# zk-2\n- the id:\n  ~~~\n  s=0x2001776d0d90000\n  ~~~\n',
    ];
    assert.deepEqual(
      notes.filter((text) => !quotesLogs(text)),
      [],
    );
  });

  it('rejects documents without a sign of ZooKeeper, and those that only talk about it', () => {
    const others = [
      '```c\nuint64_t golden = 0x9e3779b97f4a7c15;\n```\n',
      'The session lasts until 10:30:00. Its mask is 0x7fffffffffffffff.',
      'Stand-up at 10:30:00\n\nWho is LEADING the ZooKeeper upgrade? Install tcpmon-0.9 first.',
    ];
    assert.deepEqual(others.filter(quotesLogs), []);
  });
});

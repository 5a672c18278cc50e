import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { describe, it } from 'node:test';
import * as checks from '../../client/src/detection/contentChecks.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { findSubject } from '../../server/src/files/subject.ts';
import { listCases, withRecording } from '../support/recordings.ts';

/** The editor sends this much of each end of a document. */
const END_BYTES = 128 * 1024;

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

function textOf(file: string): string {
  const bytes = readFileSync(file);
  if (bytes.length <= 2 * END_BYTES) return bytes.toString();
  return `${bytes.subarray(0, END_BYTES).toString()}\n${bytes.subarray(-END_BYTES).toString()}`;
}

async function isRecognised(uri: string, text: string): Promise<boolean> {
  const languageId = uri.endsWith('.md') ? 'markdown' : 'plaintext';
  return (await findSubject(new LogCatalogue(), { uri, languageId, text })) === 'zookeeper';
}

/** Whether the editor asks the server about a text, in a window without other logs. */
const isAsked = (text: string, isSaved: boolean): boolean =>
  checks.hasKnownKeywords(text) ||
  checks.hasClientLines(text) ||
  checks.hasPastedLines(text, isSaved) ||
  checks.quotesLogs(text);

/** The files of hosts, of Kubernetes and of programs without a ZooKeeper client, and every JVM's GC log. */
const FOREIGN_NAME =
  /^(?:auth\.log|cron|secure|messages|dmesg|(?:dpkg|yum|dnf)\.|kubelet|haproxy|postgresql|(?:access|error|web)\.log|state-change|log-cleaner|kafka-request)|request\.log$|(?<!zookeeper.)gc[-_.]|^(?:pods|nodes|services|(?:\w+-)?events)\.(?:json|yaml|txt)$/;
/** A host's syslog is foreign unless a server or client writes to it. */
const isForeign = (name: string, text: string): boolean =>
  name.startsWith('syslog')
    ? !/org\.apache\.zookeeper|o\.a\.z\.|\[myid|patroni/.test(text)
    : FOREIGN_NAME.test(name) && !name.includes('zookeeper');

const isOwn = (name: string, text: string): boolean =>
  /^(?:paste\.(?:txt|log)|notes\.md)$/.test(name) ||
  (name === 'zookeeper.log' && /\[myid|o\.a\.z\./.test(text));

/** These have no line of a server or a client library. Commands work in them, but nothing appears unasked. */
const WITHOUT_SIGN = [
  'notes/d13-correlate-from-application/notes.md',
  'notes/e04-state-in-other-words/paste.txt',
  'notes/e06-missing-znode-clickhouse/notes.md',
  'notes/e07-missing-znode-solr/paste.txt',
  'notes/e08-reaction-alone/paste.txt',
  'notes/e10-unknown-error-is-shown/notes.md',
  'notes/o5-gc-lines-alone/paste.txt',
  'pastes/p15-clickhouse-49990/paste.log',
  'pastes/p28-openim-167/paste.log',
];

describe('the recognition of ZooKeeper', () => {
  it("finds none in a web project whose logs have ZooKeeper's everyday words, saved or pasted", async () => {
    const recognised: string[] = [];
    for (const file of filesIn(join(import.meta.dirname, '../fixtures/web-project'))) {
      const text = textOf(file);
      if (await isRecognised(uriOfFile(file), text)) recognised.push(basename(file));
      // A pasted session id gets its hover, whoever wrote it.
      const paste = text.replace(/^.*Session 0x.*\n/m, '');
      if (await isRecognised('untitled:Untitled-1', paste)) recognised.push(`a paste of ${basename(file)}`);
    }
    assert.deepEqual(recognised, []);
  });

  it('finds it in a paste of one real line', async () => {
    for (const text of [
      'Expiring session 0x400021d7c6d0000, timeout of 4000ms exceeded',
      'WARN Cannot open channel to 2 at election address /10.0.0.2:3888',
      'Exception when following the leader',
      '\tat org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:153)',
      'org.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired',
    ])
      assert.ok(isAsked(text, false) && (await isRecognised('untitled:Untitled-1', text)), text);
  });

  it('finds it in the server logs and pastes of the cases, and in none of their foreign files', async () => {
    const counts = { own: 0, foreign: 0 };
    const missed: string[] = [];
    const mistaken: string[] = [];
    for (const recording of listCases())
      await withRecording(recording, async (folder) => {
        for (const file of filesIn(folder).filter((path) => !/\.(?:gz|zst|xz|tar)$/.test(path))) {
          const name = basename(file);
          const text = textOf(file);
          const shown = `${recording.name}/${relative(folder, file).replaceAll('\\', '/')}`;
          if (isOwn(name, text)) {
            counts.own++;
            const isPaste = name.startsWith('paste');
            const uri = isPaste ? 'untitled:Untitled-1' : uriOfFile(file);
            if (!isAsked(text, !isPaste) || !(await isRecognised(uri, text))) missed.push(shown);
          } else if (isForeign(name, text)) {
            counts.foreign++;
            if (await isRecognised(uriOfFile(file), text)) mistaken.push(shown);
          }
        }
      });
    assert.deepEqual({ missed, mistaken }, { missed: WITHOUT_SIGN, mistaken: [] });
    assert.ok(counts.own > 900 && counts.foreign > 1_500, JSON.stringify(counts));
  });
});

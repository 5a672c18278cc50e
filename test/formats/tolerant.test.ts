import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { detectAny } from '../../server/src/formats/detect.ts';
import { tokenAt } from '../../server/src/log/lineSource.ts';
import { applyDamage, type DamageName, DAMAGES } from '../support/damage.ts';
import { diagnose, serverLog } from '../support/diagnosis.ts';
import { lineSource } from '../support/hover.ts';

const recognise = (text: string): ReturnType<typeof detectAny> =>
  detectAny({ name: '', lines: text.split('\n'), isWhole: true });

const DISK_FULL = serverLog(
  1,
  `10:01:00 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1
java.io.IOException: No space left on device
\tat org.apache.zookeeper.server.persistence.FileTxnLog.commit(FileTxnLog.java:394)
\tat org.apache.zookeeper.server.SyncRequestProcessor.run(SyncRequestProcessor.java:169)`,
);

async function causesIn(text: string, name = 'paste.txt'): Promise<string[]> {
  const { incidents, problems } = await diagnose({ [name]: text });
  return [...incidents, ...problems].map(({ cause }) => cause.id);
}

describe('a pasted log excerpt', () => {
  for (const name of Object.keys(DAMAGES) as DamageName[])
    it(`is diagnosed with ${name}`, async () =>
      assert.deepEqual(await causesIn(applyDamage(DISK_FULL, name)), ['disk/full']));

  it('is diagnosed below a line of mntr or zoo.cfg', async () => {
    for (const above of ['zk_server_state\tleader', 'tickTime=2000'])
      assert.deepEqual(await causesIn(`${above}\n${applyDamage(DISK_FULL, 'no timestamps')}`), ['disk/full']);
  });

  it('is diagnosed on one line, and in a Markdown fence without a date', async () => {
    assert.deepEqual(await causesIn(DISK_FULL.replace(/\n\t?/g, ' ')), ['disk/full']);
    const notes = `# It stopped\n\n\`\`\`\n${applyDamage(DISK_FULL, 'no timestamps')}\`\`\`\n`;
    const { problems } = await diagnose({ 'notes.md': notes }, ['notes.md']);
    assert.deepEqual(
      problems.map(({ cause }) => [cause.id, cause.at?.line]),
      [['disk/full', 4]],
    );
  });

  it("is diagnosed if class and thread follow the message, and another program's lines are mixed in", async () => {
    const sidecar = '2026.03.02 10:01:00 LOG5[1]: Connection closed\n'.repeat(5);
    const line =
      '2026-03-02 10:01:01,000 WARN fsync-ing the write ahead log in SyncThread:2 took 4000ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide (org.apache.zookeeper.server.persistence.FileTxnLog) [SyncThread:2]\n';
    assert.deepEqual(await causesIn(sidecar + line), ['disk/slow-fsync']);
  });

  it('is diagnosed from a bare stack trace, without showing the placeholder timestamp or header', async () => {
    const trace = DISK_FULL.slice(DISK_FULL.indexOf('\n') + 1);
    const answer = await diagnose({ 'paste.txt': trace });
    assert.deepEqual(
      answer.problems.map(({ from, to, lines, ...rest }) => [
        'undated' in rest,
        from,
        to,
        lines.map(({ line, text, instant }) => [line, text, instant]),
      ]),
      [[true, 0, 0, [[1, 'java.io.IOException: No space left on device', 0]]]],
    );
    assert.doesNotMatch(JSON.stringify(answer), /2000-01|1970/);
    assert.equal(answer.span, undefined);
  });

  it('does not get "No incident found" if it covers only a few seconds', async () => {
    const { notes } = await diagnose({
      'paste.log': serverLog(
        1,
        '10:00:00 INFO QuorumPeer: LEADING',
        '10:00:09 INFO FileSnap: Reading snapshot /data/snapshot.1',
      ),
    });
    assert.doesNotMatch(notes.join('\n'), /No (?:incident|outage).{0,30} found between/);
  });
});

describe('a hover in a pasted log excerpt', () => {
  /** Returns the kind of the token at `target`, or the title of its explanation. */
  function hoverOn(target: string, text: string): string | undefined {
    const lines = text.split('\n');
    const line = lines.findIndex((candidate) => candidate.includes(target));
    const dialect = recognise(text)?.dialect;
    const token =
      dialect &&
      tokenAt(lineSource(text), dialect, { line, character: lines[line]?.indexOf(target) ?? 0 })?.token;
    return token?.kind === 'fact' ? token.explanation.title : token?.kind;
  }

  it('decodes ids without a timestamp, even if the line is truncated', () => {
    assert.equal(hoverOn('0x4', 'Expiring session 0x400021d7c6d0000, timeout of 4000ms exceeded'), 'session');
    assert.equal(hoverOn('0x4', 'Expiring session 0x400021d7c6d0000…'), 'session');
    assert.equal(hoverOn('0x5', 'WARN Got zxid 0x500000001 expected 0x1'), 'zxid');
  });

  it('explains the whole line of an exception', () => {
    const text =
      'WARN Exception when following the leader\nzk | java.net.SocketTimeoutException: Read timed out';
    assert.equal(hoverOn('timed out', text), 'Read timeout');
    const alert = 'javax.net.ssl.SSLHandshakeException: Received fatal alert: bad_certificate';
    assert.equal(
      hoverOn('bad_cert', serverLog(1, '10:00:00 WARN QuorumCnxManager: Error', alert)),
      'Certificate rejected',
    );
  });

  it("explains a client's messages and exceptions", () => {
    const message = 'Unable to reconnect to ZooKeeper service, session 0x400021d7c6d0000 has expired';
    assert.equal(hoverOn('reconnect', message), 'Session expired');
    const trace = `org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /a
\tat org.apache.zookeeper.ZooKeeper.exists(ZooKeeper.java:1)`;
    assert.equal(hoverOn('for /a', trace), 'ConnectionLossException');
    const logged = (logger: string, message: string): string =>
      `ERROR org.apache.zookeeper.${logger} - ${message}\n${trace}`;
    assert.equal(hoverOn('watcher', logged('ClientCnxn', 'Error while calling watcher.')), 'Watcher failed');
    assert.equal(
      hoverOn('socket', logged('ClientCnxnSocketNIO', 'Unable to open socket to zk:2181')),
      'Cannot connect',
    );
    assert.equal(
      hoverOn('TGT', logged('Login', 'Failed to refresh TGT: refresh thread exiting now.')),
      'Kerberos renewal failed',
    );
  });
});

describe('a text that only mentions ZooKeeper', () => {
  const TEXTS = [
    'LOG.warn("Exception when following the leader", e);',
    'LOG.warn(\n    "Cannot open channel to {} at election address {}",\n    sid);\n// Exception when following the leader\nreturn;',
    'import org.apache.zookeeper.KeeperException;\nimport org.apache.zookeeper.server.ZooKeeperServer;',
    '} catch (org.apache.zookeeper.KeeperException e) {\n  throw e;\n}',
    'Yesterday we saw Exception when following the leader\nand I think that it is the network.',
    'grep "Unable to reconnect to ZooKeeper service, session 0x1 has expired" app.log',
    'Shutting down\nStarting server\nLOOKING',
    'INFO Starting server\nWARN Unexpected exception\nINFO Connecting to ZooKeeper later',
    'java.io.IOException: No space left on device\n\tat com.example.Store.write(Store.java:1)',
  ];
  for (const text of TEXTS)
    it(`is not a log: ${JSON.stringify(text.slice(0, 50))}`, () => assert.equal(recognise(text), undefined));

  it('is not a server log if another program wrote it, with or without its dates', () => {
    const folder = join(import.meta.dirname, '../foreign');
    const misdetected = readdirSync(folder).filter((name) => {
      const text = readFileSync(join(folder, name), 'utf8');
      return [text, text.replace(/\d{4}-\d\d-\d\d[ T][\d:,.]{8,12}/g, '')].some((candidate) => {
        const found = recognise(candidate);
        return [found, found?.undated?.[0]?.recognition].some(
          (recognition) => recognition?.format.id === 'zookeeper',
        );
      });
    });
    assert.deepEqual(misdetected, []);
  });
});

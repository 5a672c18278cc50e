import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { describe, it } from 'node:test';
import { share } from '../../server/src/share/share.ts';
import { snapshotIn } from '../recordings/collected.ts';
import { captureOf } from '../support/captureFile.ts';
import { serverLog } from '../support/diagnosis.ts';
import { followerPauses, inFolder, leaderFails, zooCfg } from '../support/faults.ts';
import { pausedClient, sudo, syslog } from '../support/hostLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { IS_WINDOWS } from '../support/platform.ts';
import { findingsIn, shareFiles, type SharedZip } from '../support/sharedZip.ts';
import { runCli } from '../support/terminal.ts';

const textOf = ({ files }: SharedZip, name: string): string => String(files.get(name));

const withLines = (...lines: string[]): Record<string, string> => ({
  ...followerPauses,
  'zk-2/zookeeper.log': followerPauses['zk-2/zookeeper.log']! + serverLog(2, ...lines),
});

describe('log-lens share', () => {
  it('writes a zip with the same findings, a report, and a list of names that only the user can read', async () => {
    const zip = await shareFiles(followerPauses);
    const { folder, summary, files } = zip;
    assert.match(
      summary,
      /^Wrote case\.zip \([\d.]+ \w+\)\. It gives the same finding\.\nReplaced: \d+ addresses\./,
    );
    assert.deepEqual(await findingsIn(folder, 'case.zip'), await findingsIn(folder, 'logs'));
    assert.match(textOf(zip, 'report.html'), /Server 1 paused for 20 s/);
    assert.ok(files.has('zk-1/gc.log'));
    assert.deepEqual(readdirSync(folder.path), ['case.names.txt', 'case.zip', 'logs']);
    assert.match(readFileSync(folder.at('case.names.txt'), 'utf8'), /^ {2}10\.\S+ +10\.0\.0\.1$/m);
    if (!IS_WINDOWS) assert.equal(statSync(folder.at('case.names.txt')).mode & 0o777, 0o600);
  });

  it('has every answer about the zip say that it is anonymised, and what was cut', async () => {
    const { folder } = await shareFiles({ ...followerPauses, 'zk-1/passwords.txt': 'tulip\n' });
    for (const command of ['incidents', 'nodes', 'sessions', 'unusual']) {
      const { out, err } = await runCli([command, 'case.zip'], { cwd: folder.path });
      assert.match(out + err, /These logs are anonymised\. Left out: 1 other file\./, command);
    }
  });

  it('tells the recipient that an error without a time has that of the zip', async () => {
    const { folder } = await shareFiles({
      'zk-1/zookeeper.out':
        'Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain\n',
    });
    const { out } = await runCli(['incidents', 'case.zip'], { cwd: folder.path });
    assert.match(out.replaceAll(/\s+/g, ' '), /The time shown is that of the file, or of its archive\./);
  });

  it('overwrites neither a zip nor an earlier list of names', async () => {
    const folder = new LogFolder({
      ...inFolder('logs', followerPauses),
      'old.zip': 'mine',
      'new.names.txt': 'mine',
    });
    const refused = await runCli(['share', 'logs', '--output', 'old.zip'], { cwd: folder.path });
    assert.deepEqual(
      [refused.code, refused.err],
      [2, 'log-lens: --output old.zip: the file exists. Choose another name, or delete it\n'],
    );
    const { out } = await runCli(['share', 'logs', '--output', 'new.zip'], { cwd: folder.path });
    assert.match(out, /The list is in new\.names-2\.txt/);
    for (const name of ['old.zip', 'new.names.txt'])
      assert.equal(readFileSync(folder.at(name), 'utf8'), 'mine');
  });

  it('does not read its own zip beside the original logs', async () => {
    const { folder } = await shareFiles(followerPauses);
    assert.deepEqual(await findingsIn(folder, '.'), await findingsIn(folder, 'logs'));
  });

  it('leaves no file when it is cancelled, or cannot write', async () => {
    const folder = new LogFolder(inFolder('logs', followerPauses));
    const snapshot = await snapshotIn(folder.at('logs'));
    const request = { about: {}, zipPath: folder.at('case.zip'), keepsNames: false, notes: {}, version: '1' };
    const stop = new AbortController();
    const progress = (): void => stop.abort(new Error('cancelled'));
    await assert.rejects(share(snapshot, request, { signal: stop.signal, progress }), /cancelled/);
    await assert.rejects(
      share(snapshot, { ...request, zipPath: folder.at('missing/case.zip') }, {}),
      /Cannot write case\.zip/,
    );
    assert.deepEqual(readdirSync(folder.path), ['logs']);
  });

  it('keeps names with --keep-names, and still masks secrets', async () => {
    const logs = withLines(
      '10:05:01 INFO Environment: Server environment:host.name=orchid-7',
      '10:05:02 INFO Login: password=hunter2x',
    );
    const { text, summary, folder } = await shareFiles(logs, '--keep-names');
    assert.match(text, /host\.name=orchid-7\n.*password=\*{3}\n/);
    assert.match(text, /10\.0\.0\.1:4000/);
    assert.match(summary, /Names and addresses were kept/);
    assert.deepEqual(readdirSync(folder.path), ['case.zip', 'logs']);
  });

  it('names a finding that the recipient will not get', async () => {
    const { summary } = await shareFiles(leaderFails, '--zone', '+03:00');
    assert.match(summary, /Its findings differ from yours:\n {2}The recipient will not get: Disk full/);
    assert.match(summary, /Your time zones, clock offsets and assignments are not in the zip\./);
  });
});

describe('what goes into a zip', () => {
  it('has only the known lines of a client, with the times of its first and last', async () => {
    const name = 'shop1/orders/orders.log';
    const own = (time: string): string =>
      `[2026-03-02 ${time},000] INFO Charged the card of Winifred (shop.Orders)\n`;
    const zip = await shareFiles({
      ...pausedClient,
      [name]: own('09:00:00') + pausedClient[name]! + own('10:03:00') + own('10:04:00'),
    });
    assert.doesNotMatch(zip.text, /Winifred/);
    assert.match(zip.text, /^\[2026-03-02 09:00:00,000\] INFO \(left out\)\n.*Initiating client connection/m);
    assert.match(zip.summary, /the same finding\.\n.*\nLeft out: \d+ unknown lines/);
  });

  it("masks the end of an address in a thread's shortened name", async () => {
    const line =
      '2026-03-02 10:02:01.000  INFO 7 --- [1.22.33:2181)] org.apache.zookeeper.ClientCnxn : Socket connection established';
    const { text } = await shareFiles({ ...followerPauses, 'shop/app.log': `${line}\n`.repeat(3) });
    assert.match(text, /--- \[\*{3}:2181\)\] /);
  });

  it('has the command that a finding cites, lists it, and has no other', async () => {
    const commands = [sudo('08:30:00.000', 'cat /srv/payroll'), sudo('10:01:39.000', 'jcmd 77 GC.run')];
    const { text, summary } = await shareFiles({ ...followerPauses, ...syslog('zk-1', commands) });
    assert.match(text, /sudo: +user\w+ : .*COMMAND=\/usr\/bin\/jcmd 77 GC\.run\n/);
    assert.doesNotMatch(text, /payroll|publickey|\bops\b/);
    assert.match(summary, /Still readable, so check them:\n(?:.*\n)* {2}jcmd 77 GC\.run\n/);
  });

  it('has only the known keys of zoo.cfg, and no stray text of a server log', async () => {
    const zip = await shareFiles({
      ...withLines('10:05:01 INFO QuorumPeer: Started\nLICENCE=tulip'),
      'zk-1/zoo.cfg': `# Ask Winifred\n${zooCfg()}vault.role=tulip\nssl.keyStore.password=tulip\n`,
      'notes.md': '# Winifred did it\n',
    });
    assert.doesNotMatch(zip.text, /tulip|Winifred/);
    assert.match(textOf(zip, 'zk-1/zoo.cfg'), /^tickTime=2000\n[^]*\nvault\.role=\*{3}\n/);
  });

  it('masks a record in JSON without breaking it, and drops its unknown fields', async () => {
    const record = (message: string, second: number): string =>
      `${JSON.stringify({ '@timestamp': `2026-03-02T10:00:0${second}.000Z`, level: 'INFO', logger_name: 'org.apache.zookeeper.server.quorum.QuorumPeer', thread_name: 'main', message, serviceAccountToken: { id: 4711 }, tenant: 'tulip' })}\n`;
    const zip = await shareFiles({
      'zk-1/zookeeper.json': ['LOOKING', 'password="tulip"', 'FOLLOWING'].map(record).join(''),
    });
    const records = textOf(zip, 'zk-1/zookeeper.json')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { message: string });
    assert.deepEqual(
      records.map(({ message }) => message),
      ['LOOKING', 'password=***', 'FOLLOWING'],
    );
    assert.doesNotMatch(zip.text, /tulip|4711/);
  });

  it('has the states of a pod, and none of its variables or annotations', async () => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'zk-1', namespace: 'orchid', annotations: { owner: 'Winifred' } },
      spec: { containers: [{ name: 'zookeeper', env: [{ name: 'PIN', value: 'tulip' }], args: ['tulip'] }] },
      status: { containerStatuses: [{ name: 'zookeeper', restartCount: 4 }] },
    };
    const zip = await shareFiles({ ...followerPauses, 'pod.json': JSON.stringify(pod, undefined, 4) });
    assert.match(textOf(zip, 'pod.json'), /"namespace": "space\w+"[^]*"restartCount": 4/);
    assert.doesNotMatch(zip.text, /tulip|Winifred|orchid/);
  });

  it('has the packets around a finding, with new addresses and only their headers', async () => {
    const packets = [
      '09:00:00.000000 10.0.0.3:2888 > 10.0.0.1:4000 [P.] seq 1 ack 1 win 501 PING 0x100000001',
      '10:01:45.000000 10.0.0.3:2888 > 10.0.0.1:4000 [P.] seq 21 ack 1 win 501 PING 0x100000002',
    ];
    const withValue = (packet: Buffer): Buffer => Buffer.concat([packet, Buffer.from('value of a znode')]);
    const capture = captureOf(packets.join('\n'), { wrap: withValue });
    const logs = Object.entries(followerPauses).map(([name, text]) => [
      name,
      text.replaceAll('2026-03-02', '2026-12-18'),
    ]);
    const zip = await shareFiles({ ...Object.fromEntries(logs), 'zk-3/quorum.pcap': capture } as Record<
      string,
      string
    >);
    const pcap = zip.files.get('zk-3/quorum.pcap')!;
    assert.ok(!pcap.includes('value') && !pcap.includes(Buffer.from([10, 0, 0, 1])));
    const [, follower] = /GOODBYE \/(\S+)/.exec(zip.text)!;
    const { out } = await runCli(['records', 'case.zip!/zk-3/quorum.pcap'], { cwd: zip.folder.path });
    assert.match(out, new RegExp(`^[^\\n]*10:01:45[^\\n]*${follower}[^\\n]*0x100000002[^\\n]*\\n$`));
  });
});

it('a zip with version 1 of the manifest still opens, with its finding and its cuts', async () => {
  const { out } = await runCli(['incidents', 'test/stored/shared-1.zip']);
  assert.match(
    out,
    /^Incomplete: These logs are anonymised\. Left out: .*unknown lines; \d+ other files\.$/m,
  );
  assert.match(out, /^#1 .* an ACL denied the client's request/m);
});

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { before, describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { ProtocolRecord } from '../../server/src/protocol/records.ts';
import { LogFolder } from '../support/logFolder.ts';
import { zookeeperLine } from '../support/lines.ts';
import { tarball } from '../support/tarball.ts';
import {
  counters,
  dataFile,
  frame,
  interfaces,
  metric,
  nested,
  socket,
  varint,
} from '../support/tcpmonData.ts';
import { runCli } from '../support/terminal.ts';
import { zstdFrame } from '../support/zstdFrame.ts';

/** 2023-10-24T02:31:48Z. */
const FIRST_SECOND = 1_698_114_708;
const LEADER = '::ffff:10.255.0.143:2888';
const FOLLOWER = '::ffff:10.255.0.141:41168';

/** Six one-second samples of the leader's socket to a follower. The third shows a retransmission. */
const seconds = Array.from({ length: 6 }, (_, round) => {
  const quiet = socket(LEADER, FOLLOWER, 0).filter(([field]) => field !== 26);
  const sockets = [...quiet, [26, varint(round < 2 ? 487 : 488)]] as typeof quiet;
  return [
    frame(
      metric('tcp', FIRST_SECOND + round, [
        [3, nested(sockets)],
        [3, nested(socket('*:22', '*:*', 0))],
      ]),
    ),
    frame(interfaces(FIRST_SECOND + round, ['lo'])),
    frame(counters(FIRST_SECOND + round, { 303: -1, 606: 18_446_744_073_299_846_897n })),
  ];
});
const data = Buffer.concat(seconds.flat());

const folder = new LogFolder({
  'node-9/zookeeper.log': zookeeperLine('10:31:50,400', 'Read timed out', 'WARN'),
});
mkdirSync(folder.at('node-9/db'));
const write = (name: string, bytes: Uint8Array): void => writeFileSync(folder.at(name), bytes);
write('node-9/db/tcpmon-dataf-7', data);
write('node-9/db/tcpmon-dataf-6.zst', zstdFrame(dataFile(FIRST_SECOND - 60, 30)));
write('node-9/db/tcpmon-dataf-8', new Uint8Array());
write('node-9/db/tcpmon-dataf-5', data.subarray(0, -4));

const at = (name: string): string => folder.at(name);
const records = (out: string): ProtocolRecord[] =>
  out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as ProtocolRecord);

describe('log-lens on tcpmon raw data', () => {
  before(async () => {
    write('tcpmon-datastore-node-9.tar', await tarball({ 'tcpmon-dataf-7.zst': zstdFrame(data) }));
  });

  it('detects it, and reports the source of the host name and any damage', async () => {
    const names = ['7', '6.zst', '5', '8'].map((name) => `node-9/db/tcpmon-dataf-${name}`);
    const { code, out, err } = await runCli(['detect', ...names, 'tcpmon-datastore-node-9.tar'], {
      cwd: folder.path,
    });
    assert.deepEqual([code, err], [0, '']);
    const bodyBytes = data.length - data.lastIndexOf(Buffer.from([0xde, 0xad])) - 6;
    const host =
      'Hostname "node-9" is taken from the folder name, because the data does not identify the host';
    assert.equal(
      out,
      [
        `node-9/db/tcpmon-dataf-7: tcpmon (100 %), raw data, as dialect F: tcpmon data file; ${host}`,
        `node-9/db/tcpmon-dataf-6.zst: tcpmon (100 %), raw data, as dialect F: tcpmon data file, compressed with zstd; ${host}`,
        `node-9/db/tcpmon-dataf-5: tcpmon (100 %), raw data, as dialect F: tcpmon data file; ${host}`,
        `  the last record is truncated (${bodyBytes - 4} of ${bodyBytes} bytes) and was skipped`,
        'node-9/db/tcpmon-dataf-8: not recognised: empty tcpmon data file (tcpmon creates one at every start)',
        'tcpmon-datastore-node-9.tar: tcpmon (100 %), raw data, as dialect F: tar archive of tcpmon data files, starting with ' +
          'tcpmon-dataf-7.zst; Hostname "node-9" is taken from the backup\'s file name',
        '',
      ].join('\n'),
    );
    const json = await runCli(['detect', '--json', at(names[2]!)]);
    const [detection] = JSON.parse(json.out) as { format: string; dialect: string; notes: string[] }[];
    assert.deepEqual([detection!.format, detection!.dialect], ['tcpmon', 'raw data, as dialect F']);
    assert.match(detection!.notes.join(), /^the last record is truncated/);
  });

  it('gives one record for each socket, interface and host in each second', async () => {
    const { code, out, err } = await runCli(['records', at('node-9/db/tcpmon-dataf-7')]);
    assert.deepEqual([code, err], [0, '']);
    const found = records(out);
    assert.equal(found.length, 6 * 4);
    const [first, listening, lo, host] = found;
    assert.deepEqual([first!.line, first!.endLine, first!.instant], [1, 54, FIRST_SECOND * 1000]);
    assert.deepEqual([listening!.line, lo!.line, host!.line, host!.endLine], [55, 109, 118, 333]);
    assert.equal(first!.message, 'State TCP_ESTABLISHED · 10.255.0.143:2888 → 10.255.0.141:41168 (java)');
    assert.equal(Object.keys(first!.fields).length, 5 + 3 + 53);
    const { measurement, LocalAddr, Timer, RetransTotal, BytesAcked, Rtt } = first!.fields;
    assert.deepEqual(
      [measurement, LocalAddr, Timer, RetransTotal, BytesAcked, Rtt],
      ['tcp', LEADER, 'keepalive', 487, '9007199254740993', 0.107],
    );
    assert.deepEqual(
      [host!.fields['TcpMaxConn'], host!.fields['IpInOctets'], Object.keys(host!.fields).length],
      [-1, '18446744073299846897', 2 + 216],
    );
    const retransmissions = found.filter(({ kind }) => kind === 'retransmission');
    assert.equal(retransmissions.length, 1);
    assert.deepEqual(
      [retransmissions[0]!.level, retransmissions[0]!.instant, retransmissions[0]!.line],
      ['WARN', (FIRST_SECOND + 2) * 1000, 2 * 333 + 1],
    );
    assert.deepEqual(
      [retransmissions[0]!.fields['RetransTotal'], retransmissions[0]!.fields['retransmitted']],
      [488, 1],
    );
  });

  it('reports what is missing from damaged data', async () => {
    const { code, out, err } = await runCli(['records', 'node-9/db/tcpmon-dataf-5'], { cwd: folder.path });
    assert.equal(code, 0);
    assert.match(err, /^log-lens: node-9\/db\/tcpmon-dataf-5: the last record is truncated \([^\n]+\n$/);
    assert.equal(records(out).length, 6 * 4 - 1);
    const none = await runCli(['records', 'node-9/db/tcpmon-dataf-8'], { cwd: folder.path });
    assert.equal(none.code, 2);
    assert.match(none.err, /tcpmon-dataf-8: empty tcpmon data file/);
  });

  it('includes it in a correlation', async () => {
    const paths = [
      'tcpmon-datastore-node-9.tar',
      'node-9/db/tcpmon-dataf-5',
      'node-9/db/tcpmon-dataf-6.zst',
      'node-9/zookeeper.log',
    ];
    const { code, out, err } = await runCli(
      ['correlate', ...paths, '--at', '2023-10-24T10:31:50.400+08:00', '--zone', '+08:00', '--json'],
      { cwd: folder.path },
    );
    assert.deepEqual([code, err], [0, '']);
    const { logs } = JSON.parse(out) as Correlation;
    const logNamed = (name: string): Correlation['logs'][number] =>
      logs.find(({ uri }) => uri.endsWith(name))!;
    const backup = logNamed('.tar');
    assert.deepEqual([backup.landing, backup.explanation], ['exact', 'same second']);
    const hit = backup.hits.find(({ level }) => level === 'WARN')!;
    assert.match(hit.text, /^RetransTotal \+1 \(487 → 488\) · 10\.255\.0\.143:2888 → 10\.255\.0\.141:41168$/);
    assert.equal(hit.instant, (FIRST_SECOND + 2) * 1000);
    assert.match(logNamed('dataf-5').explanation, /^same second; corrupt: the last record is truncated \(/);
    assert.match(logNamed('dataf-6.zst').explanation, /^ends 33\.4 s earlier/);
  });

  it('correlates from a line of its decoded text', async () => {
    const { out } = await runCli(
      ['correlate', '.', '--at', 'node-9/db/tcpmon-dataf-7:667', '--zone', '+08:00', '--json'],
      { cwd: folder.path },
    );
    const { pivot, logs } = JSON.parse(out) as Correlation;
    assert.deepEqual([pivot.instant, pivot.line], [(FIRST_SECOND + 2) * 1000, 667]);
    assert.ok(logs.some(({ uri }) => uri.endsWith('zookeeper.log')));
  });
});

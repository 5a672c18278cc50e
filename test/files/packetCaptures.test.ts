import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { Bundles } from '../../server/src/files/archives/bundles.ts';
import { UnpackedStore } from '../../server/src/files/archives/unpackedStore.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { openLogFile } from '../../server/src/files/openLogFile.ts';
import { searchLog } from '../../server/src/files/searchLog.ts';
import { parseBundleUri } from '../../server/src/protocol/documentUris.ts';
import { ArchiveFolder, tarGz } from '../support/archiveFolder.ts';
import { captureOf } from '../support/captureFile.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const ping = (time: string, zxid: string): string =>
  `${time} 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq 1 win 501 PING ${zxid}`;
const FIRST = captureOf(`${ping('00:50:09.109123', '0x1')}\n00:50:09.200000 arp`);
const SECOND = captureOf(ping('00:51:40.000001', '0x2'));

interface PrintedRecord {
  readonly file: string;
  readonly line: number;
  readonly time: string;
  readonly node: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

async function records(...paths: readonly string[]): Promise<PrintedRecord[]> {
  const { out, code } = await runCli(['records', ...paths]);
  assert.equal(code, 0);
  return out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as PrintedRecord);
}

describe('packet captures among logs', () => {
  it('are found under tcpdump’s file names, and belong to the server of their folder', async () => {
    const folder = new ArchiveFolder();
    folder.write('zk-3/capture/trace-261218-085009.pcap0.gz', gzipSync(FIRST));
    folder.write('zk-3/capture/trace-261218-085109.pcap1', SECOND);
    const printedRecords = await records(folder.path);
    assert.deepEqual(
      printedRecords
        .map(({ node, time, line, fields }) => [node, time, line, fields['packet'], fields['zxid']])
        .sort(),
      [
        ['zk-3', '2026-12-18T00:50:09.109Z', 1, 'PING', '0x1'],
        ['zk-3', '2026-12-18T00:51:40.000Z', 1, 'PING', '0x2'],
      ],
    );
  });

  it('are read when they are compressed inside an archive', async () => {
    const folder = new ArchiveFolder();
    folder.write(
      'zk-4.tar.gz',
      await tarGz({ 'tcpdump/trace.pcap0.gz': gzipSync(FIRST), 'tcpdump/trace.pcap1': SECOND }),
    );
    const printedRecords = await records(folder.at('zk-4.tar.gz'));
    assert.deepEqual(printedRecords.map(({ node, fields }) => `${node} ${String(fields['zxid'])}`).sort(), [
      'zk-4 0x1',
      'zk-4 0x2',
    ]);
  });

  it('are opened without being decompressed', async () => {
    const folder = new ArchiveFolder();
    folder.write('trace.pcap0.gz', gzipSync(FIRST));
    const store = new UnpackedStore();
    const uri = folder.entryUri('trace.pcap0.gz', 'trace.pcap0');
    const log = await new Bundles(store).openLog(uri, parseBundleUri(uri)!, undefined);
    assert.ok(isLog(log));
    assert.equal(log.compressed?.firstStamp, Date.UTC(2026, 11, 18, 0, 50, 9) + 109.123);
    assert.deepEqual(store.usage, { memory: 0, disk: 0 });
  });

  it('support long IPv6 addresses', async () => {
    const folder = new ArchiveFolder();
    const [from, to] = [
      '[2001:db8:1234:5678:9abc:def0:1234:5678]:2888',
      '[2001:db8:1234:5678:9abc:def0:1234:9999]:43002',
    ];
    const packet = `00:50:09.109123 ${from} > ${to} [P.] seq 1 PROPOSAL 0x1000000a5 session 0x5000012a3700000`;
    folder.write('trace.pcap', captureOf(packet));
    const [record] = await records(folder.at('trace.pcap'));
    assert.deepEqual(record?.fields, {
      ...{ from, to, flags: 'ACK,PSH', bytes: 60, window: 501 },
      ...{ packet: 'PROPOSAL', zxid: '0x1000000a5', sessionId: '0x5000012a3700000' },
    });
  });

  it('are searched for an id only in the blocks that contain its bytes', async () => {
    const folder = new ArchiveFolder();
    const packets = Array.from({ length: 2_000 }, (_, index) => {
      const time = `00:50:09.${String(index).padStart(6, '0')}`;
      return `${time} 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq ${index * 20} PING 0x${(index % 700).toString(16)}`;
    });
    const log = await openLogFile(folder.write('trace.pcap', captureOf(packets.join('\n'))));
    assert.ok(isLog(log));
    const linesWith = async (id?: bigint): Promise<number[]> => {
      const lines: number[] = [];
      const collect = (found: readonly { readonly line: number }[]): void =>
        void lines.push(...found.map(({ line }) => line));
      await searchLog(log, [Buffer.from('zxid 0x2ba ')], collect, {}, id);
      return lines;
    };
    assert.deepEqual(await linesWith(), [698, 1398]);
    assert.deepEqual(await linesWith(0x2ban), [698, 1398]);
    assert.deepEqual(await log.decoded?.blocksWith?.(0x2ban), [1, 2]);
  });

  it('are searched for an endpoint only in the blocks that have its packets', async () => {
    const folder = new ArchiveFolder();
    const packets = Array.from({ length: 2_000 }, (_, index) => {
      const time = `00:50:09.${String(index).padStart(6, '0')}`;
      const port = index === 700 ? 43_003 : 43_002;
      return index % 2 === 0
        ? `${time} 10.0.0.5:2888 > 10.0.0.3:${port} [P.] seq ${index * 20} PING 0x1`
        : `${time} 10.0.0.3:${port} > 10.0.0.5:2888 [P.] seq ${index * 20} PING 0x1`;
    });
    const log = await openLogFile(folder.write('trace.pcap', captureOf(packets.join('\n'))));
    assert.ok(isLog(log));
    const blocksWith = (host: string, port: number): unknown => log.decoded?.blocksWith?.({ host, port });
    assert.deepEqual(await blocksWith('10.0.0.3', 43_003), [1]);
    assert.deepEqual(await blocksWith('10.0.0.5', 2888), [0, 1, 2, 3]);
    assert.deepEqual(await blocksWith('10.0.0.5', 43_002), []);
  });

  it('are reported if they have no TCP packet, and read if the first one is far into the file', async () => {
    const arpPackets = '00:50:09.000000 arp\n'.repeat(2_000);
    const folder = new LogFolder();
    folder.write('none.pcap', captureOf(arpPackets));
    folder.write('late.pcap', captureOf(arpPackets + ping('00:59:00.000000', '0x1')));
    const { out } = await runCli(['records', '.'], { cwd: folder.path });
    const { err } = await runCli(['incidents', '.'], { cwd: folder.path });
    assert.match(err, /none\.pcap: not read: no TCP packets found in the capture/);
    assert.match(out, /^[^\n]*late\.pcap[^\n]*\n$/);
    const early = await runCli(['correlate', '.', '--at', '2026-12-18T00:50:09Z'], { cwd: folder.path });
    assert.doesNotMatch(early.out, /truncated/);
  });

  it('are reported with a reason if they cannot be read', async () => {
    const folder = new ArchiveFolder();
    const bytes = Buffer.from(FIRST);
    bytes.writeUInt32LE(105, 20);
    folder.write('wifi.pcap', bytes);
    const { err, code } = await runCli(['records', folder.at('wifi.pcap')]);
    assert.equal(code, 2);
    assert.match(err, /captures with link-layer type 105 are not supported/);
  });
});

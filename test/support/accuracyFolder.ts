import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { removeFolder } from './platform.ts';
import { tarball } from './tarball.ts';
import { counters, frame, interfaces, metric, nested, socket } from './tcpmonData.ts';
import { decodeTcpmon } from './tcpmonText.ts';
import { zstdFrame } from './zstdFrame.ts';

const HOST = 'node-9';
const FIRST_SECOND = 1_698_114_690;
const SECONDS = 6;
const QUORUM = ['::ffff:10.255.0.143:2888', '::ffff:10.255.0.141:41168'] as const;
const CLIENT = ['::ffff:10.255.0.143:2181', '::ffff:10.255.0.97:35648'] as const;

/**
 * The three records of one second. The quorum socket retransmits every second, and the client socket never
 * does.
 */
const recordsOf = (second: number): Buffer[] =>
  [
    frame(
      metric('tcp', second, [
        [3, nested(socket(...QUORUM, second - FIRST_SECOND))],
        [3, nested(socket(...CLIENT, 7))],
      ]),
    ),
    frame(interfaces(second, ['lo', 'port-mgt'], second % 3)),
    frame(counters(second, { 100: 1, 102: 20_005_337_877 + second, 303: -1, 311: 263_199 })),
  ].map((bytes) => Buffer.from(bytes));

const records = Array.from({ length: SECONDS }, (_, index) => recordsOf(FIRST_SECOND + index)).flat();
const intact = Buffer.concat(records);
const withoutRecord = (index: number): Buffer => Buffer.concat(records.filter((_, at) => at !== index));

/** Writes tcpmon data and its ground truth files, as scripts/accuracy/README.md describes them. */
export async function accuracyFolder(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'accuracy-'));
  process.once('exit', () => removeFolder(folder));
  const { text } = await decodeTcpmon([intact], HOST);
  const edgeCases = { ...textFiles(text), ...(await rawFiles()) };
  const files: Record<string, string | Uint8Array> = {
    'tcpmon/truth.json': JSON.stringify({ hosts: { [HOST]: { retrans: retransmissionSteps() } } }),
    [`tcpmon/exports/${HOST}.txt`]: text,
    [`tcpmon/db/${HOST}/tcpmon-dataf-41.zst`]: zstdFrame(intact),
    'tcpmon/edge/NOTES.json': JSON.stringify(
      Object.fromEntries(Object.keys(edgeCases).map((name) => [name, `made as ${name} says`])),
    ),
  };
  for (const [name, bytes] of Object.entries(edgeCases)) files[`tcpmon/edge/${name}`] = bytes;
  for (const [name, bytes] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes);
  }
  return folder;
}

const retransmissionSteps = (): object[] =>
  Array.from({ length: SECONDS - 1 }, (_, index) => ({
    conn: QUORUM.join('>'),
    from: FIRST_SECOND + index,
    to: FIRST_SECOND + index + 1,
    by: 1,
  }));

/** Builds damaged and unusual variants of a text export. The accuracy script knows them by file name. */
function textFiles(text: string): Record<string, string> {
  const lines = text.trimEnd().split('\n');
  const joinLines = (selected: readonly string[]): string => `${selected.join('\n')}\n`;
  const withHost = (host: string): string[] => lines.map((line) => line.replace(HOST, host));
  const otherHost = withHost('node-8');
  const exportLogLine =
    '2023-10-24T10:40:01+08:00 INF cmd/export.go:69 > File exported with target time point file=a';
  const progressBar = '  45% |##########          | (450/1000, 32 it/s) [14s:17s]';
  return {
    'text/crlf.txt': text.replaceAll('\n', '\r\n'),
    'text/cut-last-line.txt': text.slice(0, -4),
    'text/bom.txt': `\ufeff${text}`,
    'text/blank-lines.txt': text.replaceAll('\n', '\n\n'),
    'text/mixed-2-hosts.txt': joinLines(lines.flatMap((line, at) => [line, otherHost[at] ?? ''])),
    'text/cat-3-hosts.txt': text + joinLines(otherHost) + joinLines(withHost('node-7')),
    'text/noise-2to1.txt': joinLines(
      lines.flatMap((line, at) =>
        at % 40 === 0
          ? [exportLogLine, progressBar, line]
          : at % 40 === 20
            ? [`${progressBar} ${line}`]
            : [line],
      ),
    ),
    'text/grep-2888.txt': joinLines(lines.filter((line) => line.includes(':2888'))),
    'text/net-only.txt': joinLines(lines.filter((line) => line.startsWith('net,'))),
    'text/starts-mid-record.txt': text.slice(3_333),
    'text/hostname-odd.txt': joinLines(withHost('my host,eu=1')),
    'text/hostname-empty.txt': joinLines(withHost('')),
    'text/hostname-utf8.txt': joinLines(withHost('节点-9')),
    'text/one-line.txt': joinLines(lines.slice(0, 1)),
    'text/ms-precision.txt': text.replaceAll('\n', '000\n'),
    'text/ns-precision.txt': text.replaceAll('\n', '000000000\n'),
    'text/sorted.txt': joinLines([...lines].sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)))),
    'not-tcpmon/generic.lp':
      'net,host=a,interface=eth0 bytes_sent=1i,bytes_recv=2i 1698114690000000000\n'.repeat(40),
    'not-tcpmon/nstat.txt': '#kernel\nTcpRetransSegs                  263199             0.0\n'.repeat(20),
  };
}

/** Builds damaged and unusual raw data files. The accuracy script knows them by file name. */
async function rawFiles(): Promise<Record<string, Uint8Array>> {
  const [first, last] = [Buffer.concat(records.slice(0, 9)), Buffer.concat(records.slice(9))];
  const wrongMagic = Buffer.from(intact);
  wrongMagic[Buffer.concat(records.slice(0, 7)).length] = 0;
  const compressed = zstdFrame(intact);
  const backup = await tarball({ 'tcpmon-dataf-1.zst': compressed, 'tcpmon-dataf-2.zst': compressed });
  const oversizedHeader = Buffer.from('dead00000080', 'hex');
  const withUnknownField = Buffer.concat([
    frame(Buffer.concat([bodyOf(records[0]!), Buffer.from('fa3f0101', 'hex')])),
  ]);
  const oldSchemaRecord = frame(counters(FIRST_SECOND, { 3: 12, 16: 488 }));
  return {
    'raw/tcpmon-dataf-1': new Uint8Array(),
    'raw/tcpmon-dataf-2.zst': new Uint8Array(),
    'raw/tcpmon-dataf-3': intact.subarray(0, -20),
    'raw/tcpmon-dataf-4': Buffer.concat([intact, oversizedHeader.subarray(0, 3)]),
    'raw/tcpmon-dataf-5': wrongMagic,
    'raw/tcpmon-dataf-6': Buffer.concat([first, Buffer.from('dead00000000', 'hex'), last]),
    'raw/tcpmon-dataf-7': Buffer.concat([withUnknownField, withoutRecord(0)]),
    'raw/tcpmon-dataf-8': Buffer.concat([oldSchemaRecord, ...recordsOf(FIRST_SECOND + 1)]),
    'raw/tcpmon-dataf-9': Buffer.concat([first, oversizedHeader, last]),
    'raw/tcpmon-dataf-10.zst': Buffer.concat([zstdFrame(first), zstdFrame(last)]),
    'raw/tcpmon-dataf-11.zst': Buffer.concat([compressed, Buffer.from('stale bytes of an earlier seal')]),
    'raw/tcpmon-dataf-12.zst': cutBetweenBlocks(),
    'raw/tcpmon-dataf-13.zst': intact,
    'raw/tcpmon-dataf-14': compressed,
    'raw/tcpmon-datastore-cut.tar': backup.subarray(0, backup.length - compressed.length),
    'raw/tcpmon-datastore-json-tail.tar': Buffer.concat([
      backup.subarray(0, backup.length - 1024),
      Buffer.from('{"error":"open /var/lib/tcpmon/db: no such file"}'),
    ]),
    'raw/tcpmon-datastore-empty.tar': await tarball({}),
  };
}

const bodyOf = (record: Buffer): Buffer => record.subarray(6);

/** A compressed data file without its second half. Only whole blocks can be decompressed from it. */
function cutBetweenBlocks(): Buffer {
  const half = zstdFrame(Buffer.concat(records.slice(0, 9)));
  // Without the empty last block and the checksum.
  return half.subarray(0, half.length - 7);
}

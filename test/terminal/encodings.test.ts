import assert from 'node:assert/strict';
import { it } from 'node:test';
import { incident } from '../support/ensemble.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LEADER = 'node9/zookeeper.log';

const inCodePage =
  (hex: string) =>
  (text: string, message: string): Buffer =>
    Buffer.from(text.replaceAll(message, Buffer.from(hex, 'hex').toString('latin1')), 'latin1');

/** Each form of a log, a system error in the language of its host, and how the log is written. */
const FORMS: readonly (readonly [string, string, (text: string, message: string) => Buffer])[] = [
  [
    'GB18030',
    '远程主机强迫关闭了一个现有的连接。',
    inCodePage('d4b6b3ccd6f7bbfac7bfc6c8b9d8b1d5c1cbd2bbb8f6cfd6d3d0b5c4c1acbdd3a1a3'),
  ],
  ['GB18030, with a short message', '连接超时', inCodePage('c1acbdd3b3accab1')],
  [
    'Shift_JIS',
    '既存の接続はリモート ホストに強制的に切断されました。',
    inCodePage(
      '8af991b682cc90da91b182cd838a8382815b836720837a8358836782c98bad90a7934982c990d8926682b382ea82dc82b582bd8142',
    ),
  ],
  [
    'Windows-1252',
    'Die Wartezeit für die Verbindung ist abgelaufen',
    inCodePage(
      '4469652057617274657a6569742066fc72206469652056657262696e64756e672069737420616267656c617566656e',
    ),
  ],
  ['UTF-16', '连接超时', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16 without a byte order mark', '连接超时', (text) => Buffer.from(text, 'utf16le').swap16()],
  ['UTF-8 with a byte order mark', '连接超时', (text) => Buffer.from(`\ufeff${text}`)],
  ['CRLF', '连接超时', (text) => Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['UTF-8 without its last line end', '连接超时', (text) => Buffer.from(text.trimEnd())],
];

async function answerFor(bytes: Buffer): Promise<string> {
  const folder = new LogFolder(incident);
  folder.write(LEADER, bytes);
  const incidents = await runCli(['incidents', '.'], { cwd: folder.path });
  const merged = await runCli(['merge', '.'], { cwd: folder.path });
  return incidents.out + merged.out;
}

for (const [form, message, encode] of FORMS)
  it(`a server log in ${form} gets the answer of its UTF-8 form`, async () => {
    const text = incident[LEADER] + zookeeperLine('10:33:01,000', `Cannot open channel: ${message}`, 'WARN');
    const expected = await answerFor(Buffer.from(text));
    assert.ok(expected.includes(message), expected);
    assert.equal(await answerFor(encode(text, message)), expected);
  });

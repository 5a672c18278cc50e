import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { listCases } from '../../scripts/cases/caseFiles.ts';
import { enlargeArchives } from '../support/largeCollection.mjs';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LEADER = 'hci-33-23.tar.gz';
const PCAP_MAGIC = Buffer.from('d4c3b2a1', 'hex');
/** The header of the file, and that of its first packet. */
const FIRST_PACKET_AT = 24 + 16;

it('a second question about a collection extracts no archive, unless one has changed', async () => {
  const folder = new LogFolder();
  await listCases(['five-hosts/cron-firewall'])[0]!.writeTo(folder.path);
  const tar = gunzipSync(readFileSync(folder.at(LEADER)));
  const cache = new LogFolder();
  const ask = async (at: string, env = {}): Promise<string> => {
    const args = ['correlate', '.', '--at', at, '--json'];
    return (await runCli(args, { cwd: folder.path, env: { LOG_LENS_CACHE: cache.path, ...env } })).out;
  };
  const expected = await ask('13:34:05');
  enlargeArchives(folder.path);
  await ask('13:33:05');
  const noFolder = folder.at(`${LEADER}/temp`);
  const withoutRoom = { TMPDIR: noFolder, TEMP: noFolder };
  assert.equal(await ask('13:34:05', withoutRoom), expected);

  const packetAt = tar.indexOf(PCAP_MAGIC) + FIRST_PACKET_AT;
  const packet = tar.subarray(packetAt, packetAt + 54);
  for (const entry of readdirSync(cache.path))
    assert.ok(!readFileSync(join(cache.path, entry)).includes(packet), 'no packet is cached');

  writeFileSync(folder.at(LEADER), readFileSync(folder.at(LEADER)));
  assert.match(await ask('13:34:05', withoutRoom), /"hci-33-23\.tar\.gz: not read/);
});

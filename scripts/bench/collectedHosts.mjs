import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeBackups } from './backups.mjs';
import { SERVERS } from './outages.mjs';
import { quorumCapture, RECORD_BYTES } from './quorumCapture.mjs';
import { seededRandom } from './random.mjs';
import { START } from './weeksLog.mjs';

const HOURS = 4;
const LOGS = ['jvm-1.args', 'zookeeper.log', 'zookeeper.log.1', 'zoo.cfg'];
const CAPTURE = 'quorum.pcap0';
const MANIFEST = 'collected.txt';
/** With this much noise in each packet, a capture compresses 4:1. Recorded ones give 3:1. */
const NOISE_BYTES = 20;

/**
 * Generates what `collect` fetches from five hosts, once. Returns the folder of the archives, and one with the same
 * logs unpacked, without captures and tcpmon data. Needs zstd, gzip and tar.
 */
export function collectedHosts({ name, clients, captureBytes }, dir = join(tmpdir(), 'log-lens-bench')) {
  const archives = join(dir, `collected-${name}`);
  const logs = `${archives}-logs`;
  if (existsSync(join(archives, '.log-lens'))) return { archives, logs };
  process.stderr.write(`writing ${archives}\n`);
  const hosts = `${archives}-hosts`;
  rmSync(hosts, { recursive: true, force: true });
  mkdirSync(archives, { recursive: true });
  const outages = writeBackups(hosts, 1, { hours: HOURS, clients, keepsLeader: true, keepsFolder: true });
  for (const id of SERVERS) {
    const host = `zk-${id}`;
    const at = (file) => join(hosts, host, file);
    writeFileSync(at('jvm-1.args'), 'java\norg.apache.zookeeper.server.quorum.QuorumPeerMain\nzoo.cfg\n');
    writeFileSync(at(MANIFEST), `log-lens collect 1\nhost: ${host}\nserver-zone: UTC\nend\n`);
    writeCapture(at(CAPTURE), id, outages, captureBytes);
    for (const file of [...LOGS, MANIFEST]) cpSync(at(file), join(logs, host, file));
    const dataFiles = readdirSync(at('db')).map((file) => `db/${file}`);
    const members = [...LOGS, ...dataFiles.sort(), CAPTURE, MANIFEST].map((file) => `${host}/${file}`);
    execFileSync('tar', ['-I', 'gzip -1', '-cf', join(archives, `${host}.tar.gz`), '-C', hosts, ...members]);
    rmSync(join(hosts, host), { recursive: true });
  }
  rmSync(hosts, { recursive: true });
  writeFileSync(join(archives, '.log-lens'), '');
  return { archives, logs };
}

function writeCapture(path, id, outages, bytes) {
  const random = seededRandom(id);
  const span = { from: START, to: START + HOURS * 3_600_000 };
  for (const chunk of quorumCapture(id, outages, span, bytes / RECORD_BYTES)) {
    for (let end = RECORD_BYTES; end <= chunk.length; end += RECORD_BYTES)
      for (let at = end - NOISE_BYTES; at < end; at += 4) chunk.writeUInt32LE(random.below(2 ** 32), at);
    appendFileSync(path, chunk);
  }
}

// `CASES=faults,sites` shares all recordings of those sets, and `SEED=2 TRIALS=50` tries other names.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { writeWeeks } from '../../scripts/bench/weeksLog.mjs';
import { oneOf, randomInt, seeded } from '../log/random.ts';
import { captureOf } from '../support/captureFile.ts';
import { LogFolder } from '../support/logFolder.ts';
import { pathsUnder } from '../support/platform.ts';
import { listCases } from '../support/recordings.ts';
import { findingsIn, shareFolder } from '../support/sharedZip.ts';
import { someRecordings } from './collected.ts';

describe('the zip of a recording gives the same findings', () => {
  for (const recording of someRecordings(['faults', 'five-hosts', 'helm', 'sites', 'clients'], 25))
    it(recording.name, async () => {
      const folder = new LogFolder();
      await recording.writeTo(folder.at('logs'));
      const { summary } = await shareFolder(folder);
      assert.doesNotMatch(summary, /differ/);
      assert.deepEqual(await findingsIn(folder, 'case.zip'), await findingsIn(folder, 'logs'));
    });
});

it('the zip of large logs has the time around one incident, and says what was cut', async () => {
  const folder = new LogFolder();
  writeWeeks(folder.at('logs'), { size: 44e6 });
  const { summary } = await shareFolder(folder, '--incident', '3');
  assert.match(
    summary,
    /the same finding\.[^]*Left out: [\d,]{7,} lines of server and GC logs that are far from the findings\./,
  );
  const original = await findingsIn(folder, 'logs');
  const received = await findingsIn(folder, 'case.zip');
  assert.ok(received.length < original.length);
  assert.ok(received.some((finding) => isDeepStrictEqual(finding, original[2])));
  assert.ok(received.every((finding) => original.some((other) => isDeepStrictEqual(finding, other))));
});

/** The messages of ZooKeeper have some of these. */
const ORDINARY_WORDS = ['session', 'election', 'commit', 'falcon', 'mercury', 'backup'];

function randomSite(random: () => number) {
  const word = (): string =>
    Array.from({ length: randomInt(random, 7, 10) }, () =>
      String.fromCharCode(randomInt(random, 103, 122)),
    ).join('');
  const octet = (): number => randomInt(random, 11, 120);
  const host = word();
  return {
    words: {
      host,
      longerHost: `${host}x`,
      domain: word(),
      user: word(),
      namespace: word(),
      service: word(),
      realm: word().toUpperCase(),
      company: word(),
      sender: word(),
      znode: word(),
      chroot: word(),
    },
    ordinary: oneOf(random, ORDINARY_WORDS),
    suffix: oneOf(random, ['com', 'co.uk', 'internal', 'de', 'biz']),
    network: [oneOf(random, [10, 52, 203]), octet(), octet()],
    ipv6: `fd${octet().toString(16).padStart(2, '0')}:${randomInt(random, 4096, 65535).toString(16)}`,
    mac: Array.from({ length: 6 }, () => (octet() + 16).toString(16)).join(':'),
  };
}

/** Messages with each kind of name, in the forms that servers log. */
function messagesOf({
  words,
  ordinary,
  suffix,
  network,
  ipv6,
  mac,
}: ReturnType<typeof randomSite>): string[] {
  const { host, longerHost, domain, user, namespace, service, realm, company, sender, znode, chroot } = words;
  return [
    `Server environment:user.name=${user}`,
    `Server environment:user.home=/home/${user}`,
    `Resolved \x1b[32m${longerHost}\x1b[0m as ${longerHost}.${domain}.${suffix}/${network.join('.')}.7`,
    `Resolved ${ordinary}/${network.join('.')}.8`,
    `Resolved ip-${network.join('-')}-9.ec2.internal and ${host}-0.zk-hs.${namespace}.svc.cluster.local`,
    `Accepted socket connection from /${ipv6}:0:0:0:0:0:5:40000, also [${ipv6}::5]:40001 on ${mac}`,
    `Successfully authenticated client: authenticationID=${service}/${host}-1@${realm}.COM;  authorizationID=${service}/${host}-1@${realm}.COM.`,
    `Authenticated Id 'EMAILADDRESS=${sender}@${domain}.${suffix},CN=${host}-2,O=${company} Ltd,C=NL' for Scheme 'x509'`,
    `Got user-level KeeperException Error Path:/${chroot}/${znode}/lock-0000000042 Error:KeeperErrorCode = NoNode for /${chroot}/${znode}`,
  ];
}

/** Gives the recording the names and addresses of a site, and a capture of one of its clients. */
function moveTo(site: ReturnType<typeof randomSite>, folder: string): void {
  const { host, domain } = site.words;
  const network = site.network.join('.');
  for (const path of pathsUnder(folder).map((name) => join(folder, name)))
    if (statSync(path).isFile()) {
      const text = readFileSync(path, 'utf8')
        .replaceAll(/zk(\d)\.example\.internal/g, `${host}-$1.${domain}.${site.suffix}`)
        .replaceAll('10.41.34.', `${network}.`)
        .replaceAll('2026-12-26', '2026-12-18');
      writeFileSync(path, text);
    }
  const log = join(folder, 'zk-1/zookeeper.log');
  const time = readFileSync(log, 'utf8')
    .match(/(?<=^2026-12-18 )[\d:]{8}/gm)!
    .at(-1);
  for (const message of messagesOf(site))
    appendFileSync(log, `2026-12-18 ${time},999 [myid:1] - INFO  [main:ZooKeeperServer@100] - ${message}\n`);
  const packet = `${time}.000000 ${network}.1:40000 > ${network}.11:2181 [P.] seq 1 ack 1 win 501`;
  const withName = (bytes: Buffer): Buffer => Buffer.concat([bytes, Buffer.from(host)]);
  writeFileSync(join(folder, `zk-1/${host}-1.pcap`), captureOf(packet, { wrap: withName }));
  for (const myid of [1, 2, 3]) renameSync(join(folder, `zk-${myid}`), join(folder, `${host}-${myid}`));
}

describe('a zip has no name of its site', () => {
  const firstSeed = Number(process.env['SEED'] ?? 1);
  for (let seed = firstSeed; seed < firstSeed + Number(process.env['TRIALS'] ?? 3); seed++)
    it(`with seed ${seed}`, async () => {
      const site = randomSite(seeded(seed));
      const folder = new LogFolder();
      await listCases(['faults/partition-one-way'])[0]!.writeTo(folder.at('logs'));
      moveTo(site, folder.at('logs'));

      const { text, files, summary } = await shareFolder(folder);
      const network = site.network.join('.');
      const left = [
        ...Object.values(site.words),
        `${site.ordinary}/`,
        `${network}.`,
        `${site.network.join('-')}-`,
        `${site.ipv6}:`,
        site.mac,
      ];
      assert.deepEqual(
        left.filter((name) => text.toLowerCase().includes(name.toLowerCase())),
        [],
      );
      assert.match(text, /Error Path:\/\w+\/\w+\/lock-0000000042 /);
      const capture = [...files].find(([name]) => name.endsWith('.pcap'))![1];
      assert.ok(!capture.includes(Buffer.from([...site.network, 1])));
      assert.doesNotMatch(summary, /differ/);
      assert.deepEqual(await findingsIn(folder, 'case.zip'), await findingsIn(folder, 'logs'));
    });
});

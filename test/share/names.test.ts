import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import * as fc from 'fast-check';
import { Addresses } from '../../server/src/share/names/addresses.ts';
import { LeftoverSearch } from '../../server/src/share/names/leftovers.ts';
import { StandIns } from '../../server/src/share/names/standIns.ts';
import { table } from '../support/table.ts';

/** Replaces the names in some lines, and shows each stand-in as its kind. */
function anonymised(text: string): string {
  const standIns = new StandIns();
  const lines = text.split('\n');
  for (const line of lines) standIns.addFrom(line);
  return lines
    .map((line) => standIns.replaceNames(line))
    .join('\n')
    .replaceAll(/(?:host|site|user|space|cert|znode)[a-z]+/gi, (word) =>
      standIns.isStandIn(word) ? `<${/^(?:host|site|user|space|cert|znode)/i.exec(word)![0]}>` : word,
    );
}

const ROWS = [
  ['ListenerHandler-orchid-2/10.0.0.1:3888', 'ListenerHandler-<host>-2/10.0.0.1:3888'],
  ['zk-0.zk-hs.orchid.svc.cluster.local:2888', 'zk-0.zk-hs.<site>.svc.cluster.local:2888'],
  [
    'host.name=orchid7\nSaved data-orchid-7_gc and ORCHID8',
    'host.name=<host>7\nSaved data-<host>-7_gc and <HOST>8',
  ],
  [
    'host.name=orchid\n{"m":"a\\norchid %2Forchid #012orchid"}',
    'host.name=<host>\n{"m":"a\\n<host> %2F<host> #012<host>"}',
  ],
  ['Login of winifred/orchid@TULIP.CO.UK', 'Login of <user>/<host>@<SITE>.CO.UK'],
  ['Subject: CN=orchid, O=Tulip Traders, C=NL', 'Subject: CN=<cert>, O=<cert> <cert>, C=NL'],
  [
    'KeeperErrorCode = NoNode for /data/orchid/lock-0000000042',
    'KeeperErrorCode = NoNode for /data/<znode>/lock-0000000042',
  ],
  [
    'Error Path:/brokers/topics/orchid/partitions/0/state',
    'Error Path:/brokers/topics/<znode>/partitions/0/state',
  ],
  // An ordinary word is replaced only where it is a name.
  ['Expiring session on session/10.0.0.1:2181', 'Expiring session on <host>/10.0.0.1:2181'],
  ['host.name=store-b2\nThe key store of store-b3', 'host.name=<host>-b2\nThe key store of <host>-b3'],
  [
    'at org.apache.zookeeper.Login.run(Login.java:1234) user.name java.io pid:4711',
    'at org.apache.zookeeper.Login.run(Login.java:1234) user.name java.io pid:4711',
  ],
] as const;

table(
  'names are replaced',
  anonymised,
  ROWS.map(([text, expected]) => [text.replace('\n', ' '), text, expected] as const),
);

describe('addresses', () => {
  it('stay if they identify no host, and so do versions, times and ids', () => {
    const text =
      '127.0.0.1 0.0.0.0/0.0.0.0:2181 [0:0:0:0:0:0:0:0]:2181 ::1 lib-3.4.6.1.jar 8.90.0.19-CA 3.5.5.7.1.7.0 10:32:31 2026-11-12-10 DB::Exception';
    assert.equal(new Addresses().replace(text), text);
  });

  it('have one stand-in in every form, and keep their port', () => {
    const addresses = new Addresses();
    const v4 = addresses.replace('10.1.2.3');
    assert.equal(
      addresses.replace('/10.1.2.3:2888 ip-10-1-2-3.ec2 [::ffff:10.1.2.3]:80 10.1.2.3.2888 zk_10.1.2.3.log'),
      `/${v4}:2888 ip-${v4.replaceAll('.', '-')}.ec2 [::ffff:${v4}]:80 ${v4}.2888 zk_${v4}.log`,
    );
    const v6 = addresses.replace('fd00:0:0:0:0:0:0:5');
    assert.equal(addresses.replace('/fd00:0:0:0:0:0:0:5:2181'), `/${v6}:2181`);
    assert.match(
      addresses.replace('fd00::5 52:54:00:ab:cd:01'),
      /^fd(?!00::5)\S+ (?!52:54)\w\w(?::\w\w){5}$/,
    );
  });

  it('always change, and keep the prefix that they share', async () => {
    const address = fc.tuple(
      fc.constantFrom(10, 52, 172, 192),
      fc.constantFrom(16, 168),
      fc.nat(255),
      fc.nat(255),
    );
    const sharedBits = (a: readonly number[], b: readonly number[]): number =>
      Math.clz32(Buffer.from(a).readInt32BE() ^ Buffer.from(b).readInt32BE());
    const addresses = new Addresses();
    const property = fc.property(address, address, (a, b) => {
      assert.notDeepEqual(addresses.standInFor(a).slice(0, 3), a.slice(0, 3));
      assert.equal(sharedBits(addresses.standInFor(a), addresses.standInFor(b)), sharedBits(a, b));
    });
    await fc.assert(property, { seed: 1 });
  });
});

it('the last check refuses a name or an address that is left', () => {
  const standIns = new StandIns();
  standIns.add('host', 'orchid-1');
  standIns.addresses.replace('10.1.2.3');
  const search = new LeftoverSearch(standIns);
  search.checkText(standIns.replaceName('orchid-1 10.1.2.3'), 'a.log');
  assert.throws(() => search.checkText('on ORCHID2', 'a.log'), /ORCHID2 would still be readable in a\.log/);
  assert.throws(() => search.checkText('ip-10-1-2-3', 'a.log'), /10-1-2-3/);
  assert.throws(() => search.checkBinary(Buffer.from('\0orchid\0'), 'a.pcap'), /orchid/);
});

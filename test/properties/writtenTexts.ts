import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { changesIn, changesInTranscript } from '../../server/src/workspace/changes/changesIn.ts';
import { parseServerAnswer } from '../../server/src/zookeeper/fourLetterWords.ts';
import {
  formatSessionId,
  parseSessionId,
  parseZxid,
  printedForms,
  printedZxids,
  readSessionId,
  readZxid,
} from '../../server/src/zookeeper/ids.ts';
import { decodeLearnerPing } from '../../server/src/zookeeper/learnerPing.ts';
import { parseZkList } from '../../server/src/zookeeper/zkList.ts';
import { parseZooCfg } from '../../server/src/zookeeper/zooCfg.ts';
import { layoutsIn } from '../../server/src/formats/layouts/configuration.ts';
import { endpointsIn, parseEndpoint, formatEndpoint } from '../../server/src/log/endpoint.ts';
import { type Instant } from '../../server/src/log/instant.ts';
import { formatIso } from '../../server/src/log/zone.ts';
import { findTimestamp, invalidTimeText, parseEnteredTime } from '../../server/src/protocol/enteredTime.ts';
import { damagedLines, damagedText } from './damagedLogs.ts';
import { type Property, property } from './property.ts';

const CONFIGURATION = [
  'tickTime=2000',
  'syncLimit = 5',
  'clientPort: 2181',
  '# server.4=old:2888:3888',
  'server.1=10.0.0.1:2888:3888',
  'server.2=zk2:2888:3888:observer;0.0.0.0:2181',
  'server.3=[fe80::1]:2888:3888|zk3b:2888:3888;2181',
  'dataDir=/var/lib/zookeeper',
];

const NOTES = [
  '## Restarted irqbalance',
  'The leader was slow.',
  '```',
  '[root@node-43 16:31:36 ~]$systemctl restart irqbalance',
  '[root@node-43 16:31:39 ~]$date',
  'Mon Oct 23 18:18:03 CST 2023',
  '● irqbalance.service - irqbalance daemon',
  '   Active: active (running) since Mon 2023-10-23 18:18:03 CST; 3s ago',
  'Mon 23 Oct 2023 06:18:03 PM CST',
  '2023年 10月 23日 星期一 18:18:03 CST',
];

const ANSWERS = [
  'Zookeeper version: 3.8.0-f055ffa, built on 2022-02-25 08:49 UTC',
  'Zxid: 0x700000002',
  'Mode: follower',
  'zk_version\t3.8.0-f055ffa, built on 2022-02-25 08:49 UTC',
  'zk_server_state\tleader',
  '10.0.0.1  10.255.0.1:2181  leader  0x700000002',
];

const LOGGER = [
  'log4j.appender.F.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n',
  'appender.console.layout.pattern = [%d] %p %m (%c)%n',
  '<PatternLayout pattern="%d{UNIX_MILLIS} %-5p [%t] %c - %m%n"/>',
  `<pattern>%date{"yyyy-MM-dd'T'hh:mm:ss,SSS aXXX", UTC} %msg &lt;%level&gt; %logger{36}%n</pattern>`,
];

export const TEXT_SAMPLES: readonly (readonly string[])[] = [CONFIGURATION, NOTES, ANSWERS, LOGGER];

const hosts = fc.stringMatching(/^[a-z][a-z\d.-]{0,12}$/);
const ports = fc.integer({ min: 1, max: 65_535 });
const ids64 = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });

export const textParserProperties: readonly Property[] = [
  property('zoo.cfg is read, however damaged', damagedText(CONFIGURATION), (text) => {
    const { servers } = parseZooCfg(text);
    for (const { id, quorumPort, line } of servers) {
      assert.ok(Number.isSafeInteger(id) && quorumPort <= 65_535);
      assert.match(text.split('\n')[line] ?? '', /server\./);
    }
  }),
  property(
    'zoo.cfg names the servers that were written into it',
    fc.uniqueArray(fc.record({ id: fc.nat(255), host: hosts, quorum: ports, election: ports }), {
      selector: ({ id }) => id,
      maxLength: 9,
    }),
    (servers) => {
      const text = servers
        .map((server) => `server.${server.id}=${server.host}:${server.quorum}:${server.election}`)
        .join('\n');
      assert.deepEqual(
        parseZooCfg(text).servers.map(({ id, host, quorumPort, electionPort }) => [
          id,
          host,
          quorumPort,
          electionPort,
        ]),
        servers.map(({ id, host, quorum, election }) => [id, host, quorum, election]),
      );
    },
  ),
  property(
    "a logger's configuration is read, however damaged",
    fc.tuple(damagedText(LOGGER), damagedLines),
    ([text, line]) => {
      for (const layout of layoutsIn(text))
        assert.equal(layout.partsOf(line)?.wall, layout.dateOn(line)?.wall);
    },
  ),
  property('changes in notes have valid times and lines', damagedText(NOTES), async (text) => {
    for (const { wall, line } of [...(await changesIn(text)), ...changesInTranscript(text)]) {
      assert.ok(!Number.isNaN(new Date(wall).getTime()), String(wall));
      assert.ok(line >= 0 && line < text.split('\n').length);
    }
  }),
  property('answers of servers are read, however damaged', damagedText(ANSWERS), (text) => {
    parseServerAnswer(text);
    parseZkList(text);
    endpointsIn(text);
  }),
  property('a session id is found in each form in which logs print it', ids64, (id) => {
    assert.equal(parseSessionId(formatSessionId(id)), id);
    assert.equal(parseSessionId(BigInt.asIntN(64, id).toString()), id);
    assert.ok(printedForms(id).includes(id.toString(16)));
    const { myid, stampMs, counter } = readSessionId(id);
    assert.equal((BigInt(myid) << 56n) | (BigInt(stampMs) << 16n) | BigInt(counter), id);
  }),
  property('a zxid is found in each form in which logs print it', ids64, (zxid) => {
    assert.equal(parseZxid(zxid.toString(16), 16), zxid);
    assert.equal(parseZxid(BigInt.asIntN(64, zxid).toString(), 10), zxid);
    assert.ok(printedZxids(zxid).includes(zxid.toString(16)));
    const { epoch, counter } = readZxid(zxid);
    assert.equal((BigInt(epoch) << 32n) | BigInt(counter), zxid);
  }),
  property(
    'an address survives formatting and parsing',
    fc.tuple(fc.oneof(fc.ipV4(), fc.ipV6()), ports),
    ([host, port]) => {
      const endpoint = parseEndpoint(host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`);
      if (endpoint) assert.deepEqual(parseEndpoint(formatEndpoint(endpoint)), endpoint);
    },
  ),
  property(
    'a time survives formatting and parsing',
    fc.tuple(
      fc.integer({ min: 0, max: 4_102_444_800_000 }),
      fc.constantFrom('UTC', '+08:00', '-03:30', 'Europe/Berlin', 'America/New_York'),
    ),
    ([moment, zone]) => assert.equal(Date.parse(formatIso(moment as Instant, zone)), moment),
  ),
  property(
    'parsing any text as a time, an id or an address never throws',
    fc.string({ maxLength: 60 }),
    (text) => {
      parseEnteredTime(text);
      invalidTimeText(text);
      findTimestamp(text);
      parseSessionId(text);
      parseZxid(text, 16);
      parseEndpoint(text);
      decodeLearnerPing(text);
    },
  ),
];

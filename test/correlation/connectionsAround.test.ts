import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Endpoint } from '../../server/src/log/endpoint.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dataFile } from '../support/tcpmonData.ts';
import { learner, connectionsAt, retransmissionSteps } from './connectionsAroundHelpers.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures/tcpmon');
const FIRST_SECOND = 1_698_114_690;
const folder = new LogFolder();
const leader: Endpoint = { host: '10.255.0.143', port: 2888 };

/** Returns a copy of a fixture that is one second later and has one more retransmission. */
const nextSecond = (text: string): string =>
  text
    .replaceAll(String(FIRST_SECOND), String(FIRST_SECOND + 1))
    .replace(
      /^(RetransTotal (?:\S+ )?\d{10} )(\d+)|(\bRetransTotal=)(\d+)/gm,
      (_, before: string | undefined, old: string, mark: string, count: string) =>
        before === undefined ? `${mark}${Number(count) + 1}` : `${before}${Number(old) + 1}`,
    );

describe('a TCP connection looked up around a given time', () => {
  for (const dialect of ['a', 'b', 'c', 'd', 'd2', 'e', 'l']) {
    it(`is read from dialect ${dialect.toUpperCase()}`, async () => {
      const text = readFileSync(join(FIXTURES, `dialect-${dialect}.txt`), 'utf8');
      const uri = folder.write(`${dialect}.txt`, text + nextSecond(text));
      const answer = await connectionsAt([uri], { end: learner }, FIRST_SECOND + 1);
      assert.deepEqual(retransmissionSteps(answer), [`10.255.0.143:2888 +1 at ${FIRST_SECOND + 1}`]);
      const [sampledSide] = answer.connections[0]!.sides.filter(({ samples }) => samples.length > 0);
      assert.equal(sampledSide?.samples.at(-1)?.values.state, 'ESTABLISHED');
      const line = (text + nextSecond(text)).split('\n')[sampledSide.retransmitted[0]!.line];
      assert.match(line!, /RetransTotal/);
    });
  }

  it("is read from tcpmon's raw data, without an export", async () => {
    writeFileSync(folder.at('tcpmon-dataf-7'), dataFile(FIRST_SECOND, 5));
    const end = { host: '10.255.0.1', port: 30_001 };
    const answer = await connectionsAt([folder.uri('tcpmon-dataf-7')], { end }, FIRST_SECOND + 4);
    assert.deepEqual(
      retransmissionSteps(answer),
      [1, 2, 3, 4].map((index) => `10.255.0.141:2181 +1 at ${FIRST_SECOND + index}`),
    );
  });

  it("is searched on each log's own clock", async () => {
    const line = (second: number, count: number): string =>
      `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:41168,Hostname=h RetransTotal=${count} ${second}\n`;
    const uri = folder.write('ahead.txt', line(FIRST_SECOND, 1) + line(FIRST_SECOND + 1, 2));
    const offsets = [{ pattern: '*', value: 3_600_000 }];
    const answer = await connectionsAt([uri], { end: learner }, FIRST_SECOND - 3600, { offsets });
    assert.deepEqual(retransmissionSteps(answer), [`10.255.0.143:2888 +1 at ${FIRST_SECOND + 1 - 3600}`]);
    assert.deepEqual(
      (await connectionsAt([uri], { end: learner }, FIRST_SECOND, { offsets })).logsWithData,
      [],
    );
  });

  it('is the requested one if there are two between the same addresses', async () => {
    const line = (peer: string, second: number, count: number): string =>
      `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=${peer},Hostname=h RetransTotal=${count} ${second}\n`;
    const text = [0, 1].flatMap((index) => [
      line('10.255.0.141:41168', FIRST_SECOND + index, index),
      line('10.255.0.141:4116', FIRST_SECOND + index, 5 * index),
    ]);
    const uri = folder.write('two.txt', text.join(''));
    const answer = await connectionsAt([uri], { end: leader, peer: learner }, FIRST_SECOND + 1);
    assert.deepEqual(retransmissionSteps(answer), [`10.255.0.143:2888 +1 at ${FIRST_SECOND + 1}`]);
    assert.equal((await connectionsAt([uri], { end: leader }, FIRST_SECOND + 1)).connections.length, 2);
  });

  it("is known to be missing at the other end, if that host's export has only other sockets", async () => {
    const line = (local: string, peer: string): string =>
      `tcp,LocalAddr=${local},PeerAddr=${peer},Hostname=h RetransTotal=0 ${FIRST_SECOND}\n`;
    const ofLeader = ['10.255.0.141:41168', '10.255.0.142:41170'].map((peer) =>
      line('10.255.0.143:2888', peer),
    );
    const uris = [
      folder.write('leader.txt', ofLeader.join('')),
      folder.write('learner.txt', line('10.255.0.141:22', '10.255.0.9:50000')),
    ];
    const { connections } = await connectionsAt(uris, { end: leader }, FIRST_SECOND);
    assert.deepEqual(
      connections.map(({ sides: [, other] }) => [other.local.host, other.logs.length]),
      [
        ['10.255.0.141', 1],
        ['10.255.0.142', 0],
      ],
    );
  });

  it('has no negative retransmission count if it was reopened between the same endpoints', async () => {
    const line = (second: number, count: number): string =>
      `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:41168,Hostname=h RetransTotal=${count} ${second}\n`;
    const uri = folder.write(
      'again.txt',
      line(FIRST_SECOND, 9) + line(FIRST_SECOND + 1, 0) + line(FIRST_SECOND + 2, 2),
    );
    const answer = await connectionsAt([uri], { end: learner }, FIRST_SECOND + 2);
    assert.deepEqual(retransmissionSteps(answer), [`10.255.0.143:2888 +2 at ${FIRST_SECOND + 2}`]);
  });
});

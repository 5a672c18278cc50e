import assert from 'node:assert/strict';
import { appendFileSync, readFileSync } from 'node:fs';
import { after, describe, it } from 'node:test';
import type { LogFile } from '../../../server/src/files/logFile.ts';
import { UNIT_STEP } from '../../../server/src/reading/indexing/scan.ts';
import { MAX_REFERENCES, findReferences } from '../../../server/src/search/references.ts';
import { oneOf, seeded, randomInt } from '../../log/random.ts';
import { tcpmonLine, zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import {
  threadedReader,
  openLog,
  sessionTarget,
  zxidTarget,
  ranges,
  plainSearch,
} from './referencesHelpers.ts';

after(() => threadedReader.dispose());

const ID = 0x2001776d0d90000n;
const NEGATIVE = 0xfe01776d0d90000an;
const ZXID = 0x1110000abcdn;

/** Messages that mention an id, and near misses. */
function messages(id: bigint): string[] {
  const entry = new DataView(new ArrayBuffer(12));
  entry.setBigUint64(0, id);
  entry.setInt32(8, 4000);
  const payload = Buffer.from(entry.buffer).toString('base64');
  const hex = id.toString(16);
  return [
    `Expiring session 0x${hex}, timeout of 4000ms exceeded`,
    `Closed session 0X${hex.toUpperCase()}`,
    `Unable to closeSession() for session: 0x0x${hex}`,
    `Revalidating client: ${BigInt.asIntN(64, id)}`,
    `Unknown packet type: REVALIDATE 0 sessionid = ${BigInt.asIntN(64, id)}`,
    `Somehow session ${hex} expired right after being renewed! (impossible)`,
    `é€𝄞 sessionid:0x${hex} type:create cxid:0x1 zxid:0x${ZXID.toString(16)} txntype:1`,
    `Learner ping writePacket() takes 0ms, data len: 48, view: 0ms, data: ${payload.repeat(randomInt(seeded(1), 1, 3))}`,
    `Learner ping writePacket() takes 0ms, data len: 9600, view: 0ms, data: ${'CQK8fRWReIEAAAu4'.repeat(300)}${payload}`,
    `Expiring session 0x00${hex}`.slice(0, 'Expiring session 0x'.length + 16),
    `Expiring session 0x${hex}1, timeout of 4000ms exceeded`,
    `Expiring session 0x1${hex}, timeout of 4000ms exceeded`,
    `Creating new log file: log.${hex}`,
    `Snapshotting: 0x${ZXID.toString(16)} to /data/snapshot.${ZXID.toString(16)}`,
    `Committing ${ZXID} without`,
    'Exception when following the leader',
  ];
}

/** Builds a 6 MB log in which ids in every notation straddle `UNIT_STEP` boundaries. */
function boundaryLog(): string {
  const random = seeded(31);
  const lines = [ID, NEGATIVE].flatMap((id) => messages(id));
  const parts: string[] = [];
  let size = 0;
  const push = (text: string): void => {
    parts.push(text);
    size += Buffer.byteLength(text);
  };
  for (let cell = 1; size < 6 << 20; cell++) {
    if (random() < 0.3)
      for (let remaining = randomInt(random, 0, 40); remaining > 0; remaining--)
        push(zookeeperLine('10:32:31,666', oneOf(random, lines)));
    const last = zookeeperLine('10:32:31,777', oneOf(random, lines));
    const bytesToBoundary = cell * UNIT_STEP - randomInt(random, 0, Buffer.byteLength(last)) - size;
    if (bytesToBoundary > 0)
      push(zookeeperLine('10:32:31,700', 'x'.repeat(997)).repeat(Math.floor(bytesToBoundary / 1060)));
    push(
      `${'y'.repeat(Math.max(0, cell * UNIT_STEP - randomInt(random, 0, Buffer.byteLength(last)) - size))}\n`,
    );
    push(last);
  }
  return parts.join('');
}

describe('the references to an id in a large log', () => {
  const targets = [
    sessionTarget(ID),
    sessionTarget(NEGATIVE),
    sessionTarget(0x1001776d0d90000n),
    zxidTarget(ZXID),
    zxidTarget(0x11100000003n),
  ];

  it('match a plain search, also after the log has grown', async () => {
    const folder = new LogFolder();
    const uri = folder.write('zookeeper.log', boundaryLog());
    const check = async (log: LogFile): Promise<void> => {
      const lines = readFileSync(folder.at('zookeeper.log'), 'utf8').split('\n');
      for (const target of targets)
        assert.deepEqual(
          ranges(await findReferences([log], target)),
          plainSearch(lines, log, target),
          target.spellings[0],
        );
    };
    const log = await openLog(uri);
    await check(log);
    assert.ok(ranges(await findReferences([log], sessionTarget(ID))).length > 20);
    appendFileSync(
      folder.at('zookeeper.log'),
      messages(ID)
        .map((message) => zookeeperLine('11:00:00,000', message))
        .join(''),
    );
    const longer = await openLog(uri);
    await longer.timeIndex();
    await check(longer);
  });

  it('are not searched for in logs without ids', async () => {
    const folder = new LogFolder();
    const log = await openLog(folder.write('metrics.txt', tcpmonLine(1_698_143_551).repeat(50)));
    let isRead = false;
    const watched: LogFile = { ...log, read: (use) => ((isRead = true), log.read(use)) };
    assert.deepEqual(await findReferences([watched], sessionTarget(ID)), []);
    assert.equal(isRead, false);
  });

  it('are limited in number, and the search can be cancelled', async () => {
    const folder = new LogFolder();
    const line = zookeeperLine('10:32:31,666', messages(ID)[0] ?? '');
    const log = await openLog(folder.write('zookeeper.log', line.repeat(32_000)));
    assert.equal((await findReferences([log], sessionTarget(ID))).length, MAX_REFERENCES);
    const control = { signal: AbortSignal.abort(new Error('enough')) };
    await assert.rejects(findReferences([log], sessionTarget(ID), undefined, control), /enough/);
  });
});

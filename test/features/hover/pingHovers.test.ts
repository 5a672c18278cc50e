import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { type TestEditor, openEditor } from '../../support/testEditor.ts';

const editors: TestEditor[] = [];
after(() => editors.forEach(({ client }) => client.dispose()));

const BASE = 0x0800_00af_4808_0000n;
/** Consecutive ids, as one server creates them. Their hashes all differ. */
const consecutive = (count: number): bigint[] =>
  Array.from({ length: count }, (_, at) => BASE + 0x1000n + BigInt(at));
/** Ids with the same bits flipped in both halves: all have the same hash. */
const colliding = (count: number): bigint[] =>
  Array.from({ length: count }, (_, at) => BASE ^ (BigInt(at) << 32n) ^ BigInt(at));

function payload(ids: readonly bigint[]): string {
  const bytes = Buffer.alloc(12 * ids.length);
  ids.forEach((id, at) => {
    bytes.writeBigUInt64BE(id, 12 * at);
    bytes.writeInt32BE(4000, 12 * at + 8);
  });
  return bytes.toString('base64');
}

const line = (time: string, className: string, message: string): string =>
  `2023-10-27T${time} [myid:] - WARN  [QuorumPeer[myid=8](plain=10.0.0.8:2181)(secure=disabled):${className}@1] - ${message}\n`;
const pingWriteLine = (ids: readonly bigint[], time = '15:40:54,695', gap = ' '): string =>
  line(
    time,
    'Learner',
    `Learner ping writePacket() takes 0ms, data${gap}len: ${12 * ids.length}, view: 0ms, data: ${payload(ids)}`,
  );
const SLOW_PING_LINE = line('15:40:55,163', 'Follower', 'Follower ping() takes 468');

/** Builds a GC log from the end time and duration of each pause. */
const gcLog = (...pauses: readonly (readonly [end: string, ms: number])[]): string =>
  pauses
    .map(
      ([end, ms], at) =>
        `[2023-10-27T${end}+0800][info][gc] GC(${at}) Pause Young (Allocation Failure) 100M->20M(300M) ${ms}.000ms\n`,
    )
    .join('');
const EARLIER_GC = ['15:30:00.000', 5] as const;
const LATER_GC = ['15:50:00.000', 5] as const;

async function hover(log: string, word: string, others: Record<string, string> = {}): Promise<string[]> {
  const editor = await openEditor({ 'zk-8/zookeeper.log': log, ...others }, { clientCommands: true });
  editors.push(editor);
  const at = log.split('\n').findIndex((text) => text.includes(word));
  return (await editor.hover('zk-8/zookeeper.log', at, word)).split('\n');
}

describe('the hover on a ping payload', () => {
  const hoverOn = (ids: readonly bigint[]): Promise<string[]> => hover(pingWriteLine(ids), payload(ids));

  it('counts the ids that share a Java hash, and lists those first', async () => {
    const [title, note, , ...rows] = await hoverOn([...consecutive(288), ...colliding(12)]);
    assert.equal(title, 'Ping payload: 300 sessions, 12 share a Java hash · 4 shown · Copy ids');
    assert.match(note ?? '', /always share a HashMap bucket.* largest group has 12 ids\. .*Java 8/);
    assert.deepEqual(
      rows.map((row) => row.split(' | ').at(-1)),
      Array.from({ length: 4 }, () => '0x400800af'),
    );
  });

  it('does not blame a small group for a delay', async () => {
    const [title, note] = await hoverOn([...consecutive(1), ...colliding(2)]);
    assert.equal(title, 'Ping payload: 3 sessions, 2 share a Java hash · Copy ids');
    assert.match(note ?? '', /only 2 ids, which is too few/);
  });

  it('does not count a repeated id as a collision', async () => {
    const [title] = await hoverOn([BASE, BASE]);
    assert.equal(title, 'Ping payload: 2 sessions, none share a Java hash · Copy ids');
  });
});

describe('the hover on the duration of a ping', () => {
  const LOG = pingWriteLine([...consecutive(3), ...colliding(2)]) + SLOW_PING_LINE;
  const SESSIONS = '5 sessions, 2 share a Java hash';
  const withGc = (gc: string): Promise<string[]> => hover(LOG, 'Follower ping', { 'zk-8/gc.log': gc });

  it('names the GC pause that covers the ping', async () => {
    const [title, pause] = await withGc(gcLog(EARLIER_GC, ['15:40:55.160', 460], LATER_GC));
    assert.equal(title, 'Ping took 468 ms · covered by a GC pause');
    assert.equal(pause, 'GC | Young GC (Allocation Failure) · 0.46 s · zk-8/gc.log:2');
  });

  it('says how much of the ping a partly overlapping pause explains', async () => {
    const [title] = await withGc(gcLog(EARLIER_GC, ['15:40:54.795', 900], LATER_GC));
    assert.equal(title, `Ping took 468 ms · only 100 ms of it in a GC pause · ${SESSIONS}`);
  });

  it('counts the sessions if no pause covers the ping', async () => {
    const [title] = await withGc(gcLog(EARLIER_GC, ['15:40:54.000', 900], LATER_GC));
    assert.equal(title, `Ping took 468 ms · no GC pause · ${SESSIONS}`);
  });

  it('does not rule out a pause if the GC log ends earlier', async () => {
    const [title, pause] = await withGc(gcLog(['15:20:00.000', 5], EARLIER_GC));
    assert.equal(title, `Ping took 468 ms · no GC data for this time · ${SESSIONS}`);
    assert.match(pause ?? '', /cannot be ruled out/);
  });

  it('finds a pause in a GC excerpt in Markdown notes, but does not rule one out from an excerpt', async () => {
    const inNotes = async (gc: string): Promise<string | undefined> => {
      const fence = (lines: string): string => `\`\`\`\n[root@zk-8 ~]$ cat\n${lines}\`\`\`\n`;
      const editor = await openEditor({ 'notes.md': fence(SLOW_PING_LINE) + fence(gc) });
      editors.push(editor);
      return (await editor.hover('notes.md', 2, 'Follower ping')).split('\n')[0];
    };
    assert.equal(
      await inNotes(gcLog(EARLIER_GC, ['15:40:55.160', 460], LATER_GC)),
      'Ping took 468 ms · covered by a GC pause',
    );
    assert.equal(await inNotes(gcLog(EARLIER_GC, LATER_GC)), 'Ping took 468 ms · no GC data for this time');
  });

  it('ignores the pauses of other servers', async () => {
    const [title] = await hover(LOG, 'Follower ping', {
      'zk-9/zookeeper.log': SLOW_PING_LINE.replaceAll('myid=8', 'myid=9').replace('10.0.0.8', '10.0.0.9'),
      'zk-9/gc.log': gcLog(EARLIER_GC, ['15:40:55.160', 460], LATER_GC),
    });
    assert.equal(title, `Ping took 468 ms · no GC data for this time · ${SESSIONS}`);
  });

  it('finds a payload that was wrapped onto a second line', async () => {
    const [title] = await hover(
      pingWriteLine(consecutive(4), undefined, '\n') + SLOW_PING_LINE,
      'Follower ping',
    );
    assert.equal(title, 'Ping took 468 ms · no GC data for this time · 4 sessions, none share a Java hash');
  });

  it('reads the payload from the same line when the hover is on writePacket()', async () => {
    const [title] = await hover(LOG, 'writePacket');
    assert.equal(title, `Ping write took 0 ms · ${SESSIONS}`);
  });

  it('does not use the payload of an earlier ping', async () => {
    const [title, , row] = await hover(
      pingWriteLine(consecutive(4), '15:40:53,695') + SLOW_PING_LINE,
      'Follower ping',
    );
    assert.equal(title, 'Ping took 468 ms · no GC data for this time');
    assert.equal(row, 'Payload | Not logged for this ping, so its sessions are unknown.');
  });
});

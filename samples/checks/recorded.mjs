/** Checks that the packet captures, transaction log and text logs of the recorded incident agree. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const CLOSE_SESSION = -11;
const CREATE = 1;

/** Parses a little-endian capture of IPv4 over Ethernet into each packet's time, addresses and data size. */
function packetsIn(path) {
  const bytes = readFileSync(path);
  const packets = [];
  for (let offset = 24; offset < bytes.length; offset += 16 + bytes.readUInt32LE(offset + 8)) {
    const ip = offset + 30;
    const tcp = ip + (bytes[ip] & 15) * 4;
    const headerBytes = tcp - ip + (bytes[tcp + 12] >> 4) * 4;
    packets.push({
      instant: bytes.readUInt32LE(offset) * 1000 + bytes.readUInt32LE(offset + 4) / 1000,
      from: bytes.subarray(ip + 12, ip + 16).join('.'),
      to: bytes.subarray(ip + 16, ip + 20).join('.'),
      payloadBytes: bytes.readUInt16BE(ip + 2) - headerBytes,
    });
  }
  return packets;
}

function transactionsIn(path) {
  const bytes = readFileSync(path);
  const transactions = [];
  for (let offset = 16; bytes.readInt32BE(offset + 8) > 0; offset += 13 + bytes.readInt32BE(offset + 8)) {
    const session = `0x${bytes.readBigUInt64BE(offset + 12).toString(16)}`;
    const [time, operation] = [Number(bytes.readBigUInt64BE(offset + 32)), bytes.readInt32BE(offset + 40)];
    const path =
      operation === CREATE &&
      bytes.toString('utf8', offset + 48, offset + 48 + bytes.readInt32BE(offset + 44));
    transactions.push({ session, time, operation, path });
  }
  return transactions;
}

/** Returns the longest gap between these packets, in ms. */
const longestGap = (packets) =>
  Math.max(...packets.slice(1).map(({ instant }, index) => instant - packets[index].instant));

export function checkRecorded(folder) {
  const path = (name) => join(folder, name);
  const sentBy4 = (capture) => packetsIn(path(capture)).filter(({ from }) => from === '10.30.0.14');
  const arrived = sentBy4('zk-5/capture/quorum.pcap');
  const [, end, ms] = /^\[(\S+?)\].* Pause Full .* ([\d.]+)ms$/m.exec(
    readFileSync(path('zk-4/gc.log'), 'utf8'),
  );
  const gcEnd = Date.parse(end);
  const inPause = arrived.filter(({ instant }) => instant > gcEnd - Number(ms) && instant < gcEnd);
  assert.ok(
    Number(ms) > 12_000 && inPause.every(({ payloadBytes }) => payloadBytes === 0),
    'no data during the collection',
  );
  assert.ok(
    inPause.length > 10 && longestGap(inPause) < 5_000,
    'the kernel of the paused server still sends ACKs',
  );
  assert.ok(
    longestGap(arrived.filter(({ instant }) => instant > gcEnd)) > 12_000,
    'no packet passes the cut link',
  );
  const lost = sentBy4('zk-4/capture/quorum.pcap').filter(
    ({ instant }) => !arrived.some((packet) => Math.abs(packet.instant - instant) < 100),
  );
  assert.ok(lost.length > 3, 'what server 4 sends meanwhile does not arrive');

  const transactions = transactionsIn(path('zk-5/version-2/log.100000001'));
  const closed = transactions.findIndex(({ operation }) => operation === CLOSE_SESSION);
  const { session, time } = transactions[closed];
  const log = readFileSync(path('zk-5/zookeeper.log'), 'utf8');
  const [, timestamp] = new RegExp(`^(\\S+ \\S+) .* Expiring session ${session},`, 'm').exec(log);
  const expired = Date.parse(`${timestamp.replace(' ', 'T').replace(',', '.')}+08:00`);
  assert.ok(
    Math.abs(time - expired) < 100,
    'the log and the transaction log agree on the end of the session',
  );
  const owners = transactions.filter((transaction) => transaction.path === '/locks/backup');
  assert.deepEqual(
    owners.map((owner) => owner.session === session),
    [true, false],
    'the lock goes to the other program',
  );
  assert.ok(owners[1].time > time);
}

import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const RECORDING = join(import.meta.dirname, '../../test/fixtures/cutAndFrozen/zk-3');
/** Increment this when the generated files change. */
const GENERATION = 2;

export const START = Date.UTC(2026, 10, 20, 2);
/** The duration of each repetition of the recorded packets. */
const ROUND_SECONDS = 2;
/** The number of repetitions for which a follower keeps its port. */
const ROUNDS_PER_CONNECTION = 100;

/**
 * Generates a capture of `size` bytes by repeating the packets of three real servers at later times, with
 * occasional new connections.
 */
export function largeCapture(size, dir) {
  const source = readFileSync(join(RECORDING, 'capture/quorum.pcap'));
  const headerOffsets = [];
  for (let at = 24; at < source.length; at += 16 + source.readUInt32LE(at + 8)) headerOffsets.push(at - 24);
  const body = source.subarray(24);
  const rounds = Math.floor((size - 24) / body.length);
  const path = writeOnce(dir, `capture-${size}`, 'zk-3/quorum.pcap', function* () {
    yield source.subarray(0, 24);
    for (let round = 0; round < rounds; round++) {
      const bytes = Buffer.from(body);
      headerOffsets.forEach((at, index) => {
        const micros = (ROUND_SECONDS * 1e6 * index) / headerOffsets.length;
        bytes.writeUInt32LE(START / 1000 + round * ROUND_SECONDS + Math.floor(micros / 1e6), at);
        bytes.writeUInt32LE(Math.floor(micros % 1e6), at + 4);
        // Skips the pcap record header (16 bytes), and Ethernet and IPv4 without options (34). The TCP
        // header starts with the ports, then the sequence and acknowledgement numbers.
        const tcp = at + 16 + 34;
        const port = bytes.readUInt16BE(tcp) === 2888 ? tcp + 2 : tcp;
        bytes.writeUInt16BE(portOf(round), port);
        for (const number of [tcp + 4, tcp + 8])
          bytes.writeUInt32BE((bytes.readUInt32BE(number) + round * 0x100000) >>> 0, number);
      });
      yield bytes;
    }
  });
  return {
    path,
    seconds: rounds * ROUND_SECONDS,
  };
}

const portOf = (round) => 32_768 + Math.floor(round / ROUNDS_PER_CONNECTION);

/**
 * Generates a transaction log of `size` bytes by repeating the recorded transactions a minute apart. Returns
 * its path and the time of its middle.
 */
export function largeTransactionLog(size, dir) {
  const source = readFileSync(join(RECORDING, 'version-2/log.100000001'));
  const headerOffsets = [];
  let end = 16;
  for (; source.readInt32BE(end + 8) > 0; end += 13 + source.readInt32BE(end + 8))
    headerOffsets.push(end - 16);
  const body = source.subarray(16, end);
  const rounds = Math.ceil(size / body.length);
  const path = writeOnce(dir, `transactions-${size}`, 'zk-3/version-2/log.100000001', function* () {
    yield source.subarray(0, 16);
    for (let round = 0; round < rounds; round++) {
      const bytes = Buffer.from(body);
      for (const at of headerOffsets) {
        const transaction = at + 12;
        const length = bytes.readInt32BE(at + 8);
        bytes.writeUInt32BE(
          bytes.readUInt32BE(transaction + 16) + round * headerOffsets.length,
          transaction + 16,
        );
        bytes.writeBigInt64BE(
          bytes.readBigInt64BE(transaction + 20) + BigInt(round * 60_000),
          transaction + 20,
        );
        bytes.writeUInt32BE(adler32(bytes.subarray(transaction, transaction + length)), at + 4);
      }
      yield bytes;
    }
  });
  return { path, middle: Number(source.readBigInt64BE(48)) + (rounds >> 1) * 60_000 };
}

function adler32(bytes) {
  let [sum, sums] = [1, 0];
  for (const byte of bytes) {
    sum = (sum + byte) % 65_521;
    sums = (sums + sum) % 65_521;
  }
  return sums * 65_536 + sum;
}

/** Writes a file unless it exists, and removes it if writing fails. */
function writeOnce(dir, name, file, chunks) {
  const path = join(dir ?? join(tmpdir(), 'log-lens-bench'), `recorded-${GENERATION}-${name}`, file);
  if (existsSync(path)) return path;
  process.stderr.write(`writing ${path}\n`);
  mkdirSync(join(path, '..'), { recursive: true });
  const handle = openSync(path, 'w');
  let isComplete = false;
  try {
    for (const chunk of chunks()) writeSync(handle, chunk);
    isComplete = true;
  } finally {
    closeSync(handle);
    if (!isComplete) rmSync(path);
  }
  return path;
}

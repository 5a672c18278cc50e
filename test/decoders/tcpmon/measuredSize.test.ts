import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { HostPrinter } from '../../../server/src/decoders/tcpmon/counterPrinters.ts';
import { HOST_COUNTERS } from '../../../server/src/decoders/tcpmon/counters.ts';
import { SocketPrinter } from '../../../server/src/decoders/tcpmon/socketPrinter.ts';
import { TextBuffer } from '../../../server/src/decoders/tcpmon/textBuffer.ts';
import { ProtobufReader } from '../../../server/src/decoders/tcpmon/protobufReader.ts';
import { oneOf, randomInt, seeded } from '../../log/random.ts';
import { double, encode, type Message, nested, socket, text, varint } from '../../support/tcpmonData.ts';

const SUFFIX = Buffer.from(' 1698114690\n');

/** Returns the bytes and lines that the printer predicts for a socket, and those that it really prints. */
function measureAndPrint(body: Uint8Array): {
  measured: number;
  printed: number;
  lines: number;
  newlines: number;
} {
  const printer = new SocketPrinter('zk-9');
  const { bytes: measured, lines } = printer.measure(new ProtobufReader(body), body.length, SUFFIX.length);
  const into = new TextBuffer(1 << 20);
  printer.print(new ProtobufReader(body), body.length, SUFFIX, into);
  const newlines = into.bytes.subarray(0, into.length).filter((byte) => byte === 0x0a).length;
  return { measured, printed: into.length, lines, newlines };
}

/** The protobuf field numbers of a socket's floating-point values. */
const FLOATS = [15, 16, 17, 20, 21, 22, 23, 24, 30];

describe('the measured size of a record', () => {
  it('equals the printed length of a socket, whatever its values', () => {
    const random = seeded(41);
    for (let round = 0; round < 400; round++) {
      const fields: [number, ReturnType<typeof varint>][] = Array.from(
        { length: randomInt(random, 0, 20) },
        () => {
          const field = randomInt(random, 3, 56);
          if (FLOATS.includes(field)) {
            return [field, double(oneOf(random, [0, 1 / 128, 0.1, 1e9, 3.5e15, 1e21, -0, NaN, Infinity]))];
          }
          if (field <= 10 && field >= 6) return [field, text('x'.repeat(randomInt(random, 0, 5)))];
          return [field, varint(oneOf(random, [0, 1, 9, 10, 11, 4_294_967_295, 2 ** 40, 2n ** 60n, -1]))];
        },
      );
      const body = encode([
        ...(round % 2 === 0 ? socket('10.0.0.1:2181', '10.0.0.2:4\x07', round) : []),
        ...fields,
      ]);
      let sizes;
      try {
        sizes = measureAndPrint(body);
      } catch {
        // An invalid socket is already rejected when it is measured.
        assert.throws(() =>
          new SocketPrinter('zk-9').measure(new ProtobufReader(body), body.length, SUFFIX.length),
        );
        continue;
      }
      assert.deepEqual([sizes.measured, sizes.lines], [sizes.printed, sizes.newlines], `round ${round}`);
    }
  });

  it('equals the printed length around each power of ten and two, and where a fraction rounds up', () => {
    const numbers = [...Array(15).keys()].flatMap((power) => [10 ** power - 1, 10 ** power]);
    for (let bits = 7; bits < 49; bits++) numbers.push(2 ** bits - 1, 2 ** bits);
    for (const number of numbers) {
      const fields: Message = [
        [5, varint(number)],
        [4, varint(number % 2 ** 32)],
        [8, nested([[2, varint((number * 3) % 2 ** 32)]])],
        [9, nested([[2, varint(number)]])],
        [10, nested([[2, varint(number % 2 ** 31)]])],
      ];
      const { measured, printed } = measureAndPrint(encode(fields));
      assert.equal(measured, printed, `${number}`);
    }
    for (const number of numbers)
      for (const deduction of [0, 4e-7, 6e-7, 1e-6, 9e-5, 1.1e-3, 0.5, 1 / 128]) {
        const { measured, printed } = measureAndPrint(encode([[20, double(number - deduction)]]));
        assert.equal(measured, printed, `${number} - ${deduction}`);
      }
  });

  it('equals the printed length of host counters, also if a field is unknown or repeated', () => {
    const random = seeded(43);
    const printer = new HostPrinter('zk-9');
    for (let round = 0; round < 200; round++) {
      const message: [number, ReturnType<typeof varint>][] = [...HOST_COUNTERS.indexByField.keys()]
        .filter(() => round % 3 > 0 || randomInt(random, 0, 1) > 0)
        .map((field) => [field, varint(oneOf(random, [0, 9, 10, 4_294_967_296, 2 ** 48]))]);
      if (round % 4 > 0) message.push([303, varint(-1)]);
      if (round % 5 === 0) message.push([oneOf(random, [3, 99, 101, 303, 751]), varint(1)]);
      const body = encode([[1, varint(1_698_114_690)], ...message]);
      const { bytes } = printer.measure(new ProtobufReader(body), body.length, SUFFIX.length);
      const into = new TextBuffer(1 << 20);
      printer.print(new ProtobufReader(body), body.length, SUFFIX, into);
      assert.equal(bytes, into.length, `round ${round}`);
    }
  });
});

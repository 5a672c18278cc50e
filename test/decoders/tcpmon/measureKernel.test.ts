import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { HostPrinter } from '../../../server/src/decoders/tcpmon/counterPrinters.ts';
import { HOST_COUNTERS } from '../../../server/src/decoders/tcpmon/counters.ts';
import { MeasureKernel } from '../../../server/src/decoders/tcpmon/measureKernel.ts';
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

const kernel = new MeasureKernel(',Hostname=zk-9'.length, SUFFIX.length);

/**
 * Returns the bytes and lines that the WebAssembly kernel predicts for a socket. This fast path handles only
 * "ordinary" sockets, and the result is undefined for all others.
 */
function measureInKernel(body: Uint8Array): { lines: number; measured: number } | undefined {
  const record = encode([
    [1, varint(1_698_114_690)],
    [3, { bytes: body }],
  ]);
  const rowCount = kernel.measureSockets(record, 0, record.length, 0, false);
  if (kernel.stoppedAtUnusualSocket) return undefined;
  assert.deepEqual([rowCount, kernel.second, kernel.stoppedAt], [1, 1_698_114_690, record.length]);
  return { lines: kernel.rows[1] ?? 0, measured: kernel.rows[2] ?? 0 };
}

const isOrdinary = (body: Uint8Array): boolean => measureInKernel(body) !== undefined;

/** The protobuf field numbers of a socket's floating-point values. */
const FLOATS = [15, 16, 17, 20, 21, 22, 23, 24, 30];

describe('the measured size of a record', () => {
  it('equals the printed length of a socket, whatever its values', () => {
    const random = seeded(41);
    let fastPathCount = 0;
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
      const inKernel = measureInKernel(body);
      if (inKernel) {
        fastPathCount++;
        assert.deepEqual(
          [inKernel.measured, inKernel.lines],
          [sizes.printed, sizes.newlines],
          `round ${round}`,
        );
      }
      assert.deepEqual([sizes.measured, sizes.lines], [sizes.printed, sizes.newlines], `round ${round}`);
    }
    assert.ok(fastPathCount > 10, `${fastPathCount} ordinary ones`);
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
      const body = encode(fields);
      assert.deepEqual(
        measureInKernel(body),
        { lines: measureAndPrint(body).lines, measured: measureAndPrint(body).printed },
        `${number}`,
      );
    }
    let fastPathCount = 0;
    for (const number of numbers)
      for (const deduction of [0, 4e-7, 6e-7, 1e-6, 9e-5, 1.1e-4, 0.5, 1 / 128]) {
        const body = encode([[20, double(number - deduction)]]);
        const inKernel = measureInKernel(body);
        if (!inKernel) continue;
        fastPathCount++;
        assert.equal(inKernel.measured, measureAndPrint(body).printed, `${number} - ${deduction}`);
      }
    assert.ok(fastPathCount > numbers.length * 6, `${fastPathCount} ordinary ones`);
  });

  it('uses the fast path for the usual sockets of a busy host, and for no others', () => {
    const usual = socket('::ffff:10.255.0.141:2181', '::ffff:10.255.0.142:30001', 7);
    const process = nested([
      [1, text('java')],
      [2, varint(5283)],
      [3, varint(9)],
    ]);
    assert.equal(
      isOrdinary(encode(socket('10.0.0.1:1', '10.0.0.2:2', 3).filter(([field]) => field !== 38))),
      true,
    );
    const rest = usual.filter(([field]) => field !== 38);
    assert.equal(isOrdinary(encode([...rest, [38, varint(2 ** 48)]])), true);
    assert.equal(isOrdinary(encode([...rest, [8, process]])), true, 'a second process');
    assert.equal(isOrdinary(encode(usual)), false, 'a number of more than 49 bits');
    assert.equal(isOrdinary(encode([...rest, [4, varint(1)]])), false, 'a field twice');
    assert.equal(isOrdinary(encode([...rest, [29, varint(1)]])), false, 'an unknown field');
    assert.equal(isOrdinary(encode(rest).subarray(0, -1)), false, 'cut off');
    const withLineFeed = rest.map((pair) => (pair[0] === 7 ? ([7, text('a\nb')] as const) : pair));
    assert.equal(isOrdinary(encode(withLineFeed)), false, 'a line feed in a name');
  });

  it('equals the printed length of host counters, unless a field is unknown or repeated', () => {
    const random = seeded(43);
    const printer = new HostPrinter('zk-9');
    const zeros = printer.measure(new ProtobufReader(new Uint8Array()), 0, SUFFIX.length);
    let fastPathCount = 0;
    for (let round = 0; round < 200; round++) {
      const message: [number, ReturnType<typeof varint>][] = [...HOST_COUNTERS.indexByField.keys()]
        .filter(() => round % 3 > 0 || randomInt(random, 0, 1) > 0)
        .map((field) => [field, varint(oneOf(random, [0, 9, 10, 4_294_967_296, 2 ** 48]))]);
      if (round % 4 > 0) message.push([303, varint(-1)]);
      if (round % 5 === 0) message.push([oneOf(random, [3, 99, 101, 303, 751]), varint(1)]);
      const body = encode([[1, varint(1_698_114_690)], ...message]);
      const extraBytes = kernel.measureHost(body, 0, body.length);
      const numbers = message.map(([field]) => field);
      const isOrdinaryHost = numbers.every(
        (field, at) => HOST_COUNTERS.indexByField.has(field) && numbers.indexOf(field) === at,
      );
      assert.equal(extraBytes >= 0, isOrdinaryHost, `round ${round}`);
      if (!isOrdinaryHost) continue;
      fastPathCount++;
      const into = new TextBuffer(1 << 20);
      printer.print(new ProtobufReader(body), body.length, SUFFIX, into);
      assert.equal(zeros.bytes + extraBytes, into.length, `round ${round}`);
    }
    assert.ok(fastPathCount > 10, `${fastPathCount} ordinary ones`);
  });
});

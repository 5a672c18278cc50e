import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { ByteSource } from '../../../server/src/reading/source/byteSource.ts';
import type { FrameParts, MeasuredFrame } from '../../../server/src/decoders/tcpmon/frameParts.ts';
import { FramePrinter } from '../../../server/src/decoders/tcpmon/framePrinter.ts';
import { walkFrames } from '../../../server/src/decoders/tcpmon/walkFrames.ts';
import { oneOf, randomInt, seeded } from '../../log/random.ts';
import {
  counters,
  encode,
  frame,
  type Message,
  metric,
  nested,
  socket,
  text,
  varint,
} from '../../support/tcpmonData.ts';

const SECOND = 1_698_114_690;

/** Measures every record separately. */
class UnbatchedPrinter extends FramePrinter {
  override measureOrdinary(): number {
    return 0;
  }
}

/** Counts the records that are measured in a batch, and those that are not. */
class CountingPrinter extends FramePrinter {
  batched = 0;
  unbatched = 0;

  override measureOrdinary(
    bytes: Uint8Array,
    parts: FrameParts,
    visit: (body: number, measured: MeasuredFrame) => void,
  ): number {
    return super.measureOrdinary(bytes, parts, (body, measured) => {
      this.batched++;
      visit(body, measured);
    });
  }

  override measure(...args: Parameters<FramePrinter['measure']>): Promise<MeasuredFrame> {
    this.unbatched++;
    return super.measure(...args);
  }
}

async function collectFrames(bytes: Uint8Array, printer: FramePrinter) {
  const source: ByteSource = {
    size: bytes.length,
    read: (into, position) => {
      const found = bytes.subarray(position, position + into.length);
      into.set(found);
      return Promise.resolve(found.length);
    },
  };
  const seen: unknown[] = [];
  const damages = await walkFrames(source, printer, (offset, measured, { offsets, lines, bytes }) =>
    seen.push([offset, measured, [...offsets], [...lines], [...bytes]]),
  );
  return { seen, damages: damages.notes };
}

const random = seeded(53);
const randomCounter = (): number => oneOf(random, [0, 9, 10, 127, 128, 70_000, 2 ** 40]);

/** Builds a socket that the WebAssembly fast path can measure, by omitting field 38, which exceeds 2^53. */
const ordinarySocket = (index: number): Message =>
  socket('10.0.0.1:2181', `10.0.0.2:${30_000 + index}`, index).filter(([field]) => field !== 38);

const item = (message: Message): Message[number] => [3, nested(message)];

function randomInterface(): Message {
  const fields: (readonly [number, ReturnType<typeof varint>])[] = [
    [1, text(oneOf(random, ['lo', 'port-storage', '']))],
  ];
  for (let field = 2; field <= 10; field++) if (random() < 0.5) fields.push([field, varint(randomCounter())]);
  return fields.sort(() => random() - 0.5);
}

const randomOrdinaryRecord = (second: number): Uint8Array =>
  oneOf(random, [
    () =>
      metric(
        'tcp',
        second,
        Array.from({ length: randomInt(random, 0, 30) }, (_, index) => item(ordinarySocket(index))),
      ),
    () =>
      metric(
        'nic',
        second,
        Array.from({ length: randomInt(random, 0, 5) }, () => item(randomInterface())),
      ),
    () => counters(second, { 100: 1, 102: randomCounter(), 303: -1, 311: randomCounter() }),
  ])();

/** Valid and invalid records that the WebAssembly fast path cannot measure. */
const UNUSUAL_RECORDS: readonly ((second: number) => Uint8Array)[] = [
  (second) => metric('tcp', second, [item(socket('10.0.0.1:1', '10.0.0.2:2', 3)), item(ordinarySocket(1))]),
  (second) => metric('tcp', second, [item([[29, varint(1)]])]),
  (second) => metric('tcp', second, [item(ordinarySocket(1)), [4, varint(7)], item(ordinarySocket(2))]),
  (second) =>
    metric('nic', second, [
      item([
        [1, text('a')],
        [1, text('bb')],
      ]),
    ]),
  (second) => metric('nic', second, [item([[1, text('a\nb')]])]),
  (second) =>
    metric('nic', second, [
      item([
        [2, varint(1)],
        [2, varint(100)],
      ]),
    ]),
  (second) => metric('nic', second, [item([[2, varint(2n ** 60n)]]), item([[11, varint(1)]])]),
  (second) => counters(second, { 3: 5, 4: 100 }),
  (second) => counters(second, { 100: 2n ** 63n }),
  () => metric('tcp', 5, [item(ordinarySocket(1))]),
  () => metric('net', 10_000_000_000, [[100, varint(1)]]),
  (second) => Buffer.concat([counters(second, { 100: 1 }), encode([[9, varint(1)]])]),
  (second) => Buffer.concat([counters(second, { 100: 1 }), metric('tcp', second, [item(ordinarySocket(1))])]),
  () => new Uint8Array(),
  () => Buffer.from('no message at all'),
];

describe('ordinary records, which the WebAssembly fast path measures in batches,', () => {
  it('give the same result in a batch as one by one, whatever is between them', async () => {
    const counting = new CountingPrinter('zk-9');
    for (let round = 0; round < 40; round++) {
      const pieces: Uint8Array[] = [];
      for (let index = 0; index < 60; index++) {
        const second = SECOND + index;
        if (random() < 0.1) pieces.push(frame(oneOf(random, UNUSUAL_RECORDS)(second)));
        else if (round % 4 === 3 && random() < 0.05) pieces.push(Buffer.from('damage \xde\xad', 'latin1'));
        else pieces.push(frame(randomOrdinaryRecord(second)));
      }
      const all = Buffer.concat(pieces);
      const bytes = round % 3 === 2 ? all.subarray(0, -randomInt(random, 1, 40)) : all;
      assert.deepEqual(
        await collectFrames(bytes, counting),
        await collectFrames(bytes, new UnbatchedPrinter('zk-9')),
        `round ${round}`,
      );
    }
    assert.ok(counting.batched > 40 * 40, `${counting.batched} batched`);
    assert.ok(counting.unbatched > 40, `${counting.unbatched} unbatched`);
  });

  it('are interrupted by each unusual record, which is measured separately', async () => {
    for (const [position, unusual] of UNUSUAL_RECORDS.entries()) {
      const counting = new CountingPrinter('zk-9');
      const bytes = Buffer.concat([
        frame(counters(SECOND, { 100: 1 })),
        frame(unusual(SECOND)),
        frame(counters(SECOND, { 100: 1 })),
      ]);
      assert.deepEqual(
        await collectFrames(bytes, counting),
        await collectFrames(bytes, new UnbatchedPrinter('zk-9')),
        `unusual record ${position}`,
      );
      assert.equal(counting.batched, 2, `unusual record ${position}`);
    }
  });

  it('are split into several batches if they do not fit into one', async () => {
    const busy = metric(
      'tcp',
      SECOND,
      Array.from({ length: 4000 }, (_, index) => item(ordinarySocket(index))),
    );
    const quiet = Array.from({ length: 700 }, (_, index) => frame(counters(SECOND + index, { 100: index })));
    const bytes = Buffer.concat([...quiet, ...Array.from({ length: 12 }, () => frame(busy)), ...quiet]);
    const counting = new CountingPrinter('zk-9');
    assert.deepEqual(
      await collectFrames(bytes, counting),
      await collectFrames(bytes, new UnbatchedPrinter('zk-9')),
    );
    assert.equal(counting.unbatched, 0);
    assert.equal(counting.batched, 1412);
  });
});

import type { Yielder } from '../../reading/yielder.ts';
import type { FrameKind } from './frameParts.ts';
import { LENGTH_DELIMITED, MalformedError, ProtobufReader, tagOf, VARINT } from './protobufReader.ts';

/** The range of valid timestamps. The export writes ten digits, which cover 2001-09-09 to 2286-11-20. */
const FIRST_SECOND = 1_000_000_000;
const LAST_SECOND = 9_999_999_999;
const SECOND_TAG = tagOf(1, VARINT);
export const ITEM_TAG = tagOf(3, LENGTH_DELIMITED);

export const isPlausibleSecond = (second: number): boolean => second >= FIRST_SECOND && second <= LAST_SECOND;

/** What a frame is about, its time in seconds since the epoch, and where its content ends in the body. */
export interface Frame {
  readonly kind: FrameKind;
  readonly second: number;
  readonly end: number;
}

/** Receives an item, whose fields are `[reader.pos, end)`. Printing it starts at `offset` in the body. */
export type ItemVisitor = (reader: ProtobufReader, end: number, kind: FrameKind, offset: number) => void;

/**
 * Visits the items of a frame's body, which is a `Metric` of tcpmon's proto/tcpmon.proto. Rejects with {@link
 * MalformedError} if the body is damaged or `visit` throws, or with the signal's reason.
 */
export async function readItems(body: Uint8Array, yielder: Yielder, visit: ItemVisitor): Promise<Frame> {
  try {
    const reader = new ProtobufReader(body);
    const { kind, start, end } = contentOf(reader);
    reader.pos = start;
    let second = 0;
    for (let items = 0; reader.pos < end;) {
      const offset = reader.pos;
      const tag = reader.uint32();
      if (tag === SECOND_TAG) second = reader.int64AsNumber();
      else if (tag === ITEM_TAG && kind !== 3) {
        const itemEnd = reader.nestedEnd(end);
        visit(reader, itemEnd, kind, offset);
        reader.pos = itemEnd;
        if ((++items & 255) === 0) await yielder.yieldIfDue();
      } else reader.skipField(tag, end);
    }
    reader.checkEnd(end);
    if (!isPlausibleSecond(second)) throw new MalformedError('it has no time');
    // A host's counters are fields of the content itself.
    reader.pos = start;
    if (kind === 3) visit(reader, end, kind, start);
    return { kind, second, end };
  } catch (error) {
    yielder.throwIfAborted();
    // The errors of the protobuf runtime have no class of their own.
    throw error instanceof MalformedError ? error : new MalformedError('it is no message of tcpmon');
  }
}

/**
 * Finds the content field of a Metric, and returns its kind and its position in the body. If there are
 * several, the last one counts.
 */
function contentOf(reader: ProtobufReader): { kind: FrameKind; start: number; end: number } {
  let content: { kind: FrameKind; start: number; end: number } | undefined;
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const field = tag >>> 3;
    if ((tag & 7) === LENGTH_DELIMITED && field >= 1 && field <= 3) {
      const end = reader.nestedEnd(reader.len);
      content = { kind: field as FrameKind, start: reader.pos, end };
      reader.pos = end;
    } else reader.skipField(tag, reader.len);
  }
  reader.checkEnd(reader.len);
  if (!content) throw new MalformedError('it holds nothing');
  return content;
}

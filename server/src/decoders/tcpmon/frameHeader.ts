import { isPlausibleSecond } from './frameItems.ts';
import type { FrameKind } from './frameParts.ts';

/** The size of the magic number and the length before each body. */
export const FRAME_HEADER_BYTES = 6;
/** The number of bytes at the start of a frame that {@link parseFrameStart} reads. */
export const FRAME_START_BYTES = 32;
/** The largest body that is read: sixty times that of a host with 5,540 sockets. */
export const MAX_BODY_BYTES = 64 << 20;

/** The protobuf tags of the three kinds of content: fields 1 to 3, each with a length. */
const CONTENT_TAGS = [0x0a, 0x12, 0x1a];
/** The tag of a content's first field, a varint. */
const TIMESTAMP_TAG = 0x08;

/** Whether a frame's magic number, 0xADDE in little endian, is at `at`. */
export const hasMagic = (bytes: Uint8Array, at = 0): boolean => bytes[at] === 0xde && bytes[at + 1] === 0xad;

/**
 * Reads the length of a frame's body. Undefined if the magic number is missing or the header is truncated.
 */
export function bodyLength(bytes: Uint8Array): number | undefined {
  if (!hasMagic(bytes) || bytes.length < FRAME_HEADER_BYTES) return undefined;
  return new DataView(bytes.buffer, bytes.byteOffset, FRAME_HEADER_BYTES).getUint32(2, true);
}

/**
 * Recognises a frame as tcpmon writes it: a single content field that fills the body and starts with its
 * timestamp. Undefined for anything else, including a valid frame whose fields are in another order.
 */
export function parseFrameStart(
  bytes: Uint8Array,
): { readonly length: number; readonly kind: FrameKind; readonly second: number } | undefined {
  const length = bodyLength(bytes);
  if (length === undefined || length === 0 || length > MAX_BODY_BYTES) return undefined;
  const tag = bytes[FRAME_HEADER_BYTES];
  if (tag === undefined || !CONTENT_TAGS.includes(tag)) return undefined;
  const contentLength = varintAt(bytes, FRAME_HEADER_BYTES + 1);
  // Later versions of tcpmon may add fields after the content.
  if (
    !contentLength ||
    contentLength.value + contentLength.next - FRAME_HEADER_BYTES > length ||
    bytes[contentLength.next] !== TIMESTAMP_TAG
  )
    return undefined;
  const timestamp = varintAt(bytes, contentLength.next + 1);
  return timestamp && isPlausibleSecond(timestamp.value)
    ? { length, kind: (tag >> 3) as FrameKind, second: timestamp.value }
    : undefined;
}

function varintAt(bytes: Uint8Array, at: number): { value: number; next: number } | undefined {
  let value = 0;
  for (let index = 0; index < 6; index++) {
    const byte = bytes[at + index];
    if (byte === undefined) return undefined;
    value += (byte & 0x7f) * 2 ** (7 * index);
    if (byte < 0x80) return { value, next: at + index + 1 };
  }
  return undefined;
}

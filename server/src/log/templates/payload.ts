/** Shorter Base64 cannot be told from a name. */
export const MIN_PAYLOAD_LENGTH = 20;
/** A path has a slash in about this many characters, and Base64 in 64. */
const PATH_PART_LENGTH = 8;

/**
 * Reads the Base64 characters from `start` on. Returns their end if they are a payload, and that end negated if they
 * are a name or a path, which have few capitals and long runs of small letters.
 */
export function payloadEnd(bytes: Uint8Array, start: number, end: number): number {
  let capitals = 0;
  let smallPairs = 0;
  let slashes = 0;
  let hasSmall = false;
  let hasDigit = false;
  // A plus, or the `AAA` of zero bytes.
  let hasSign = false;
  let at = start;
  for (let last = 0; at < end; at++) {
    const code = bytes[at] as number;
    if (code >= 0x61 && code <= 0x7a) {
      hasSmall = true;
      if (last >= 0x61) smallPairs++;
    } else if (code >= 0x41 && code <= 0x5a) {
      capitals++;
      hasSign ||= code === 0x41 && last === code && bytes[at - 2] === code;
    } else if (code >= 0x30 && code <= 0x39) hasDigit = true;
    else if (code === 0x2b) hasSign = true;
    else if (code === 0x2f) slashes++;
    else break;
    last = code;
  }
  const length = at - start;
  const isPadded = at + 1 < end && bytes[at] === 0x3d && bytes[at + 1] === 0x3d;
  const isPayload =
    hasSign || isPadded
      ? 2 * capitals > smallPairs
      : hasSmall && hasDigit && capitals > smallPairs && slashes * PATH_PART_LENGTH < length;
  return isPayload && length >= MIN_PAYLOAD_LENGTH ? at : -at;
}

const BASE64 = /[a-z\d+/]{20,}={0,2}/gi;

/** Replaces each Base64 payload with a number. */
export const withoutPayloads = (text: string): string =>
  text.replace(BASE64, (run) => (payloadEnd(Buffer.from(run), 0, run.length) > 0 ? '0' : run));

// Reads session ids from text, for the server and the client.

/**
 * Parses a session id to an unsigned 64-bit number. Accepts every form that ZooKeeper prints:
 * `0x2001776d0d90000`, the doubled `0x0x2001776d0d90000` of ConnectionBean, and signed decimal
 * (LearnerHandler.packetToString, AdminServer). Undefined for other text, or if it does not fit 64 bits.
 */
export function parseSessionId(text: string): bigint | undefined {
  const trimmed = text.trim();
  const hex = /^(?:0x)+([0-9a-f]{1,16})$/i.exec(trimmed);
  if (hex) return BigInt(`0x${hex[1]}`);
  if (/^-?\d{1,20}$/.test(trimmed)) {
    const value = BigInt(trimmed);
    if (value >= -(1n << 63n) && value < 1n << 64n) return BigInt.asUintN(64, value);
    return undefined;
  }
  const bare = /^[0-9a-f]{14,16}$/i.exec(trimmed);
  return bare ? BigInt(`0x${trimmed}`) : undefined;
}

/** `0x2001776d0d90000`: as `Long.toHexString` prints it. */
export const formatSessionId = (id: bigint): string => `0x${id.toString(16)}`;

/** Matches a possible session id, with an optional name (`s=0x2001776d0d90000`) or Java's suffix `L`. */
const CANDIDATE =
  /(?<!\w)(?:[a-z]{1,12}=)?(?<number>(?:0x){1,2}[0-9a-f]{1,16}|-?\d{1,20}|[0-9a-f]{1,16})L?(?!\w)/gi;

/** The number of hex digits in the shortest id with a myid above 0. */
const MIN_HEX_DIGITS = 15;
/** The number of decimal digits in the shortest id with a myid above 0. */
const MIN_DECIMAL_DIGITS = 17;

/** Returns the session id at a column of a line, as `0x` and lower-case hex. */
export function sessionIdAt(line: string, column: number): string | undefined {
  const match = [...line.matchAll(CANDIDATE)].find(
    ({ index, 0: text }) => index <= column && column <= index + text.length,
  );
  return match && parseLongId(match.groups?.['number'] ?? '');
}

/**
 * Returns the first session id in a selected or typed text. A lone `0x` number may be shorter, as the ids of
 * server 0 are.
 */
export function sessionIdIn(text: string): string | undefined {
  if (/^0x[0-9a-f]{1,16}$/i.test(text.trim())) return canonical(text);
  for (const { groups } of text.matchAll(CANDIDATE)) {
    const id = parseLongId(groups?.['number'] ?? '');
    if (id !== undefined) return id;
  }
  return undefined;
}

/**
 * Parses a number that is long enough to be a session id. Fifteen or sixteen digits are too few for a decimal
 * id, so they are read as hex.
 */
function parseLongId(text: string): string | undefined {
  if (/^-?\d+$/.test(text) && text.length >= MIN_DECIMAL_DIGITS) return canonical(text);
  const digits = text.replace(/^(?:0x)+/i, '');
  return digits.length >= MIN_HEX_DIGITS ? canonical(`0x${digits}`) : undefined;
}

function canonical(text: string): string | undefined {
  const id = parseSessionId(text);
  return id === undefined ? undefined : formatSessionId(id);
}

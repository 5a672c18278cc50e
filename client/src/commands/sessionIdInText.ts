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
  const hex = /^0x([0-9a-f]{1,16})$/i.exec(text.trim())?.[1];
  if (hex !== undefined) return formatId(BigInt(`0x${hex}`));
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
  if (/^-?\d+$/.test(text) && text.length >= MIN_DECIMAL_DIGITS) {
    const value = BigInt(text);
    return value >= -(1n << 63n) && value < 1n << 64n ? formatId(value) : undefined;
  }
  const digits = text.replace(/^(?:0x)+/i, '');
  return digits.length >= MIN_HEX_DIGITS && !digits.startsWith('-')
    ? formatId(BigInt(`0x${digits}`))
    : undefined;
}

const formatId = (id: bigint): string => `0x${BigInt.asUintN(64, id).toString(16)}`;

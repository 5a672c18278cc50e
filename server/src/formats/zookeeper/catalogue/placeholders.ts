import { MINUS } from '../../../log/ascii.ts';
import { truncated } from '../../../protocol/truncated.ts';
import { formatSessionId, parseSessionId, parseZxid, readZxid } from '../../../zookeeper/ids.ts';
import type { FieldValue } from '../../../log/record.ts';

/** Finds the end of a placeholder's text that starts at `at` in a message. -1 if there is no such text. */
export type FindEnd = (message: string, at: number) => number;

const MAX_HEX = 16;
const MAX_DIGITS = 19;

/** Up to 19 digits. */
export const endOfDigits: FindEnd = (message, at) => {
  let end = at;
  while (end - at < MAX_DIGITS && isDigit(message.charCodeAt(end))) end++;
  return end > at ? end : -1;
};

/** Up to 19 digits, with an optional minus sign. */
export const endOfInteger: FindEnd = (message, at) =>
  endOfDigits(message, message.charCodeAt(at) === MINUS ? at + 1 : at);

/** Up to 16 hex digits in lower case, without `0x`. */
export const endOfBareHex: FindEnd = (message, at) => {
  let end = at;
  while (end - at < MAX_HEX && isLowerHex(message.charCodeAt(end))) end++;
  return end > at ? end : -1;
};

/** `0x` and up to 16 hex digits in any case. */
export const endOfHex: FindEnd = (message, at) =>
  hasHexPrefix(message, at) ? endOfAnyHex(message, at + 2) : -1;

/** A hex number with one or two `0x` prefixes. */
export const endOfSession: FindEnd = (message, at) => {
  if (!hasHexPrefix(message, at)) return -1;
  const endWithTwoPrefixes = endOfHex(message, at + 2);
  return endWithTwoPrefixes >= 0 ? endWithTwoPrefixes : endOfAnyHex(message, at + 2);
};

/** Creates a finder for the text that a sticky pattern matches. */
export const endOfPattern =
  (pattern: RegExp): FindEnd =>
  (message, at) => {
    pattern.lastIndex = at;
    return pattern.test(message) ? pattern.lastIndex : -1;
  };

const endOfAnyHex: FindEnd = (message, at) => {
  let end = at;
  while (end - at < MAX_HEX && isAnyHex(message.charCodeAt(end))) end++;
  return end > at ? end : -1;
};

const isDigit = (code: number): boolean => code >= 0x30 && code <= 0x39;
const isLowerHex = (code: number): boolean => isDigit(code) || (code >= 0x61 && code <= 0x66);
const isAnyHex = (code: number): boolean => isLowerHex(code) || (code >= 0x41 && code <= 0x46);
const hasHexPrefix = (message: string, at: number): boolean =>
  message.charCodeAt(at) === 0x30 && (message.charCodeAt(at + 1) | 0x20) === 0x78;

/** A type of value that a template's placeholder can match. */
export interface PlaceholderType {
  /**
   * Finds the end of the text that starts at `at`, or -1 if it is not of this type. Absent for free text,
   * which ends where the template's next words start.
   */
  readonly findEnd?: (message: string, at: number) => number;
  /** The field that it fills if the placeholder has no name. */
  readonly field?: string;
  /** An additional field that the first placeholder of this type in a message fills. */
  readonly firstField?: 'sessionId' | 'zxid' | 'address';
  /** A second field that is computed from the same text, such as the epoch of a zxid. */
  readonly derived?: { readonly field: string; readonly read: (text: string) => FieldValue | undefined };
  /** Parses the value. Undefined if the text is not valid. */
  readonly read: (text: string) => FieldValue | undefined;
  /** These parse the session id or the zxid in the text, for types that hold one. */
  readonly session?: (text: string) => bigint | undefined;
  readonly zxid?: (text: string) => bigint | undefined;
}

/**
 * A session id or zxid in canonical form: lower-case hex with `0x` and no leading zeros. Most logs use it.
 */
const CANONICAL = /^0x[1-9a-f][0-9a-f]{0,15}$/;

const sessionType = (findEnd: FindEnd, prefix = ''): PlaceholderType => {
  const session = (text: string): bigint | undefined => parseSessionId(prefix + text);
  const read = (text: string): string | undefined => {
    if (CANONICAL.test(text)) return text;
    const id = session(text);
    return id === undefined ? undefined : formatSessionId(id);
  };
  return { findEnd, field: 'sessionId', firstField: 'sessionId', read, session };
};

const zxidType = (findEnd: FindEnd, radix: 10 | 16): PlaceholderType => {
  const zxid = (text: string): bigint | undefined => parseZxid(text, radix);
  const read = (text: string): string | undefined => {
    if (CANONICAL.test(text)) return text;
    const value = zxid(text);
    return value === undefined ? undefined : `0x${value.toString(16)}`;
  };
  return { findEnd, field: 'zxid', firstField: 'zxid', read, zxid };
};

const withEpoch = (type: PlaceholderType): PlaceholderType => ({
  ...type,
  derived: {
    field: 'epoch',
    read: (text) => {
      const zxid = type.zxid?.(text);
      return zxid === undefined ? undefined : readZxid(zxid).epoch;
    },
  },
});

const numberType = (findEnd: FindEnd, field?: string): PlaceholderType => ({
  findEnd,
  ...(field === undefined ? {} : { field }),
  read: Number,
});

const MAX_TEXT_LENGTH = 400;
const truncate = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? truncated(text, MAX_TEXT_LENGTH) : text.trimEnd();

/** The placeholder types of the templates, by name. */
export const placeholderTypes: Readonly<Record<string, PlaceholderType>> = {
  /** `0x2001776d0d90000`, with one `0x` or two. */
  session: sessionType(endOfSession),
  sessionDecimal: sessionType(endOfInteger),
  /** Hex without `0x`. */
  sessionBare: sessionType(endOfBareHex, '0x'),
  zxid: zxidType(endOfHex, 16),
  zxidDecimal: zxidType(endOfInteger, 10),
  zxidBare: zxidType(endOfBareHex, 16),
  /** The zxid with which a leader starts an epoch. Its high half is the epoch. */
  epochZxid: withEpoch(zxidType(endOfHex, 16)),
  epochZxidDecimal: withEpoch(zxidType(endOfInteger, 10)),
  /** The id of the server that logs the message. */
  myid: numberType(endOfInteger, 'myid'),
  /** The id of another server. */
  peer: numberType(endOfInteger, 'peerMyid'),
  epoch: numberType(endOfInteger, 'epoch'),
  epochHex: { ...numberType(endOfPattern(/(?:0x)?[0-9a-f]{1,16}/y), 'epoch'), read: hexNumber },
  ms: numberType(endOfDigits, 'durationMs'),
  /** A session timeout that has elapsed. */
  timeout: {
    ...numberType(endOfDigits, 'timeoutMs'),
    derived: { field: 'durationMs', read: Number },
  },
  n: numberType(endOfPattern(/-?\d+(?:\.\d+)?/y)),
  /** A number in hex, with or without `0x`. */
  hex: { findEnd: endOfPattern(/(?:0x)?[0-9a-f]{1,16}/iy), read: hexNumber },
  /** A configuration version: the zxid that created it, in hex. 0 if it was never changed. */
  configuration: {
    findEnd: endOfPattern(/(?:0x)?[0-9a-f]{1,16}/iy),
    read: hexNumber,
    zxid: (text) => parseZxid(text, 16) || undefined,
  },
  bool: { findEnd: endOfPattern(/true|false/y), read: (text) => text === 'true' },
  /**
   * A socket address as Java prints it. The field holds `ip:port`, and is absent for a name without an IP.
   */
  address: {
    findEnd: endOfPattern(/[^\s,;()|]+/y),
    field: 'address',
    firstField: 'address',
    read: ipAndPort,
  },
  /** An IP address without a port. */
  ip: {
    findEnd: endOfPattern(/[^\s,;()]+/y),
    field: 'ip',
    read: (text) => truncate(text.replace(/^.*\//, '')),
  },
  /** Text up to a space or punctuation mark. */
  word: { findEnd: endOfPattern(/[^\s,;()]+/y), read: truncate },
  /** The name of a setting or a command. */
  name: { findEnd: endOfPattern(/[\w.$-]+/y), read: truncate },
  /** Free text up to the template's next words, not empty. */
  text: { read: (text) => (text === '' ? undefined : truncate(text)) },
  path: { field: 'path', read: (text) => (text === '' ? undefined : truncate(text)) },
  /** The rest of the message, possibly empty. */
  rest: { read: (text) => (text === '' ? undefined : truncate(text)) },
};

const ADDRESS = /(?:^|\/)((?:\d{1,3}(?:\.\d{1,3}){3}|\[[0-9a-f:.%\w]+\]|[0-9a-f:]{3,}):\d{1,5})$/i;

/** Extracts `10.255.0.141:42652` from `/10.255.0.141:42652` or `host/10.255.0.141:42652`. */
function ipAndPort(text: string): string | undefined {
  return ADDRESS.exec(text.slice(-300))?.[1];
}

function hexNumber(text: string): FieldValue {
  const value = Number.parseInt(text, 16);
  return Number.isSafeInteger(value) ? value : text;
}

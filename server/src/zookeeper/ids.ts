import { t } from '#translate';
import { formatSessionId, parseSessionId } from '../protocol/sessionId.ts';
import { formatDuration } from '../protocol/spans.ts';

export { formatSessionId, parseSessionId };

/** The parts of a 64-bit ZooKeeper session id. */
export interface DecodedSessionId {
  /** Canonical: `0x`, lower case, no leading zeros. */
  readonly id: string;
  /** The low 8 bits of the id of the server that created it: where the client connected first. */
  readonly myid: number;
  /** Set if {@link myid} does not identify the server, because any server may have created the id. */
  readonly isOfAnyServer?: true;
  /** The number of sessions created before it since that server took its role. */
  readonly counter: number;
  /** The 40 timestamp bits: milliseconds on the clock that {@link clock} names. */
  readonly stampMs: number;
  readonly clock: 'monotonic' | 'epoch' | 'unknown';
  /** A sentence that explains the choice of clock. */
  readonly reason: string;
  /** Java's `Long.hashCode`, signed. */
  readonly hash: number;
}

/**
 * Decodes an id: 8 bits of server id, 40 bits of timestamp and 16 bits of counter
 * (SessionTrackerImpl.initializeNextSessionId). The clock is `System.currentTimeMillis` up to 3.4.10 and in
 * 3.5.0, and `System.nanoTime` from 3.4.11 and 3.5.1 on (ZOOKEEPER-1366). The version is not known here, so
 * the value decides, with the time `loggedAt` of a line that has the id.
 */
export function readSessionId(id: bigint, loggedAt = Infinity): DecodedSessionId {
  const stampMs = Number((id >> 16n) & 0xff_ffff_ffffn);
  const myid = Number(id >> 56n);
  const clock = clockOf(id, stampMs, loggedAt);
  const isOfAnyServer = myid === 255 && clock.clock === 'epoch';
  return {
    id: formatSessionId(id),
    myid,
    ...(isOfAnyServer ? { isOfAnyServer } : {}),
    counter: Number(id & 0xffffn),
    stampMs,
    ...clock,
    ...(isOfAnyServer ? { reason: `${clock.reason} ${allOnesNote()}` } : {}),
    hash: javaHash(id),
  };
}

/** Java's `Long.hashCode`, signed: the high 32 bits XOR the low 32 bits. */
export const javaHash = (id: bigint): number => Number(BigInt.asIntN(32, (id >> 32n) ^ id));

/**
 * Converts a session id's 40-bit wall-clock timestamp to ms since the Unix epoch. It has overflowed exactly
 * once for dates from 2004 to 2039.
 */
export const epochOfStamp = (stampMs: number): number => stampMs + 2 ** 40;

const allOnesNote = (): string =>
  t('ZooKeeper 3.4.5 and earlier start every id created since April 2022 with ff, whatever the myid.');

/**
 * Wall-clock timestamps since 2014-12-25 are above this, in ms. As an uptime it would be ten years, which no
 * host reaches.
 */
const MIN_EPOCH_STAMP = 3.2e11;
/** An earlier timestamp is a date too, if the id was logged within two years of that date. */
const MAX_TENURE_MS = 6.3e10;

/** The owner of a TTL node begins with these bits, and ends with 40 bits of milliseconds (EphemeralType). */
const TTL_PREFIX = 0xff_0000n;

/** Whether an id is a plain counter. As ZooKeeper's, it would be from the first second of its host's uptime. */
export const isCounterId = (id: bigint): boolean => id > 0n && id >> 16n < 1_000n;

function clockOf(id: bigint, stampMs: number, loggedAt: number): Pick<DecodedSessionId, 'clock' | 'reason'> {
  if (id === 0n)
    return { clock: 'unknown', reason: t('Session id 0 means that the client has no session yet.') };
  if (id === 1n << 63n) {
    return { clock: 'unknown', reason: t('This value marks a container node; it is not a session.') };
  }
  // Only a server with myid 255 can log such an id as a session.
  if (id >> 40n === TTL_PREFIX && loggedAt === Infinity)
    return {
      clock: 'unknown',
      reason: t(
        'This value marks a node with a TTL of {0}. It is a session only if a server has myid 255.',
        formatDuration(Number(BigInt.asUintN(40, id))),
      ),
    };
  if (isCounterId(id))
    return {
      clock: 'unknown',
      reason: t('This id has no myid and no timestamp. ClickHouse Keeper numbers its sessions like this.'),
    };
  if (stampMs >= MIN_EPOCH_STAMP) {
    return {
      clock: 'epoch',
      reason: t(
        'The timestamp is wall-clock time (ZooKeeper 3.4.10 and earlier, and 3.5.0). Read as host uptime, it would exceed ten years.',
      ),
    };
  }
  if (Math.abs(loggedAt - epochOfStamp(stampMs)) <= MAX_TENURE_MS)
    return { clock: 'epoch', reason: t('The timestamp is wall-clock time. It fits the date of the log.') };
  return {
    clock: 'monotonic',
    reason: t(
      'The timestamp is host uptime (ZooKeeper 3.4.11+ and 3.5.1+). Read as a date, it would fall before 2014-12-25.',
    ),
  };
}

/**
 * Lists the forms in which logs print a session id:
 * - Hex as in `Long.toHexString`, which all forms with one or two `0x` contain, and in capitals as people
 * write it.
 * - Signed decimal (LearnerHandler.packetToString, NettyServerCnxnFactory) and unsigned decimal.
 * - Base64, in the payload of a learner ping. An entry of 12 bytes takes 16 characters, of which the id and
 * the timeout's leading zero bits fill 11.
 */
export function printedForms(session: bigint): string[] {
  const bytes = new DataView(new ArrayBuffer(12));
  bytes.setBigUint64(0, session);
  const base64 = btoa(String.fromCharCode(...new Uint8Array(bytes.buffer))).slice(0, 11);
  const signed = BigInt.asIntN(64, session).toString();
  const unsigned = session.toString();
  const hex = session.toString(16);
  return [...new Set([hex, hex.toUpperCase(), signed, unsigned, base64])];
}

/** The parts of a zxid (ZxidUtils): the leader's epoch in its high half, the transaction's number in its low half. */
export interface DecodedZxid {
  /** `0x` and lower-case hex, without leading zeros. */
  readonly zxid: string;
  readonly epoch: number;
  readonly counter: number;
  /** Explains the value, if it is a special one. */
  readonly note?: string;
}

/** Decodes an unsigned 64-bit zxid. */
export function readZxid(zxid: bigint): DecodedZxid {
  const parts = {
    zxid: `0x${zxid.toString(16)}`,
    epoch: Number(zxid >> 32n),
    counter: Number(zxid & 0xffff_ffffn),
  };
  const note = specialValueNote(zxid, parts.counter);
  return note ? { ...parts, note } : parts;
}

/**
 * Parses a zxid from hex digits (with or without `0x`) or signed decimal. Undefined if it does not fit 64
 * bits.
 */
export function parseZxid(text: string, radix: 10 | 16): bigint | undefined {
  if (radix === 16) {
    const hex = /^(?:0x)?([0-9a-f]{1,16})$/i.exec(text);
    return hex ? BigInt(`0x${hex[1]}`) : undefined;
  }
  if (!/^-?\d{1,20}$/.test(text)) return undefined;
  const value = BigInt(text);
  return value >= -(1n << 63n) && value < 1n << 64n ? BigInt.asUintN(64, value) : undefined;
}

function specialValueNote(zxid: bigint, counter: number): string | undefined {
  if (zxid === 0n) return t('Nothing has been committed yet.');
  if (zxid === 0xffff_ffff_ffff_ffffn) return t('The value -1 means no transaction.');
  if (zxid === 0xffff_ffff_ffff_fffen)
    return t('The value -2 means that the request has no transaction header yet.');
  if (counter === 0)
    return t("Counter 0 marks the start of a new leader's epoch. No transaction has this zxid.");
  if (counter === 0xffff_ffff)
    return t(
      'This is the last zxid of its epoch. The leader steps down to force a new epoch (zxid rollover).',
    );
  return undefined;
}

/**
 * Lists the forms in which logs print a zxid:
 * - Hex with or without `0x`, as in file names (`log.11100000003`), and in capitals as people write it.
 * - Decimal, which Java prints signed (FileTxnLog, FileTxnSnapLog, DataTree, and up to 3.5 Learner and
 * LearnerHandler).
 */
export function printedZxids(zxid: bigint): string[] {
  const hex = zxid.toString(16);
  return [...new Set([hex, hex.toUpperCase(), zxid.toString(), BigInt.asIntN(64, zxid).toString()])];
}

/** Formats the milliseconds since a host or process started: `4 d 13:21:02.681`. */
export function formatUptime(ms: number): string {
  const twoDigits = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  const days = Math.floor(ms / 86_400_000);
  const time = `${twoDigits((ms / 3_600_000) % 24)}:${twoDigits((ms / 60_000) % 60)}:${twoDigits((ms / 1000) % 60)}`;
  const fraction = String(Math.floor(ms % 1000)).padStart(3, '0');
  return `${days > 0 ? `${days} d ` : ''}${time}.${fraction}`;
}

// Replaces IP and MAC addresses. Two addresses keep the length of the prefix that they share.
import { hash, randomBytes } from 'node:crypto';
import ipaddr from 'ipaddr.js';

/** These ranges say what an address is for, so an address stays in its range. */
const RANGES = [
  ...['10.0.0.0/8', '100.64.0.0/10', '169.254.0.0/16', '172.16.0.0/12', '192.168.0.0/16'],
  ...['2000::/3', 'fd00::/8', 'fe80::/64'],
];
/** The addresses in these ranges identify no host: wildcards, loopback, multicast and netmasks. */
const UNCHANGED = ['0.0.0.0/8', '127.0.0.0/8', '224.0.0.0/3', '::/96', 'ff00::/8'];

const bitsOf = (bytes: Iterable<number>): string =>
  Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('');

/** Writes a range as its family and its first bits. */
function prefixOf(range: string): string {
  const [address, length] = ipaddr.parseCIDR(range);
  const bytes = address.toByteArray();
  return `${bytes.length}:${bitsOf(bytes).slice(0, length)}`;
}

const UNCHANGED_PREFIXES = UNCHANGED.map(prefixOf);
const FIXED_PREFIXES = [...RANGES.map(prefixOf), ...UNCHANGED_PREFIXES];
const isFixed = (prefix: string): boolean =>
  FIXED_PREFIXES.some((fixed) => fixed.length > prefix.length && fixed.startsWith(prefix));

const OCTET = String.raw`(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)`;
/** tcpdump adds the port as a fifth number. With other numbers around it, or as `lib-1.2.3.4` or `8.1.2.3-CA`, it is a version. */
const DOTTED = String.raw`(?:(?<!\d\.?)|(?<=%2F|#0\d\d))(?!(?<=[a-z]-|[Vv]ersion[=: ]{1,2})\d\.|\d\.[\d.]{5,11}-[A-Za-z])${OCTET}(?:\.${OCTET}){3}(?!\d|\.\d{1,2}(?!\d))`;
/** `ip-10-0-0-1`, and a pod's name in the cluster's DNS. A date has leading zeros, or more numbers. */
const DASHED = String.raw`(?<!\d[-_.:]?)(?=\d\d)${OCTET}(?<separator>[-_])${OCTET}\k<separator>${OCTET}\k<separator>${OCTET}(?![-:]?\d)`;
const MAC = String.raw`(?<![\da-f]|\b[\da-f]{1,4}[:-])[\da-f]{2}(?::[\da-f]{2}){5}(?![:-]?\w)|(?<![\w-])(?=[\d-]{0,16}[a-f])[\da-f]{2}(?:-[\da-f]{2}){5}(?![\w-])`;
/** Java writes all eight groups, and a port may follow them. */
const IPV6 = String.raw`(?<!\w)(?:[\da-f]{1,4}(?::[\da-f]{1,4}){7}|[\da-f]{1,4}(?::[\da-f]{1,4}){0,6}::(?:[\da-f]{1,4}(?::[\da-f]{1,4}){0,6})?|::ffff:[\da-f]{1,4}:[\da-f]{1,4})(?![a-z\d]|(?<=:\d{1,3})\.\d{1,3}\.)`;

const IPV4_ADDRESS = new RegExp(`${DOTTED}|${DASHED}`, 'g');
const OTHER_ADDRESS = new RegExp(`${MAC}|${IPV6}`, 'gi');
/** Most texts have only IPv4 addresses, and this is much quicker than to search for the others. */
const MAY_HAVE_OTHER =
  /:(?::(?!ffff:\d{1,3}\.)|[\da-f]{1,4}:[\da-f]{1,4}:[\da-f]{1,4}:[\da-f]{1,4}:)|-\w\w-\w\w-\w\w-\w\w-/i;
const WHOLE_MAC = /^\w\w(?:[:-]\w\w){5}$/;

/** Calls `replace` for each address in a text, in any form. */
function replaceEach(text: string, replace: (address: string) => string): string {
  const replaced = text.replace(IPV4_ADDRESS, replace);
  return MAY_HAVE_OTHER.test(text) ? replaced.replace(OTHER_ADDRESS, replace) : replaced;
}

/** Returns the bytes of an address in any form. Undefined if it only looks like one. */
function bytesOf(written: string): number[] | undefined {
  if (WHOLE_MAC.test(written)) return written.split(/[:-]/).map((pair) => parseInt(pair, 16));
  const address = written.replaceAll(/[-_]/g, '.');
  return /\d/.test(address) && ipaddr.isValid(address) ? ipaddr.parse(address).toByteArray() : undefined;
}

function format(bytes: readonly number[]): string {
  if (bytes.length === 6) return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
  return ipaddr.fromByteArray([...bytes]).toString();
}

/** Writes an address in the form of another. */
function formatLike(written: string, bytes: readonly number[]): string {
  const isFull = bytes.length === 16 && !written.includes('::');
  const text = isFull ? ipaddr.fromByteArray([...bytes]).toNormalizedString() : format(bytes);
  const separator = /[-_]/.exec(written)?.[0];
  return separator === undefined ? text : text.replaceAll(/[.:]/g, separator);
}

const MAPPED_IPV4 = '0,0,0,0,0,0,0,0,0,0,255,255';

/** The stand-ins of all addresses. They are random for each instance. */
export class Addresses {
  readonly #key = randomBytes(32).toString('hex');
  /** By the usual form of the original. */
  readonly #standIns = new Map<string, readonly number[]>();
  readonly #written = new Map<string, string>();

  /** Lists each address that was replaced, with its stand-in. */
  get rows(): [original: string, standIn: string][] {
    return [...this.#standIns]
      .map(([original, bytes]): [string, string] => [original, format(bytes)])
      .filter(([original, standIn]) => original !== standIn);
  }

  replace(text: string): string {
    return replaceEach(text, (written) => {
      let standIn = this.#written.get(written);
      if (standIn === undefined) this.#written.set(written, (standIn = this.#replaceOne(written)));
      return standIn;
    });
  }

  #replaceOne(written: string): string {
    const bytes = bytesOf(written);
    const standIn = bytes && this.standInFor(bytes);
    return standIn && standIn.join() !== bytes.join() ? formatLike(written, standIn) : written;
  }

  standInFor(bytes: readonly number[]): readonly number[] {
    if (bytes.slice(0, 12).join() === MAPPED_IPV4)
      return [...bytes.slice(0, 12), ...this.standInFor(bytes.slice(12))];
    const original = format(bytes);
    const standIn = this.#standIns.get(original) ?? this.#permute(bytes);
    this.#standIns.set(original, standIn);
    return standIn;
  }

  /** Flips each bit by a keyed hash of the bits before it. The first free bit always flips, so every network changes. */
  #permute(bytes: readonly number[]): readonly number[] {
    const family = `${bytes.length}:`;
    const bits = bitsOf(bytes);
    const isUnchanged = UNCHANGED_PREFIXES.some((prefix) => (family + bits).startsWith(prefix));
    if (isUnchanged || /^(?:0+|1+)$/.test(bits)) return bytes;
    const flips = Array.from(bits, (_, at) => {
      const prefix = family + bits.slice(0, at);
      if (isFixed(prefix)) return 0;
      return at === 0 || isFixed(prefix.slice(0, -1))
        ? 1
        : hash('sha256', this.#key + prefix).charCodeAt(0) & 1;
    });
    return bytes.map((byte, at) => byte ^ parseInt(flips.slice(8 * at, 8 * at + 8).join(''), 2));
  }

  /** Returns a function that finds a replaced address in a text. One that is also a stand-in does not count. */
  finder(): (text: string) => string | undefined {
    const originals = new Set(this.rows.map(([original]) => original)).difference(
      new Set(this.rows.map(([, standIn]) => standIn)),
    );
    const seen = new Set<string>();
    return (text) => {
      let found: string | undefined;
      replaceEach(text, (written) => {
        const bytes = seen.has(written) ? undefined : bytesOf(written);
        if (bytes && originals.has(format(bytes))) found = written;
        seen.add(written);
        return '';
      });
      return found;
    };
  }
}

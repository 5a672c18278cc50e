import { ipStart, tunnelledIpStart } from './links.ts';

export const FIN = 1;
export const SYN = 2;
export const RST = 4;
export const PSH = 8;
export const ACK = 16;

/** Returns the flag with which a segment ends its connection, if it does. */
export function endingFlagOf(flags: number): 'RST' | 'FIN' | undefined {
  if ((flags & RST) !== 0) return 'RST';
  return (flags & FIN) !== 0 ? 'FIN' : undefined;
}

/** The link type that `tcpdump -i any` writes since version 4.99. */
export const LINUX_SLL2 = 276;
export const TCP = 6;
const FRAGMENT = 44;
/** The maximum depth of nested tunnels. */
const MAX_TUNNELS = 3;
/** IPv6 extension headers that may precede TCP: hop-by-hop options, routing, and destination options. */
const isExtensionHeader = (protocol: number): boolean => protocol === 0 || protocol === 43 || protocol === 60;

/** Parses the headers of TCP segments one by one. Each read overwrites the previous result. */
export class Segment {
  /** The byte offset of the source address. The destination address follows it. */
  addresses = 0;
  /** The byte offset of the source port. The destination port follows it. */
  ports = 0;
  isIpv6 = false;
  /** The identification in the IPv4 header; 0 for IPv6. */
  ipId = 0;
  /** The interface that recorded it, if the capture names one; else 0. */
  interface = 0;
  sequence = 0;
  flags = 0;
  window = 0;
  /** How many bytes of data it carried. */
  length = 0;
  /** The captured part of that data: `[start, end)`. */
  start = 0;
  end = 0;

  /**
   * Parses the packet `bytes[start, end)`, whose original length was `size`. Returns false if it is not TCP,
   * or its TCP header was not captured.
   */
  read(bytes: Uint8Array, start: number, end: number, size: number, link: number): boolean {
    const tcp = this.#tcpStart(bytes, ipStart(bytes, start, end, link), end);
    if (tcp < 0 || tcp + 20 > end) return false;
    this.ports = tcp;
    this.interface = link === LINUX_SLL2 ? u32(bytes, start + 4) : 0;
    this.sequence = u32(bytes, tcp + 4);
    this.flags = bytes[tcp + 13] ?? 0;
    this.window = u16(bytes, tcp + 14);
    this.start = tcp + (((bytes[tcp + 12] ?? 0) >> 4) << 2);
    const dataEnd = this.#ipEnd < 0 ? start + size : this.#ipEnd;
    this.length = Math.max(0, dataEnd - this.start);
    this.end = Math.max(this.start, Math.min(dataEnd, end));
    return true;
  }

  /**
   * Where the packet ends according to its IP header, without padding. -1 if the header's length is 0,
   * as with segmentation offload.
   */
  #ipEnd = 0;
  /** The protocol that follows the last IP header read. */
  #protocol = 0;

  /**
   * Returns where TCP begins in the packet whose outermost IP header is at `outer`, or -1 if it has none. In
   * a tunnel, the innermost addresses are used.
   */
  #tcpStart(bytes: Uint8Array, outer: number, end: number): number {
    for (let ip = outer, tunnels = 0; ip >= 0 && ip + 20 <= end && tunnels <= MAX_TUNNELS; tunnels++) {
      const version = (bytes[ip] ?? 0) >> 4;
      if (version !== 4 && version !== 6) return -1;
      const next = version === 4 ? this.#skipIpv4Header(bytes, ip) : this.#skipIpv6Header(bytes, ip, end);
      if (next < 0 || this.#protocol === TCP) return next;
      ip = tunnelledIpStart(bytes, next, end, this.#protocol);
    }
    return -1;
  }

  #skipIpv4Header(bytes: Uint8Array, ip: number): number {
    const isLaterFragment = (u16(bytes, ip + 6) & 0x1fff) !== 0;
    if (isLaterFragment) return -1;
    this.#protocol = bytes[ip + 9] ?? 0;
    this.ipId = u16(bytes, ip + 4);
    const total = u16(bytes, ip + 2);
    this.#ipEnd = total === 0 ? -1 : ip + total;
    this.isIpv6 = false;
    this.addresses = ip + 12;
    return ip + (((bytes[ip] ?? 0) & 15) << 2);
  }

  #skipIpv6Header(bytes: Uint8Array, ip: number, end: number): number {
    const total = u16(bytes, ip + 4);
    this.#ipEnd = total === 0 ? -1 : ip + 40 + total;
    this.isIpv6 = true;
    this.ipId = 0;
    this.addresses = ip + 8;
    let protocol = bytes[ip + 6] ?? 0;
    let at = ip + 40;
    while (at + 8 <= end && (isExtensionHeader(protocol) || protocol === FRAGMENT)) {
      if (protocol === FRAGMENT && (u16(bytes, at + 2) & 0xfff8) !== 0) return -1;
      const length = protocol === FRAGMENT ? 8 : ((bytes[at + 1] ?? 0) + 1) * 8;
      protocol = bytes[at] ?? 0;
      at += length;
    }
    this.#protocol = protocol;
    return at;
  }
}

/** Reads a big-endian unsigned integer. Bytes beyond the buffer count as 0. */
export const u16 = (bytes: Uint8Array, at: number): number => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0);

export const u32 = (bytes: Uint8Array, at: number): number =>
  ((u16(bytes, at) << 16) | u16(bytes, at + 2)) >>> 0;

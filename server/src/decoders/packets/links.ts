/** A link-layer header: its size, and the offset of its protocol type field, or -1 if it has none. */
type LinkHeader = readonly [bytes: number, typeAt: number];

/**
 * The headers by tcpdump.org's link type: null (0), Ethernet (1), raw IP (12, 14, 101, 228, 229), loop (108),
 * and the Linux "cooked" headers that `tcpdump -i any` writes (113, 276).
 */
const LINK_HEADERS: Readonly<Record<number, LinkHeader>> = {
  0: [4, -1],
  1: [14, 12],
  12: [0, -1],
  14: [0, -1],
  101: [0, -1],
  108: [4, -1],
  113: [16, 14],
  228: [0, -1],
  229: [0, -1],
  276: [20, 0],
};

export const isSupportedLink = (link: number): boolean => LINK_HEADERS[link] !== undefined;

const IPV4 = 0x0800;
const IPV6 = 0x86dd;
const VLAN_TAG_TYPES = new Set([0x8100, 0x88a8, 0x9100]);

/** Returns where IP starts in a packet, after any VLAN tags. -1 if the packet is not IP. */
export function ipStart(bytes: Uint8Array, start: number, end: number, link: number): number {
  const header = LINK_HEADERS[link];
  if (!header) return -1;
  let at = start + header[0];
  if (header[1] < 0) return at;
  let type = uint16At(bytes, start + header[1]);
  while (VLAN_TAG_TYPES.has(type) && at + 4 < end) {
    at += 4;
    type = uint16At(bytes, at - 2);
  }
  return type === IPV4 || type === IPV6 ? at : -1;
}

const ETHERNET = 1;
const IP_IN_IP = 4;
const UDP = 17;
const IPV6_IN_IP = 41;
/** The standard port, and the default of Linux, which Flannel and Cilium use. */
const VXLAN_PORTS = [4789, 8472];
const GENEVE_PORT = 6081;
const GENEVE_ETHERNET = 0x6558;

/**
 * Returns where the inner IP header begins in the payload of an IP packet: VXLAN (RFC 7348), Geneve (RFC
 * 8926) or IP in IP. Returns -1 if the payload is not a tunnel.
 */
export function tunnelledIpStart(bytes: Uint8Array, payload: number, end: number, protocol: number): number {
  if (protocol === IP_IN_IP || protocol === IPV6_IN_IP) return payload;
  if (protocol !== UDP) return -1;
  const port = uint16At(bytes, payload + 2);
  const header = payload + 8;
  if (VXLAN_PORTS.includes(port)) return ipStart(bytes, header + 8, end, ETHERNET);
  if (port !== GENEVE_PORT) return -1;
  const inner = header + 8 + ((bytes[header] ?? 0) & 0x3f) * 4;
  const type = uint16At(bytes, header + 2);
  if (type === GENEVE_ETHERNET) return ipStart(bytes, inner, end, ETHERNET);
  return type === IPV4 || type === IPV6 ? inner : -1;
}

const uint16At = (bytes: Uint8Array, at: number): number => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0);

// Reads the captures of the lab: pcap files of Ethernet frames.
const PCAP_HEADER_BYTES = 24;
const PACKET_HEADER_BYTES = 16;
const ETHERNET_BYTES = 14;
const IPV4 = 0x0800;
const FIN_OR_RST = 0b101;

/** Lists the offsets of the packets' headers. @param {Buffer} pcap @returns {Generator<number>} */
export function* packetOffsets(pcap) {
  let start = PCAP_HEADER_BYTES;
  while (start + PACKET_HEADER_BYTES <= pcap.length) {
    yield start;
    start += PACKET_HEADER_BYTES + pcap.readUInt32LE(start + 8);
  }
}

/** Parses the TCP segment of a packet. Undefined if it is cut off, or not IPv4. @param {Buffer} pcap @param {number} start */
function segmentAt(pcap, start) {
  const ip = start + PACKET_HEADER_BYTES + ETHERNET_BYTES;
  if (ip + 40 > pcap.length || pcap.readUInt16BE(ip - 2) !== IPV4) return undefined;
  const tcp = ip + 4 * (pcap[ip] & 15);
  const endpoint = (address, port) =>
    `${pcap.subarray(address, address + 4).join('.')}:${pcap.readUInt16BE(port)}`;
  return {
    from: endpoint(ip + 12, tcp),
    to: endpoint(ip + 16, tcp + 2),
    sequence: pcap.readUInt32BE(tcp + 4),
    bytes: ip + pcap.readUInt16BE(ip + 2) - tcp - 4 * (pcap[tcp + 12] >> 4),
    closes: (pcap[tcp + 13] & FIN_OR_RST) !== 0,
  };
}

/**
 * Chooses a packet of a connection as an operator would: the middle one of its retransmissions, or else the one that
 * closed it, or its last one.
 * @param {Buffer} pcap @param {string} socket `10.77.0.11:48188` @returns {number | undefined} its number, from 1
 */
export function choosePacket(pcap, socket) {
  const segments = [...packetOffsets(pcap)]
    .map((start, index) => ({ ...segmentAt(pcap, start), number: index + 1 }))
    .filter(({ from, to }) => from === socket || to === socket);
  const sent = new Set();
  const repeated = [];
  for (const segment of segments.filter(({ bytes }) => bytes > 0)) {
    const key = `${segment.from} ${segment.sequence}`;
    if (sent.has(key)) repeated.push(segment);
    sent.add(key);
  }
  return (repeated[repeated.length >> 1] ?? segments.find(({ closes }) => closes) ?? segments.at(-1))?.number;
}

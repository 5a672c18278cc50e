/** The first message that starts in a segment. Offsets refer to the bytes of its packet. */
export interface PacketMessage {
  /** ZooKeeper's name for it: `PING`, `PROPOSAL`. */
  readonly name: string;
  /** The offset of its 8-byte zxid. -1 if it has none, or it was not captured. */
  readonly zxidAt: number;
  /** The offset of its first 8-byte session id. -1 if it has none, or it was not captured. */
  readonly sessionAt: number;
  /** The bytes that it was read from: `[headerStart, headerEnd)`. They have only numbers, and no znode's data. */
  readonly headerStart: number;
  readonly headerEnd: number;
  /** A short text with further details. */
  readonly details?: string;
}

/** Reads the messages in one direction of a connection. */
export interface PacketMessageReader {
  /**
   * Processes the next segment with data, and returns the first readable message that starts in it. The
   * segment has `length` bytes from `sequence`, of which `bytes[start, end)` were captured.
   * `isRetransmission` means that the same bytes were seen before.
   */
  read(
    bytes: Uint8Array,
    start: number,
    end: number,
    length: number,
    sequence: number,
    isRetransmission: boolean,
  ): PacketMessage | undefined;
}

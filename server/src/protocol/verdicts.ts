// What packet captures and GC logs show about the time window of a correlation.
import type { LineLocation } from './lineLocation.ts';

/** A server that stopped sending to another one, according to packet captures. */
export interface PacketVerdict {
  kind: 'process-stopped' | 'link-cut' | 'link-cut-or-host-gone' | 'packet-loss';
  /** The end that stopped sending, and its peer, as `address:port`. */
  silent: string;
  other: string;
  from: number;
  /** When it resumed sending, or the end of the capture. */
  to: number;
  /** One sentence with what happened and the evidence. */
  words: string;
  /** A short form for a list row. */
  brief: string;
  /** The server whose capture proves it. */
  node?: string;
  /** A few packets that prove it, in time order. */
  lines: PacketLine[];
}

/** A packet in a capture, and what it proves. */
export interface PacketLine extends LineLocation {
  instant: number;
  title: string;
  text: string;
}

/** The pauses of one server's JVM that overlap a window or end shortly before it. */
export interface GcVerdict {
  /** As in `LogHits`. Absent for a GC log whose server is unknown. */
  node?: string;
  /** Shown in place of `node` for a client: `Kafka on kafka2`. */
  writerName?: string;
  /** `unknown` if no readable GC log covers the window. */
  verdict: 'paused' | 'none' | 'unknown';
  /** The text shown after the server's name: `no pause over 50 ms in the 10 s before`. */
  words: string;
  /**
   * The text based on the GC logs alone. Present if `words` differs, because the server froze or logged too
   * little to rule that out.
   */
  gcWords?: string;
  /** The pauses over 50 ms, in time order. Their number is limited. */
  pauses: Pause[];
  /** URIs of this server's GC logs. */
  logs: string[];
  /** Present while one of them is still being read. */
  provisional?: true;
}

export interface Pause {
  uri: string;
  line: number;
  byteOffset: number;
  from: number;
  to: number;
  /** The kind of pause: `Full GC (Ergonomics)`. */
  text: string;
}

/** Who wrote a log, as its collector states it. All names are untrusted text. */
export interface Stated {
  /** A machine, a pod, or a container outside a pod. A pod's node is not its host. */
  readonly host?: string | undefined;
  /** A pod's container, a service, or the tag in a syslog. */
  readonly program?: string | undefined;
  /** The log's path on that host, with slashes. */
  readonly file?: string | undefined;
  /** Set if `host` is what a machine calls itself. Clones share that, and the user's folder may have another name. */
  readonly isHostname?: boolean;
  /** Set if `host` is written as Compose writes the name of a container. */
  readonly isLabel?: true;
}

/** A line with the log collector's wrapping removed. */
export interface UnwrappedLine {
  /** The text as the logger wrote it. It has several lines if the collector joined them. */
  readonly text: string;
  /** Maps an index in {@link text}, up to its length, to a column of the line in the file. */
  readonly columnOf: (index: number) => number;
  /** Tells the logs in one file apart: `zoo2_1`. Empty if unknown. Stored URIs are made from it. */
  readonly source: string;
  readonly stated?: Stated | undefined;
  /** Set in a syslog and an export. Each line of another program is then a record, as stored filters expect. */
  readonly isRecord?: boolean | undefined;
  /** The true time at which the collector received the line, in ms, if it wrote one. */
  readonly collectedAt?: number | undefined;
  /** That time as it is written, if it has no UTC offset. It may also lack the year. */
  readonly localDate?: string | undefined;
}

/** Removes what a log collector, such as Docker, syslog or `grep -H`, added to a line. */
export type LogCollector = (line: string) => UnwrappedLine;

const MAX_NEEDLE_LENGTH = 24;

/** The text before every line of one source. Comparing its bytes is much quicker than unwrapping a line. */
export class SourcePrefix {
  /** A text that every line of the source has: the end of its host's name. */
  readonly needle: Uint8Array;
  readonly #bytes: Uint8Array;
  /** Where the name of the source ends. Compose pads it to the longest name so far. */
  readonly #nameEnd: number;
  /** The end of the host, where the prefixes in a file differ most often. */
  readonly #hostEnd: number;

  constructor(line: string, { source, stated, columnOf }: UnwrappedLine) {
    this.#bytes = new TextEncoder().encode(line.slice(0, columnOf(0)).padEnd(source.length + 1));
    this.#nameEnd = line.indexOf(source) + source.length;
    const host = stated?.host ?? source;
    this.#hostEnd = line.indexOf(host) + host.length - 1;
    this.needle = new TextEncoder().encode(
      source.slice(0, source.indexOf(host) + host.length).slice(-MAX_NEEDLE_LENGTH),
    );
  }

  /** Whether the line at `start` is from this source. Undefined if only unwrapping it can tell. */
  isAt(bytes: Uint8Array, start: number): boolean | undefined {
    const own = this.#bytes;
    let isSame = bytes[start + this.#hostEnd] === own[this.#hostEnd];
    for (let at = 0; isSame && at < this.#nameEnd; at++) isSame = bytes[start + at] === own[at];
    if (!isSame) return isPlain(bytes[start]) && isPlain(own[0]) ? false : undefined;
    for (let at = this.#nameEnd; at < own.length; at++)
      if (bytes[start + at] !== own[at]) return isDigit(bytes[start + this.#nameEnd]) ? false : undefined;
    return true;
  }
}

/** False for the start of a colour code or a byte order mark. */
const isPlain = (byte = 0): boolean => byte >= 0x20 && byte < 0x80;
const isDigit = (byte = 0): boolean => byte >= 0x30 && byte <= 0x39;

import { cached } from '../../log/cached.ts';
import type { ChangeLines } from './changeLines.ts';
import {
  type Counters,
  HOST_COUNTERS,
  INTERFACE_COUNTERS,
  MAX_CONNECTIONS_FIELD,
  OLD_HOST_COUNTERS,
} from './counters.ts';
import type { ItemPrinter, TextSize } from './itemPrinter.ts';
import { LENGTH_DELIMITED, type ProtobufReader, tagOf, VARINT } from './protobufReader.ts';
import { bytesOf, escapeControls, Tags } from './tags.ts';
import { bigLength, integerLength, type TextBuffer } from './textBuffer.ts';

const labelsOf = cached((names: Counters['names']) => names.map((name) => bytesOf(` ${name}=`)));

/**
 * Reads and prints a set of counters, a line for each. A counter that is missing in the frame prints as 0.
 */
class CounterLines {
  readonly #indexByField: Counters['indexByField'];
  readonly #labels: readonly Uint8Array[];
  readonly #labelBytes: number;
  /** The counter values. -1 means that the value is too large for a double, and is in {@link #bigValues}. */
  readonly #values: Float64Array;
  readonly #bigValues = new Map<number, bigint>();

  constructor({ names, indexByField }: Counters) {
    this.#indexByField = indexByField;
    this.#labels = labelsOf(names);
    this.#labelBytes = this.#labels.reduce((sum, { length }) => sum + length, 0);
    this.#values = new Float64Array(names.length);
  }

  clear(): void {
    this.#values.fill(0);
  }

  /** Reads the value after a tag. Returns false if the tag is not one of these counters. */
  read(reader: ProtobufReader, tag: number): boolean {
    const index = (tag & 7) === VARINT ? this.#indexByField.get(tag >>> 3) : undefined;
    if (index === undefined) return false;
    const value = reader.smallVarint();
    this.#values[index] = value;
    if (value < 0)
      this.#bigValues.set(
        index,
        tag >>> 3 === MAX_CONNECTIONS_FIELD ? reader.int64AsBigInt() : reader.uint64AsBigInt(),
      );
    return true;
  }

  measure(tagBytes: number, suffixBytes: number): TextSize {
    let bytes = this.#labelBytes + this.#labels.length * (tagBytes + suffixBytes);
    for (let index = 0; index < this.#values.length; index++) bytes += this.#valueLength(index);
    return { lines: this.#labels.length, bytes };
  }

  print(tags: Uint8Array, suffix: Uint8Array, into: TextBuffer): void {
    for (let index = 0; index < this.#labels.length; index++) this.#printValue(index, tags, suffix, into);
  }

  printChanges(tags: Uint8Array, suffix: Uint8Array, stamp: number, into: ChangeLines): void {
    const isWanted = into.mayShowChange(this.#labels);
    for (let index = 0; index < this.#labels.length; index++) {
      if (isWanted[index]) {
        into.beginLine(tags.length);
        this.#printValue(index, tags, suffix, into.text);
        into.endLine(stamp, true);
      } else
        into.skipLine(
          tags.length + (this.#labels[index]?.length ?? 0) + this.#valueLength(index) + suffix.length,
        );
    }
  }

  #printValue(index: number, tags: Uint8Array, suffix: Uint8Array, into: TextBuffer): void {
    into.putFewBytes(tags);
    into.putFewBytes(this.#labels[index] as Uint8Array);
    const value = this.#values[index] ?? 0;
    if (value < 0) into.putBig(this.#bigValues.get(index) ?? 0n);
    else into.putInteger(value);
    into.putFewBytes(suffix);
  }

  #valueLength(index: number): number {
    const value = this.#values[index] ?? 0;
    return value < 0 ? bigLength(this.#bigValues.get(index) ?? 0n) : integerLength(value);
  }
}

const NIC_PREFIX = bytesOf('nic,Name=');

/** Prints the 9 counters of a network interface. */
export class InterfacePrinter implements ItemPrinter {
  readonly #host: Uint8Array;
  readonly #tags = new Tags();
  readonly #lines = new CounterLines(INTERFACE_COUNTERS);

  constructor(hostname: string) {
    this.#host = bytesOf(`,Hostname=${escapeControls(hostname)}`);
  }

  measure(reader: ProtobufReader, end: number, suffixBytes: number): TextSize {
    this.#read(reader, end);
    return this.#lines.measure(this.#tags.length, suffixBytes);
  }

  print(reader: ProtobufReader, end: number, suffix: Uint8Array, into: TextBuffer): void {
    this.#read(reader, end);
    this.#lines.print(this.#tags.bytes, suffix, into);
  }

  printChanges(
    reader: ProtobufReader,
    end: number,
    suffix: Uint8Array,
    stamp: number,
    into: ChangeLines,
  ): void {
    this.#read(reader, end);
    this.#lines.printChanges(this.#tags.bytes, suffix, stamp, into);
  }

  #read(reader: ProtobufReader, end: number): void {
    this.#lines.clear();
    let name = end;
    let nameEnd = end;
    while (reader.pos < end) {
      const tag = reader.uint32();
      if (tag === tagOf(1, LENGTH_DELIMITED)) {
        nameEnd = reader.nestedEnd(end);
        name = reader.pos;
        reader.pos = nameEnd;
      } else if (!this.#lines.read(reader, tag)) reader.skipField(tag, end);
    }
    reader.checkEnd(end);
    this.#tags.begin(NIC_PREFIX);
    reader.pos = name;
    this.#tags.addEscaped(reader, nameEnd);
    this.#tags.add(this.#host);
    reader.pos = end;
  }
}

/**
 * Prints a host's 216 counters, or the 22 that tcpmon had before commit 91c4bc1 (2023-10-09). The two sets
 * share no field number, so a frame with only old numbers prints the old set, under the old names.
 */
export class HostPrinter implements ItemPrinter {
  readonly #tags: Uint8Array;
  readonly #current = new CounterLines(HOST_COUNTERS);
  readonly #old = new CounterLines(OLD_HOST_COUNTERS);

  constructor(hostname: string) {
    this.#tags = bytesOf(`net,Hostname=${escapeControls(hostname)}`);
  }

  measure(reader: ProtobufReader, end: number, suffixBytes: number): TextSize {
    return this.#read(reader, end).measure(this.#tags.length, suffixBytes);
  }

  print(reader: ProtobufReader, end: number, suffix: Uint8Array, into: TextBuffer): void {
    this.#read(reader, end).print(this.#tags, suffix, into);
  }

  printChanges(
    reader: ProtobufReader,
    end: number,
    suffix: Uint8Array,
    stamp: number,
    into: ChangeLines,
  ): void {
    this.#read(reader, end).printChanges(this.#tags, suffix, stamp, into);
  }

  #read(reader: ProtobufReader, end: number): CounterLines {
    this.#current.clear();
    this.#old.clear();
    let isCurrent = false;
    let isOld = false;
    while (reader.pos < end) {
      const tag = reader.uint32();
      if (this.#current.read(reader, tag)) isCurrent = true;
      else if (this.#old.read(reader, tag)) isOld = true;
      else reader.skipField(tag, end);
    }
    reader.checkEnd(end);
    return isOld && !isCurrent ? this.#old : this.#current;
  }
}

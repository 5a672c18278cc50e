import type { ChangeLines } from './changeLines.ts';
import type { ItemPrinter, TextSize } from './itemPrinter.ts';
import { LENGTH_DELIMITED, type ProtobufReader, tagOf, VARINT } from './protobufReader.ts';
import {
  FIELD_KINDS,
  FieldKind,
  FIXED_TEXTS,
  MEMORY_SLOT,
  SLOT_COUNT,
  SOCKET_FIELDS,
  type SocketField,
  stateLength,
  STATES,
  type ValueType,
} from './socketFields.ts';
import { bytesOf, escapeControls, Tags } from './tags.ts';
import { bigLength, fixedLength, integerLength, type TextBuffer } from './textBuffer.ts';

const slotsOf = (...types: readonly ValueType[]): number[] =>
  SOCKET_FIELDS.filter(({ type }) => types.includes(type)).map(({ slot }) => slot);
const INTEGER_SLOTS = slotsOf('uint32', 'flag');
const INT64_SLOTS = slotsOf('int64');
const FIXED_SLOTS = slotsOf('fixed');
const STATE_SLOT = 3;
const SEND_QUEUE_SLOT = 5;

/** The text before each value of a socket: ` State=`. */
const LABELS = SOCKET_FIELDS.map(({ name }) => bytesOf(` ${name}=`));
/** The total size of all labels. */
const LABEL_BYTES = LABELS.reduce((sum, { length }) => sum + length, 0);
const STATE_BYTES = STATES.map((name) => bytesOf(`"${name}"`));

/**
 * Prints a socket: a line for each timer, then one for each of its 53 values. A value that is missing from
 * the protobuf message prints as 0.
 */
export class SocketPrinter implements ItemPrinter {
  readonly #host: Uint8Array;
  readonly #tags = new Tags();
  /** The values by slot. For an int64, -1 means that it is too large for a double, and is in {@link #bigValues}. */
  readonly #numbers = new Float64Array(SLOT_COUNT);
  readonly #bigValues = new Map<number, bigint>();
  /** The text of each timer; those after {@link #timerCount} are kept for reuse. */
  readonly #timers: Tags[] = [];
  #timerCount = 0;
  readonly #processes = new Tags();

  constructor(hostname: string) {
    this.#host = bytesOf(`,Hostname=${escapeControls(hostname)}`);
  }

  measure(reader: ProtobufReader, end: number, suffixBytes: number): TextSize {
    this.#read(reader, end);
    const lines = SOCKET_FIELDS.length + this.#timerCount;
    let bytes =
      lines * (this.#tags.length + this.#host.length + this.#processes.length + suffixBytes) + LABEL_BYTES;
    for (let index = 0; index < this.#timerCount; index++) bytes += this.#timers[index]?.length ?? 0;
    const numbers = this.#numbers;
    bytes += stateLength(numbers[STATE_SLOT] ?? 0);
    for (let index = 0; index < INTEGER_SLOTS.length; index++)
      bytes += integerLength(numbers[INTEGER_SLOTS[index] ?? 0] ?? 0);
    for (const slot of INT64_SLOTS) bytes += this.#int64Length(slot);
    for (const slot of FIXED_SLOTS) bytes += fixedLength(numbers[slot] ?? 0);
    return { lines, bytes };
  }

  print(reader: ProtobufReader, end: number, suffix: Uint8Array, into: TextBuffer): void {
    this.#read(reader, end);
    const tags = this.#completeTags();
    for (let index = 0; index < this.#timerCount; index++) {
      into.put(tags);
      into.put(this.#timers[index]?.bytes ?? FIXED_TEXTS.nextProcess);
      into.putFewBytes(suffix);
    }
    for (let index = 0; index < SOCKET_FIELDS.length; index++) this.#printValue(index, tags, suffix, into);
  }

  #printValue(index: number, tags: Uint8Array, suffix: Uint8Array, into: TextBuffer): void {
    const { type, slot } = SOCKET_FIELDS[index] as SocketField;
    into.put(tags);
    into.putFewBytes(LABELS[index] as Uint8Array);
    const value = this.#numbers[slot] ?? 0;
    if (type === 'state') printState(value, into);
    else if (type === 'fixed') into.putFixed(value);
    else if (value < 0) into.putBig(this.#bigValues.get(slot) ?? 0n);
    else into.putInteger(value);
    into.putFewBytes(suffix);
  }

  #valueLength(index: number): number {
    const { type, slot } = SOCKET_FIELDS[index] as SocketField;
    if (type === 'int64') return this.#int64Length(slot);
    const value = this.#numbers[slot] ?? 0;
    if (type === 'state') return stateLength(value);
    if (type === 'fixed') return fixedLength(value);
    return integerLength(value);
  }

  #int64Length(slot: number): number {
    const value = this.#numbers[slot] ?? 0;
    return value < 0 ? bigLength(this.#bigValues.get(slot) ?? 0n) : integerLength(value);
  }

  printChanges(
    reader: ProtobufReader,
    end: number,
    suffix: Uint8Array,
    stamp: number,
    into: ChangeLines,
  ): void {
    this.#read(reader, end);
    const tags = this.#completeTags();
    for (let index = 0; index < this.#timerCount; index++) {
      const timer = this.#timers[index]?.bytes ?? FIXED_TEXTS.nextProcess;
      into.beginLine(tags.length + timer.length);
      into.text.put(tags);
      into.text.put(timer);
      into.text.putFewBytes(suffix);
      into.endLine(stamp, false);
    }
    const isWanted = into.mayShowChange(LABELS);
    for (let index = 0; index < SOCKET_FIELDS.length; index++) {
      if (isWanted[index]) {
        into.beginLine(tags.length);
        this.#printValue(index, tags, suffix, into.text);
        into.endLine(stamp, true);
      } else
        into.skipLine(tags.length + (LABELS[index]?.length ?? 0) + this.#valueLength(index) + suffix.length);
    }
  }

  #read(reader: ProtobufReader, end: number): void {
    const numbers = this.#numbers.fill(0);
    this.#timerCount = 0;
    this.#processes.text.length = 0;
    let local = 0;
    let localEnd = 0;
    let peer = 0;
    let peerEnd = 0;
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (FIELD_KINDS[tag] ?? FieldKind.unknown) {
        case FieldKind.uint32:
          numbers[tag >>> 3] = reader.uint32();
          break;
        case FieldKind.fixed:
          numbers[tag >>> 3] = reader.double();
          break;
        case FieldKind.int64:
          this.#readInt64(reader, tag >>> 3);
          break;
        case FieldKind.flag:
          numbers[tag >>> 3] = reader.bool() ? 1 : 0;
          break;
        case FieldKind.state:
          numbers[STATE_SLOT] = reader.int32();
          break;
        case FieldKind.local:
          localEnd = reader.nestedEnd(end);
          local = reader.pos;
          reader.pos = localEnd;
          break;
        case FieldKind.peer:
          peerEnd = reader.nestedEnd(end);
          peer = reader.pos;
          reader.pos = peerEnd;
          break;
        case FieldKind.process:
          this.#readProcess(reader, reader.nestedEnd(end));
          break;
        case FieldKind.timer:
          this.#readTimer(reader, reader.nestedEnd(end));
          break;
        case FieldKind.memory:
          this.#readMemory(reader, reader.nestedEnd(end));
          break;
        default:
          reader.skipField(tag, end);
      }
    }
    reader.checkEnd(end);
    const tags = this.#tags;
    tags.begin(FIXED_TEXTS.opening);
    reader.pos = local;
    tags.addEscaped(reader, localEnd);
    tags.add(FIXED_TEXTS.peer);
    reader.pos = peer;
    tags.addEscaped(reader, peerEnd);
    reader.pos = end;
  }

  /** Adds the host and the processes to the addresses. Measuring needs only their lengths. */
  #completeTags(): Uint8Array {
    this.#tags.add(this.#host);
    this.#tags.add(this.#processes.bytes);
    return this.#tags.bytes;
  }

  #readInt64(reader: ProtobufReader, slot: number): void {
    const value = reader.smallVarint();
    this.#numbers[slot] = value;
    // Byte counts are unsigned, but the send queue is an int64.
    if (value < 0)
      this.#bigValues.set(slot, slot === SEND_QUEUE_SLOT ? reader.int64AsBigInt() : reader.uint64AsBigInt());
  }

  #readProcess(reader: ProtobufReader, end: number): void {
    const tags = this.#processes;
    let name = end;
    let nameEnd = end;
    let pid = 0;
    let descriptor = 0;
    while (reader.pos < end) {
      const tag = reader.uint32();
      if (tag === tagOf(1, LENGTH_DELIMITED)) {
        nameEnd = reader.nestedEnd(end);
        name = reader.pos;
        reader.pos = nameEnd;
      } else if (tag === tagOf(2, VARINT)) pid = reader.uint32();
      else if (tag === tagOf(3, VARINT)) descriptor = reader.uint32();
      else reader.skipField(tag, end);
    }
    reader.checkEnd(end);
    tags.add(tags.length === 0 ? FIXED_TEXTS.process : FIXED_TEXTS.nextProcess);
    reader.pos = name;
    tags.addEscaped(reader, nameEnd);
    tags.add(FIXED_TEXTS.pid);
    tags.addNumber(pid);
    tags.add(FIXED_TEXTS.descriptor);
    tags.addNumber(descriptor);
    reader.pos = end;
  }

  #readTimer(reader: ProtobufReader, end: number): void {
    const tags = (this.#timers[this.#timerCount] ??= new Tags());
    this.#timerCount++;
    let name = end;
    let nameEnd = end;
    let expiry = 0n;
    let retrans = 0;
    while (reader.pos < end) {
      const tag = reader.uint32();
      if (tag === tagOf(1, LENGTH_DELIMITED)) {
        nameEnd = reader.nestedEnd(end);
        name = reader.pos;
        reader.pos = nameEnd;
      } else if (tag === tagOf(2, VARINT)) expiry = reader.uint64AsBigInt();
      else if (tag === tagOf(3, VARINT)) retrans = reader.uint32();
      else reader.skipField(tag, end);
    }
    reader.checkEnd(end);
    tags.begin(FIXED_TEXTS.timer);
    reader.pos = name;
    tags.addEscaped(reader, nameEnd);
    tags.add(FIXED_TEXTS.expiry);
    tags.text.reserve(20);
    tags.text.putBig(expiry);
    tags.add(FIXED_TEXTS.retrans);
    tags.addNumber(retrans);
    reader.pos = end;
  }

  #readMemory(reader: ProtobufReader, end: number): void {
    while (reader.pos < end) {
      const tag = reader.uint32();
      const slot = MEMORY_SLOT + (tag >>> 3);
      if ((tag & 7) === VARINT && slot > MEMORY_SLOT && slot <= MEMORY_SLOT + 9)
        this.#numbers[slot] = reader.uint32();
      else reader.skipField(tag, end);
    }
    reader.checkEnd(end);
  }
}

function printState(state: number, into: TextBuffer): void {
  const name = STATE_BYTES[state];
  if (name) into.putFewBytes(name);
  else into.putAscii(`"${state}"`);
}

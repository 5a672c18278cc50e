import { ERRORS, OPERATION_NAMES } from '../../zookeeper/operations.ts';
import type { CompleteEntry } from './entry.ts';
import { int32At, TIME_AT } from './layout.ts';
import { countDeletedPaths, isFailedMulti } from './operations.ts';
import type { TextOutput } from './textWriter.ts';

const CREATE_SESSION = -10;
const CLOSE_SESSION = -11;
const ERROR = -1;
const MULTI = 14;

/** How many operations of a `multi`, or deleted znodes of a session, are listed. */
const MAX_LISTED = 20;
/** How many bytes of a path are shown. */
const MAX_PATH_BYTES = 2_000;
/** A local alias, because in a bundle an imported name is looked up on each use. */
const NAMES = OPERATION_NAMES;

/** Prints transactions, one per line. */
export class TransactionPrinter {
  readonly #out: TextOutput;

  constructor(out: TextOutput) {
    this.#out = out;
  }

  /**
   * Prints a transaction:
   * `2026-12-18T00:49:57.123Z session 0x4000012a3150000 cxid 0x12 zxid 0x100000123 setData /config, 1032 bytes`.
   */
  print(bytes: Buffer, { from, to, hasValidChecksum }: CompleteEntry): void {
    const out = this.#out;
    const cxid = int32At(bytes, from + 8);
    const type = int32At(bytes, from + 28);
    const body = from + 32;
    out.time(bytes, from + TIME_AT);
    out.ascii(' session ');
    out.hex(bytes, from);
    out.ascii(' cxid ');
    out.hex(bytes, from + 8, 4);
    out.ascii(' zxid ');
    out.hex(bytes, from + 12);
    this.#printOperation(bytes, type, body, to);
    // A server's own requests have cxid 0.
    if (type === CLOSE_SESSION) out.ascii(cxid === 0 ? ' by the server' : ' by the client');
    if (type === CLOSE_SESSION) this.#printDeleted(bytes, body, to);
    out.ascii(', ');
    out.decimal(to - from);
    out.ascii(' bytes');
    if (type === CREATE_SESSION && body + 4 <= to) out.ascii(`, timeout ${int32At(bytes, body)} ms`);
    out.ascii(hasValidChecksum ? '\n' : ', wrong checksum\n');
  }

  /** Prints an operation and its target: ` setData /config`. */
  #printOperation(bytes: Buffer, type: number, from: number, to: number): void {
    this.#out.ascii(' ');
    this.#out.ascii(NAMES.get(type) ?? `operation${type}`);
    if (type === CREATE_SESSION || type === CLOSE_SESSION || from + 4 > to) return;
    const first = int32At(bytes, from);
    if (type === ERROR) this.#out.ascii(` ${ERRORS.get(first) ?? first}`);
    else if (type === MULTI) this.#printSubOperations(bytes, first, from + 4, to);
    else if (first > 0 && from + 4 + first <= to) {
      this.#out.ascii(' ');
      this.#out.utf8(bytes, from + 4, from + 4 + Math.min(first, MAX_PATH_BYTES));
    }
  }

  /** Prints `, deletes /a, /b`: the ephemeral znodes of a closed session. */
  #printDeleted(bytes: Buffer, from: number, to: number): void {
    const count = countDeletedPaths(bytes, from, to);
    let printedCount = 0;
    for (let at = from + 4; printedCount < Math.min(count, MAX_LISTED); printedCount++) {
      const length = int32At(bytes, at);
      at += 4;
      this.#out.ascii(printedCount === 0 ? ', deletes ' : ', ');
      this.#out.utf8(bytes, at, at + Math.min(length, MAX_PATH_BYTES));
      at += length;
    }
    if (count > printedCount) this.#out.ascii(` and ${count - printedCount} more`);
  }

  /** Prints ` create /a, setData /b`, or ` failed: create /a, error BadVersion`. */
  #printSubOperations(bytes: Buffer, count: number, from: number, to: number): void {
    if (isFailedMulti(bytes, from - 4, to)) this.#out.ascii(' failed:');
    let at = from;
    let printedCount = 0;
    for (; printedCount < Math.min(count, MAX_LISTED) && at + 8 <= to; printedCount++) {
      if (printedCount > 0) this.#out.ascii(',');
      const end = Math.min(to, at + 8 + Math.max(0, int32At(bytes, at + 4)));
      this.#printOperation(bytes, int32At(bytes, at), at + 8, end);
      at = end;
    }
    if (count > printedCount) this.#out.ascii(` and ${count - printedCount} more`);
  }
}

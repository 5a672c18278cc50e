import { formatCount } from '../../protocol/units.ts';

/** How many damaged sections are described individually. */
const MAX_DESCRIBED = 4;

/**
 * Describes the damage in a tcpmon data file, in notes shown after the file's name. The notes call a frame (a
 * header and a body) a "record".
 */
export class DamageNotes {
  readonly #notes: string[] = [];
  #omittedCount = 0;
  #emptyFrameCount = 0;

  /** The bytes `[from, to)` are not a frame. Reading resumed at `to`. */
  addGap(from: number, to: number): void {
    this.#add(`bytes ${formatCount(from)} to ${formatCount(to - 1)} are damaged and were skipped`);
  }

  /** The file ends within a frame: only some of the `length` bytes of its body are there. */
  addTruncatedFrame(presentBytes: number, length: number): void {
    this.#add(
      `the last record is truncated (${formatCount(presentBytes)} of ${formatCount(length)} bytes) and was skipped`,
    );
  }

  /** The file ends within a frame header. */
  addTruncatedHeader(presentBytes: number): void {
    this.#add(`the file ends ${presentBytes} bytes into a record header`);
  }

  /** There is no valid frame after `from`. */
  addInvalidEnd(from: number, bytes: number): void {
    this.#add(
      `the last ${formatCount(bytes)} bytes (from offset ${formatCount(from)}) contain no valid record`,
    );
  }

  /** Reading stopped at `at`, because too many damaged sections look like frames. */
  addStoppedReading(at: number): void {
    this.#add(`reading stopped at offset ${formatCount(at)} because too much of the file is damaged`);
  }

  /** A frame has no body. */
  addEmptyFrame(): void {
    this.#emptyFrameCount++;
  }

  get notes(): readonly string[] {
    return [
      ...this.#notes,
      ...(this.#omittedCount > 0 ? [`other damaged sections: ${this.#omittedCount}`] : []),
      ...(this.#emptyFrameCount > 0
        ? [`${this.#emptyFrameCount} empty ${this.#emptyFrameCount === 1 ? 'record' : 'records'}`]
        : []),
    ];
  }

  #add(text: string): void {
    if (this.#notes.length < MAX_DESCRIBED) this.#notes.push(text);
    else this.#omittedCount++;
  }
}

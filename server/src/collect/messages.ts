// Splits what ssh and kubectl write to standard error into lines.

const MAX_LINE_LENGTH = 2_000;
const MAX_KEPT_LINES = 8;
/** A request to sign in may have no line end. */
const UNFINISHED_LINE_MS = 300;
/** The script prints its gaps for those who run it by hand. They are in its archive too. */
const GAP = /^gap: /;

/** Passes each line on, and keeps the last ones for an error. */
export class Messages {
  readonly #onLine: ((line: string) => void) | undefined;
  #lastLines: string[] = [];
  #unfinished = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(onLine?: (line: string) => void) {
    this.#onLine = onLine;
  }

  add(text: string): void {
    const lines = (this.#unfinished + text).split('\n');
    this.#unfinished = lines.pop()?.slice(0, MAX_LINE_LENGTH) ?? '';
    for (const line of lines) this.#addLine(line);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.end(), UNFINISHED_LINE_MS);
  }

  /** Ends an unfinished line, and returns the last lines. */
  end(): readonly string[] {
    clearTimeout(this.#timer);
    this.#addLine(this.#unfinished);
    this.#unfinished = '';
    return this.#lastLines;
  }

  #addLine(text: string): void {
    const line = text.slice(0, MAX_LINE_LENGTH).trimEnd();
    if (line === '' || GAP.test(line)) return;
    this.#lastLines = [...this.#lastLines, line].slice(-MAX_KEPT_LINES);
    this.#onLine?.(line);
  }
}

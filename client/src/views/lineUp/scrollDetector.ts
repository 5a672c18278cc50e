/** For this long after a cursor move or our own scrolling, a change of the view is a result of that. */
const ECHO_MS = 600;

/** The lines that an editor shows. */
export interface VisibleLines {
  readonly first: number;
  readonly last: number;
}

/**
 * Tells when the user scrolled an editor. VS Code sends the same event when the editor opens, is resized or
 * reveals a line, and a busy window sends it seconds late.
 */
export class ScrollDetector {
  #visible: VisibleLines | undefined;
  #movedAt = -Infinity;
  /** The revealed lines that have not come into view yet, oldest first. */
  readonly #awaited: number[] = [];

  cursorMoved(now: number): void {
    this.#movedAt = now;
  }

  revealed(line: number, now: number): void {
    this.#movedAt = now;
    if (this.#awaited.at(-1) !== line) this.#awaited.push(line);
  }

  /** Records a change of the view, and returns whether the user scrolled. */
  viewChanged({ first, last }: VisibleLines, now: number): boolean {
    const before = this.#visible;
    this.#visible = { first, last };
    const arrived = this.#awaited.findLastIndex((line) => first <= line && line <= last);
    this.#awaited.splice(0, arrived + 1);
    if (!before || arrived >= 0 || now - this.#movedAt < ECHO_MS) return false;
    // A resize or a new CodeLens does not move both edges the same way.
    return (first - before.first) * (last - before.last) > 0;
  }
}

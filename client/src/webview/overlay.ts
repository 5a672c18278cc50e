import type { Brush } from './brush.ts';
import { extentOf, xOf } from './layout.ts';
import { bottomOf, type PictureRow } from './rows.ts';
import type { TimeSpan } from './span.ts';

/** See the fields of the same names in `TimelinePage`. */
interface OverlayState {
  readonly rows: readonly PictureRow[];
  readonly lane: number;
  readonly range: TimeSpan | undefined;
  readonly cursor: number | undefined;
  readonly textCursor: number | undefined;
}

/**
 * Paints the layer that changes with the pointer: the selected range, the selected server and the cursors.
 */
export function paintOverlay({ context, theme, viewport }: Brush, state: OverlayState): void {
  const height = bottomOf(state.rows);
  context.clearRect(0, 0, viewport.width, height);
  const range = state.range && extentOf(viewport, state.range);
  if (range) {
    context.globalAlpha = 0.35;
    context.fillStyle = theme.selection;
    context.fillRect(range.x, 0, range.width, height);
    context.globalAlpha = 1;
  }
  const row = state.rows.find(({ kind, index }) => kind === 'server' && index === state.lane);
  context.fillStyle = theme.focus;
  if (row) context.fillRect(0, row.y + 1, 2, row.height - 1);
  context.strokeStyle = theme.focus;
  for (const [index, at] of [state.cursor, state.textCursor].entries()) {
    if (at === undefined || at < viewport.view.from || at > viewport.view.to) continue;
    const x = Math.round(xOf(viewport, at)) + 0.5;
    context.setLineDash(index === 0 ? [] : [4, 3]);
    context.beginPath();
    context.moveTo(x, 0);
    context.lineTo(x, height);
    context.stroke();
  }
}

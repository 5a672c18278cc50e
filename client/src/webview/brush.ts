import { truncated, visibleText } from '#protocol';
import { countPerPixel } from './counts.ts';
import { type Extent, MARK_WIDTH, msPerPixel, plotLeft, plotWidth, type Viewport } from './layout.ts';
import type { Theme } from './theme.ts';

/** Everything needed to paint on one canvas. */
export interface Brush {
  readonly context: CanvasRenderingContext2D;
  readonly theme: Theme;
  readonly viewport: Viewport;
}

/** The gap between a label and the plot. */
export const LABEL_GAP = 8;

const FONTS = { title: 'bold 12px', strong: 'bold 11px', plain: '11px', muted: '11px', small: '10px' };

/** Sets the font and colour for the next texts. */
export function useFont({ context, theme }: Brush, style: keyof typeof FONTS): void {
  context.font = `${FONTS[style]} ${theme.font}`;
  context.fillStyle = style === 'muted' || style === 'small' ? theme.muted : theme.text;
}

/** Shortens a text with an ellipsis until it fits. Returns '' if almost nothing would be left. */
export function truncateToFit(context: CanvasRenderingContext2D, fullText: string, width: number): string {
  const text = visibleText(fullText);
  const fullWidth = context.measureText(text).width;
  if (fullWidth <= width) return text;
  for (let length = Math.floor((text.length * width) / fullWidth); length > 2; length--) {
    const shortened = truncated(text, length);
    if (context.measureText(shortened).width <= width) return shortened;
  }
  return '';
}

/** Writes the label of a row, left of the plot. */
export function paintLabel({ context, viewport }: Brush, text: string, y: number, reserved = 0): void {
  context.fillText(truncateToFit(context, text, plotLeft(viewport) - LABEL_GAP - 4 - reserved), 4, y);
}

/** Writes a label that ends at the plot, as on a y axis. Returns its width. */
export function paintAxisLabel({ context, viewport }: Brush, text: string, y: number): number {
  const { width } = context.measureText(text);
  context.fillText(text, plotLeft(viewport) - LABEL_GAP - width, y);
  return width;
}

/** Writes a text on a background of its own, so that no line or pattern runs through it. */
export function paintTextOnBackground({ context, theme }: Brush, text: string, x: number, y: number): void {
  const textColour = context.fillStyle;
  context.fillStyle = theme.background;
  context.fillRect(x - 2, y - 7, context.measureText(text).width + 4, 13);
  context.fillStyle = textColour;
  context.fillText(text, x, y);
}

export function paintOutline(
  { context }: Brush,
  colour: string,
  extent: Extent,
  y: number,
  height: number,
): void {
  context.strokeStyle = colour;
  context.lineWidth = 1;
  context.strokeRect(
    Math.round(extent.x) + 0.5,
    y + 0.5,
    Math.max(1, Math.round(extent.width) - 1),
    height - 1,
  );
}

export type LaneState = 'leader' | 'follower' | 'unavailable' | 'down' | 'paused';

/** Paints a period of a lane, or its swatch in the legend. */
export function paintState(brush: Brush, state: LaneState, extent: Extent, y: number, height: number): void {
  const { context, theme } = brush;
  const fill = (style: string | CanvasPattern, alpha = 1): void => {
    context.fillStyle = style;
    context.globalAlpha = alpha;
    context.fillRect(extent.x, y, extent.width, height);
    context.globalAlpha = 1;
  };
  if (state === 'leader') fill(theme.blue);
  else if (state === 'unavailable') fill(theme.unavailable);
  else if (state === 'down') fill(theme.down);
  else {
    const colour = state === 'paused' ? theme.red : theme.blue;
    fill(theme.background);
    fill(colour, theme.isLight ? 0.22 : 0.3);
    if (state === 'paused' || theme.isHighContrast) paintOutline(brush, colour, extent, y, height);
  }
}

/** The number of events in each mark-wide column of the plot, and the highest of these counts. */
export interface MarkCounts {
  readonly counts: Float64Array;
  readonly max: number;
}

export function countMarks(times: Float64Array, viewport: Viewport): MarkCounts {
  const counts = new Float64Array(Math.ceil(plotWidth(viewport) / MARK_WIDTH));
  const { from } = viewport.view;
  const to = from + counts.length * MARK_WIDTH * msPerPixel(viewport);
  return { counts, max: countPerPixel(times, { from, to }, counts) };
}

/** Paints a narrow bar for each column that has events. */
export function paintMarks(
  { context, viewport }: Brush,
  { counts }: MarkCounts,
  colour: string,
  bottom: number,
  heightOf: (count: number) => number,
): void {
  const left = plotLeft(viewport);
  context.fillStyle = colour;
  counts.forEach((count, index) => {
    if (count === 0) return;
    const height = Math.round(heightOf(count));
    context.fillRect(left + index * MARK_WIDTH, bottom - height, MARK_WIDTH - 1, height);
  });
}

import { lengthOf, type TimeSpan } from './span.ts';

/** Height of the time axis, in pixels. */
export const AXIS_HEIGHT = 22;
/** Width of a mark for an error or a warning, with the gap after it. */
export const MARK_WIDTH = 5;

/** The visible time range, and the width that it is drawn in. */
export interface Viewport {
  readonly view: TimeSpan;
  readonly width: number;
}

/** Whether the timeline is narrow, as it is next to a log. Labels then get less room. */
export const isNarrow = ({ width }: Viewport): boolean => width < 720;

/** Returns the x coordinate at which the labels end and the plot begins. */
export const plotLeft = (viewport: Viewport): number => (isNarrow(viewport) ? 122 : 180);

export const plotWidth = (viewport: Viewport): number =>
  Math.max(1, Math.floor(viewport.width - plotLeft(viewport)));

export const msPerPixel = (viewport: Viewport): number => lengthOf(viewport.view) / plotWidth(viewport);

/** Returns the x coordinate of an instant. It is outside the plot if the instant is not in view. */
export const xOf = (viewport: Viewport, instant: number): number =>
  plotLeft(viewport) + (instant - viewport.view.from) / msPerPixel(viewport);

/** Returns the x at which a label must end: where the next item of its row begins, or else at the edge. */
export const labelLimit = (viewport: Viewport, nextAt: number | undefined): number =>
  nextAt === undefined ? viewport.width : Math.min(viewport.width, xOf(viewport, nextAt));

/** Returns the instant at an x coordinate. */
export const instantAt = (viewport: Viewport, x: number): number =>
  viewport.view.from + (x - plotLeft(viewport)) * msPerPixel(viewport);

/** A horizontal range of pixels. */
export interface Extent {
  readonly x: number;
  readonly width: number;
}

/** Returns the visible part of a time range, at least two pixels wide, or undefined if it is not in view. */
export function extentOf(viewport: Viewport, { from, to }: TimeSpan): Extent | undefined {
  const start = xOf(viewport, from);
  const end = Math.max(xOf(viewport, to), start + 2);
  if (end <= plotLeft(viewport) || from > viewport.view.to) return undefined;
  // A crash can be the last moment of the logs.
  const x = Math.max(plotLeft(viewport), Math.min(start, viewport.width - 2));
  return { x, width: Math.min(viewport.width, end) - x };
}

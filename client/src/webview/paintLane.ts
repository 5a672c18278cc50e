import { t } from '@vscode/l10n';
import { formatSpan, roleLabel, type RoleSpan } from '#protocol';
import {
  type Brush,
  type LaneState,
  type MarkCounts,
  paintAxisLabel,
  paintLabel,
  paintMarks,
  paintState,
  paintTextOnBackground,
  useFont,
} from './brush.ts';
import { stallText } from './labels.ts';
import { type Extent, extentOf, isNarrow, plotLeft, plotWidth, xOf } from './layout.ts';
import { type LaneModel, laneName } from './model.ts';
import { LANE_OFFSETS } from './rows.ts';
import { lengthOf, roundedLength, type TimeSpan } from './span.ts';

const ROLE_HEIGHT = 18;
const PART_HEIGHT = 11;

/** A server's errors and warnings, counted for each mark in view. */
export interface LaneMarks {
  readonly errors: MarkCounts;
  readonly warnings: MarkCounts;
}

/** Paints one server. `maxCount` is the same for all servers, so that the heights of their marks can be compared. */
export function paintLane(
  brush: Brush,
  lane: LaneModel,
  marks: LaneMarks,
  maxCount: number,
  y: number,
): void {
  paintLabels(brush, lane, y);
  paintRoles(brush, lane, y + LANE_OFFSETS.role);
  paintPauses(brush, lane, y + LANE_OFFSETS.pauses);
  // Even the mark of a single log line is tall enough to see and click.
  const heightOf = (count: number): number =>
    7 + ((PART_HEIGHT - 7) * Math.log(count)) / Math.log(1 + maxCount);
  paintMarks(brush, marks.errors, brush.theme.red, y + LANE_OFFSETS.errors + PART_HEIGHT, heightOf);
  paintMarks(brush, marks.warnings, brush.theme.yellow, y + LANE_OFFSETS.warnings + PART_HEIGHT, heightOf);
}

function paintLabels(brush: Brush, lane: LaneModel, y: number): void {
  const name = laneName(lane);
  useFont(brush, 'title');
  paintLabel(brush, name, y + LANE_OFFSETS.role + ROLE_HEIGHT / 2 + 1);
  useFont(brush, 'small');
  const pausesLabelWidth = paintAxisLabel(brush, t('GC pauses'), y + LANE_OFFSETS.pauses + 6);
  paintAxisLabel(brush, t('Errors'), y + LANE_OFFSETS.errors + 6);
  const warningsLabelWidth = paintAxisLabel(brush, t('Warnings'), y + LANE_OFFSETS.warnings + 6);
  const details = [...new Set([lane.node, lane.address ?? ''])].filter(
    (detail) => detail !== '' && detail.toLowerCase() !== name.toLowerCase(),
  );
  for (const [index, detail] of details.slice(0, isNarrow(brush.viewport) ? 1 : 2).entries())
    paintLabel(
      brush,
      detail,
      y + LANE_OFFSETS.pauses + 6 + index * 13,
      Math.max(pausesLabelWidth, warningsLabelWidth) + 6,
    );
}

/** The painting order. The worst state is last, so that a short outage is visible at every zoom. */
const PAINT_ORDER: readonly LaneState[] = ['follower', 'leader', 'unavailable', 'down'];

/** Returns the state that a period of a role is painted as. */
export function stateOf({ role, serving }: RoleSpan): LaneState {
  if (!serving) return role === 'down' ? 'down' : 'unavailable';
  return role === 'leading' || role === 'standalone' ? 'leader' : 'follower';
}

function paintRoles(brush: Brush, lane: LaneModel, y: number): void {
  const { viewport } = brush;
  const roles = lane.roles.flatMap((role) => {
    const extent = role.role === 'unknown' ? undefined : extentOf(viewport, role);
    return extent ? [{ role, extent, state: stateOf(role) }] : [];
  });
  const stalls = lane.still.flatMap((stall) => {
    const extent = extentOf(viewport, stall);
    return extent ? [{ stall, extent }] : [];
  });
  for (const currentState of PAINT_ORDER)
    for (const { state, extent } of roles)
      if (state === currentState) paintState(brush, state, extent, y, ROLE_HEIGHT);
  for (const { extent } of stalls) paintState(brush, 'paused', extent, y, ROLE_HEIGHT);
  const covered = stalls.map(({ extent }) => extent).sort((a, b) => a.x - b.x);
  for (const { role, extent, state } of roles) {
    if (extent.width < MIN_CAPTION_WIDTH) continue;
    const isIdleRole = !role.serving && SERVING_ROLES.has(role.role);
    const label = isIdleRole ? t('not serving') : roleLabel(role.role);
    const detail = role.serving ? `· epoch ${role.epoch}` : formatSpan(roundedLength(role));
    const hasDetail = !role.serving || (state === 'leader' && role.epoch !== undefined);
    const captions = hasDetail ? [`${label} ${detail}`, label] : [label];
    paintCaption(brush, state, captions, widestGap(extent, covered), y);
  }
  for (const { stall, extent } of stalls)
    if (extent.width >= MIN_CAPTION_WIDTH)
      paintCaption(brush, 'paused', [stallText(stall), formatSpan(roundedLength(stall))], extent, y);
}

const MIN_CAPTION_WIDTH = 28;

/** While a server is not serving, the names of these roles would wrongly suggest that it is healthy. */
const SERVING_ROLES: ReadonlySet<string> = new Set(['leading', 'following', 'observing']);

/** Returns the widest part of `extent` that is not covered. `covered` must be sorted. */
function widestGap(extent: Extent, covered: readonly Extent[]): Extent {
  const end = extent.x + extent.width;
  let widest = { x: extent.x, width: 0 };
  let x = extent.x;
  for (const next of [...covered, { x: end, width: 0 }]) {
    const width = Math.min(end, next.x) - x;
    if (width > widest.width) widest = { x, width };
    x = Math.max(x, next.x + next.width);
  }
  return widest;
}

/** Writes the first caption that fits into a bar. */
function paintCaption(brush: Brush, state: LaneState, captions: string[], extent: Extent, y: number): void {
  const { context, theme } = brush;
  useFont(brush, state === 'leader' ? 'strong' : 'plain');
  const caption = captions.find((text) => context.measureText(text).width + 10 <= extent.width);
  if (caption === undefined) return;
  if (state === 'leader') context.fillStyle = theme.background;
  if (state === 'unavailable' || state === 'down')
    paintTextOnBackground(brush, caption, extent.x + 5, y + ROLE_HEIGHT / 2 + 1);
  else context.fillText(caption, extent.x + 5, y + ROLE_HEIGHT / 2 + 1);
}

/** Paints GC pauses. A bar's height is the fraction of that pixel's time in which the JVM was paused. */
function paintPauses(brush: Brush, { pauses, still }: LaneModel, y: number): void {
  const { context, theme, viewport } = brush;
  if (pauses.all.length === 0) return;
  const left = plotLeft(viewport);
  const fractions = new Float64Array(plotWidth(viewport));
  pauses.fillPausedFractions(viewport.view, fractions);
  context.fillStyle = theme.purple;
  fractions.forEach((fraction, pixel) => {
    const height = fraction === 0 ? 0 : Math.max(2, Math.round(Math.min(1, fraction) * PART_HEIGHT));
    if (height > 0) context.fillRect(left + pixel, y + PART_HEIGHT - height, 1, height);
  });
  useFont(brush, 'small');
  let nextFreeX = left;
  for (const pause of longestPauses(pauses.all, viewport.view)) {
    const x = Math.ceil(xOf(viewport, pause.to)) + 3;
    const label = formatSpan(roundedLength(pause));
    const { width } = context.measureText(label);
    const isInRoleBar =
      x - xOf(viewport, pause.from) > width + 20 && still.some(({ from }) => from === pause.from);
    if (isInRoleBar || x < nextFreeX || x + width > viewport.width) continue;
    if (fractions.subarray(x - left, x + width - left + 2).some((fraction) => fraction > 0)) continue;
    paintTextOnBackground(brush, label, x, y + 6);
    nextFreeX = x + width + 6;
  }
}

/** The number of pauses that are labelled with their duration. */
const MAX_LABELLED_PAUSES = 8;
const MIN_LABELLED_MS = 200;

const longestPauses = (pauses: readonly TimeSpan[], view: TimeSpan): TimeSpan[] =>
  pauses
    .filter((pause) => lengthOf(pause) >= MIN_LABELLED_MS && pause.to >= view.from && pause.from <= view.to)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, MAX_LABELLED_PAUSES)
    .sort((a, b) => a.from - b.from);

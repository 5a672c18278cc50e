import { t } from '@vscode/l10n';
import { formatSpan, roleLabel, type RoleSpan } from '#protocol';
import {
  type Brush,
  type Marks,
  paintAxisLabel,
  paintLabel,
  paintMarks,
  paintTextOnBackground,
  paintState,
  type LaneState,
  useFont,
} from './brush.ts';
import { columnOf, type Columns, columnsOf, isNarrow, plotLeft, plotWidth } from './layout.ts';
import { type LaneModel, nameOf } from './model.ts';
import { PARTS } from './rows.ts';
import { lengthOf, rounded, type TimeSpan } from './span.ts';
import { stallText } from './words.ts';

const ROLE_HEIGHT = 18;
const PART_HEIGHT = 11;

export interface LaneMarks {
  readonly errors: Marks;
  readonly warnings: Marks;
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
  paintRoles(brush, lane, y + PARTS.role);
  paintPauses(brush, lane, y + PARTS.pauses);
  // Even the mark of a single log line is tall enough to see and click.
  const heightOf = (count: number): number =>
    7 + ((PART_HEIGHT - 7) * Math.log(count)) / Math.log(1 + maxCount);
  paintMarks(brush, marks.errors, brush.theme.red, y + PARTS.errors + PART_HEIGHT, heightOf);
  paintMarks(brush, marks.warnings, brush.theme.yellow, y + PARTS.warnings + PART_HEIGHT, heightOf);
}

function paintLabels(brush: Brush, lane: LaneModel, y: number): void {
  const name = nameOf(lane);
  useFont(brush, 'title');
  paintLabel(brush, name, y + PARTS.role + ROLE_HEIGHT / 2 + 1);
  useFont(brush, 'small');
  const pauses = paintAxisLabel(brush, t('GC pauses'), y + PARTS.pauses + 6);
  paintAxisLabel(brush, t('Errors'), y + PARTS.errors + 6);
  const warnings = paintAxisLabel(brush, t('Warnings'), y + PARTS.warnings + 6);
  const details = [...new Set([lane.node, lane.address ?? ''])].filter(
    (detail) => detail !== '' && detail.toLowerCase() !== name.toLowerCase(),
  );
  for (const [index, detail] of details.slice(0, isNarrow(brush.frame) ? 1 : 2).entries())
    paintLabel(brush, detail, y + PARTS.pauses + 6 + index * 13, Math.max(pauses, warnings) + 6);
}

/** The painting order. The worst state is last, so that a short outage is visible at every zoom. */
const ORDER: readonly LaneState[] = ['follower', 'leader', 'unavailable', 'down'];

export function stateOf({ role, serving }: RoleSpan): LaneState {
  if (!serving) return role === 'down' ? 'down' : 'unavailable';
  return role === 'leading' || role === 'standalone' ? 'leader' : 'follower';
}

function paintRoles(brush: Brush, lane: LaneModel, y: number): void {
  const { frame } = brush;
  const roles = lane.roles.flatMap((role) => {
    const place = role.role === 'unknown' ? undefined : columnsOf(frame, role);
    return place ? [{ role, place, state: stateOf(role) }] : [];
  });
  const stalls = lane.still.flatMap((stall) => {
    const place = columnsOf(frame, stall);
    return place ? [{ stall, place }] : [];
  });
  for (const wanted of ORDER)
    for (const { state, place } of roles)
      if (state === wanted) paintState(brush, state, place, y, ROLE_HEIGHT);
  for (const { place } of stalls) paintState(brush, 'paused', place, y, ROLE_HEIGHT);
  const covered = stalls.map(({ place }) => place).sort((a, b) => a.x - b.x);
  for (const { role, place, state } of roles) {
    if (place.width < MIN_CAPTION) continue;
    const isIdleRole = !role.serving && SERVING_ROLES.has(role.role);
    const label = isIdleRole ? t('not serving') : roleLabel(role.role);
    const detail = role.serving ? `· epoch ${role.epoch}` : formatSpan(rounded(role));
    const hasDetail = !role.serving || (state === 'leader' && role.epoch !== undefined);
    const captions = hasDetail ? [`${label} ${detail}`, label] : [label];
    paintCaption(brush, state, captions, widestGap(place, covered), y);
  }
  for (const { stall, place } of stalls)
    if (place.width >= MIN_CAPTION)
      paintCaption(brush, 'paused', [stallText(stall), formatSpan(rounded(stall))], place, y);
}

const MIN_CAPTION = 28;

/** While a server is not serving, the names of these roles would wrongly suggest that it is healthy. */
const SERVING_ROLES: ReadonlySet<string> = new Set(['leading', 'following', 'observing']);

/** Returns the widest part of `place` that is not covered. `covered` must be sorted. */
function widestGap(place: Columns, covered: readonly Columns[]): Columns {
  const end = place.x + place.width;
  let widest = { x: place.x, width: 0 };
  let x = place.x;
  for (const next of [...covered, { x: end, width: 0 }]) {
    const width = Math.min(end, next.x) - x;
    if (width > widest.width) widest = { x, width };
    x = Math.max(x, next.x + next.width);
  }
  return widest;
}

/** Writes the first caption that fits into a bar. */
function paintCaption(brush: Brush, state: LaneState, captions: string[], place: Columns, y: number): void {
  const { context, theme } = brush;
  useFont(brush, state === 'leader' ? 'strong' : 'plain');
  const caption = captions.find((text) => context.measureText(text).width + 10 <= place.width);
  if (caption === undefined) return;
  if (state === 'leader') context.fillStyle = theme.page;
  if (state === 'unavailable' || state === 'down')
    paintTextOnBackground(brush, caption, place.x + 5, y + ROLE_HEIGHT / 2 + 1);
  else context.fillText(caption, place.x + 5, y + ROLE_HEIGHT / 2 + 1);
}

/** Paints GC pauses. A bar's height is the share of that pixel's time in which the JVM was paused. */
function paintPauses(brush: Brush, { pauses, still }: LaneModel, y: number): void {
  const { context, theme, frame } = brush;
  if (pauses.all.length === 0) return;
  const left = plotLeft(frame);
  const shares = new Float64Array(plotWidth(frame));
  pauses.fillPausedFractions(frame.view, shares);
  context.fillStyle = theme.purple;
  shares.forEach((fraction, pixel) => {
    const height = fraction === 0 ? 0 : Math.max(2, Math.round(Math.min(1, fraction) * PART_HEIGHT));
    if (height > 0) context.fillRect(left + pixel, y + PART_HEIGHT - height, 1, height);
  });
  useFont(brush, 'small');
  let nextFreeX = left;
  for (const pause of longest(pauses.all, frame.view)) {
    const x = Math.ceil(columnOf(frame, pause.to)) + 3;
    const label = formatSpan(rounded(pause));
    const { width } = context.measureText(label);
    const isInRoleBar =
      x - columnOf(frame, pause.from) > width + 20 && still.some(({ from }) => from === pause.from);
    if (isInRoleBar || x < nextFreeX || x + width > frame.width) continue;
    if (shares.subarray(x - left, x + width - left + 2).some((fraction) => fraction > 0)) continue;
    paintTextOnBackground(brush, label, x, y + 6);
    nextFreeX = x + width + 6;
  }
}

/** The number of pauses that are labelled with their duration. */
const MAX_LABELLED = 8;
const MIN_LABELLED_MS = 200;

const longest = (pauses: readonly TimeSpan[], view: TimeSpan): TimeSpan[] =>
  pauses
    .filter((pause) => lengthOf(pause) >= MIN_LABELLED_MS && pause.to >= view.from && pause.from <= view.to)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, MAX_LABELLED)
    .sort((a, b) => a.from - b.from);

import { t } from '#translate';
import { formatSpan } from '#protocol';
import {
  type Brush,
  countMarks,
  paintAxisLabel,
  paintLabel,
  paintMarks,
  paintTextOnBackground,
  truncateToFit,
  useFont,
} from './brush.ts';
import { chartName, eventCountText, eventSeriesTitle, valueText } from './chartTexts.ts';
import { msPerPixel, plotLeft, plotWidth } from './layout.ts';
import { type ChartModel, type EventSeries, type LaneModel, serverName } from './model.ts';
import { absenceTexts, isReadWhole, paintUncovered } from './noData.ts';
import type { PictureRow } from './rows.ts';
import {
  axisTop,
  barMs,
  columnsOfLine,
  hasSeparateValues,
  type PixelColumn,
  type PlottedSeries,
  seriesInView,
} from './series.ts';

/** Height of the line with a chart's title and legend. */
const HEADER_HEIGHT = 21;
/** A point stays visible even if its value is tiny on the scale. */
const POINT_RADIUS = 3;

/** The colour of series that are not highlighted. It is unobtrusive on dark and light backgrounds. */
const GREY = '#8c8c8c';

/** The vertical scale of a chart: the y coordinate of 0, and the height of a value in pixels. */
interface Plot {
  readonly bottom: number;
  readonly heightOf: (value: number) => number;
}

/** Paints a row that counts events of the whole ensemble, such as expired sessions. */
export function paintEventSeries(
  brush: Brush,
  events: EventSeries,
  lanes: readonly LaneModel[],
  { y, height }: PictureRow,
): void {
  paintUncovered(
    brush,
    lanes.flatMap(({ covered }) => covered),
    y + height / 2,
  );
  const marks = countMarks(events.times, brush.viewport);
  useFont(brush, 'strong');
  paintLabel(brush, eventSeriesTitle(events), y + 22);
  if (marks.max === 0) return;
  useFont(brush, 'small');
  paintAxisLabel(brush, eventCountText(events, marks.max), y + 8);
  paintMarks(brush, marks, brush.theme.orange, y + height - 3, (count) =>
    Math.max(3, (count / marks.max) * (height - 10)),
  );
}

/** Paints a value over time. One server is highlighted, and the legend names it. */
export function paintChart(
  brush: Brush,
  chart: ChartModel,
  lanes: readonly LaneModel[],
  selectedNode: string | undefined,
  row: PictureRow,
): void {
  const { context, theme, viewport } = brush;
  const all = seriesInView(chart, selectedNode, viewport);
  // Only the transactions chart has clients. Every server stores the same transactions, so one is enough.
  const series = chart.clients ? all.slice(0, 1) : all;
  paintHeader(brush, chart, series, lanes, row.y + 10);
  if (isReadWhole(chart)) paintUncovered(brush, chart.covered, row.y + (HEADER_HEIGHT + row.height) / 2);
  const [highlighted, ...others] = series;
  if (!highlighted) return;
  const top = axisTop(Math.max(...series.map(({ max }) => max)), chart.unit);
  const bottom = row.y + row.height - 5;
  const height = bottom - row.y - HEADER_HEIGHT;
  useFont(brush, 'small');
  paintAxisLabel(brush, valueText(top, chart.unit), bottom - height + 3);
  paintAxisLabel(brush, '0', bottom - 1);
  context.fillStyle = theme.line;
  for (const y of [bottom - height, bottom])
    context.fillRect(plotLeft(viewport) - 4, y, plotWidth(viewport) + 4, 1);
  const plot = { bottom, heightOf: (value: number) => (value / top) * height };
  context.save();
  context.beginPath();
  context.rect(plotLeft(viewport), row.y, plotWidth(viewport), row.height);
  context.clip();
  const paint = painterOf(chart);
  for (const { columns } of others) paint(brush, columns, GREY, plot);
  paint(brush, highlighted.columns, chart.clients ? GREY : theme.blue, plot);
  paintShares(brush, highlighted, plot);
  context.restore();
}

function painterOf(chart: ChartModel): typeof paintLine {
  if (chart.isSum) return paintBars;
  if (hasSeparateValues(chart)) return paintStems;
  return chart.name === 'silent' ? paintRamps : paintLine;
}

const clientColours = ({ theme }: Brush): string[] => [theme.blue, theme.yellow, theme.purple, theme.green];

/** Paints the title, then as much of the legend as fits. */
function paintHeader(
  brush: Brush,
  chart: ChartModel,
  [highlighted, other]: readonly PlottedSeries[],
  lanes: readonly LaneModel[],
  y: number,
): void {
  const { context, theme, viewport } = brush;
  const entries: [text: string, colour?: string | undefined][] = [];
  if (highlighted) {
    const name = serverName(lanes, highlighted.line.node);
    entries.push([name, chart.clients ? undefined : theme.blue]);
    if (other) entries.push([t('other servers'), GREY]);
    if (chart.isSum) entries.push([t('per {0}', formatSpan(barMs(viewport)))]);
    for (const [index, client] of (chart.clients ?? []).entries())
      entries.push([client, clientColours(brush)[index]]);
    if (chart.clients) entries.push([t('other sessions'), GREY]);
  }
  for (const text of absenceTexts(chart, lanes, viewport.view, highlighted !== undefined))
    entries.push([text]);
  if (chart.leftOut.length > 0) entries.splice(1, 0, [t('too large: {0}', chart.leftOut.join(t(', ')))]);
  if (chart.remark) entries.unshift([chart.remark]);
  if (chart.percentRead !== undefined) entries.unshift([t('reading… {0}%', chart.percentRead)]);
  useFont(brush, 'strong');
  const title = chartName(chart);
  paintTextOnBackground(brush, title, 4, y);
  let x = Math.max(plotLeft(viewport) + 2, context.measureText(title).width + 16);
  for (const [fullText, colour] of entries) {
    useFont(brush, 'muted');
    const start = colour ? x + 13 : x;
    const text = truncateToFit(context, fullText, viewport.width - start);
    if (text === '') return;
    paintTextOnBackground(brush, text, start, y);
    context.fillStyle = colour ?? theme.background;
    if (colour) context.fillRect(x, y - 5, 9, 9);
    x = start + context.measureText(text).width + 14;
  }
}

const barWidth = ({ viewport }: Brush): number => Math.floor(barMs(viewport) / msPerPixel(viewport)) - 1;

function paintBars(brush: Brush, columns: readonly PixelColumn[], colour: string, plot: Plot): void {
  const width = barWidth(brush);
  brush.context.fillStyle = colour;
  for (const { x, max } of columns) {
    const height = max === 0 ? 0 : Math.max(2, plot.heightOf(max));
    brush.context.fillRect(x, plot.bottom - height, width, height);
  }
}

/** Paints each value by itself. */
function paintStems({ context }: Brush, columns: readonly PixelColumn[], colour: string, plot: Plot): void {
  context.fillStyle = colour;
  for (const { x, max } of columns) {
    const top = plot.bottom - plot.heightOf(max);
    context.fillRect(x, top, 1, plot.bottom - top);
    context.beginPath();
    context.arc(x + 0.5, top, POINT_RADIUS, 0, 2 * Math.PI);
    context.fill();
  }
}

/** Stacks the shares of clients within the bars, the busiest at the bottom. */
function paintShares(brush: Brush, { line }: PlottedSeries, { bottom, heightOf }: Plot): void {
  const { context, viewport } = brush;
  const width = barWidth(brush);
  const stacked = new Map<number, number>();
  for (const [client, values] of (line.shares ?? []).entries()) {
    context.fillStyle = clientColours(brush)[client] ?? GREY;
    for (const { x, max } of columnsOfLine({ ...line, values }, true, viewport)) {
      if (max === 0) continue;
      const top = (stacked.get(x) ?? 0) + heightOf(max);
      stacked.set(x, top);
      context.fillRect(x, bottom - top, width, heightOf(max));
    }
  }
}

function tracePath({ context }: Brush, columns: readonly PixelColumn[], { bottom, heightOf }: Plot): void {
  context.beginPath();
  for (const { x, first, min, max, last } of columns)
    for (const value of min === max ? [max] : [first, min, max, last])
      context.lineTo(x, bottom - heightOf(value));
}

function paintLine(brush: Brush, columns: readonly PixelColumn[], colour: string, plot: Plot): void {
  const { context } = brush;
  context.strokeStyle = colour;
  context.lineWidth = colour === GREY ? 1 : 2;
  tracePath(brush, columns, plot);
  context.stroke();
  // A path through a single point is invisible.
  const [only] = columns;
  context.fillStyle = colour;
  if (only && columns.length === 1)
    context.fillRect(only.x - 2, plot.bottom - plot.heightOf(only.max) - 2, 4, 4);
}

/**
 * Paints the time without data on a connection as filled areas. No line joins them, because it would suggest
 * traffic while the connection is closed.
 */
function paintRamps(brush: Brush, columns: readonly PixelColumn[], colour: string, plot: Plot): void {
  const { context } = brush;
  context.fillStyle = colour;
  context.globalAlpha = 0.75;
  tracePath(brush, columns, plot);
  context.lineTo(columns.at(-1)?.x ?? 0, plot.bottom);
  context.lineTo(columns[0]?.x ?? 0, plot.bottom);
  context.fill();
  context.globalAlpha = 1;
  // A silence within one pixel has no area.
  for (const { x, min, max } of columns)
    if (min === 0 && max > 0)
      context.fillRect(x - 1, plot.bottom - plot.heightOf(max), 2, plot.heightOf(max));
}

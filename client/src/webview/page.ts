import { t } from '#translate';
import { type Chart, formatSpan, type Incident, type Problem } from '#protocol';
import type { Brush } from './brush.ts';
import { orderCharts } from './chartOrder.ts';
import { detailsAt, toleranceMs } from './details.ts';
import { canvasContext, elementById, resize } from './elements.ts';
import { CONTEXT_MS, incidentInFocus, rowsAbout, rowsOfAllTime, viewOfIncident } from './focus.ts';
import { summaryText } from './labels.ts';
import { adjacentEvents } from './laneEvents.ts';
import { AXIS_HEIGHT, type Viewport } from './layout.ts';
import { fillLegend } from './legend.ts';
import type { LineToOpen, ServerInstant, TimelineNote, ToExtension } from './messages.ts';
import { type ChartModel, decodeCharts, laneName, type TimelineModel, withLanesInPlace } from './model.ts';
import { paintOverlay } from './overlay.ts';
import { densityOf, OVERVIEW_HEIGHT, paintOverview } from './overview.ts';
import { paintPicture } from './picture.ts';
import { bottomOf, type PictureRow, rowsOf } from './rows.ts';
import { spanOfLines } from './series.ts';
import { clampSpan, fitSpan, lengthOf, panSpan, type TimeSpan, zoomSpan } from './span.ts';
import { fillTable } from './table.ts';
import { readTheme, type Theme } from './theme.ts';
import { TimeFormatter } from './times.ts';

/** The state that VS Code keeps while the page is hidden. */
export interface SavedState {
  readonly ensemble?: string | undefined;
  readonly view?: TimeSpan | undefined;
  readonly incident?: number | undefined;
}

/** The table is filled once the canvas has not changed for this long. */
const IDLE_MS = 250;

/** One timeline with its view and selection. The mouse and keyboard handlers call its methods. */
export class TimelinePage {
  model: TimelineModel;
  rows: readonly PictureRow[] = [];
  timeFormatter: TimeFormatter;
  view: TimeSpan;
  /** The index of the selected lane. */
  lane = 0;
  incident: number | undefined;
  /** The instant under the pointer, or selected with the keyboard. */
  cursor: number | undefined;
  /** The time of the error or warning under the pointer. */
  hoveredTime: number | undefined;
  /** The time of the log line under the editor's cursor. */
  textCursor: number | undefined;
  range: TimeSpan | undefined;
  readonly #post: (message: ToExtension) => void;
  readonly #save: (state: SavedState) => void;
  readonly #picture = canvasContext('picture');
  readonly #axis = canvasContext('axis');
  readonly #overlay = canvasContext('overlay');
  readonly #overview = canvasContext('overview');
  #theme: Theme = readTheme(this.#picture);
  #width = 0;
  /**
   * The overview's event count for each pixel. It is cached, because the overview's time range never changes.
   */
  #density: Float64Array = new Float64Array(0);
  /** The charts as received. Those in `model` are reordered for the selected incident. */
  #charts: readonly ChartModel[] = [];
  /** The template of a message whose lane is awaited. Any change of the view ends the wait. */
  #laneToFit: string | undefined;
  /** The incident for which the rows were chosen. */
  #focus: Incident | undefined;
  #isFrameRequested = false;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    model: TimelineModel,
    saved: SavedState,
    post: (message: ToExtension) => void,
    save: (state: SavedState) => void,
  ) {
    this.model = model;
    this.timeFormatter = new TimeFormatter(model.zone);
    this.view = saved.view ? clampSpan(saved.view, model) : model;
    this.incident =
      saved.incident === undefined || model.incidents[saved.incident] ? saved.incident : undefined;
    this.#post = post;
    this.#save = save;
    this.#selectLaneOf(model.incidents[this.incident ?? 0]?.first.node);
  }

  get viewport(): Viewport {
    return { view: this.view, width: this.#width };
  }

  get state(): SavedState {
    return {
      ensemble: this.model.ensembles?.shown,
      view: this.#showsAll ? undefined : this.view,
      incident: this.incident,
    };
  }

  get #showsAll(): boolean {
    return this.view.from <= this.model.from && this.view.to >= this.model.to;
  }

  /** Shows a newer state of the same logs. Zoom and selection stay, and a view of all the time stays that. */
  update(model: TimelineModel): void {
    const selected = this.#selectedIncident;
    const index = model.incidents.findIndex(
      ({ from, to }) => selected && from <= selected.to && selected.from <= to,
    );
    const same = model.incidents.findIndex(({ from }) => from === selected?.from);
    const { lanes, noted, provisional } = this.model;
    const isUntouched = provisional && this.lane === 0;
    const node = isUntouched ? model.incidents[0]?.first.node : lanes[this.lane]?.node;
    // Another time zone moves all times together.
    const shiftMs = lengthOf(model) === lengthOf(this.model) ? model.from - this.model.from : 0;
    const view = { from: this.view.from + shiftMs, to: this.view.to + shiftMs };
    this.view = this.#showsAll ? model : clampSpan(view, model);
    this.incident = [same, index].find((found) => found >= 0);
    this.model = { ...withLanesInPlace(model, this.model), noted };
    this.timeFormatter = new TimeFormatter(model.zone);
    this.#selectLaneOf(node);
    this.#orderCharts();
  }

  /** Rereads the theme and size, and redraws everything. */
  refresh(): void {
    this.#theme = readTheme(this.#picture);
    this.#width = elementById('stage').clientWidth;
    this.#density = densityOf(this.model, this.#width);
    this.#focus = incidentInFocus(this.model, this.incident, this.view);
    this.rows = rowsOf(
      this.model,
      this.#focus ? rowsAbout(this.#focus, this.model) : rowsOfAllTime(this.model),
    );
    for (const context of [this.#picture, this.#overlay]) resize(context, this.#width, bottomOf(this.rows));
    resize(this.#axis, this.#width, AXIS_HEIGHT);
    resize(this.#overview, this.#width, OVERVIEW_HEIGHT);
    fillLegend(this.#brush(this.#picture), this.model);
    this.draw();
  }

  /** Scrolls just enough to show the selected server between the axis and the legend, which do not scroll. */
  revealLane(): void {
    const row = this.rows.find(({ kind, index }) => kind === 'server' && index === this.lane);
    if (!row) return;
    const top = elementById('stage').getBoundingClientRect().top + row.y;
    const overlap = top + row.height - elementById('legend').getBoundingClientRect().top;
    window.scrollBy(0, Math.min(top - AXIS_HEIGHT, Math.max(0, overlap)));
  }

  /** Shows charts below the servers' lanes. */
  showCharts(charts: readonly Chart[]): void {
    this.#charts = decodeCharts(charts, this.model.from);
    this.#orderCharts();
    const lane = this.#charts.find(({ template }) => template !== undefined && template === this.#laneToFit);
    const span = lane?.percentRead === undefined ? spanOfLines(lane?.lines ?? []) : undefined;
    if (span) this.setView(fitSpan(span, CONTEXT_MS));
    this.refresh();
  }

  showNotes(noted: readonly TimelineNote[]): void {
    this.model = { ...this.model, noted };
    this.refresh();
  }

  /** Schedules a paint for the next animation frame. */
  draw(): void {
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    requestAnimationFrame(() => {
      this.#isFrameRequested = false;
      this.paint();
    });
  }

  /** Paints a frame immediately. */
  paint(): void {
    paintPicture(this.#brush(this.#picture), this.#axis, this);
    paintOverview(this.#brush(this.#overview), this.model, this.#density);
    this.#paintOverlay();
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => {
      fillTable(this);
      this.#save(this.state);
    }, IDLE_MS);
  }

  setView(view: TimeSpan): void {
    this.view = clampSpan(view, this.model);
    this.#laneToFit = undefined;
    if (incidentInFocus(this.model, this.incident, this.view) === this.#focus) this.draw();
    else this.refresh();
  }

  showAll(): void {
    this.incident = undefined;
    this.#orderCharts();
    this.setView(this.model);
    this.announceIncident();
  }

  /** Announces the selected incident, or the number of incidents if none is selected. */
  announceIncident(): void {
    const { incidents } = this.model;
    const { incident: index = -1 } = this;
    const incident = incidents[index];
    if (!incident) {
      this.announce(summaryText(this.model));
      return;
    }
    const time = this.timeFormatter.time(incident.from);
    this.announce(t('Incident {0} of {1} · {2} · {3}', index + 1, incidents.length, time, incident.words));
  }

  zoom(factor: number, at = this.cursor ?? (this.view.from + this.view.to) / 2): void {
    this.setView(zoomSpan(this.view, factor, at, this.model));
  }

  pan(fraction: number): void {
    this.setView(panSpan(this.view, fraction, this.model));
  }

  /** Shows an incident with some time around it. */
  showIncident(index: number): void {
    const incident = this.model.incidents[index];
    if (!incident) return;
    this.incident = index;
    this.#orderCharts();
    this.cursor = incident.from;
    this.#selectLaneOf(incident.first.node);
    this.setView(viewOfIncident(incident, this.model));
    this.announceIncident();
  }

  /** Shows a time range with some time around it, and at least a minute. */
  showSpan(span: TimeSpan, text: string): void {
    this.showAll();
    this.setView(fitSpan(span, CONTEXT_MS));
    if (text !== '') this.announce(text);
  }

  /** Marks one line of a message. It shows all the time until the lane is read, and then fits that lane. */
  showMessage(template: string, instant: number, node: string | undefined): void {
    this.showAll();
    this.#laneToFit = template;
    this.cursor = instant;
    if (node !== undefined) this.#selectLaneOf(node);
    const details = detailsAt(this.model, { kind: 'server', index: this.lane }, instant, this.viewport);
    this.announce(
      [this.timeFormatter.time(instant), details?.title ?? [], details?.sentences ?? []].flat().join(' · '),
    );
  }

  /** Announces a problem, and opens its first line. */
  showProblem(problem: Problem | undefined): void {
    const { words = '', lines: [line] = [] } = problem ?? {};
    this.announce(words);
    this.openLine(line);
  }

  openLine(line: LineToOpen | undefined): void {
    if (line) this.#post({ type: 'openLine', line });
  }

  /** Goes to the next or previous incident. Without a selected one, goes to the first or last in view. */
  stepIncident(direction: 1 | -1): void {
    const { incidents } = this.model;
    const { from, to } = this.view;
    const inView =
      direction > 0
        ? incidents.findIndex((incident) => incident.from >= from)
        : incidents.findLastIndex((incident) => incident.from <= to);
    const next = this.incident === undefined ? inView : this.incident + direction;
    if (incidents[next]) this.showIncident(next);
    else if (this.model.provisional) this.announceIncident();
    else this.announce(direction > 0 ? t('No later incident') : t('No earlier incident'));
  }

  moveLane(step: number): void {
    this.lane = Math.min(Math.max(0, this.lane + step), this.model.lanes.length - 1);
    const lane = this.model.lanes[this.lane];
    if (lane) this.announce(laneName(lane));
    this.revealLane();
    this.draw();
  }

  /** Moves the cursor to the next or previous event of the selected server, and announces it. */
  stepEvent(direction: 1 | -1): void {
    const lane = this.model.lanes[this.lane];
    if (!lane) return;
    const now = this.cursor ?? (direction > 0 ? this.view.from : this.view.to);
    const events = adjacentEvents(lane, now, direction);
    const next = events.sort((a, b) => direction * (a.at - b.at))[0];
    if (!next) {
      const name = laneName(lane);
      this.announce(direction > 0 ? t('{0}: no later event', name) : t('{0}: no earlier event', name));
      return;
    }
    this.cursor = next.at;
    if (next.at < this.view.from || next.at > this.view.to) {
      const half = lengthOf(this.view) / 2;
      this.setView({ from: next.at - half, to: next.at + half });
    }
    this.#paintOverlay();
    this.announce(`${this.timeFormatter.time(next.at)} · ${laneName(lane)} · ${next.text}`);
  }

  /** Moves the cursor to the pointer. `cursor` is undefined if the pointer has left. */
  moveCursor(cursor: number | undefined, lane?: number): void {
    this.cursor = cursor;
    if (lane !== undefined && lane !== this.lane) {
      this.lane = lane;
      this.draw();
    }
    this.#paintOverlay();
  }

  selectRange(range: TimeSpan | undefined): void {
    this.range = range;
    elementById('range').hidden = range === undefined;
    if (range) {
      const from = this.timeFormatter.time(range.from);
      const to = this.timeFormatter.time(range.to);
      this.announce(t('{0} to {1}: {2}', from, to, formatSpan(lengthOf(range))));
    }
    this.#paintOverlay();
  }

  /** Opens the most relevant line at the cursor. */
  openLineAtCursor(focus: boolean): void {
    const serverInstant = this.serverInstantAtCursor();
    if (serverInstant) this.#post({ type: 'open', serverInstant, focus });
  }

  requestLineAtCursor(): void {
    const serverInstant = this.serverInstantAtCursor();
    if (serverInstant) this.#post({ type: 'requestLine', serverInstant });
  }

  /** Opens the page of the selected incident, or else the summary. */
  showDetails(): void {
    const incident = this.#selectedIncident;
    this.#post({
      type: 'details',
      target: incident
        ? { is: 'incident', began: incident.from, ensemble: incident.ensemble }
        : { is: 'summary' },
    });
  }

  /** Opens All Logs at the selected range or incident, or else at the middle of the view. */
  showAllLogs(): void {
    const { from, to } = this.view;
    const selected = this.range ?? this.#selectedIncident;
    const isInView = selected !== undefined && from <= selected.from && selected.from <= to;
    const at = isInView ? selected.from : (from + to) / 2;
    this.#post({ type: 'merge', span: { from: at, to: at } });
  }

  runRangeAction(type: 'correlate' | 'report'): void {
    const span = this.range;
    if (span)
      this.#post(type === 'report' ? { type, span } : { type, interval: this.timeFormatter.interval(span) });
  }

  serverInstantAtCursor(): ServerInstant | undefined {
    const lane = this.model.lanes[this.lane];
    if (!lane || this.cursor === undefined) return undefined;
    const withinMs = this.cursor === this.hoveredTime ? 1 : toleranceMs(this.viewport);
    return { node: lane.node, instant: this.cursor, withinMs };
  }

  /** Shows a text under the title, where screen readers announce it. */
  announce(text: string): void {
    elementById('announcement').textContent = text;
  }

  get #selectedIncident(): TimelineModel['incidents'][number] | undefined {
    return this.incident === undefined ? undefined : this.model.incidents[this.incident];
  }

  #orderCharts(): void {
    const cause = this.#selectedIncident?.cause;
    this.model = { ...this.model, charts: orderCharts(this.#charts, cause) };
  }

  #selectLaneOf(node: string | undefined): void {
    const index = this.model.lanes.findIndex((lane) => lane.node === node);
    if (index >= 0) this.lane = index;
  }

  #brush(context: CanvasRenderingContext2D): Brush {
    return { context, theme: this.#theme, viewport: this.viewport };
  }

  #paintOverlay(): void {
    paintOverlay(this.#brush(this.#overlay), this);
  }
}

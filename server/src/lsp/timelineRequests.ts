import { ProgressType } from 'vscode-languageserver/node';
import { charts } from '../features/timeline/charts.ts';
import { provisionalTimeline, timeline } from '../features/timeline/timeline.ts';
import { incidentsIfReady } from '../incidents/incidents.ts';
import type { Chart, ChartProgress, ChartsParams } from '../protocol/charts.ts';
import type { Timeline, TimelineParams } from '../protocol/timeline.ts';
import { waitUpTo } from '../reading/promises.ts';
import type { Context } from './context.ts';

const TIMELINE_PROGRESS = new ProgressType<Timeline>();
const CHART_PROGRESS = new ProgressType<ChartProgress>();
/** Progress is sent this often, so a quick answer sends none. */
const INTERVAL_MS = 300;

/** Answers `logLens/timeline`. With a `progressToken`, it first sends the lanes, unless the rest is quick. */
export async function readTimeline(
  { connection, editor }: Context,
  { progressToken, ...choice }: TimelineParams = {},
  signal: AbortSignal,
): Promise<Timeline | null> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  const readAll = (): Promise<Timeline | null> => timeline(snapshot, { signal }, choice);
  if (progressToken === undefined) return readAll();
  const sendLanes = async (): Promise<void> => {
    const lanes = await provisionalTimeline(snapshot, { signal }, choice);
    if (lanes) await connection.sendProgress(TIMELINE_PROGRESS, progressToken, lanes);
  };
  if (!snapshot.knownEnsembles.every(incidentsIfReady)) {
    await sendLanes();
    return readAll();
  }
  const complete = readAll();
  if ((await waitUpTo(INTERVAL_MS, complete)) === undefined) await sendLanes();
  return complete;
}

/** Answers `logLens/charts`. With a `progressToken`, it also sends each chart while the logs are read. */
export async function readCharts(
  { connection, editor }: Context,
  { progressToken, ...params }: ChartsParams = {},
  signal: AbortSignal,
): Promise<Chart[]> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  if (progressToken === undefined) return charts(snapshot, { signal }, params);
  const unsent = new Map<number, ChartProgress>();
  const timer = setInterval(() => {
    for (const progress of unsent.values())
      void connection.sendProgress(CHART_PROGRESS, progressToken, progress);
    unsent.clear();
  }, INTERVAL_MS);
  try {
    return await charts(snapshot, { signal }, params, (progress) => unsent.set(progress.position, progress));
  } finally {
    clearInterval(timer);
  }
}

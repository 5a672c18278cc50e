import { dayIn, readingsOf } from '../correlation/resolveTime.ts';
import { defaultsBeside, defaultsOfLog, zoneOfOpenLog } from '../correlation/timeDefaults.ts';
import { formatIso } from '../log/zone.ts';
import type { CorrelateParams, TypedTime } from '../protocol/correlation.ts';
import { parseEnteredSpan } from '../protocol/enteredTime.ts';
import type { DaysParams, DefaultZone, TimeOnDay } from '../protocol/methods.ts';
import { commonZone } from '../workspace/clocks/commonZone.ts';
import type { Context } from './context.ts';

/** How long the prompt for a time waits for the logs' time zones. */
const ZONE_WAIT_MS = 500;

/** Answers `logLens/zone`. */
export async function findDefaultZone(
  { editor }: Context,
  params: Pick<TypedTime, 'beside'> | undefined,
  signal: AbortSignal,
): Promise<DefaultZone | null> {
  const snapshot = await editor.workspace.logsFirst(undefined, signal);
  const own = await zoneOfOpenLog(snapshot, params?.beside);
  return own
    ? { ...own, isOfOpenLog: true }
    : (commonZone(await snapshot.datedLogsWithin(ZONE_WAIT_MS)) ?? null);
}

/** Answers `logLens/days`. */
export async function listDays(
  { editor }: Context,
  { time, uri, beside }: DaysParams,
  signal: AbortSignal,
): Promise<TimeOnDay[]> {
  const snapshot = await editor.workspace.logsFirst(uri, signal);
  const log = uri === undefined ? undefined : await snapshot.datedLog(uri, { signal });
  const readings = await readingsOf(time, log ? defaultsOfLog(log) : await defaultsBeside(snapshot, beside));
  return readings.map(({ from, to, zone }) => {
    const day = dayIn(zone, from);
    const interval = [from, to].map((at) => formatIso(at, zone.name)).join('/');
    return { day, time: parseEnteredSpan(`${day} ${time}`) ? `${day} ${time}` : interval };
  });
}

/** Adds the text of an open document, which may be unsaved, and may quote no known log. */
export function withNotesText<Params extends CorrelateParams>({ editor }: Context, params: Params): Params {
  const open = 'uri' in params ? editor.documents.all.get(params.uri) : undefined;
  return open ? { text: open.getText(), ...params } : params;
}

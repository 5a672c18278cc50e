import { dayIn, readingsOf } from '../correlation/resolveTime.ts';
import { defaultsOfLog, timeDefaults } from '../correlation/timeDefaults.ts';
import { formatIso } from '../log/zone.ts';
import type { CorrelateParams } from '../protocol/correlation.ts';
import { parseEnteredSpan } from '../protocol/enteredTime.ts';
import type { DaysParams, TimeOnDay } from '../protocol/methods.ts';
import type { Context } from './context.ts';

/** Answers `logLens/days`. */
export async function listDays(
  { editor }: Context,
  { time, uri }: DaysParams,
  signal: AbortSignal,
): Promise<TimeOnDay[]> {
  const snapshot = await editor.workspace.snapshot(uri, signal);
  const log = uri === undefined ? undefined : await snapshot.datedLog(uri, { signal });
  const readings = await readingsOf(time, log ? defaultsOfLog(log) : timeDefaults(snapshot));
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

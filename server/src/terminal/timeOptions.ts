import { t } from '#translate';
import { dayIn, type ResolvedTime, resolveRange, resolveTime, zoneOf } from '../correlation/resolveTime.ts';
import { type TimeDefaults, timeDefaults } from '../correlation/timeDefaults.ts';
import type { Interval } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import { misreadPartText, parseEnteredSpan, parseEnteredTime } from '../protocol/enteredTime.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../protocol/units.ts';
import { dayText } from '../protocol/zoneTexts.ts';
import type { ReportSubject } from '../protocol/report.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, generalZone, UsageError } from './arguments.ts';
import { warn } from './display.ts';

type TimeArguments = Pick<Arguments, 'from' | 'to' | 'settings'>;

/** A missing time zone comes from --zone, or else from the logs. */
function defaultsOf({ settings }: TimeArguments, snapshot: Snapshot): TimeDefaults {
  const name = generalZone(settings);
  return timeDefaults(snapshot, name ? { name, reason: t('as entered'), assumed: false } : undefined);
}

function checkTime(option: string, text: string | undefined, alternative = ''): void {
  if (text !== undefined && !parseEnteredSpan(text))
    throw new UsageError(
      [
        `${option} ${text}: expected a time such as 10:32, 2023-10-24 or 2023-10-24T10:32:31+08:00${alternative}`,
        misreadPartText(text),
      ]
        .filter(Boolean)
        .join('. '),
    );
}

/** Resolves the time of --at. Rejects with {@link UsageError} or `CannotAnswer`. */
export async function parseAtTime(
  text: string,
  args: TimeArguments,
  snapshot: Snapshot,
): Promise<ResolvedTime> {
  checkTime('--at', text, ', or FILE:LINE');
  return resolveTime(text, defaultsOf(args, snapshot));
}

const TIME_AGO = /^(\d{1,5})([dhm])$/;
const MS_BY_UNIT: Readonly<Record<string, number>> = { d: DAY_MS, h: HOUR_MS, m: MINUTE_MS };

/** Whether a typed time is counted from now. */
export const isRelativeTime = (text = ''): boolean => text === 'yesterday' || TIME_AGO.test(text);

/** Writes a time that is counted from now as a timestamp, and yesterday as a date. */
async function withoutRelativeTime(
  text: string | undefined,
  defaults: TimeDefaults,
): Promise<string | undefined> {
  if (text === 'yesterday') {
    const today = dayIn(await defaults.zone(), Date.now());
    return dayText(Date.parse(today) - DAY_MS, 0);
  }
  const [, count, unit = ''] = TIME_AGO.exec(text ?? '') ?? [];
  return count === undefined
    ? text
    : new Date(Date.now() - Number(count) * (MS_BY_UNIT[unit] ?? 0)).toISOString();
}

/** Returns the instants of --from and --to, if given. Says how they were read if the logs gave the time zone. */
export async function parseTimeRange(args: TimeArguments, snapshot: Snapshot): Promise<Partial<Interval>> {
  const defaults = defaultsOf(args, snapshot);
  const from = await withoutRelativeTime(args.from, defaults);
  const to = await withoutRelativeTime(args.to, defaults);
  checkTime('--from', from, ', or 24h, 2d or yesterday');
  checkTime('--to', to, ', or 24h, 2d or yesterday');
  const range = await resolveRange(from, to, defaults);
  const readings: string[] = [];
  for (const end of ['from', 'to'] as const) {
    const at = range[end];
    if (at !== undefined && !generalZone(args.settings) && !parseEnteredTime(args[end] ?? '')?.zone)
      readings.push(`--${end} ${formatMoment(at, (await defaults.zone()).name).replace('.000', '')}`);
  }
  if (readings.length > 0) warn(t('Using {0}', readings.join(' ')));
  return range;
}

/** Returns the time zone to print records in: that of --zone, an offset in --from or --to, or that of the logs. */
export async function outputZone(args: TimeArguments, snapshot: Snapshot): Promise<string> {
  const defaults = timeDefaults(snapshot);
  const time = [args.from, args.to]
    .map((text = '') => parseEnteredTime(text))
    .find((end) => (end?.zone ?? 'UTC') !== 'UTC');
  return generalZone(args.settings) ?? (await (time ? zoneOf(time, defaults) : defaults.zone())).name;
}

/** Returns what a report or a zip is about: one incident, or a time range, which may be open. */
export async function parseSubject(
  command: string,
  args: Arguments,
  snapshot: Snapshot,
): Promise<ReportSubject> {
  const { incident, from, to } = args;
  if (incident === undefined) return parseTimeRange(args, snapshot);
  if (from !== undefined || to !== undefined)
    throw new UsageError(`${command}: --incident cannot be combined with --from or --to`);
  return { incident };
}

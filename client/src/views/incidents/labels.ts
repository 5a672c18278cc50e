import { t } from '@vscode/l10n';
import {
  type Change,
  formatSpan,
  type Incident,
  type IncidentsAnswer,
  type Outage,
  dayText,
  offsetText,
  serverCountText,
  timeOfFinding,
} from '#protocol';
import { countText, timeText } from '../labels.ts';
import { type FindingBranch, type TimeFormat, timeFormatOf } from './branches.ts';

/** Formats `2 incidents · 5 servers · 2023-10-25 14:00 to 15:00 +08:00`. Undefined if nothing was found. */
export function headingText(answer: IncidentsAnswer, readUpTo?: string): string | undefined {
  const { servers } = answer;
  if (servers + answer.incidents.length + answer.problems.length === 0) return undefined;
  return [
    findingCountText(answer, ' · '),
    serversText(answer),
    // A longer heading would move the rows.
    readUpTo ?? (servers + answer.incidents.length > 0 && timeRangeText(answer)),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Formats `5 servers, 14 incidents`. */
export const statusText = (answer: IncidentsAnswer): string =>
  t('{0}, {1}', serversText(answer), findingCountText(answer, t(', ')).toLowerCase());

const serversText = (answer: IncidentsAnswer): string =>
  answer.servers + answer.incidents.length + answer.pending.length === 0
    ? t('no server log')
    : serverCountText(answer);

/** Formats `67×`, or `≥ 67×` if only a part of the logs was counted. */
export const occurrencesText = ({
  count,
  atLeast,
}: {
  readonly count: number;
  readonly atLeast?: true;
}): string => `${atLeast ? '≥ ' : ''}${count}×`;

/** Counts incidents and problems. It says "No incidents" only if there is neither. */
function findingCountText(
  { incidents, problems, pending, omissions }: IncidentsAnswer,
  separator: string,
): string {
  const counts = [
    incidents.length > 0 && countText(incidents.length, 'incident'),
    problems.length > 0 && t(problems.length === 1 ? '{0} problem' : '{0} problems', problems.length),
  ];
  const count = counts.filter(Boolean).join(separator) || t('No incidents');
  if (pending.length > 0) return t('{0} so far', count);
  return omissions ? t('{0} (incomplete)', count) : count;
}

/** Formats the span of the logs, or else of the incidents: `2023-10-25 14:00 to 15:00 +08:00`. */
function timeRangeText(answer: IncidentsAnswer): string | undefined {
  const { span, incidents } = answer;
  const from = span?.from ?? incidents[0]?.from;
  const to = span?.to ?? incidents.at(-1)?.to;
  if (from === undefined || to === undefined) return undefined;
  const { offsetMinutes } = timeFormatOf(answer);
  const [firstDay, lastDay] = [dayText(from, offsetMinutes), dayText(to, offsetMinutes)];
  const until = `${firstDay === lastDay ? '' : `${lastDay} `}${timeWithMinutesText(to, offsetMinutes)}`;
  const since = `${firstDay} ${timeWithMinutesText(from, offsetMinutes)}`;
  const zone = offsetText(offsetMinutes);
  const isOneMinute = since === `${lastDay} ${until}`;
  const range = isOneMinute ? `${since} ${zone}` : t('{0} to {1}', since, `${until} ${zone}`);
  return answer.zoneAssumed ? t('{0} (assumed)', range) : range;
}

const timeWithMinutesText = (instant: number, offsetMinutes: number): string =>
  timeText(instant, offsetMinutes).slice(0, 5);

/** Formats `14:17:38`, or `10-25 14:17:38` if there are incidents on several days. */
export function startText(instant: number, { offsetMinutes, isOneDay }: TimeFormat): string {
  const day = isOneDay ? '' : `${dayText(instant, offsetMinutes).slice(5)} `;
  return `${day}${timeWithSecondsText(instant, offsetMinutes)}`;
}

/** Puts the time before a row's text, where a narrow side bar cannot cut it off. A date leaves no room for seconds. */
export const withTime = (instant: number | undefined, text: string, timeFormat: TimeFormat): string =>
  instant === undefined ? text : `${startText(instant, timeFormat).slice(0, 'mm-dd hh:mm'.length)} ${text}`;

/** Formats `14:17:38 to 14:17:51 · 13.1 s`, or `14:17:38, end unknown`. */
export function periodText(
  { from, to, endUnknown }: Pick<Outage, 'from' | 'to' | 'endUnknown'>,
  { offsetMinutes }: TimeFormat,
): string {
  const start = timeWithSecondsText(from, offsetMinutes);
  if (endUnknown) return t('{0}, end unknown', start);
  return `${t('{0} to {1}', start, timeWithSecondsText(to, offsetMinutes))} · ${formatSpan(to - from)}`;
}

/** An election that is over within this time does not count as an outage of writes. */
const MIN_NO_WRITES_MS = 1_000;

const stoppedWrites = ({ writesStopped, noWrites, noWritesMs }: Incident): boolean =>
  writesStopped === true || (noWrites?.atLeastMs ?? noWritesMs) >= MIN_NO_WRITES_MS;

/** Formats `14:17:38 server 4 · Full GC 15.7 s`, or `13:03:52 server 2 · No writes · Restart`. */
export function findingLabel(row: FindingBranch): string {
  if (row.kind === 'problem')
    return withTime(timeOfFinding(row.problem), nameFirst(row.problem), row.timeFormat);
  if (row.kind === 'incident')
    return withTime(row.incident.from, nameFirst(row.incident, [row.incident]), row.timeFormat);
  const { title } = row.recurrence;
  // The title of a group has its servers between the cause and the count.
  const [subject = ''] = title.split(' · ').slice(1, -1);
  return withTime(row.first.from, nameFirst({ title, subject }, row.incidents), row.timeFormat);
}

const MAX_NAMED_SERVERS = 3;

/** Begins a title with who failed, which a narrow side bar would cut off. After a name, "Client" only takes room. */
function nameFirst(
  { title, subject, myids }: Pick<Incident, 'title' | 'subject' | 'myids'>,
  incidents: readonly Incident[] = [],
): string {
  const name = myids && myids.length <= MAX_NAMED_SERVERS ? t('servers {0}', myids.join(t(', '))) : subject;
  const cause = subject
    ? title
        .replace(` · ${subject}`, '')
        .replace(/^Client (?!and )(.)/, (_, first: string) => first.toUpperCase())
    : title;
  return [name, incidents.some(stoppedWrites) && t('No writes'), cause].filter(Boolean).join(' · ');
}

/** Formats `Heap doubled: did not end it`. */
export function changeLabel({ words, title: subject = words, verdict }: Change): string {
  const verdicts = {
    helped: t('probably helped'),
    'no-effect': t('did not end it'),
    worse: t('worse'),
    'too-early': t('too early to say'),
  };
  return verdict === 'unknown' ? subject : t('{0}: {1}', subject, verdicts[verdict]);
}

/** Formats a time to the second, because rows are narrow: `14:17:38`. */
export const timeWithSecondsText = (instant: number, offsetMinutes: number): string =>
  timeText(instant, offsetMinutes).slice(0, 8);

import { t } from '#translate';
import {
  type Change,
  formatSpan,
  type Incident,
  type IncidentsAnswer,
  type Outage,
  type Title,
  type TitleParts,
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
    findingCountText(answer),
    serversText(answer),
    // A longer heading would move the rows.
    readUpTo ?? (servers + answer.incidents.length > 0 && timeRangeText(answer)),
  ]
    .filter(Boolean)
    .join(' · ');
}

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
function findingCountText({ incidents, problems, pending, omissions }: IncidentsAnswer): string {
  const counts = [
    incidents.length > 0 && countText(incidents.length, 'incident'),
    problems.length > 0 && t(problems.length === 1 ? '{0} problem' : '{0} problems', problems.length),
  ];
  const count = counts.filter(Boolean).join(' · ') || t('No incidents');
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
  const firstDay = dayText(from, offsetMinutes);
  const lastDay = dayText(to, offsetMinutes);
  const until = `${firstDay === lastDay ? '' : `${lastDay} `}${timeWithMinutesText(to, offsetMinutes)}`;
  const since = `${firstDay} ${timeWithMinutesText(from, offsetMinutes)}`;
  const zone = offsetText(offsetMinutes);
  const isOneMinute = since === `${lastDay} ${until}`;
  const range = isOneMinute ? `${since} ${zone}` : t('{0} to {1}', since, `${until} ${zone}`);
  return answer.zoneAssumed ? t('{0} (assumed)', range) : range;
}

const timeWithMinutesText = (instant: number, offsetMinutes: number): string =>
  timeText(instant, offsetMinutes).slice(0, 5);

/** Formats `14:17:38`, or `10-25 14:17:38` unless the logs are all of that day. */
export function startText(instant: number, { offsetMinutes, onlyDay }: TimeFormat): string {
  const day = dayText(instant, offsetMinutes);
  const time = timeWithSecondsText(instant, offsetMinutes);
  return day === onlyDay ? time : `${day.slice('yyyy-'.length)} ${time}`;
}

/** Formats the time of a row. A date leaves no room for seconds. */
export const rowTimeText = (instant: number, timeFormat: TimeFormat): string =>
  startText(instant, timeFormat).slice(0, 'mm-dd hh:mm'.length);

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

/** Says who failed and why, which is what a narrow side bar has room for: `server 4 · Full GC 15.7 s`. */
export function findingLabel(row: FindingBranch): string {
  if (row.kind === 'problem') return nameFirst(partsOf(row.problem));
  if (row.kind === 'incident') return nameFirst(partsOf(row.incident));
  const { title, titleParts = { rest: title } } = row.recurrence;
  return nameFirst(titleParts);
}

/** Formats what follows the label: `13:03:52 · No writes`, or `22:41:30 to 22:49:02` for a group. */
export function findingDescription(row: FindingBranch): string {
  const { timeFormat } = row;
  if (row.kind === 'problem') {
    const { problem } = row;
    const instant = timeOfFinding(problem);
    return joinParts(
      instant !== undefined && rowTimeText(instant, timeFormat),
      problem.count > 1 && occurrencesText(problem),
      row.showsEnsemble && problem.ensemble,
    );
  }
  if (row.kind === 'incident') {
    const { incident } = row;
    return joinParts(
      rowTimeText(incident.from, timeFormat),
      stoppedWrites(incident) && t('No writes'),
      row.showsEnsemble && incident.ensemble,
    );
  }
  const last = row.incidents.at(-1) ?? row.first;
  return joinParts(
    t('{0} to {1}', rowTimeText(row.first.from, timeFormat), rowTimeText(last.from, timeFormat)),
    row.incidents.some(stoppedWrites) && t('No writes'),
  );
}

const joinParts = (...parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' · ');

const MAX_NAMED_SERVERS = 3;

/** Returns the parts of a title. A few servers are named, where the title only counts them. */
function partsOf({ title, label, fullLabel = label, subject, myids, titleParts }: Title): TitleParts {
  const rest = titleParts?.rest ?? (subject ? fullLabel : title);
  const isFew = myids !== undefined && myids.length <= MAX_NAMED_SERVERS;
  return { subject: isFew ? t('servers {0}', myids.join(t(', '))) : subject, rest };
}

/** Begins a title with who failed, which a narrow side bar would cut off. After a name, "Client" only takes room. */
function nameFirst({ subject, rest }: TitleParts): string {
  if (!subject) return rest;
  const cause = rest.replace(/^Client (?!and )(.)/, (_, first: string) => first.toUpperCase());
  return joinParts(subject, cause);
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

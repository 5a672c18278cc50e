import { t } from '@vscode/l10n';
import {
  formatSpan,
  type Incident,
  type IncidentsAnswer,
  saidIn,
  type ServerName,
  visibleText,
  dayWords,
  offsetWords,
} from '#protocol';
import { countWords, fileAndLine, timeWords } from '../../words.ts';
import { type Times, timesOf } from './branches.ts';

/** `2 incidents · 2023-10-25 14:00 to 15:00 +08:00 · 5 servers`; undefined where no server is known. */
export function headingWords(answer: IncidentsAnswer): string | undefined {
  const { servers } = answer;
  if (servers === 0 && answer.incidents.length === 0) return undefined;
  return [incidentCount(answer), spanWords(answer), countWords(servers, 'server')]
    .filter((part) => part !== undefined)
    .join(' · ');
}

/** `5 servers, 14 incidents`. */
export const statusWords = (answer: IncidentsAnswer): string =>
  t('{0}, {1}', countWords(answer.servers, 'server'), incidentCount(answer).toLowerCase());

function incidentCount({ incidents, pending }: IncidentsAnswer): string {
  const count = incidents.length === 0 ? t('No incidents') : countWords(incidents.length, 'incident');
  return pending.length > 0 ? t('{0} so far', count) : count;
}

/** `2023-10-25 14:00 to 15:00 +08:00`: what the logs cover, else what the incidents do. */
function spanWords(answer: IncidentsAnswer): string | undefined {
  const { span, incidents } = answer;
  const from = span?.from ?? incidents[0]?.from;
  const to = span?.to ?? incidents.at(-1)?.to;
  if (from === undefined || to === undefined) return undefined;
  const { offsetMinutes } = timesOf(answer);
  const [firstDay, lastDay] = [dayWords(from, offsetMinutes), dayWords(to, offsetMinutes)];
  const until = `${firstDay === lastDay ? '' : `${lastDay} `}${minuteWords(to, offsetMinutes)}`;
  const since = `${firstDay} ${minuteWords(from, offsetMinutes)}`;
  return t('{0} to {1}', since, `${until} ${offsetWords(offsetMinutes)}`);
}

const minuteWords = (instant: number, offsetMinutes: number): string =>
  timeWords(instant, offsetMinutes).slice(0, 5);

/** `14:17:38`, or `10-25 14:17:38` where there are incidents on several days. */
export function startWords(instant: number, { offsetMinutes, isOneDay }: Times): string {
  const day = isOneDay ? '' : `${dayWords(instant, offsetMinutes).slice(5)} `;
  return `${day}${secondWords(instant, offsetMinutes)}`;
}

/** `14:17:38 to 14:17:51 · 13.1 s`. */
export const periodWords = (from: number, to: number, times: Times): string =>
  `${untilWords(from, to, times)} · ${formatSpan(to - from)}`;

/** `14:17:38 to 14:17:51`. */
export const untilWords = (from: number, to: number, { offsetMinutes }: Times): string =>
  t('{0} to {1}', secondWords(from, offsetMinutes), secondWords(to, offsetMinutes));

/** `14:17:38`: to the second, as rows are narrow. */
export const secondWords = (instant: number, offsetMinutes: number): string =>
  timeWords(instant, offsetMinutes).slice(0, 8);

/** `8` where the id is known, else the name. */
export const serverWords = ({ node, myid }: ServerName): string => (myid === undefined ? node : String(myid));

/** `Server 8` at the start of a sentence. */
export const serverTitle = ({ node, myid }: ServerName): string =>
  myid === undefined ? node : t('Server {0}', myid);

/** An incident as text: a sentence, and indented below it what proves it, which Markdown shows as it is. */
export function incidentText(incident: Incident, times: Times): string {
  const { from, words, effect, outages, lines } = incident;
  const { offsetMinutes } = times;
  const start = `${dayWords(from, offsetMinutes)} ${timeWords(from, offsetMinutes)} ${offsetWords(offsetMinutes)}`;
  const proof = [
    ...outages.map(
      (outage) => `${serverTitle(outage)} ${outage.how}: ${periodWords(outage.from, outage.to, times)}`,
    ),
    ...lines.map((line) => {
      const server = line.node === undefined ? '' : `${serverWords({ ...line, node: line.node })}  `;
      const level = line.level === undefined ? '' : `${line.level}  `;
      const title = line.title === undefined ? '' : `${line.title}:  `;
      return `${timeWords(line.instant, offsetMinutes)}  ${server}${title}${level}${saidIn(line)}  (${fileAndLine(line.uri, line)})`;
    }),
  ];
  return [
    `${start}: ${visibleText(words)}`,
    visibleText(effect),
    '',
    ...proof.map((one) => `    ${visibleText(one)}`),
    '',
  ].join('\n');
}

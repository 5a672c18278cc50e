// Lays out the story of a finding, whole or cut to what came before and the deciding rows.
import { t } from '#translate';
import { maxLeadMsOf, suddenFaultOf } from '../diagnosis/onsets.ts';
import { onlyReads, SLACK_MS } from '../facts/actions/action.ts';
import { LEAD_MS } from '../facts/actions/justBefore.ts';
import { shortMessage } from '../facts/routine/shortMessage.ts';
import { readAction } from '../log/hostActivity.ts';
import { splitSyslogMessage } from '../log/syslogHeader.ts';
import { isStopOrKill, isUnknownCause } from '../protocol/causeTraits.ts';
import { startOf } from '../protocol/findingVerdict.ts';
import type { Finding, Incident, IncidentCause } from '../protocol/incidents.ts';
import { isSameLine } from '../protocol/lineLocation.ts';
import { formatDuration } from '../protocol/spans.ts';
import { directionLines } from '../protocol/traffic.ts';
import { HOUR_MS } from '../protocol/units.ts';
import { neededLabelOf, type UnusualRow } from '../protocol/unusual.ts';
import type { LabelledField, Quote } from './blocks.ts';
import { briefQuote, lastMessageOf } from './briefQuote.ts';
import { evidenceQuote, locationText, type OutputStyle } from './incidentBlocks.ts';
import type { DisplayLine } from './prepareForDisplay.ts';
import { storyOf, type StoryRow, type StorySubject } from './story.ts';

const MAX_ROWS = 4;
/** Rows that span more than this are shown with dates. */
const MAX_SPAN_WITHOUT_DATES_MS = 12 * HOUR_MS;

/** Adds the date to the times of a style, if some instants are too far apart to do without it. */
export function withDatesIfNeeded(style: OutputStyle, instants: readonly number[]): OutputStyle {
  const needsDates = Math.max(...instants) - Math.min(...instants) > MAX_SPAN_WITHOUT_DATES_MS;
  return needsDates ? { ...style, time: style.dateTime } : style;
}

export const instantsOf = (finding: StorySubject): number[] => storyOf(finding).flatMap(({ at }) => at ?? []);

export const quoteField = (label: string, quotes: readonly Quote[]): LabelledField[] =>
  quotes.length > 0 ? [{ label, quotes }] : [];

/** Quotes every row of a story: what came before, the cause, its effects and the end. */
export function wholeStory(finding: StorySubject, style: OutputStyle): Quote[] {
  const dated = withDatesIfNeeded(style, instantsOf(finding));
  return storyOf(finding).map((row) => ({ ...rowQuote(row, dated), role: row.role }));
}

function rowQuote({ isCause, at, line, source }: StoryRow, style: OutputStyle): Quote {
  const quote = {
    ...evidenceQuote(line, style),
    isCause: isCause === true,
    time: at === undefined ? '' : style.time(at),
  };
  return source === undefined
    ? quote
    : { ...quote, text: shortMessage(quote.text), note: source, isUnusual: true };
}

/** Chooses the rows that prove a finding, the deciding one first. */
function decidingRows(finding: Finding): StoryRow[] {
  const evidence = storyOf(finding).filter(({ source }) => source === undefined);
  const directions = 'traffic' in finding && !finding.trafficFolded ? directionLines(finding) : [];
  const traffic = evidence.filter(({ line }) => directions.some((other) => isSameLine(line, other)));
  const failedLines = ('traffic' in finding ? (finding.traffic ?? []) : []).flatMap(({ outcome, lines }) =>
    outcome === 'delivered' ? [] : lines,
  );
  // Beside a fault of its own, the time of a restart proves nothing.
  const hasOwnFault =
    !isStopOrKill(finding.cause) && evidence.some(({ isCause, line }) => isCause && !line.isTimeMark);
  const isMinor = (line: DisplayLine): boolean =>
    line.isRoleChange === true ||
    (hasOwnFault && line.isTimeMark === true) ||
    (traffic.length > 0 && line.isTraffic === true);
  const others = evidence.filter(({ line }) => !isMinor(line));
  const effects = others.filter(({ line }) => line.role === 'effect');
  const ranked = new Set([
    ...evidence.filter(({ isCause }) => isCause),
    // The direction that failed decides.
    ...traffic.filter(({ line }) => failedLines.some((failed) => isSameLine(line, failed))),
    ...traffic,
    ...others.filter(({ line }) => isSameLine(line, finding.cause.at)),
    ...effects.slice(-1),
    ...others.filter(({ line }) => line.role === undefined),
    ...effects,
  ]);
  // The two directions already show that each end lost the other.
  const count = traffic.length > 1 && !evidence.some(({ isCause }) => isCause) ? MAX_ROWS - 1 : MAX_ROWS;
  return (ranked.size > 0 ? [...ranked] : evidence).slice(0, count);
}

/** Quotes the deciding rows in time order, each cut to what its text adds to its meaning. */
export function briefStory(finding: Finding, style: OutputStyle, maxRows = MAX_ROWS): Quote[] {
  const chosen = decidingRows(finding).slice(0, maxRows);
  return storyOf(finding)
    .filter(({ line }) => chosen.some((row) => isSameLine(line, row.line)))
    .map((row) => briefRow(rowQuote(row, style), row.line));
}

function briefRow(quote: Quote, line: DisplayLine): Quote {
  if (!quote.note) return quote;
  if (line.isTraffic || line.isTimeMark || line.isRoleChange) return { ...quote, text: '', isDecoded: false };
  return { ...quote, text: line.role === 'effect' ? lastMessageOf(quote.text) : briefQuote(quote.text) };
}

export const hasOpenCause = (cause: IncidentCause): boolean =>
  isUnknownCause(cause) || cause.certainty === 'possible';

/** Quotes the actions that came just before a finding. */
export const actionQuotes = ({ precededBy = [] }: Finding, style: OutputStyle): Quote[] =>
  precededBy.flatMap(({ words, lines: [line] }) =>
    line ? { location: locationText(line, style), note: words, text: '' } : [],
  );

/** Quotes the action that came just before a finding, or else an unusual line. */
export function beforeQuotes(finding: Finding, style: OutputStyle): Quote[] {
  const actions = actionQuotes(finding, style);
  if (actions.length > 0) return actions;
  const from = startOf(finding);
  const row = finding.unusual?.find((unusual) => mayHaveLedTo(finding, unusual));
  const line = row?.lines[0];
  if (!row || !line) return [];
  const leadMs = from - row.instant;
  const distance = leadMs > SLACK_MS && t('{0} earlier', formatDuration(leadMs));
  const quote = evidenceQuote(line, style);
  const note = [distance, neededLabelOf(row)].filter(Boolean).join(' · ');
  return [{ ...quote, text: shortMessage(quote.text), note, isCause: false }];
}

/** Leaves out a look, a unit that was stopped, what came too early for a sudden fault, and what the fault itself may have caused. */
function mayHaveLedTo(finding: Finding, { instant, lines: [line] }: UnusualRow): boolean {
  const text = line?.text ?? '';
  const leadMs = startOf(finding) - instant;
  const action = readAction(text);
  const isOpen = hasOpenCause(finding.cause);
  const sudden = suddenFaultOf(finding.cause) ?? (isOpen ? 'unknown' : undefined);
  const { program } = splitSyslogMessage(text);
  if (sudden && leadMs > maxLeadMsOf(sudden) + SLACK_MS) return false;
  if (action?.kind === 'stop') return false;
  if (action && (onlyReads(action) || (action.kind === 'start' && leadMs > LEAD_MS))) return false;
  if (action || program !== '') return instant <= (finding.beganBy ?? startOf(finding)) + SLACK_MS;
  // An application may notice a fault before the servers' logs show it.
  return isOpen ? SLACK_MS < leadMs && leadMs <= LEAD_MS : leadMs > LEAD_MS;
}

/** Quotes the action that came just before most incidents of a recurrence. */
export function commonActionQuotes(incidents: readonly Incident[], style: OutputStyle): Quote[] {
  const lines = incidents.flatMap(({ precededBy = [] }) => precededBy[0]?.lines[0] ?? []);
  for (const [text, same] of Map.groupBy(lines, (line) => shortMessage(line.text))) {
    const [line] = same;
    if (line && same.length > incidents.length / 2)
      return [
        {
          location: locationText(line, style),
          note:
            same.length === incidents.length
              ? t('Each time')
              : t('{0} of {1} times', same.length, incidents.length),
          text,
        },
      ];
  }
  return [];
}

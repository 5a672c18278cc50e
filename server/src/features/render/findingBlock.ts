// The block of a finding, which the terminal, a pipe, the page, the report and Copy all show.
import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { isOnlyProcessEnd } from '../../diagnosis/traits.ts';
import { isStopOrKill } from '../../protocol/causeTraits.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type {
  Finding,
  Incident,
  IncidentCause,
  ListedFinding,
  Problem,
  Recurrence,
} from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { type FindingTarget, pageTargetOf } from '../../protocol/page.ts';
import { type Statement, textsIn } from '../../protocol/statements.ts';
import type { RepairPlace } from '../../protocol/steps.ts';
import { type TrafficRow, trafficRows } from '../../protocol/traffic.ts';
import type { FindingGroup } from '../findings/groups.ts';
import { lengthText } from '../findings/recurrenceTexts.ts';
import type { Entry, LabelledField, Quote } from './blocks.ts';
import {
  adviceFields,
  listField,
  locationText,
  type OutputStyle,
  repairField,
  serverList,
  textField,
  toSecond,
} from './incidentBlocks.ts';
import {
  beforeQuotes,
  briefStory,
  commonActionQuotes,
  hasOpenCause,
  instantsOf,
  quoteField,
  wholeStory,
  withDatesIfNeeded,
} from './storyFields.ts';

/** Returns the number of a finding in its answer. */
export type Numbering = (finding: ListedFinding) => number;

/** A list of occurrences has this many at its start, and as many at its end. */
const OCCURRENCES_AT_ENDS = 3;

/**
 * Lays out a group: what happened, its impact, what came before, the evidence and the steps. A brief style folds the
 * other rows. Without `numberOf`, the block has no line of its own for its number and time.
 */
export function findingBlock(group: FindingGroup, outputStyle: OutputStyle, numberOf?: Numbering): Entry {
  const { example, incidents, statements, cause, recurrence } = group;
  const instants = [...incidents.map(({ from }) => from), ...instantsOf(example)];
  const style = withDatesIfNeeded(outputStyle, instants);
  const story = wholeStory(example, style);
  const inCommon = recurrence ? inCommonField(recurrence, style) : [];
  const traffic = example.findingType === 'incident' ? foldedTrafficField(example, style) : [];
  const headline = headlineOf(statements);
  const evidence = (style.isBrief ? briefStory(example, style) : story).map((quote) =>
    withoutRepeatedNote(quote, headline),
  );
  const isCut = story.some(({ text }, index) => text !== evidence[index]?.text);
  // Without a cause, what the repeats have in common may be the only clue.
  const clues = hasOpenCause(cause) ? inCommon : [];
  const folded = clues.length > 0 ? traffic : [...inCommon, ...traffic];
  return {
    prefix: '',
    target: recurrence ? recurrenceTarget(incidents[0] as Incident) : pageTargetOf(example),
    title: (recurrence ?? example).title,
    headline,
    text: detailsText(statements),
    fields: [
      ...whenField(group, style, numberOf),
      ...textField(t('Impact'), impactText(group)),
      ...clues,
      ...(style.isBrief ? beforeField(group, style) : folded),
      ...quoteField(t('Evidence'), evidence),
      ...listField(t('Ruled out'), recurrence?.ruledOut ?? []),
      ...(recurrence ? [] : asideFields(example, statements)),
      ...adviceFields({ ...example, cause }, repairPlaceIn(style)),
    ],
    ...(style.isBrief && {
      folded: [...repairField(cause), ...folded, ...quoteField(t('All evidence'), isCut ? story : [])],
    }),
  };
}

function repairPlaceIn({ isFull, isBrief, lacksFolds }: OutputStyle): RepairPlace {
  if (isFull) return 'inline';
  return isBrief && !lacksFolds ? 'fold' : 'elsewhere';
}

/** Cuts a block to its deciding row and its first step. A risky step is shown only with its procedure. */
export function shortBlock(block: Entry, { example, cause }: FindingGroup, style: OutputStyle): Entry {
  const dated = withDatesIfNeeded(style, instantsOf(example));
  const deciding = briefStory(example, dated, 1).map((quote) => withoutRepeatedNote(quote, block.headline));
  const fields = block.fields.flatMap((field): LabelledField[] => {
    if (field.label === t('Evidence')) return quoteField(field.label, deciding);
    if (field.label === t('Also at')) return [field];
    if (field.label !== t('What to do') || 'quotes' in field) return [];
    const [step] = field.steps ?? [];
    if (!step) return [field];
    return step.risk ? [] : [{ label: field.label, text: step.words, steps: [step] }];
  });
  // The details say that the cause is not known.
  return { ...block, text: hasOpenCause(cause) ? block.text : '', fields, folded: [] };
}

export const recurrenceTarget = ({ from, ensemble }: Incident): FindingTarget => ({
  is: 'recurrence',
  began: from,
  ensemble,
});

/** A loss of data leads the headline. */
export const headlineOf = (statements: readonly Statement[]): string =>
  sentences(...textsIn(statements, 'loss'), ...textsIn(statements, 'headline'));

/** Joins the details of a finding. Those that are only context stand in for them in a summary. */
export function detailsText(statements: readonly Statement[]): string {
  const own = statements.filter(({ isContext }) => !isContext);
  return sentences(...textsIn(own, 'detail', 'guess', 'remark'));
}

/** Begins with the servers while one is still out, and otherwise with the writes. The clients come last. */
function impactText({ statements, example }: FindingGroup): string {
  const state = textsIn(statements, 'state');
  const impact = statements.filter(({ role }) => role === 'impact');
  const isStateFirst = example.findingType === 'incident' && !example.open;
  const early = impact.filter(({ isContext }) => !isContext && !isStateFirst);
  const late = impact.filter((statement) => !early.includes(statement));
  return sentences(...textsIn(early, 'impact'), ...state, ...textsIn(late, 'impact'));
}

function beforeField({ example, incidents, recurrence }: FindingGroup, style: OutputStyle): LabelledField[] {
  if (!recurrence) return quoteField(t('Before'), beforeQuotes(example, style));
  const common = commonActionQuotes(incidents, style);
  // What started a recurrence came before its first incident.
  return quoteField(t('Before'), common.length > 0 ? common : beforeQuotes(incidents[0] as Incident, style));
}

/** Lists all incidents of a recurrence, or else the other occurrences of a finding. */
function whenField(group: FindingGroup, style: OutputStyle, numberOf?: Numbering): LabelledField[] {
  const { example, incidents, recurrence } = group;
  if (example.findingType === 'problem') return repeatsField(example, style);
  const listed = recurrence ? incidents : incidents.filter((incident) => incident !== example);
  if (!numberOf || listed.length === 0) return [];
  const texts = listed.map((incident) => {
    const start = `#${numberOf(incident)} ${toSecond(style.time(incident.startFailedAt ?? incident.from))}`;
    const length = lengthText(incident);
    return length === undefined ? start : t('{0} ({1})', start, length);
  });
  const hiddenCount = texts.length - 2 * OCCURRENCES_AT_ENDS;
  const shown = hiddenCount > 1 ? texts.toSpliced(OCCURRENCES_AT_ENDS, hiddenCount, '…') : texts;
  return [
    {
      label: recurrence ? t('When') : t('Also at'),
      text: shown.join(' · '),
      pages: new Map(listed.map((incident) => [`#${numberOf(incident)}`, pageTargetOf(incident)])),
    },
  ];
}

/** Says when else a problem occurred. Each lost session or connection has a page of its own. */
export function repeatsField(problem: Problem, { dateTime, time }: OutputStyle): LabelledField[] {
  const { from, to, title, count, occurrenceStarts } = problem;
  const shownFrom = startOf(problem);

  const dayOf = (at: number): string => dateTime(at).replace(/\d\d:.*/, '');
  const textOf = (at: number): string => toSecond(dayOf(at) === dayOf(shownFrom) ? time(at) : dateTime(at));
  if (!occurrenceStarts)
    return textField(t('Last seen'), count > 1 && to - shownFrom >= 1_000 ? textOf(to) : '');
  const others = occurrenceStarts.filter((at) => at !== shownFrom);
  const earlier = count > occurrenceStarts.length ? [textOf(from), '…'] : [];
  return [
    {
      label: t('Also at'),
      text: [...earlier, ...others.map(textOf)].join(t(', ')),
      pages: new Map(others.map((at) => [textOf(at).slice(-8), { is: 'problem', began: from, title, at }])),
    },
  ];
}

const inCommonField = ({ inCommon, inCommonNote }: Recurrence, style: OutputStyle): LabelledField[] =>
  listField(t('In common'), [
    ...inCommon.map(({ words, at }) => (at ? `${words} (${locationText(at, style)})` : words)),
    ...(inCommonNote ? [inCommonNote] : []),
  ]);

/** Lists the traffic that only confirms a logged cause. */
const foldedTrafficField = (incident: Incident, style: OutputStyle): LabelledField[] =>
  listField(t('Traffic'), incident.trafficFolded ? trafficTexts(trafficRows(incident), style) : []);

export const trafficTexts = (rows: readonly TrafficRow[], style: OutputStyle): string[] =>
  rows.map((row) => `${row.words}  (${locationText(row, style)})`);

/** Says what the traffic data of an incident misses, and which other faults it had. */
export function asideFields(finding: Finding, statements = finding.statements): LabelledField[] {
  if (finding.findingType === 'problem') return [];
  const { alsoSeen, outages, trafficFolded, trafficGap } = finding;
  const words = sentences(...statements.map(({ text }) => text));
  const isDescribed = (other: IncidentCause): boolean =>
    (isStopOrKill(other) && isOnlyProcessEnd(other)) ||
    words.includes(other.words) ||
    outages.some((outage) => other.at && isSameLine(other.at, outage.at) && words.includes(outage.how));
  const others = alsoSeen
    .filter((cause) => !isDescribed(cause))
    .map(({ servers, words: description }) =>
      servers.length === 0 ? description : t('{0}: {1}', serverList(servers), description),
    );
  return [
    ...textField(t('Traffic'), trafficFolded ? undefined : trafficGap?.words),
    ...textField(t('Also seen'), others.join(t('; '))),
  ];
}

/** A longer line, such as a GC of JDK 8, is not understood at a glance. */
const MAX_PLAIN_LENGTH = 120;

/** Drops the note of a short row if it is the first sentence of the headline. */
function withoutRepeatedNote(quote: Quote, headline = ''): Quote {
  const note = quote.note?.toLowerCase();
  const isRepeat = ['.', '。'].some((stop) => headline.toLowerCase().startsWith(`${note}${stop}`));
  return isRepeat && quote.text !== '' && quote.text.length <= MAX_PLAIN_LENGTH
    ? { ...quote, note: '' }
    : quote;
}

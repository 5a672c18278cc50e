// The block of a finding, which the terminal, a pipe, the page, the report and Copy all show.
import { t } from '#translate';
import { sentences } from '../advice/step.ts';
import type { FindingGroup } from '../findings/groups.ts';
import { lengthText } from '../findings/recurring/recurrenceTexts.ts';
import { startOf } from '../protocol/findingVerdict.ts';
import type { Finding, Incident, ListedFinding, Problem, Recurrence } from '../protocol/incidents.ts';
import { type FindingTarget, pageTargetOf } from '../protocol/page.ts';
import type { Statement } from '../protocol/statements.ts';
import type { RepairPlace } from '../protocol/steps.ts';
import { type TrafficRow, trafficRows } from '../protocol/traffic.ts';
import type { BlockPart, Entry, LabelledField, Quote } from './blocks.ts';
import {
  adviceFields,
  asPart,
  listField,
  locationText,
  type OutputStyle,
  repairField,
  textField,
  toSecond,
} from './incidentBlocks.ts';
import {
  alsoField,
  headlineOf,
  impactField,
  stoppedWritesText,
  whyField,
  withOtherCauses,
} from './statementFields.ts';
import {
  actionQuotes,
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
    fields: [
      ...whyField(statements),
      ...alsoField(recurrence ? statements : withOtherCauses(example, statements), style),
      ...whenField(group, style, numberOf),
      ...impactField(statements, example.findingType !== 'incident' || example.open),
      ...clues,
      ...(style.isBrief ? beforeField(group, style) : folded),
      ...asPart('evidence', quoteField(t('Evidence'), evidence)),
      ...listField(t('Ruled out'), ruledOutOf(group)),
      ...(recurrence ? [] : trafficGapField(example)),
      ...adviceFields({ ...example, cause }, repairPlaceIn(style)),
    ],
    ...(style.isBrief && {
      folded: [...repairField(cause), ...folded, ...quoteField(t('All evidence'), isCut ? story : [])],
    }),
  };
}

/** What is ruled out for one incident says nothing about the others of its group. */
function ruledOutOf({ example, incidents, recurrence }: FindingGroup): string[] {
  if (recurrence) return recurrence.ruledOut;
  if (example.findingType === 'problem') return [];
  return (example.ruledOut ?? []).filter((text) =>
    incidents.every(({ ruledOut }) => ruledOut?.includes(text)),
  );
}

function repairPlaceIn({ isFull, isBrief, lacksFolds }: OutputStyle): RepairPlace {
  if (isFull) return 'inline';
  return isBrief && !lacksFolds ? 'fold' : 'elsewhere';
}

/** Cuts a block to its headline, and to its effect on writes if they stopped. */
export const shortestBlock = (block: Entry, { statements }: FindingGroup): Entry => ({
  ...block,
  fields: textField(t('Impact'), stoppedWritesText(statements)),
  folded: [],
});

/** Adds a command that fits the fault, the deciding row and the first step to {@link shortestBlock}. A risky step is shown only with its procedure. */
export function shortBlock(block: Entry, group: FindingGroup, style: OutputStyle): Entry {
  const { example, cause, recurrence } = group;
  const dated = withDatesIfNeeded(style, instantsOf(example));
  const deciding = briefStory(example, dated, 1).map((quote) => withoutRepeatedNote(quote, block.headline));
  const fieldsOf = (wanted: BlockPart): LabelledField[] => block.fields.filter(({ part }) => part === wanted);
  const firstStep = fieldsOf('steps').flatMap((field): LabelledField[] => {
    const [step] = ('steps' in field && field.steps) || [];
    if (!step) return [field];
    return step.risk ? [] : [{ label: field.label, text: step.words, steps: [step] }];
  });
  const shortest = shortestBlock(block, group);
  const fitsFault = example.precededBy?.[0]?.fitsFault;
  return {
    ...shortest,
    fields: [
      // A headline does not say that its cause is not known.
      ...(hasOpenCause(cause) ? fieldsOf('why') : []),
      ...(recurrence ? [] : fieldsOf('when')),
      ...shortest.fields,
      ...quoteField(t('Before'), fitsFault ? actionQuotes(example, dated).slice(0, 1) : []),
      ...quoteField(t('Evidence'), deciding),
      ...firstStep,
    ],
  };
}

export const recurrenceTarget = ({ from, ensemble }: Incident): FindingTarget => ({
  is: 'recurrence',
  began: from,
  ensemble,
});

function beforeField({ example, incidents, recurrence }: FindingGroup, style: OutputStyle): LabelledField[] {
  if (!recurrence) return quoteField(t('Before'), beforeQuotes(example, style));
  const common = commonActionQuotes(incidents, style);
  // What started a recurrence came before its first incident.
  return quoteField(t('Before'), common.length > 0 ? common : beforeQuotes(incidents[0] as Incident, style));
}

/** Lists the incidents of a group. Those that its headline is not true of get a row with their own. */
function whenField(group: FindingGroup, style: OutputStyle, numberOf?: Numbering): LabelledField[] {
  const { example, incidents, recurrence, statements } = group;
  if (example.findingType === 'problem') return repeatsField(example, style);
  if (!numberOf || incidents.length < (recurrence ? 1 : 2)) return [];
  const startText = (incident: Incident): string =>
    `#${numberOf(incident)} ${toSecond(style.time(incident.startFailedAt ?? incident.from))}`;
  if (!recurrence && incidents.some((incident) => !isAlike(incident.statements, statements))) {
    const rows = incidents
      .filter((incident) => incident !== example)
      .map(
        (other) =>
          `${startText(other)}  ${sentences(headlineOf(other.statements), stoppedWritesText(other.statements))}`,
      );
    return asPart('when', listField(t('Similar'), withoutMiddle(rows)));
  }
  const texts = incidents.map((incident) => {
    const length = lengthText(incident);
    return length === undefined ? startText(incident) : t('{0} ({1})', startText(incident), length);
  });
  return [
    {
      part: 'when',
      label: t('When'),
      text: withoutMiddle(texts).join(' · '),
      pages: new Map(incidents.map((incident) => [`#${numberOf(incident)}`, pageTargetOf(incident)])),
    },
  ];
}

const isAlike = (a: readonly Statement[], b: readonly Statement[]): boolean =>
  headlineOf(a) === headlineOf(b) &&
  (stoppedWritesText(a) === undefined) === (stoppedWritesText(b) === undefined);

function withoutMiddle(texts: string[]): string[] {
  const hiddenCount = texts.length - 2 * OCCURRENCES_AT_ENDS;
  return hiddenCount > 1 ? texts.toSpliced(OCCURRENCES_AT_ENDS, hiddenCount, '…') : texts;
}

/** Says when a problem occurred, if more than once. Each lost session or connection has a page of its own. */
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
      part: 'when',
      label: t('When'),
      text: [...earlier, ...occurrenceStarts.map(textOf)].join(' · '),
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

/** Says what the traffic data of an incident misses. */
export const trafficGapField = (finding: Finding): LabelledField[] =>
  textField(
    t('Traffic'),
    finding.findingType !== 'problem' && !finding.trafficFolded ? finding.trafficGap?.words : '',
  );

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

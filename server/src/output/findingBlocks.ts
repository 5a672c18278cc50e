// Lays out a whole answer of `incidents`: the blocks of its findings, and what follows them.
import { t } from '#translate';
import {
  type FindingGroup,
  findingsOf,
  groupFindings,
  groupOfFinding,
  groupOfRecurrence,
} from '../findings/groups.ts';
import { paragraph } from '../findings/sentences.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import { timeOfFinding } from '../protocol/findingOrder.ts';
import type { Change, IncidentsAnswer, ListedFinding } from '../protocol/incidents.ts';
import type { Entry, LabelledField, OutputBlock, Quote } from './blocks.ts';
import { changeFiguresText } from './changeFigures.ts';
import { commonDay } from './countTable.ts';
import { findingBlock, type Numbering, shortBlock, shortestBlock } from './findingBlock.ts';
import type { Findings } from './findings.ts';
import {
  listField,
  locationText,
  type OutputStyle,
  quoteSection,
  recordingBlocks,
  textField,
} from './incidentBlocks.ts';
import { extentFields, logLineBlocks, unexplainedBlocks } from './logLineBlocks.ts';
import type { DisplayLine } from './prepareForDisplay.ts';
import { SharedSteps } from './sharedSteps.ts';

type Answer = Findings & Pick<IncidentsAnswer, 'otherWarnings'>;

/** On one screen, this many blocks have evidence and a step. */
const MAX_EXPLAINED = 3;
const MAX_RANGES = 4;

/** Lays out the findings, the worst first, and then the counted lines, other warnings and changes. */
export const findingBlocks = (
  answer: Answer,
  style: OutputStyle,
  footer: OutputBlock[] = [],
): OutputBlock[] => [
  ...groupBlocks(answer, style),
  ...closingBlocks(answer, style, style.isBrief === true && isLongAnswer(answer)),
  ...footer,
  ...recordingBlocks([...answer.recurrences, ...answer.incidents]),
];

/** Lays out what follows the findings. With `isCompact`, the changes are only named. */
export const closingBlocks = (answer: Answer, style: OutputStyle, isCompact: boolean): OutputBlock[] => [
  ...logLineBlocks(answer, style),
  ...(answer.otherWarnings ? unusualBlocks(answer, style) : unexplainedBlocks(answer, style)),
  ...(isCompact ? compactBlocks(answer, style) : changeBlocks(answer, style)),
];

/** Numbers the incidents in time order, and then the problems. */
export function numberingOf({ incidents, problems }: Findings): Numbering {
  const numbers = new Map<ListedFinding, number>([
    ...incidents.map((incident, index) => [incident, incident.number ?? index + 1] as const),
    ...problems.map((problem, index) => [problem, incidents.length + index + 1] as const),
  ]);
  return (finding) => numbers.get(finding) ?? 0;
}

/** Lays out a block for each group. Unless the style is brief, the repeats get blocks of their own. */
export function groupBlocks(findings: Findings, style: OutputStyle): OutputBlock[] {
  const groups = groupFindings(findings).flatMap((group): FindingGroup[] => {
    if (style.isBrief || (group.recurrence && !style.isFull)) return [group];
    const repeats = group.incidents.filter((incident) => group.recurrence || incident !== group.example);
    return [group.recurrence ? group : { ...group, incidents: [] }, ...repeats.map(groupOfFinding)];
  });
  const blockOf = blockWriter(findings, style);
  return groups.flatMap((group) => withSeries(group, blockOf(group), findings));
}

/**
 * Lays out the findings for one screen: the worst whole, the next two with their deciding row and first step, and
 * the first line of up to `maxFurther` others. Of those without a cause, only the first asks for more logs.
 */
export function screenBlocks(findings: Findings, style: OutputStyle, maxFurther = Infinity): OutputBlock[] {
  const groups = groupFindings(findings);
  const blockOf = blockWriter(findings, style);
  const numberOf = numberingOf(findings);
  const firstUnknown = groups.find(({ cause }) => isUnknownCause(cause));
  const shown = groups.slice(0, MAX_EXPLAINED + maxFurther);
  const unnamed = groups.slice(shown.length).flatMap((group) => findingsOf(group));
  const blocks = shown.flatMap((group, rank) => {
    const block = blockOf(group);
    if (rank === 0) return withSeries(group, block, findings);
    if (rank < MAX_EXPLAINED && (group === firstUnknown || !isUnknownCause(group.cause)))
      return withSeries(group, shortBlock(block, group, style), findings);
    if (!group.recurrence) unnamed.push(...group.incidents.filter((incident) => incident !== group.example));
    return [{ entry: shortestBlock(block, group) }];
  });
  const numbers = unnamed.map(numberOf).sort((a, b) => a - b);
  return numbers.length > 0 ? [...blocks, { text: t('Also: {0}', referenceText(numbers)) }] : blocks;
}

/** Puts the line about all dropouts of a server above the first of their causes. */
function withSeries({ series }: FindingGroup, entry: Entry, findings: Findings): OutputBlock[] {
  if (!series) return [{ entry }];
  const prefix = referenceText(series.incidents.map(numberingOf(findings)));
  const [headline, ...causes] = series.sentences;
  return [
    { entry: { prefix, title: '', headline, fields: textField(t('Why'), paragraph(causes)) } },
    { entry },
  ];
}

/** Lays out one incident or problem in full. Returns nothing if there is no such number. */
export function numberedFindingBlocks(number: number, findings: Findings, style: OutputStyle): OutputBlock[] {
  const finding = [...findings.incidents, ...findings.problems][number - 1];
  if (!finding) return [];
  const blockOf = blockWriter(findings, style);
  const recurrence = findings.recurrences.find(({ incidents }) => incidents.includes(number - 1));
  // The advice for a recurrence knows what its occurrences have in common.
  const { cause } = recurrence ?? finding;
  const blocks = [{ entry: blockOf({ ...groupOfFinding(finding), cause }) }];
  if (recurrence) blocks.push({ entry: blockOf(groupOfRecurrence(recurrence, findings)) });
  return [...blocks, ...recordingBlocks([{ cause }])];
}

/** Creates a function that lays out one group after another. It gives the same advice only once. */
function blockWriter(findings: Findings, style: OutputStyle): (group: FindingGroup) => Entry {
  const numberOf = numberingOf(findings);
  const time = commonDay(findings, style) === undefined ? style.dateTime : style.time;
  const shared = new SharedSteps(findings);
  return (group) => {
    const { example, recurrence } = group;
    const numbers = referenceText((recurrence ? group.incidents : [example]).map(numberOf));
    const hasNumber = example.findingType === 'incident' || !style.hidesProblemNumbers;
    const start = recurrence ? undefined : timeOfFinding(example);
    const block = findingBlock(style.isFull ? group : shared.withNewRemark(group), style, numberOf);
    const fields = block.fields.flatMap((field): LabelledField[] => {
      if (style.isFull && !recurrence) return [field];
      if (style.isFull && 'quotes' in field) return [];
      return [shared.withNewSteps(field, group, hasNumber ? numbers : undefined)];
    });
    const ensemble = findings.ensembles.length > 1 && example.ensemble;
    const marker = hasNumber ? numbers : t('Problem');
    const prefix = [marker, start !== undefined && time(start), ensemble].filter(Boolean).join('  ');
    return { ...block, prefix, fields };
  };
}

/** Lists ascending numbers: `#2, #5–11`. */
function referenceText(numbers: readonly number[]): string {
  const ranges: number[][] = [];
  for (const number of numbers)
    if (ranges.at(-1)?.at(-1) === number - 1) ranges.at(-1)?.push(number);
    else ranges.push([number]);
  const texts = ranges.flatMap((range) =>
    range.length > 2 ? `#${range[0]}–${range.at(-1)}` : range.map((number) => `#${number}`),
  );
  return (texts.length > MAX_RANGES ? [...texts.slice(0, MAX_RANGES - 1), '…'] : texts).join(', ');
}

/** Quotes the warnings of excerpts that belong to no finding. */
const unusualBlocks = ({ otherWarnings = [] }: Answer, style: OutputStyle): OutputBlock[] =>
  quoteSection(
    t('Unusual'),
    otherWarnings.map((line) => ({ location: locationText(line, style), text: line.text })),
  );

const isLongAnswer = ({ incidents, problems }: Findings): boolean =>
  incidents.length + problems.length > MAX_EXPLAINED;

/** Names the changes that had a verdict, and in a long answer says how the logs end. */
function compactBlocks(findings: Findings, style: OutputStyle): OutputBlock[] {
  const named = (findings.changes ?? []).map(({ words, title = words, ...change }) => ({ title, ...change }));
  const useless = named.filter(({ verdict }) => verdict === 'no-effect').map(({ title }) => title);
  const others = named.filter(({ verdict }) => verdict !== 'no-effect' && verdict !== 'unknown');
  const fields = [
    ...textField(t('Went on after'), [...new Set(useless)].join(' · ')),
    ...listField(
      t('Changes'),
      others.map((change) => [change.title, changeFiguresText(change)].filter(Boolean).join(' · ')),
    ),
    ...(isLongAnswer(findings) && !findings.fromExcerpts ? extentFields(findings, style) : []),
  ];
  return fields.length > 0 ? [{ fields }] : [];
}

export const changeBlocks = ({ changes = [] }: Findings, style: OutputStyle): OutputBlock[] =>
  quoteSection(
    t('Changes'),
    changes.map((change) => changeQuote(change, style)),
  );

const changeQuote = (change: Change & Pick<DisplayLine, 'decoded'>, style: OutputStyle): Quote => ({
  location: locationText(change, style),
  text: [change.heading, change.command?.text ?? change.words].filter(Boolean).join(': '),
  isDecoded: change.decoded,
  time: style.dateTime(change.instant),
  note: [change.command?.host, change.logged, paragraph([change.verdictWords, changeFiguresText(change)])]
    .filter(Boolean)
    .join(' · '),
});

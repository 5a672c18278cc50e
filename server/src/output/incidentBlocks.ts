import { t } from '#translate';
import { sentences } from '../advice/step.ts';
import { isOnlyProcessEnd } from '../diagnosis/traits.ts';
import { serverName } from '../facts/names.ts';
import { paragraph } from '../findings/sentences.ts';
import { instant } from '../log/instant.ts';
import { formatMoment, formatTime } from '../log/zone.ts';
import {
  type Finding,
  type FindingAtLine,
  type IncidentCause,
  type IncidentsAnswer,
  type LineLocation,
  serverCountText,
  type ServerName,
  type Step,
} from '../protocol/incidents.ts';
import { displayText } from '../protocol/member.ts';
import { incompleteTexts } from '../protocol/omissions.ts';
import { type RepairPlace, stepsUpToTest } from '../protocol/steps.ts';
import { zoneLabel } from '../protocol/zoneTexts.ts';
import type { BlockPart, OutputBlock, LabelledField, Quote } from './blocks.ts';
import type { DisplayLine } from './prepareForDisplay.ts';

/** How an output names files and times, and how much it shows. */
export interface OutputStyle {
  readonly nameOf: (uri: string) => string;
  /** Formats a date and time, such as the start of an incident. */
  readonly dateTime: (at: number) => string;
  /** Formats the time of a quoted line. */
  readonly time: (at: number) => string;
  /** Cuts a finding to what decides, and folds the rest. Repeats then share a block. */
  readonly isBrief?: boolean;
  /** Lists each incident of a recurrence, repeats advice, and lists all unexplained warnings. */
  readonly isFull?: boolean;
  /** Set if the output is brief, but cannot show what is folded. */
  readonly lacksFolds?: boolean;
  /** Set if only some of the problems may be shown, so that their numbers are unknown. */
  readonly hidesProblemNumbers?: boolean;
  /** A table of counts only names the rows beyond this number. */
  readonly maxRows?: number | undefined;
}

export const outputStyleFor = (zone: string, nameOf: OutputStyle['nameOf']): OutputStyle => ({
  nameOf,
  dateTime: (at) => formatMoment(instant(at), zone),
  time: (at) => formatTime(instant(at), zone),
});

/** Leaves the time zone to the date above the quoted lines. */
export const withoutZoneInTimes = (style: OutputStyle): OutputStyle => ({
  ...style,
  time: (at) => style.time(at).split(' ', 1).join(),
});

/** Cuts a formatted time after its seconds. */
export const toSecond = (time: string): string => time.replace(/\.\d+.*/, '');

/** Makes a style brief, with times in whole seconds. The heading of the answer names their time zone. */
export const briefStyleOf = (style: OutputStyle): OutputStyle => ({
  ...style,
  isBrief: true,
  time: (at) => toSecond(style.time(at)),
  dateTime: (at) => toSecond(style.dateTime(at)),
});

/** Formats the counts: `2 incidents`, `1 problem`, `5 servers`. Beside a problem, `0 incidents` would mislead. */
export function countTexts({
  incidents,
  problems,
  totalOutages,
  ...answer
}: Pick<IncidentsAnswer, 'incidents' | 'problems' | 'servers' | 'ensembles' | 'totalOutages'>): string[] {
  const texts: string[] = [];
  if (totalOutages !== undefined)
    texts.push(t('{0} outages, last {1} incidents', totalOutages, incidents.length));
  else if (incidents.length > 0 || problems.length === 0)
    texts.push(incidents.length === 1 ? t('1 incident') : t('{0} incidents', incidents.length));
  if (problems.length > 0)
    texts.push(problems.length === 1 ? t('1 problem') : t('{0} problems', problems.length));
  if (answer.servers > 0 || incidents.length + problems.length === 0) texts.push(serverCountText(answer));
  return texts;
}

/** Names the time zone of a page. A zero offset is called UTC, as in the timestamps. */
export const zoneCaption = (zone: string, isAssumed = false): string =>
  t('times in {0}', withAssumedMark(zoneLabel(zone), isAssumed));

/** Marks the time zone at the end of a text, if it was only assumed. */
export const withAssumedMark = (text: string, isAssumed = false): string =>
  isAssumed ? t('{0} (assumed)', text) : text;

export const answerHeading = (answer: IncidentsAnswer, zone: string, day?: string): string =>
  [...countTexts(answer), timeCaption(answer, zone, day)].join(' · ');

/** Says which day and time zone the times of an answer are in, and whether they are from excerpts. */
export const timeCaption = (answer: IncidentsAnswer, zone: string, day?: string): string =>
  [answer.fromExcerpts && t('from excerpts'), day, zoneCaption(zone, answer.zoneAssumed)]
    .filter(Boolean)
    .join(' · ');

/** Says what was left out of the analysis. It belongs directly below the heading. */
export const omissionBlocks = (answer: Pick<IncidentsAnswer, 'omissions'>): OutputBlock[] =>
  incompleteTexts(answer).map((text) => ({ text }));

export const asPart = (part: BlockPart, fields: readonly LabelledField[]): LabelledField[] =>
  fields.map((field) => ({ ...field, part }));

export const adviceFields = (finding: Finding, place?: RepairPlace): LabelledField[] => [
  ...asPart('steps', adviceField(finding.cause, place)),
  ...(finding.findingType === 'problem' ? [] : otherAdviceFields(finding, place)),
];

/** Returns the steps that follow the test of a cause that is not proven. */
export function repairField({ steps = [] }: IncidentCause): LabelledField[] {
  const repair = steps.filter(({ awaitsProof, forNextTime }) => awaitsProof && !forNextTime);
  return repair.length === 0 ? [] : [stepsField(t('Repair'), repair)];
}

export const stepsField = (label: string, steps: readonly Step[]): LabelledField => ({
  label,
  text: sentences(...steps.map(({ words }) => words)),
  steps,
});

/** Returns the advice for other servers that are still out because of a fault of their own. */
const otherAdviceFields = ({ cause, alsoSeen, open }: FindingAtLine, place?: RepairPlace): LabelledField[] =>
  alsoSeen
    .filter(
      (other) =>
        open && other.certainty === 'proven' && other.fixedAt === undefined && !isOnlyProcessEnd(other),
    )
    .filter(
      ({ servers }) =>
        servers.length > 0 && !servers.some(({ node }) => cause.servers.some((entry) => entry.node === node)),
    )
    .flatMap((other) =>
      adviceField(other, place === 'inline' ? place : 'elsewhere').map((field) => ({
        ...field,
        label: t('For {0}', serverList(other.servers)),
      })),
    );

export const listField = (label: string, list: readonly string[]): LabelledField[] =>
  list.length === 0 ? [] : [{ label, text: paragraph(list), list }];

export const textField = (label: string, text: string | undefined): LabelledField[] =>
  text ? [{ label, text }] : [];

/**
 * Returns the advice, except for the capture for the next occurrence. See {@link
 * recordingBlocks}.
 */
export function adviceField({ fix, steps }: IncidentCause, place?: RepairPlace): LabelledField[] {
  if (fix === undefined || steps?.every(({ isHidden }) => isHidden)) return [];
  const label = t('What to do');
  const immediateSteps = steps?.filter(({ forNextTime }) => !forNextTime);
  if (!immediateSteps) return [{ label, text: fix }];
  return immediateSteps.length === 0
    ? [{ label, text: t('Record the next occurrence, because these logs do not show the cause.') }]
    : [stepsField(label, stepsUpToTest(immediateSteps, place))];
}

/**
 * Lays out the capture that records the next occurrence, from the first cause that has one. It
 * belongs at the end of an answer.
 */
export function recordingBlocks(findings: readonly { readonly cause: IncidentCause }[]): OutputBlock[] {
  const step = findings.flatMap(({ cause }) => cause.steps ?? []).find(({ forNextTime }) => forNextTime);
  return step ? [{ heading: t('What to record') }, { step }] : [];
}

/** Gives each field a heading and the full width, for a page about one finding. */
export const fieldSections = (fields: readonly LabelledField[]): OutputBlock[] =>
  fields.flatMap((field) =>
    'quotes' in field
      ? quoteSection(field.label, field.quotes)
      : [{ heading: field.label }, { fields: [{ ...field, label: '' }] }],
  );

export const locationText = ({ uri, line }: LineLocation, { nameOf }: OutputStyle): string =>
  `${nameOf(uri)}:${line + 1}`;

/** Quotes a line without its level, which GC logs and packets do not have. */
export const evidenceQuote = (line: DisplayLine, style: OutputStyle): Quote => ({
  location: locationText(line, style),
  count: line.count,
  // A log's own text stays as grep finds it.
  text: line.decoded ? displayText(line) : line.text,
  isDecoded: line.decoded,
  time: line.undated ? '' : style.time(line.instant),
  note: line.title ?? '',
});

export const quoteSection = (heading: string, quotes: readonly Quote[]): OutputBlock[] =>
  quotes.length === 0 ? [] : [{ heading }, { quotes }];

const MAX_SERVERS_NAMED = 3;

export const serverList = (servers: readonly ServerName[]): string =>
  servers.length > MAX_SERVERS_NAMED
    ? t('{0} servers', servers.length)
    : servers.map(({ node, myid }) => serverName({ node, myid })).join(t(', '));

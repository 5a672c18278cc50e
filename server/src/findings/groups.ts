// Decides which findings share a block of the answer, and in which order the blocks come.
import { presentSentences } from '../advice/step.ts';
import { losesData } from '../diagnosis/traits.ts';
import type {
  Incident,
  IncidentCause,
  IncidentsAnswer,
  ListedFinding,
  Problem,
  Recurrence,
  Statement,
  SummaryEntry,
} from '../protocol/incidents.ts';
import { mostHarmful } from './harm.ts';
import { seriesTexts } from './recurring/dropoutSeries.ts';
import { rankFindings } from './summary.ts';

type Answer = Pick<IncidentsAnswer, 'incidents' | 'problems' | 'recurrences'>;

/** One cause on one server, with its repeats. */
export interface FindingGroup {
  /** The finding whose evidence is shown. */
  readonly example: ListedFinding;
  /** In time order, with the example. Empty for a problem. */
  readonly incidents: readonly Incident[];
  readonly statements: readonly Statement[];
  readonly cause: IncidentCause;
  readonly recurrence?: Recurrence;
  /** On the first of the causes by which one server dropped out: all its dropouts, and their sum in words. */
  readonly series?: { readonly incidents: readonly Incident[]; readonly sentences: readonly string[] };
}

/** Groups the findings of an answer, the worst first. */
export function groupFindings(answer: Answer): FindingGroup[] {
  return rankFindings(answer).flatMap(({ entry, causes }) => {
    if (!causes) return groupOfEntry(entry, answer);
    const incidents = incidentsAt(entry.incidents, answer);
    const series = { incidents, sentences: presentSentences(seriesTexts(incidents).sentences) };
    return causes.map((cause, index) => ({ ...groupOfEntry(cause, answer), ...(index === 0 && { series }) }));
  });
}

/** Lists the positions of an answer's findings in the order of their blocks. */
export function rankingOf(answer: Answer): number[] {
  const positions = new Map(
    [...answer.incidents, ...answer.problems].map((finding, index) => [finding, index]),
  );
  return groupFindings(answer)
    .flatMap(findingsOf)
    .flatMap((finding) => positions.get(finding) ?? []);
}

export const findingsOf = ({ example, incidents }: FindingGroup): readonly ListedFinding[] =>
  incidents.length > 0 ? incidents : [example];

export const groupOfFinding = (finding: ListedFinding): FindingGroup => ({
  example: finding,
  incidents: finding.findingType === 'incident' ? [finding] : [],
  statements: finding.statements,
  cause: finding.cause,
});

export const groupOfRecurrence = (recurrence: Recurrence, answer: Answer): FindingGroup => ({
  example: answer.incidents[recurrence.example] as Incident,
  incidents: incidentsAt(recurrence.incidents, answer),
  statements: recurrence.statements,
  cause: recurrence.cause,
  recurrence,
});

const incidentsAt = (indexes: readonly number[], { incidents }: Answer): Incident[] =>
  indexes.map((index) => incidents[index] as Incident);

function groupOfEntry(entry: SummaryEntry, answer: Answer): FindingGroup {
  if (entry.problem !== undefined) return groupOfFinding(answer.problems[entry.problem] as Problem);
  const incidents = incidentsAt(entry.incidents, answer);
  const recurrence = entry.recurrence === undefined ? undefined : answer.recurrences[entry.recurrence];
  const group = recurrence
    ? groupOfRecurrence(recurrence, answer)
    : { ...groupOfFinding(mostHarmful(incidents)), incidents };
  // Data that was lost in an incident comes before its own cause, so that it is copied before any restart.
  const hasOtherLoss = losesData(entry.cause) && !losesData(group.cause);
  return hasOtherLoss ? { ...group, statements: entry.statements, cause: entry.cause } : group;
}

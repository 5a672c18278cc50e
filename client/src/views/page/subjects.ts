import {
  type FindingTarget,
  type IncidentsAnswer,
  type IncidentsWithUnassigned,
  type ListedFinding,
  otherNotes,
  type PageSubject,
  type PageTarget,
  pageTargetOf,
  type PromptSubject,
} from '#protocol';

export const SUMMARY: PageTarget = { is: 'summary' };

/** Whether a page is built from the list of incidents, and so must wait for it. */
export const needsIncidents = ({ is }: PageTarget): boolean =>
  !['session', 'lines', 'files', 'znodes'].includes(is);

/** Returns the incidents and then the problems, in the order of their numbers. */
export const findingsOf = ({ incidents, problems }: IncidentsAnswer): ListedFinding[] => [
  ...incidents,
  ...problems,
];

/** Returns the index of a target in {@link findingsOf}, or -1. */
export function indexOfTarget(target: PageTarget, answer: IncidentsAnswer): number {
  if (!('began' in target)) return -1;
  const findings = findingsOf(answer);
  const isOfKind = (finding: ListedFinding): boolean =>
    target.is === 'problem'
      ? finding.findingType !== 'incident' && finding.title === target.title
      : finding.findingType === 'incident' && finding.ensemble === target.ensemble;
  const index = findings.findIndex((finding) => finding.from === target.began && isOfKind(finding));
  // After a step of its host's clock, the list has a problem without the time that Correlate knows it by.
  return index >= 0 ? index : findings.findIndex((finding) => 'undated' in finding && isOfKind(finding));
}

/** New logs may move the start of a finding by this much. */
const MAX_MOVE_MS = 5_000;

/**
 * Returns a target as a newer answer names it. New logs can move a finding a little, or merge it into another. A
 * clock can move it far, but it keeps its lines. `before` is an answer that had it. Undefined if it is gone.
 */
export function followTarget(
  target: PageTarget,
  answer: IncidentsAnswer,
  before?: IncidentsAnswer,
): PageTarget | undefined {
  if (subjectOf(target, answer)) return target;
  if (target.is === 'unusual') {
    const about = target.about && followFinding(target.about, answer, before);
    return about && { ...target, about };
  }
  return 'began' in target ? followFinding(target, answer, before) : undefined;
}

function followFinding(
  target: FindingTarget,
  answer: IncidentsAnswer,
  before: IncidentsAnswer | undefined,
): FindingTarget | undefined {
  const old = before && findingsOf(before)[indexOfTarget(target, before)];
  const oldLines = new Set(old?.lines.map(({ uri, line }) => `${uri} ${line}`));
  const distanceOf = ({ from }: ListedFinding): number => Math.abs(from - target.began);
  const isNear = (finding: ListedFinding): boolean =>
    finding.findingType === 'problem'
      ? 'title' in target && finding.title === target.title
      : 'ensemble' in target && finding.ensemble === target.ensemble && distanceOf(finding) <= MAX_MOVE_MS;
  const candidates: readonly ListedFinding[] = target.is === 'problem' ? answer.problems : answer.incidents;
  const nearestFirst = candidates.toSorted((a, b) => distanceOf(a) - distanceOf(b));
  const finding =
    nearestFirst.find(({ lines }) => lines.some(({ uri, line }) => oldLines.has(`${uri} ${line}`))) ??
    nearestFirst.find(isNear);
  if (!finding) return undefined;
  const moved = pageTargetOf(finding);
  const recurrence = target.is === 'recurrence' && moved.is === 'incident' && { ...moved, is: target.is };
  return recurrence && subjectOf(recurrence, answer) ? recurrence : moved;
}

/** Returns the findings that a page is about, in time order. Other pages have none. */
export function findingsOfTarget(target: PageTarget, answer: IncidentsAnswer): ListedFinding[] {
  const index = indexOfTarget(target, answer);
  const recurrence =
    target.is === 'recurrence' && answer.recurrences.find(({ incidents }) => incidents.includes(index));
  const findings = findingsOf(answer);
  return (recurrence ? recurrence.incidents : [index]).flatMap((position) => findings[position] ?? []);
}

/** Returns the first dated finding of the summary. */
export const leadingFinding = ({
  summary,
  incidents,
  problems,
}: IncidentsAnswer): ListedFinding | undefined =>
  summary
    .map(({ incidents: [first], problem }) => {
      if (first !== undefined) return incidents[first];
      return problem === undefined ? undefined : problems[problem];
    })
    .find((finding) => finding && !('undated' in finding)) ?? incidents.at(-1);

/** Returns the subject to request a page for, or undefined if the answer no longer contains the target. */
export function subjectOf(
  target: PageTarget,
  answer: IncidentsWithUnassigned | undefined,
): PageSubject | undefined {
  if (target.is === 'session') return { session: target.id };
  if (target.is === 'lines') return { lines: target.lines };
  if (target.is === 'files')
    return {
      files: {
        ...target,
        notes: answer ? otherNotes(answer).filter((note) => !answer.timeNotes?.includes(note)) : [],
      },
    };
  if (target.is === 'znodes') return { znodes: target };
  if (!answer) return undefined;
  if (target.is === 'summary') return { summary: answer };
  if (target.is === 'unusual') {
    if (!target.about) return { unusual: { target, findings: findingsOf(answer) } };
    const findings = findingsOfTarget(target.about, answer);
    return findings.length > 0 ? { unusual: { target, findings } } : undefined;
  }
  const index = indexOfTarget(target, answer);
  if (target.is === 'recurrence') {
    const recurrence = answer.recurrences.findIndex(({ incidents }) => incidents.includes(index));
    return recurrence < 0 ? undefined : { answer, recurrence };
  }
  const finding = findingsOf(answer)[index];
  if (!finding || finding.findingType === 'incident') return finding && { incident: finding };
  return { problem: finding, ...('at' in target && { at: target.at }) };
}

/** Returns what to ask an assistant about on a page: its lines, its finding, or the one that represents it. */
export function promptSubjectOf(
  target: PageTarget,
  answer: IncidentsAnswer | undefined,
): PromptSubject | undefined {
  if (target.is === 'lines') return { lines: target.lines };
  if (!answer) return undefined;
  if (target.is === 'unusual') return promptSubjectOf(target.about ?? SUMMARY, answer);
  const index = indexOfTarget(target, answer);
  const recurrence =
    target.is === 'recurrence'
      ? answer.recurrences.find(({ incidents }) => incidents.includes(index))
      : undefined;
  const finding =
    target.is === 'summary'
      ? (leadingFinding(answer) ?? answer.problems[0])
      : findingsOf(answer)[recurrence?.example ?? index];
  if (!finding || finding.findingType === 'incident') return finding && { incident: finding };
  return { problem: finding, ...('at' in target && { at: target.at }) };
}

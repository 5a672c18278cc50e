import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import {
  type Finding,
  type IncidentsAnswer,
  type ListedFinding,
  problemOf,
} from '../../protocol/incidents.ts';
import type { Unusual, UnusualRow } from '../../protocol/unusual.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { isQuickToFind } from './countLogs.ts';
import type { UnusualEvent } from './events.ts';
import { isFloodOfActors } from './floods.ts';
import type { Focus } from './focus.ts';
import { isOrdinaryInfo, traitsOf } from './messageTraits.ts';
import { isOtherAction, relatedPartFor } from './relatedness.ts';
import { findUnusual } from './unusual.ts';
import { relatedRows } from './unusualBlocks.ts';
import { nearTrouble } from './worthListing.ts';

const MAX_STORY_ROWS = 3;
/** A related row needs this share of the best weight to take the place of one from elsewhere. */
const MIN_SHARE = 0.6;
const MAX_LEAD_MS = 180_000;

/** Whether an event is recent, or lasts: an outlying number, or a setting that was changed on a host. */
function mayStillAct({ members: [{ kind, message, citations }] }: UnusualEvent, { starts }: Focus): boolean {
  const { reach, activity } = traitsOf(message);
  const isLasting = kind === 'number' || kind === 'rate' || (reach === 'setting' && activity !== undefined);
  return isLasting || (starts[0] ?? 0) - citations[0].at <= MAX_LEAD_MS;
}

/**
 * Finds the few unusual rows around a dated finding, ready for display. Those marked `elsewhere` are not for its
 * story. Large logs are read only near it, and only if other programs' logs may have a trigger. Rejects with the
 * signal's reason.
 */
export async function findStoryRows(
  finding: Finding,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<{ shown?: Unusual; notes: string[] }> {
  const scope = (await isQuickToFind(snapshot)) ? 'quick' : 'near';
  if (scope === 'near' && snapshot.otherLogs.length === 0) return { notes: [] };
  const relatedPart = relatedPartFor([finding], snapshot);
  const choose = (bestFirst: readonly UnusualEvent[], focus: Focus): UnusualEvent[] => {
    const near = nearTrouble(bestFirst, focus);
    const minWeight = MIN_SHARE * (near[0]?.weight ?? 0);
    const related = near
      .filter(({ weight }, rank) => rank < MAX_STORY_ROWS || weight >= minWeight)
      .filter(({ members: [{ message }] }) => !traitsOf(message).isInspection)
      .filter((event) => event === near[0] || mayStillAct(event, focus))
      .filter((event) => !finding.precededBy || !isOtherAction(event, finding))
      .flatMap((event) => relatedPart(event) ?? [])
      .slice(0, MAX_STORY_ROWS)
      .filter(({ members: [first] }) => isFloodOfActors(first) || !isOrdinaryInfo(first.message));
    // Of several actions, a reader would take the first for the cause.
    const action = related.find((event) => isOtherAction(event, finding));
    return [
      ...related.filter((event) => event === action || !isOtherAction(event, finding)),
      ...near.slice(0, MAX_STORY_ROWS).filter((event) => !relatedPart(event)),
    ];
  };
  const occurrence = { ...finding, from: startOf(finding) };
  const except = [finding, ...(finding.precededBy ?? [])].flatMap(({ lines }) => lines);
  const question = { findings: [occurrence], isChosen: true, storyOf: occurrence, except, choose };
  return prepareForDisplay(await findUnusual(snapshot, { ...question, scope }, control), snapshot);
}

type Findings = Pick<IncidentsAnswer, 'incidents' | 'problems' | 'recurrences' | 'summary'>;

export interface MainStoryRows {
  /** Puts the rows into those findings of an answer that they belong to. */
  readonly addTo: <Answer extends Findings>(answer: Answer) => Answer;
  readonly notes: readonly string[];
}

/** Finds the rows for each finding of a summary, or in large logs for the first. Rejects with the signal's reason. */
export async function findMainStoryRows(
  { incidents, problems, recurrences, summary }: Findings,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<MainStoryRows> {
  const keyOf = ({ ensemble, from, title }: Finding): string => `${ensemble} ${from} ${title}`;
  const rowsByKey = new Map<string, UnusualRow[]>();
  const notes: string[] = [];
  for (const entry of (await isQuickToFind(snapshot)) ? summary : summary.slice(0, 1)) {
    const recurrence = entry.recurrence === undefined ? undefined : recurrences[entry.recurrence];
    const [first] = (recurrence ?? entry).incidents;
    const finding = first === undefined ? problemOf(entry, problems) : incidents[first];
    if (!finding || 'undated' in finding) continue;
    const found = await findStoryRows(finding, snapshot, control);
    rowsByKey.set(keyOf(finding), relatedRows(found.shown));
    notes.push(...found.notes);
  }
  const withRows = <Found extends ListedFinding>(finding: Found): Found => {
    const unusual = rowsByKey.get(keyOf(finding));
    return unusual?.length ? { ...finding, unusual } : finding;
  };
  return {
    addTo: (answer) => ({
      ...answer,
      incidents: answer.incidents.map(withRows),
      problems: answer.problems.map(withRows),
    }),
    notes,
  };
}

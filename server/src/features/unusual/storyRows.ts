import type { Incident, IncidentsAnswer, Problem } from '../../protocol/incidents.ts';
import type { UnusualRow } from '../../protocol/unusual.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { findUnusual } from './unusual.ts';

const MAX_STORY_ROWS = 3;

export interface StoryRows {
  /** Ready for display. */
  readonly rows: UnusualRow[];
  /** Whether Unusual has other rows, or compares logs that these rows do not cover. */
  readonly hasMore: boolean;
  readonly notes: readonly string[];
}

/** Finds the few unusual rows for the story of a dated finding. Rejects with the signal's reason. */
export async function findStoryRows(
  finding: Incident | Problem,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<StoryRows> {
  const found = await findUnusual(
    snapshot,
    {
      findings: [finding],
      isChosen: true,
      storyOf: finding,
      except: finding.lines,
      scope: 'quick',
      maxRows: MAX_STORY_ROWS,
    },
    control,
  );
  const { shown, notes } = await prepareForDisplay(found, snapshot);
  return { rows: shown.rows, hasMore: shown.omitted + shown.notes.length > 0, notes };
}

type Findings = Pick<IncidentsAnswer, 'incidents' | 'problems' | 'recurrences' | 'summary'>;

export interface MainStoryRows {
  /** Puts the rows into those findings of an answer that they belong to. */
  readonly addTo: <Answer extends Findings>(answer: Answer) => Answer;
  readonly notes: readonly string[];
}

/** Finds the rows for each finding of a summary, in one pass over all messages each. Rejects with the signal's reason. */
export async function findMainStoryRows(
  { incidents, problems, recurrences, summary }: Findings,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<MainStoryRows> {
  const keyOf = ({ ensemble, from, title }: Incident | Problem): string => `${ensemble} ${from} ${title}`;
  const rowsByKey = new Map<string, UnusualRow[]>();
  const notes: string[] = [];
  for (const entry of summary) {
    const [first = -1] = (recurrences[entry.recurrence ?? -1] ?? entry).incidents;
    const finding = incidents[first] ?? problems[entry.problem ?? -1];
    if (!finding || 'undated' in finding) continue;
    const found = await findStoryRows(finding, snapshot, control);
    rowsByKey.set(keyOf(finding), found.rows);
    notes.push(...found.notes);
  }
  const withRows = <Finding extends Incident | Problem>(finding: Finding): Finding => {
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

import type { Incident, Problem } from '../../protocol/incidents.ts';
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

import {
  correlateLogs,
  type CorrelationScope,
  type CorrelationStart,
} from '../../correlation/correlateLogs.ts';
import { withoutOtherEnsembles } from '../../correlation/members.ts';
import { findIncidents, incidentsIfReady } from '../../incidents/incidents.ts';
import type { CorrelateOptions, Correlation } from '../../protocol/correlation.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { inEnsemble } from '../../workspace/ensembles/joinEnsembles.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { withOmissions } from '../incidents/omissions.ts';
import { disruptionOfLine, withDisruption } from '../sessions/lineDisruption.ts';
import { withWhatHappened } from './whatHappened.ts';

/**
 * Correlates a line within its own ensemble, if the ensembles are known. Rejects like {@link correlateLogs}.
 */
export async function correlateInEnsemble(
  start: CorrelationStart,
  scope: CorrelationScope,
  options: CorrelateOptions,
  control?: TaskControl,
): Promise<Correlation> {
  const snapshot = scope.snapshot.around('log' in start ? start.log.uri : undefined);
  const partScope =
    snapshot === scope.snapshot ? scope : { ...scope, snapshot, ensemble: () => snapshot.ensemble() };
  const lookBack = await disruptionOfLine(start, scope.snapshot);
  return withDisruption(
    await correlateLogs(start, { ...partScope, lookBack }, options, control),
    lookBack?.incident,
  );
}

/** Whether the incidents around a pivot are cached, so that adding them needs no analysis. */
export const areIncidentsKnown = ({ pivot }: Correlation, snapshot: Snapshot): boolean =>
  snapshot.around(pivot.uri).ensemblesKnown.every(incidentsIfReady);

/**
 * Adds what happened in the pivot's ensemble. A pivot without one gets the first ensemble with an incident
 * then.
 *
 * With `isKnown`, cached incidents are used. Rejects with the signal's reason.
 */
export async function withWhatHappenedAround(
  answer: Correlation,
  snapshot: Snapshot,
  { isKnown = false, ...control }: TaskControl & { readonly isKnown?: boolean } = {},
): Promise<Correlation> {
  if (!isKnown) {
    await readServerLogs(snapshot);
    await snapshot.ensemble(control.signal);
  }
  const parts = snapshot.around(answer.pivot.uri).ensemblesKnown;
  const answers: Correlation[] = [];
  for (const part of parts) {
    const incidents = (isKnown ? incidentsIfReady(part) : undefined) ?? (await findIncidents(part, control));
    if (parts.length === 1)
      return withDisruption(await withWhatHappened(answer, incidents, control), answer.incident);
    const filtered = withoutOtherEnsembles(answer, await part.ensemble(), await snapshot.ensemble());
    const found = await withWhatHappened(filtered, incidents, control);
    const { incident } = found;
    if (incident) {
      const words = inEnsemble(part.ensembleName, incident.words);
      return { ...found, logs: answer.logs, scope: answer.scope, incident: { ...incident, words } };
    }
    answers.push(found);
  }
  const pauses = parts.flatMap(({ ensembleName }, index) =>
    (answers[index]?.still ?? []).map((pause) => ({
      ...pause,
      words: inEnsemble(ensembleName, pause.words),
    })),
  );
  const omissions = parts.flatMap(({ ensembleName }, index) =>
    (answers[index]?.omissions ?? []).map((note) => inEnsemble(ensembleName, note)),
  );
  return withOmissions({ ...answer, still: pauses }, omissions);
}

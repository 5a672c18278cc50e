import { sentences } from '../../advice/step.ts';
import {
  correlateLogs,
  type CorrelationScope,
  type CorrelationStart,
} from '../../correlation/correlateLogs.ts';
import { withMembers, withoutOtherEnsembles, withRolesFrom } from '../../correlation/members.ts';
import { disruptionOfLine, withDisruption } from '../../findings/clients/lineDisruption.ts';
import { withOmissions } from '../../findings/list/omissions.ts';
import { findIncidents, incidentsIfReady } from '../../incidents/incidents.ts';
import { only } from '../../log/lists.ts';
import type { CorrelateOptions, Correlation } from '../../protocol/correlation.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { withEnsembleName } from '../../workspace/ensembles/joinEnsembles.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { UnmarkedCorrelation } from './marks.ts';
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
  const snapshot = scope.snapshot.forLog('log' in start ? start.log.uri : undefined);
  const ensembleScope =
    snapshot === scope.snapshot ? scope : { ...scope, snapshot, ensemble: () => snapshot.ensemble() };
  const lookBack = await disruptionOfLine(start, scope.snapshot);
  const countCopies = (): number => scope.snapshot.ensembleIfBuilt?.roster.copies.size ?? 0;
  const copies = countCopies();
  const answer = await correlateLogs(start, { ...ensembleScope, lookBack }, options, control);
  // The copies may have been found in the meantime.
  if (countCopies() > copies) return correlateInEnsemble(start, scope, options, control);
  return withMembers(withDisruption(answer, lookBack?.incident), scope.snapshot.ensembleIfBuilt);
}

/** Whether the incidents around a pivot are cached, so that adding them needs no analysis. */
export const areIncidentsKnown = ({ pivot }: Correlation, snapshot: Snapshot): boolean =>
  snapshot.forLog(pivot.uri).knownEnsembles.every(incidentsIfReady);

/**
 * Adds the incident, pauses and key lines of the pivot's ensemble. If the pivot belongs to no ensemble, the
 * first one with an incident at that time is used.
 *
 * With `isKnown`, cached incidents are used. Rejects with the signal's reason.
 */
export async function withWhatHappenedAround(
  answer: Correlation,
  snapshot: Snapshot,
  { isKnown = false, ...control }: TaskControl & { readonly isKnown?: boolean } = {},
): Promise<UnmarkedCorrelation> {
  if (!isKnown) {
    await readServerLogs(snapshot);
    await snapshot.ensemble(control.signal);
  }
  const ensembles = snapshot.forLog(answer.pivot.uri).knownEnsembles;
  const answers: Correlation[] = [];
  let withRoles = answer;
  let withIncident: Correlation | undefined;
  for (const ensembleSnapshot of ensembles) {
    const incidents =
      (isKnown ? incidentsIfReady(ensembleSnapshot) : undefined) ??
      (await findIncidents(ensembleSnapshot, control));
    if (ensembles.length === 1)
      return withDisruption(
        await withWhatHappened(answer, incidents, ensembleSnapshot, control),
        answer.incident,
      );
    withRoles = await withRolesFrom(incidents.history, withRoles);
    if (withIncident) continue;
    const filtered = withoutOtherEnsembles(
      answer,
      await ensembleSnapshot.ensemble(),
      await snapshot.ensemble(),
    );
    const result = await withWhatHappened(filtered, incidents, ensembleSnapshot, control);
    const { incident, state } = result;
    if (state)
      result.state = { ...state, title: withEnsembleName(ensembleSnapshot.ensembleName, state.title) };
    if (incident) {
      const words = withEnsembleName(ensembleSnapshot.ensembleName, incident.words);
      const verdict = incident.verdict && {
        ...incident.verdict,
        words: withEnsembleName(ensembleSnapshot.ensembleName, incident.verdict.words),
        statements: incident.verdict.statements.map((text, index) =>
          index === 0 ? withEnsembleName(ensembleSnapshot.ensembleName, text) : text,
        ),
      };
      withIncident = {
        ...result,
        scope: answer.scope,
        incident: { ...incident, words, ...(verdict && { verdict }) },
      };
    }
    answers.push(result);
  }
  if (withIncident) return { ...withIncident, logs: withRoles.logs };
  const pauses = ensembles.flatMap(({ ensembleName }, index) =>
    (answers[index]?.still ?? []).map((pause) => ({
      ...pause,
      words: withEnsembleName(ensembleName, pause.words),
    })),
  );
  const omissions = ensembles.flatMap(({ ensembleName }, index) =>
    (answers[index]?.omissions ?? []).map((note) => withEnsembleName(ensembleName, note)),
  );
  return withOmissions({ ...withRoles, still: pauses, ...joinStates(answers) }, omissions);
}

/** Gives the states of several ensembles as one, without their details. */
function joinStates(answers: readonly Correlation[]): Pick<Correlation, 'state'> {
  const states = answers.flatMap(({ state }) => state ?? []);
  const writes = only([...new Set(states.map((state) => state.writes))]) ?? 'unknown';
  const title = sentences(...states.map((state) => state.title));
  const namesOf = (key: 'lost' | 'others'): string[] => [
    ...new Set(states.flatMap((state) => state.clients?.[key] ?? [])),
  ];
  const counted = states.some((state) => state.clients) && {
    clients: { lost: namesOf('lost'), others: namesOf('others') },
  };
  return states.length === 0 ? {} : { state: { writes, title, details: '', ...counted } };
}

import { type Change, type Incident, type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import { withEnsembleName } from '../../workspace/ensembles/joinEnsembles.ts';
import { joinRecurrences } from '../recurring/recurrences.ts';
import { summarise } from '../summary.ts';

const byTime = (a: { readonly from: number }, b: { readonly from: number }): number => a.from - b.from;

/** Joins the answers for several ensembles. */
export function joinIncidents(answers: readonly IncidentsAnswer[]): IncidentsAnswer {
  const incidents = answers.flatMap((answer) => answer.incidents).sort(byTime);
  const spans = answers.flatMap(({ span }) => span ?? []);
  const changes = answers.flatMap((answer) => answer.changes ?? []);
  const otherWarnings = answers.flatMap((answer) => answer.otherWarnings ?? []);
  const patterns = answers.flatMap((answer) =>
    answer.patterns.map(({ newIn, ...pattern }, rank) => {
      const incident = newIn === undefined ? undefined : answer.incidents[newIn];
      return { rank, pattern: { ...pattern, ...(incident && { newIn: incidents.indexOf(incident) }) } };
    }),
  );
  const { zoneOffsetMinutes, zoneAssumed }: Partial<IncidentsAnswer> =
    answers.find((answer) => 'zoneOffsetMinutes' in answer) ?? {};
  const omissions = answers.flatMap(({ ensembles, omissions: answerOmissions = [] }) =>
    answerOmissions.map((note) => withEnsembleName(ensembles[0]?.name, note)),
  );
  const problems = answers.flatMap((answer) => answer.problems).sort(byTime);
  const recurrences = joinRecurrences(answers, incidents);
  return {
    summary: summarise({ incidents, problems, recurrences }),
    recurrences,
    incidents,
    ...(answers.some(({ totalOutages }) => totalOutages !== undefined) && {
      totalOutages: answers.reduce((sum, answer) => sum + outagesIn(answer), 0),
    }),
    problems,
    patterns: patterns.sort((a, b) => a.rank - b.rank).map(({ pattern }) => pattern),
    logLines: answers.flatMap(({ logLines = [] }) => logLines),
    extents: answers.flatMap(({ extents = [] }) => extents),
    ...(answers.every(({ fromExcerpts }) => fromExcerpts) && { fromExcerpts: true }),
    ...(otherWarnings.length > 0 && { otherWarnings }),
    ensembles: answers.flatMap(({ ensembles }) => ensembles),
    ...(changes.length > 0 && { changes: mergeChanges(changes, incidents) }),
    ...(omissions.length > 0 && { omissions }),
    notes: [
      ...omissions,
      ...answers.flatMap((answer) =>
        otherNotes(answer).map((note) => withEnsembleName(answer.ensembles[0]?.name, note)),
      ),
    ],
    unread: [...new Map(answers.flatMap(({ unread }) => unread).map((file) => [file.uri, file])).values()],
    pending: [...new Set(answers.flatMap(({ pending }) => pending))],
    servers: answers.reduce((sum, { servers }) => sum + servers, 0),
    ...(spans.length > 0 && {
      span: { from: Math.min(...spans.map(({ from }) => from)), to: Math.max(...spans.map(({ to }) => to)) },
    }),
    ...(answers.every(({ outsideLogs }) => outsideLogs) && { outsideLogs: true }),
    ...(zoneOffsetMinutes !== undefined && { zoneOffsetMinutes }),
    ...(zoneAssumed && { zoneAssumed }),
  };
}

const outagesIn = ({ totalOutages, incidents }: IncidentsAnswer): number =>
  totalOutages ?? incidents.reduce((sum, { outages }) => sum + outages.length, 0);

/**
 * Removes duplicates of the operator's changes, and recounts the incidents before and after each. Among
 * duplicates, one whose verdict is not `unknown` is kept.
 */
function mergeChanges(changes: readonly Change[], incidents: readonly Incident[]): Change[] {
  return [...Map.groupBy(changes, ({ uri, line }) => `${line} ${uri}`).values()]
    .flatMap((copies) => copies.find(({ verdict }) => verdict !== 'unknown') ?? copies.slice(0, 1))
    .sort((a, b) => a.instant - b.instant)
    .map((change) => {
      const before = incidents.filter(({ from }) => from < change.instant).length;
      return { ...change, before, after: incidents.length - before };
    });
}

// Reports what lines without dates show: causes, but no times, durations or impact.
import { t } from '#translate';
import { isOfClients, isOnlyProcessEnd, lacksRootCause } from '../../diagnosis/traits.ts';
import { capitalised, serverName } from '../../facts/names.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { mainCauseOf } from '../../incidents/mainCause.ts';
import { describedBy, withHeadline } from '../../incidents/statements.ts';
import { titleWithServers } from '../../incidents/titles.ts';
import { nameOfText } from '../../protocol/documentUris.ts';
import type { Incident, IncidentsAnswer, LineLocation, Problem, Step } from '../../protocol/incidents.ts';
import { titleIn } from '../../protocol/title.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { UndatedLines } from '../../workspace/undatedLines.ts';
import { lineNotes } from './lineNotes.ts';
import { isNewBeside, withProblems } from './besideFindings.ts';
import { asUndated } from './steppedTimes.ts';

/** Adds what the rules `found` in the undated lines of a snapshot to the answer about its other lines. */
export async function withUndated(
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  undated: UndatedLines,
  found: IncidentsAnswer,
): Promise<IncidentsAnswer> {
  const uris = new Set(undated.logs.map(({ original }) => original.uri));
  const all = await problemsIn(found, undated);
  const dated = all.length > 0 ? withoutSymptoms(answer, all) : answer;
  const earlier = [...dated.incidents, ...dated.problems];
  const added = all.filter((problem) => isNewBeside(earlier, problem));
  const extended = await withProblems(dated, added, snapshot);
  const servers = Math.max(answer.servers, undated.snapshot.logs.length > 0 ? found.servers || 1 : 0);
  // If the dates are only in an unrecognised format, the reason for rejecting the file says how to fix that.
  const hasUnreadDates = snapshot.nonLogFiles.some((file) => file.hasUnreadDates);
  const hasNoDates = !answer.span && answer.servers + earlier.length === 0 && servers > 0 && !hasUnreadDates;
  const isAlone = [...snapshot.logs, ...snapshot.otherLogs].every(
    ({ uri, quoted }) => uris.has(uri) || quoted,
  );
  const explanations = earlier.length + all.length > 0 ? [] : await explainLines(undated, isAlone);
  let { notes } = extended;
  if (hasNoDates) notes = [t('These lines have no dates, so outages and their durations are unknown.')];
  else if (servers + answer.problems.length === 0 && (isAlone || added.length > 0)) ({ notes } = found);
  return {
    ...extended,
    servers,
    unread: extended.unread.filter(({ uri }) => !(hasNoDates && uris.has(uri))),
    notes: [...new Set([...(answer.omissions ?? []), ...explanations, ...notes])],
  };
}

/** Returns one problem for each cause on each server. */
async function problemsIn(
  { incidents, problems }: IncidentsAnswer,
  undated: UndatedLines,
): Promise<Problem[]> {
  // Lines without times cannot show that sessions expired at once.
  const outages = incidents.filter(({ kind }) => kind !== 'sessions-expired');
  const all = [...(await mapConcurrently(outages, 1, (outage) => asProblem(outage, undated))), ...problems];
  const alike = Map.groupBy(all, ({ cause }) => [cause.id, ...cause.servers.map(({ node }) => node)].join());
  return [...alike.values()].flatMap(([first]) => (first ? withoutTimes(first, undated) : []));
}

/** Drops what the rest of a log gave by itself: the exit after an undated error, or that error as console output. */
function withoutSymptoms(answer: IncidentsAnswer, undated: readonly Problem[]): IncidentsAnswer {
  const isFrom = (problems: readonly Problem[], { uri }: LineLocation): boolean =>
    problems.some(({ lines }) => lines[0]?.uri === uri);
  const faults = undated.filter(({ cause }) => !lacksRootCause(cause) && !isOfClients(cause));
  const incidents = answer.incidents.filter(
    ({ cause, lines }) => !isOnlyProcessEnd(cause) || !lines.every((line) => isFrom(faults, line)),
  );
  return {
    ...answer,
    incidents,
    // Patterns refer to incidents by their number.
    ...(incidents.length < answer.incidents.length && { patterns: [] }),
    problems: answer.problems.filter(
      ({ lines: [first] }) => answer.span ?? !(first?.undated && isFrom(undated, first)),
    ),
  };
}

async function explainLines({ snapshot }: UndatedLines, isAlone: boolean): Promise<string[]> {
  const ensembles = await mapConcurrently(await snapshot.ensembles(), 1, (ensemble) =>
    findIncidents(ensemble),
  );
  return (await mapConcurrently(ensembles, 1, ({ cluster }) => lineNotes(cluster, isAlone))).flat();
}

/** Marks the problems in pasted console output as undated. A paste has no modification time that could date them. */
export function withoutFileTimes(answer: IncidentsAnswer): IncidentsAnswer {
  const isPasted = ({ lines: [first], undated }: Problem): boolean =>
    !undated && first?.undated === true && nameOfText(first.uri) !== undefined;
  if (answer.span || !answer.problems.some(isPasted)) return answer;
  const problems = answer.problems.map((problem) =>
    isPasted(problem) ? { ...problem, from: 0, to: 0, undated: true as const } : problem,
  );
  return { ...answer, problems };
}

/** Converts an incident to a problem that states only its cause. */
async function asProblem(incident: Incident, { snapshot }: UndatedLines): Promise<Problem> {
  const { ensemble, from, to, cause, lines } = incident;
  const { serverIncidents } = await findIncidents(snapshot.forLog(lines[0]?.uri));
  const loss = serverIncidents.find((other) => other.from === from && other.to === to);
  const main = loss && mainCauseOf(loss);
  const sentence = main
    ? t('{0} {1}.', capitalised(serverName(main.outage.server)), main.cause.verbPhrase.replace(/\.$/, ''))
    : incident.title;
  const description = describedBy(withHeadline([sentence, main?.cause.detail, main?.cause.remark]));
  const title = main ? titleWithServers(main.cause.label, [main.outage.server]) : titleIn(incident);
  return { findingType: 'problem', ensemble, from, to, count: 1, cause, ...description, ...title, lines };
}

/** Takes the times from a problem, and points it at the lines that the user has. */
function withoutTimes(problem: Problem, { logs, quotingFiles }: UndatedLines): Problem {
  const logOf = ({ uri }: LineLocation): UndatedLines['logs'][number] | undefined =>
    logs.find((log) => log.uri === uri);
  const inOriginal = <Location extends LineLocation>(at: Location): Location => ({
    ...at,
    uri: logOf(at)?.original.uri ?? quotingFiles.get(at.uri) ?? at.uri,
    line: logOf(at)?.lines[at.line]?.line ?? at.line,
  });
  const { at, knownBug, steps } = problem.cause;
  return {
    ...asUndated(problem),
    cause: {
      ...problem.cause,
      ...(steps && { steps: steps.map(withoutSinceDate) }),
      ...(at && { at: inOriginal(at) }),
      ...(knownBug && { knownBug: { ...knownBug, at: inOriginal(knownBug.at) } }),
    },
    lines: problem.lines.map(({ named, ...line }) => {
      const originalText = logOf(line)?.lines[line.line]?.originalText;
      // Quote the original line, not the text that was restored for parsing.
      const quote = originalText === undefined ? named !== undefined && { named } : { text: originalText };
      return { ...inOriginal(line), ...quote, instant: 0, undated: true };
    }),
  };
}

const withoutSinceDate = (step: Step): Step =>
  step.command ? { ...step, command: step.command.replace(/ --since \d{4}-\d\d-\d\d/, '') } : step;

import { t } from '#translate';
import { titleIn } from '../../protocol/title.ts';
import { capitalised, serverName } from '../../facts/names.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { mainCauseOf } from '../../incidents/mainCause.ts';
import { describedBy, withHeadline } from '../../incidents/statements.ts';
import { titleWithServers } from '../../incidents/titles.ts';
import type { StandIn } from '../../log/format.ts';
import type { Incident, IncidentsAnswer, LineLocation, Problem, Step } from '../../protocol/incidents.ts';
import { nameOfText } from '../../workspace/pastedText.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { standInsOf } from '../../workspace/standIns.ts';
import { chooseProblems } from './chooseProblems.ts';
import { type LineNote, lineNotes } from './lineNotes.ts';
import { asUndated } from './steppedTimes.ts';

/**
 * Adds the problems that lines without a date show. Such lines are analysed in a stand-in, a copy of the log
 * with made-up timestamps. `diagnose` analyses one stand-in.
 */
export async function withUndated(
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  diagnose: (standIn: Snapshot) => Promise<IncidentsAnswer>,
): Promise<IncidentsAnswer> {
  const standIns = standInsOf(snapshot);
  if (standIns.length === 0) return withoutFileTimes(answer);
  // A stack trace is also read as console output, which is dated only by the file's modification time.
  const isDatedByFile = ({ lines: [first] }: Problem): boolean =>
    answer.span === undefined &&
    first?.undated === true &&
    standIns.some((entry) => entry.snapshot.find(first.uri));
  const dated = answer.problems.filter((problem) => !isDatedByFile(problem));
  const undated: Problem[] = [];
  const notesOnLines: LineNote[] = [];
  let clientNotes: readonly string[] | undefined;
  const superseded = new Set<Incident>();
  const isAlone = [...snapshot.logs, ...snapshot.otherLogs].every(
    ({ recognition, quoted }) => recognition.standIn ?? quoted,
  );
  let servers = 0;
  for (const { standIn, snapshot: standInSnapshot } of standIns) {
    const standInAnswer = await diagnose(standInSnapshot);
    servers = Math.max(servers, standInSnapshot.logs.length);
    // The notes of a harmless excerpt would deny what another one shows.
    if (
      standInSnapshot.logs.length === 0 &&
      ((isAlone && undated.length === 0) || standInAnswer.problems.length > 0)
    )
      clientNotes = standInAnswer.notes;
    // Lines without times cannot show that sessions expired at once.
    const outages = standInAnswer.incidents.filter(({ kind }) => kind !== 'sessions-expired');
    const all = [
      ...(await Promise.all(outages.map((outage) => asProblem(outage, standInSnapshot)))),
      ...standInAnswer.problems,
    ];
    if (all.length === 0)
      notesOnLines.push(...(await lineNotes((await findIncidents(standInSnapshot)).cluster, isAlone)));
    const ofUndatedLines = all
      .filter(({ cause, lines }) => standIn.lines[(cause.at ?? lines[0])?.line ?? 0]?.isUndated)
      .filter((problem, index, list) => list.findIndex(({ words }) => words === problem.words) === index)
      .map((problem) => withoutTimes(problem, standIn));
    const { added } = chooseProblems({ incidents: answer.incidents, problems: dated }, [ofUndatedLines]);
    // Drop incidents that the stand-in does not confirm. The dated lines may show only the end of a failure
    // whose cause is on a line without a date.
    if (added.length > 0)
      for (const incident of answer.incidents) {
        const isFoundToo = standInAnswer.incidents.some(({ cause }) => cause.id === incident.cause.id);
        if (!isFoundToo && incident.lines.every(({ uri }) => standInSnapshot.find(uri)))
          superseded.add(incident);
      }
    undated.push(...added);
  }
  // If the dates are only in an unrecognised format, keep the reason for rejecting the file: it says how to
  // fix that.
  const hasDates =
    snapshot.nonLogFiles.some(({ hasUnreadDates }) => hasUnreadDates) ||
    standIns.every(
      ({ standIn: { lines } }) => lines.filter(({ isUndated }) => isUndated).length < lines.length / 2,
    );
  const hasNoTimes = answer.span === undefined && answer.servers === 0 && servers > 0 && !hasDates;
  // If a note of the stand-in and one of the original quote the same line, keep the stand-in's. It has more
  // context, because it contains both the dated and the undated lines.
  const isNew = (note: string): boolean => !notesOnLines.some(({ quote }) => quote && note.includes(quote));
  const lineExplanations = notesOnLines.map(({ text }) => text);
  return withoutFileTimes({
    ...answer,
    incidents: answer.incidents.filter((incident) => !superseded.has(incident)),
    // Patterns refer to incidents by their number, which changes when one is removed.
    ...(superseded.size > 0 && { patterns: [] }),
    problems: [
      ...undated,
      ...answer.problems.filter((problem) => undated.length === 0 || dated.includes(problem)),
    ],
    servers: Math.max(answer.servers, servers),
    unread: answer.unread.filter(({ uri }) => !undated.some(({ lines }) => lines[0]?.uri === uri)),
    ...(clientNotes && answer.servers + answer.problems.length === 0 && { notes: [...clientNotes] }),
    ...(answer.span &&
      answer.incidents.length + dated.length + undated.length === 0 && {
        notes: [
          ...new Set([...(answer.omissions ?? []), ...lineExplanations, ...answer.notes.filter(isNew)]),
        ],
      }),
    ...(hasNoTimes && {
      unread: answer.unread.filter(({ uri }) => !standIns.some((entry) => entry.snapshot.find(uri))),
      notes: [
        ...(answer.omissions ?? []),
        ...lineExplanations,
        t('These lines have no dates, so outages and their durations are unknown.'),
      ],
    }),
  });
}

/**
 * Marks the problems in pasted console output as undated. Such output is dated by its file's modification
 * time, which a paste does not have.
 */
function withoutFileTimes(answer: IncidentsAnswer): IncidentsAnswer {
  const isPasted = ({ lines: [first], undated }: Problem): boolean =>
    !undated && first?.undated === true && nameOfText(first.uri) !== undefined;
  if (answer.span || !answer.problems.some(isPasted)) return answer;
  const problems = answer.problems.map((problem) =>
    isPasted(problem) ? { ...problem, from: 0, to: 0, undated: true as const } : problem,
  );
  return { ...answer, problems };
}

/**
 * Converts an incident to a problem that states only the cause, because duration and impact would come from
 * made-up times.
 */
export async function asProblem(incident: Incident, snapshot: Snapshot): Promise<Problem> {
  const { ensemble, from, to, cause, lines } = incident;
  const loss = (await findIncidents(snapshot)).serverIncidents.find(
    (found) => found.from === from && found.to === to,
  );
  const main = loss && mainCauseOf(loss);
  const sentence = main
    ? t('{0} {1}.', capitalised(serverName(main.outage.server)), main.cause.verbPhrase.replace(/\.$/, ''))
    : incident.title;
  const description = describedBy(withHeadline([sentence, main?.cause.detail, main?.cause.remark]));
  const title = main ? titleWithServers(main.cause.label, [main.outage.server]) : titleIn(incident);
  return { findingType: 'problem', ensemble, from, to, count: 1, cause, ...description, ...title, lines };
}

function withoutTimes(problem: Problem, { lines }: StandIn): Problem {
  const toOriginalLine = <Location extends LineLocation>(at: Location): Location => ({
    ...at,
    line: lines[at.line]?.line ?? 0,
  });
  const { at, knownBug, steps } = problem.cause;
  return {
    ...asUndated(problem),
    cause: {
      ...problem.cause,
      ...(steps && { steps: steps.map(withoutSinceDate) }),
      ...(at && { at: toOriginalLine(at) }),
      ...(knownBug && { knownBug: { ...knownBug, at: toOriginalLine(knownBug.at) } }),
    },
    lines: problem.lines.map(({ named, ...line }) => {
      const originalText = lines[line.line]?.originalText;
      // Quote the original line, not the text that was restored for parsing.
      const quote = originalText === undefined ? named !== undefined && { named } : { text: originalText };
      return { ...toOriginalLine(line), ...quote, instant: 0, undated: true };
    }),
  };
}

const withoutSinceDate = (step: Step): Step =>
  step.command ? { ...step, command: step.command.replace(/ --since \d{4}-\d\d-\d\d/, '') } : step;

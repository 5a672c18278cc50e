import { hasKnownLines, noKnownLines } from '../features/incidents/explain.ts';
import { incidents as incidentsIn } from '../features/incidents/incidents.ts';
import { findingBlocks } from '../features/render/findingBlocks.ts';
import { forReaders } from '../features/render/forReaders.ts';
import { headingOf, layoutIn, omissionBlocks } from '../features/render/incidentBlocks.ts';
import { asText } from '../features/render/text.ts';
import { mostCommonZone } from '../features/servers/cluster.ts';
import { type Incident, type IncidentsAnswer, type LineLocation, otherNotes } from '../protocol/incidents.ts';
import { visibleJson } from '../protocol/visibleText.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { spanOf } from './givenTimes.ts';
import { openForDiagnosis, warnOfUnread, withClientLogs } from './openPaths.ts';
import { reportReadProgress } from './progress.ts';
import { shownPath, warn } from './shown.ts';
import { INPUT } from './stream.ts';

/** `log-lens incidents PATH…`: prints when service was lost, which server was at fault, and why. */
export async function incidents(args: Arguments, print: (text: string) => void): Promise<number> {
  if (args.paths.length === 0) throw new UsageError('incidents: specify log files or a folder');
  const paths = await openForDiagnosis(args.paths, args.settings);
  await readServerLogs(paths.snapshot, reportReadProgress);
  const opened = await withClientLogs(paths);
  const { snapshot } = opened;
  const unread = opened.unread.filter(
    ({ uri }) => !snapshot.foreign.some((file) => file.uri === uri && file.attachment),
  );
  // The answer about pasted lines says by itself that nothing was recognised.
  const isRedundant = ({ uri }: { readonly uri: string }): boolean =>
    args.format !== 'json' && snapshot.foreign.some((file) => file.uri === uri && file.isUnrecognised);
  const isOnlyText = args.paths.every((path) => path === INPUT) && unread.every(isRedundant);
  const isUnreadable = !(isOnlyText && opened.logs.length === 0) && warnOfUnread({ ...opened, unread });
  const span = await spanOf(args, snapshot);
  const isBrief = args.format !== 'json' && !args.all;
  const answer = { ...(await incidentsIn(snapshot, { ...span, isBrief })), unread: [...unread] };
  if (args.format === 'json') print(`${visibleJson(withOneBasedLines(answer), 2)}\n`);
  else await printAnswer(answer, snapshot, args, print);
  if (isUnreadable) return 2;
  return answer.servers + answer.problems.length > 0 ? 0 : 1;
}

async function printAnswer(
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  { paths, all }: Arguments,
  print: (text: string) => void,
): Promise<void> {
  const { shown, notes: masked } = await forReaders(answer, snapshot);
  const notes = [...otherNotes(shown), ...masked];
  const zone = mostCommonZone(await snapshot.ensemble());
  const heading = { text: headingOf(answer, zone) };
  const layout = { ...layoutIn(zone, shownPath), explains: all, isFull: all };
  const blocks = [...omissionBlocks(shown), ...findingBlocks(shown, layout)];
  if (paths.some((path) => path !== INPUT)) {
    for (const note of notes) warn(note);
    print(asText([heading, ...blocks]));
  } else if (answer.incidents.length + answer.problems.length > 0) {
    print(asText(answer.incidents.length > 0 ? [heading, ...blocks] : blocks));
    for (const note of notes) warn(note);
  } else {
    // If pasted lines show no trouble, what they mean is the answer.
    const texts = (await hasKnownLines(answer, snapshot)) ? notes : [noKnownLines()];
    print(asText([...texts.map((text) => ({ text })), ...blocks]));
  }
}

/** Converts the line numbers of an answer to 1-based ones. */
const withOneBasedLines = (answer: IncidentsAnswer): IncidentsAnswer => ({
  ...answer,
  incidents: answer.incidents.map(toOneBasedIncident),
  ...toOneBasedFindings(answer),
  ...(answer.changes ? { changes: answer.changes.map(toOneBasedPlace) } : {}),
});

export const toOneBasedPlace = <Place extends LineLocation>(at: Place): Place => ({
  ...at,
  line: at.line + 1,
});

const withOneBasedPlace = <Item extends { at?: LineLocation }>(item: Item): Item =>
  item.at ? { ...item, at: toOneBasedPlace(item.at) } : item;

/** Converts the line numbers of an incident to 1-based ones. */
export const toOneBasedIncident = (incident: Incident): Incident => ({
  ...incident,
  cause: withOneBasedPlace(incident.cause),
  ...(incident.planned && { planned: toOneBasedPlace(incident.planned) }),
  alsoSeen: incident.alsoSeen.map(withOneBasedPlace),
  outages: incident.outages.map(withOneBasedPlace),
  lines: incident.lines.map(toOneBasedPlace),
});

type PrintedFindings = Pick<IncidentsAnswer, 'summary' | 'recurrences' | 'problems' | 'patterns'>;

/** Converts the line numbers in the summary, recurrences, problems and patterns to 1-based ones. */
export const toOneBasedFindings = ({
  summary,
  recurrences,
  problems,
  patterns,
}: PrintedFindings): PrintedFindings => ({
  summary: summary.map((entry) => ({ ...entry, cause: withOneBasedPlace(entry.cause) })),
  recurrences: recurrences.map((recurrence) => ({
    ...recurrence,
    cause: withOneBasedPlace(recurrence.cause),
    inCommon: recurrence.inCommon.map(withOneBasedPlace),
  })),
  problems: problems.map((problem) => ({
    ...problem,
    cause: withOneBasedPlace(problem.cause),
    lines: problem.lines.map(toOneBasedPlace),
  })),
  patterns: patterns.map(withOneBasedPlace),
});

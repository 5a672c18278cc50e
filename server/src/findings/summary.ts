import { t } from '#translate';
import { categoryOf, explainsErrors, losesData, mayBePlanned } from '../diagnosis/traits.ts';
import { capitalised } from '../facts/names.ts';
import {
  asBrief,
  asStatements,
  distinctStatements,
  withHeadline,
  withRoleChanged,
} from '../incidents/statements.ts';
import { isPlannedWork, isStopOrKill, isUnknownCause } from '../protocol/causeTraits.ts';
import {
  type Harm,
  type Incident,
  type IncidentCause,
  type IncidentsAnswer,
  type ListedFinding,
  type Problem,
  problemOf,
  type Recurrence,
  type Statement,
  type SummaryEntry,
} from '../protocol/incidents.ts';
import {
  harmOfIncident,
  harmOfProblem,
  HARMS,
  isLeftDown,
  isLongWriteStop,
  isOrderlyRestart,
  longestOutageMs,
  mostHarmful,
  writesAtRiskMs,
  writeStopMs,
} from './harm.ts';
import { mayExplain } from './recurring/chronic.ts';
import { findDropoutSeries, seriesTexts } from './recurring/dropoutSeries.ts';
import {
  aggravationOf,
  aggravationText,
  impactStatements,
  lengthText,
  longestOutageText,
} from './recurring/recurrenceTexts.ts';
import { commonServersOf, formatServers, groupRepeats } from './recurring/repeats.ts';
import { paragraph, sentenceFields } from './sentences.ts';

const MAX_ENTRIES = 3;

export interface SummaryCandidate {
  readonly entry: SummaryEntry;
  /** For dropouts with several causes: the entry of each, the worst first. */
  readonly causes?: readonly SummaryEntry[];
  /** Lower ranks come first. */
  readonly rank: number;
  /** Tie-breakers for entries of the same rank, compared in order. The greater number comes first. */
  readonly weights: readonly number[];
}

type Findings = Pick<IncidentsAnswer, 'incidents' | 'problems' | 'recurrences'>;

/** Chooses the most important incidents and problems. */
export const summarise = (findings: Findings): SummaryEntry[] =>
  rankFindings(findings)
    .filter(isFirstOfItsText())
    .slice(0, MAX_ENTRIES)
    .map(({ entry }) => entry);

/**
 * Ranks the incidents and problems in the order of {@link HARMS}. Repeats of a cause are one entry, and so are the
 * dropouts of one server.
 */
export function rankFindings({ incidents, problems, recurrences }: Findings): SummaryCandidate[] {
  const indexes = new Map(incidents.map((incident, index) => [incident, index]));
  const indexesOf = (some: readonly Incident[]): number[] =>
    some.map((incident) => indexes.get(incident) ?? -1);
  const recurrenceOf = new Map(
    recurrences.flatMap((recurrence) =>
      recurrence.incidents.map((index) => [incidents[index], recurrence] as const),
    ),
  );
  const byCause = (some: readonly Incident[]): SummaryCandidate[] =>
    [...Map.groupBy(some, (incident) => recurrenceOf.get(incident))]
      .flatMap(([recurrence, same]) => (recurrence ? [same] : groupRepeats(same)))
      .map((same) => incidentCandidate(indexesOf(same), incidents, recurrences));
  const series = findDropoutSeries(incidents.filter((incident) => !recurrenceOf.get(incident)?.host));
  const inSeries = new Set(series.flat());
  const candidates = [
    ...series.map((dropouts) => seriesCandidate(indexesOf(dropouts), byCause(dropouts), incidents)),
    ...byCause(incidents.filter((incident) => !inSeries.has(incident))),
    ...problems.map(problemCandidate),
  ].sort(byHarm);
  const findingsOf = ({ entry }: SummaryCandidate): ListedFinding[] =>
    [problemOf(entry, problems) ?? [], entry.incidents.map((index) => incidents[index] as Incident)].flat();
  // A chronic condition comes before what it may explain.
  const precedes = ({ entry }: SummaryCandidate, other: SummaryCandidate): boolean => {
    const condition = problemOf(entry, problems);
    return condition !== undefined && !isLasting(other.entry) && mayExplain(condition, findingsOf(other));
  };
  const leading = candidates.filter(({ entry }) => problemOf(entry, problems)?.chronic);
  const incidentsOf = ({ entry }: SummaryCandidate): Incident[] =>
    entry.incidents.map((index) => incidents[index] as Incident);
  // What cost clients their writes and their sessions comes before a follower that is out while writes go on.
  const costly = candidates.filter((candidate) => incidentsOf(candidate).some(costSessions));
  const ordered = candidates
    .flatMap((other) =>
      other.entry.harm === 'down' && incidentsOf(other).every(sparesWrites) ? [...costly, other] : other,
    )
    .flatMap((other) => [...leading.filter((first) => precedes(first, other)), other]);
  return [...new Set(ordered)];
}

/** With the default `tickTime`, no session times out sooner. */
const MIN_SESSION_TIMEOUT_MS = 4_000;

const costSessions = (incident: Incident): boolean =>
  incident.sessionsExpired > 0 &&
  writeStopMs(incident) >= MIN_SESSION_TIMEOUT_MS &&
  !isOrderlyRestart(incident);

const sparesWrites = (incident: Incident): boolean =>
  incident.kind === 'follower-lost' && !incident.quorumUnknown && writeStopMs(incident) === 0;

const isLasting = ({ harm }: SummaryEntry): boolean => harm === 'data' || harm === 'down';

/** Creates a filter that drops repeated entries, as when each of several files reports the same. */
function isFirstOfItsText(): (candidate: SummaryCandidate) => boolean {
  const seen = new Set<string>();
  return ({ entry: { words, problem } }) => {
    if (problem === undefined) return true;
    const isFirst = !seen.has(words);
    seen.add(words);
    return isFirst;
  };
}

/** A server that is back within this time was restarted by a command or a supervisor. */
const QUICK_RESTART_MS = 30_000;

/** Whether all that happened is one quick restart, which may have been intended. */
const isQuickRestart = (incident: Incident): boolean =>
  mayBePlanned(incident.cause) &&
  incident.kind !== 'quorum-lost' &&
  incident.sessionsExpired === 0 &&
  !isLongWriteStop(incident) &&
  longestOutageMs(incident) <= QUICK_RESTART_MS;

const byHarm = (a: SummaryCandidate, b: SummaryCandidate): number =>
  a.rank - b.rank || (a.weights.map((weight, index) => (b.weights[index] ?? 0) - weight).find(Boolean) ?? 0);

/**
 * Returns the rank of a harm. A server that is down only because nobody restarted it affects no client. It
 * therefore ranks after a long write outage, and before a short one. A long outage with an unknown quorum ranks
 * like a long write outage.
 */
function rankOf(harm: Harm, worst: Incident, incidents: readonly Incident[]): number {
  const writes = HARMS.indexOf('writes');
  // A fault that still keeps the whole ensemble down comes before all that happened earlier.
  if (worst.open && worst.writesStopped && (harm === 'data' || explainsErrors(worst.cause)))
    return HARMS.indexOf(harm) - HARMS.length;
  if (harm === 'restart' && isPlannedWork(worst)) return HARMS.length;
  if ((harm === 'writes' || harm === 'other') && incidents.length === 1 && isQuickRestart(worst))
    return HARMS.indexOf('other') + 0.25;
  if (isLeftDown(worst)) return writes - 0.25;
  const mayHaveStoppedWrites = incidents.some((incident) => writesAtRiskMs(incident) > writeStopMs(incident));
  const isLong = mayHaveStoppedWrites || (harm === 'writes' && isLongWriteStop(worst));
  return Math.min(HARMS.indexOf(harm), isLong ? writes - 0.5 : Infinity);
}

function incidentCandidate(
  indexes: readonly number[],
  all: readonly Incident[],
  recurrences: readonly Recurrence[],
): SummaryCandidate {
  const incidents = indexes.map((index) => all[index] as Incident);
  const worst = mostHarmful(incidents);
  const index = recurrences.findIndex(
    ({ incidents: same }) => same[0] === indexes[0] && same.length === indexes.length,
  );
  const recurrence = recurrences[index];
  const ownHarm = harmOfIncident(worst);
  const harm = recurrence && ownHarm === 'other' ? 'recurring' : ownHarm;
  const dataLoss = losesData(worst.cause) ? undefined : worst.alsoSeen.find(losesData);
  const cause = dataLoss ?? recurrence?.cause ?? worst.cause;
  const own = recurrence
    ? withHeadline(recurrence.sentences)
    : withRepeats(briefStatements(worst, incidents.length === 1), worst, incidents);
  const texts = entryFields([
    ...(dataLoss ? afterDataLoss(dataLoss, own) : own),
    ...asStatements('remark', aggravationText(incidents)),
  ]);
  return {
    entry: { ...texts, cause, harm, incidents: [...indexes], ...(recurrence && { recurrence: index }) },
    rank: rankOf(harm, worst, incidents),
    weights: weightsOf(incidents, cause, recurrence !== undefined),
  };
}

/** Chooses what a summary says of a finding. Its context is left out if the entry stands for other occurrences too. */
const briefStatements = ({ statements }: ListedFinding, isOnlyOne: boolean): Statement[] =>
  statements
    // A loss of data has its own entry.
    .filter(({ role }) => role !== 'loss')
    .filter(({ role, isBrief, isContext }) => isBrief ?? (isContext && (isOnlyOne || role === 'impact')));

/** Makes lost data the headline, before the fault that it was seen with. */
const afterDataLoss = ({ servers, words }: IncidentCause, statements: readonly Statement[]): Statement[] => [
  ...withHeadline([t('{0}: {1}.', capitalised(formatServers(servers)), words.replace(/\.$/, ''))]),
  ...withRoleChanged(withRoleChanged(statements, 'headline', 'also'), 'state', 'impact').filter(
    ({ role }) => role !== 'before',
  ),
];

/** Computes the texts of an entry. The released ones do not have what only the verdict says. */
function entryFields(
  statements: readonly Statement[],
): Pick<SummaryEntry, 'statements' | 'words' | 'sentences'> {
  const released = statements.filter(
    ({ role, isContext }) => !isContext || (role !== 'state' && role !== 'before'),
  );
  return { ...sentenceFields(released.map(({ text }) => text)), statements: distinctStatements(statements) };
}

function weightsOf(incidents: readonly Incident[], cause: IncidentCause, recurs: boolean): number[] {
  const sum = (value: (incident: Incident) => number): number =>
    incidents.reduce((total, incident) => total + value(incident), 0);
  return [
    Number(!mostHarmful(incidents).planned),
    sum(writesAtRiskMs),
    // A known cause ranks above "stopped or crashed", which it may explain.
    isUnknownCause(cause) || isStopOrKill(cause) ? 0 : 1,
    recurs ? incidents.length : 1,
    1 + sum(({ sessionsExpired }) => sessionsExpired),
    sum(({ clientImpact = [] }) => clientImpact.length),
    sum(longestOutageMs),
    incidents.length,
  ];
}

/** Joins the causes of a series of dropouts. The most important one gives the rank and the next step. */
function seriesCandidate(
  indexes: number[],
  causes: readonly SummaryCandidate[],
  all: readonly Incident[],
): SummaryCandidate {
  const incidents = indexes.map((index) => all[index] as Incident);
  const main = causes.toSorted(byHarm)[0] as SummaryCandidate;
  if (causes.length === 1) return main;
  const { entry, rank } = main;
  const known = causes.toSorted(byHarm).find((other) => !isUnknownCause(other.entry.cause));
  const sharedCause = commonServersOf(incidents).length === 0 && aggravationOf(incidents);
  const { sentences, ...title } = seriesTexts(incidents);
  // One unexplained dropout does not hide the advice for the others.
  const advised = isLasting(entry) || entry.incidents.length > 1 ? entry : (known?.entry ?? entry);
  // What is not over comes first. A recurrence would begin with a second total.
  const lasting =
    entry.harm === 'data'
      ? entry.statements
      : mostHarmful(incidents).statements.filter(({ isBrief }) => isBrief);
  return {
    entry: {
      ...advised,
      ...title,
      ...entryFields(
        isLasting(entry)
          ? [...lasting, ...asStatements('detail', ...sentences)]
          : [
              ...withHeadline([...sentences, longestOutageText(incidents)]),
              ...asBrief(impactStatements(incidents)),
            ],
      ),
      ...(sharedCause && !isLasting(entry) && { cause: sharedCause }),
      harm: entry.harm === 'other' ? 'recurring' : entry.harm,
      incidents: indexes,
    },
    causes: causes.toSorted(byHarm).map((cause) => cause.entry),
    rank: Math.min(rank, HARMS.indexOf('recurring')),
    weights: weightsOf(incidents, entry.cause, true),
  };
}

/** Adds the other incidents of a group to the sentences about the worst. */
function withRepeats(
  statements: readonly Statement[],
  worst: Incident,
  incidents: readonly Incident[],
): Statement[] {
  const name = capitalised(formatServers([worst.first]));
  const isTwice =
    incidents.length === 2 &&
    incidents.every(
      (incident) => incident.brief[0] === worst.brief[0] && lengthText(incident) === lengthText(worst),
    );
  if (!isTwice || isPlannedWork(worst))
    return [...statements, ...asStatements('detail', repeatsText(worst, incidents))];
  return worst.plainDropout
    ? [...withHeadline([t('{0} dropped out twice.', name)]), ...statements.slice(1)]
    : [...statements, ...asStatements('detail', t('This happened twice.'))];
}

/** Describes the other incidents of a group that is no recurrence. */
function repeatsText(worst: Incident, incidents: readonly Incident[]): string | undefined {
  if (incidents.length > 1 && isPlannedWork(worst))
    return t('The logs show {0} periods of maintenance.', incidents.length);
  if (incidents.length > 2)
    return paragraph([
      t('There were {0} similar incidents.', incidents.length - 1),
      longestOutageText(incidents, longestOutageMs(worst)),
    ]);
  const other = incidents.find((incident) => incident !== worst);
  if (!other) return undefined;
  const extent = other.kind === 'sessions-expired' ? other.title : lengthText(other);
  return extent === undefined
    ? t('There was one similar incident.')
    : t('There was one similar incident ({0}).', extent);
}

function problemCandidate(problem: Problem, index: number): SummaryCandidate {
  const { cause, clientImpact = [], count } = problem;
  const harm = harmOfProblem(problem);
  return {
    entry: {
      ...entryFields([...briefStatements(problem, count === 1), ...asStatements('impact', ...clientImpact)]),
      cause,
      harm,
      incidents: [],
      problem: index,
    },
    rank: HARMS.indexOf(harm) + rankWithinHarm(problem, harm),
    weights: [1, 0, Number(cause.certainty !== 'possible'), 1, clientImpact.length, count],
  };
}

/** A client's minor failure ranks below the servers' faults, and a client that merely ended below that. */
function rankWithinHarm(problem: Problem, harm: Harm): number {
  if (harm === 'other' && categoryOf(problem.cause) === 'client-ended') return 0.5;
  return problem.harm === 'other' ? 0.25 : 0;
}

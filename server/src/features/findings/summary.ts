import { t } from '@vscode/l10n';
import { categoryOf, explainsErrors, losesData, mayBePlanned } from '../../diagnosis/traits.ts';
import { capitalised, formatServerList } from '../../facts/names.ts';
import { listsBy } from '../../log/listsBy.ts';
import { isPlannedWork, isStopOrKill, isUnknownCause } from '../../protocol/causeTraits.ts';
import type {
  Harm,
  Incident,
  IncidentCause,
  IncidentsAnswer,
  Problem,
  Recurrence,
  SummaryEntry,
} from '../../protocol/incidents.ts';
import { droppedServersOf, findDropoutSeries, seriesSentences } from './dropoutSeries.ts';
import {
  harmOfIncident,
  harmOfProblem,
  HARMS,
  isLeftDown,
  isLongWriteStop,
  longestOutageMs,
  repeatKey,
  mostHarmful,
  writesAtRiskMs,
  writeStopMs,
} from './harm.ts';
import { aggravationOf, aggravationText, lengthText, longestOutageText } from './recurrenceTexts.ts';
import { firstSentence, paragraph, sentenceFields } from './sentences.ts';

const MAX_ENTRIES = 3;

interface SummaryCandidate {
  readonly entry: SummaryEntry;
  /** Lower ranks come first. */
  readonly rank: number;
  /** Tie-breakers for entries of the same rank, compared in order. The greater number comes first. */
  readonly weights: readonly number[];
}

/**
 * Chooses the most important incidents and problems, in the order of {@link HARMS}. Repeats of a cause are
 * one entry, and so are the dropouts of one server.
 */
export function summarise({
  incidents,
  problems,
  recurrences,
}: Pick<IncidentsAnswer, 'incidents' | 'problems' | 'recurrences'>): SummaryEntry[] {
  const byCause = (indexes: readonly number[]): SummaryCandidate[] =>
    [...listsBy(indexes, (index) => repeatKey(incidents[index] as Incident)).values()].map((same) =>
      incidentCandidate(same, incidents, recurrences),
    );
  const series = findDropoutSeries(incidents);
  const inSeries = new Set(series.flat());
  const candidates = [
    ...series.map((indexes) => seriesCandidate(indexes, byCause(indexes), incidents)),
    ...byCause([...incidents.keys()].filter((index) => !inSeries.has(index))),
    ...problems.map(problemCandidate),
  ];
  return candidates
    .sort(byHarm)
    .filter(isFirstOfItsText())
    .slice(0, MAX_ENTRIES)
    .map(({ entry }) => entry);
}

/** Creates a filter that drops repeated entries, as when each of several files reports the same. */
function isFirstOfItsText(): (candidate: SummaryCandidate) => boolean {
  const seen = new Set<string>();
  return ({ entry: { words, problem } }) => problem === undefined || seen.size < seen.add(words).size;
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
  const texts = sentenceFields([
    dataLoss &&
      t(
        '{0}: {1}.',
        capitalised(formatServerList(dataLoss.servers.map(({ node, myid }) => ({ node, myid })))),
        dataLoss.words.replace(/\.$/, ''),
      ),
    ...(recurrence
      ? (recurrence.sentences ?? [recurrence.words])
      : withRepeats([...(worst.brief ?? [worst.words]), ...(worst.clientImpact ?? [])], worst, incidents)),
    aggravationText(incidents),
  ]);
  return {
    entry: { ...texts, cause, harm, incidents: [...indexes], ...(recurrence && { recurrence: index }) },
    rank: rankOf(harm, worst, incidents),
    weights: weightsOf(incidents, cause, recurrence !== undefined),
  };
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
  const { entry, rank } = causes.toSorted(byHarm)[0] as SummaryCandidate;
  const isLasting = entry.harm === 'data' || entry.harm === 'down';
  const sharedCause = !isLasting && droppedServersOf(incidents).length > 1 && aggravationOf(incidents);
  const [total, ...details] = seriesSentences(incidents);
  // What is not over comes first. A recurrence would begin with a second total.
  const lasting = entry.harm === 'data' ? entry.sentences : mostHarmful(incidents).brief;
  return {
    entry: {
      ...entry,
      ...sentenceFields(
        isLasting ? [...(lasting ?? []), total, ...details.slice(0, 2)] : [total, ...details],
      ),
      ...(sharedCause && { cause: sharedCause }),
      harm: entry.harm === 'other' ? 'recurring' : entry.harm,
      incidents: indexes,
    },
    rank: Math.min(rank, HARMS.indexOf('recurring')),
    weights: weightsOf(incidents, entry.cause, true),
  };
}

/** Adds the other incidents of a group to the sentences about the worst. */
function withRepeats(
  sentences: readonly string[],
  worst: Incident,
  incidents: readonly Incident[],
): string[] {
  const repeats = repeatsText(worst, incidents);
  const name = capitalised(formatServerList([{ node: worst.first.node, myid: worst.first.myid }]));
  return repeats === t('This happened twice.') && sentences[0] === t('{0} dropped out.', name)
    ? [t('{0} dropped out twice.', name), ...sentences.slice(1)]
    : [...sentences, repeats ?? ''];
}

/** Describes the other incidents of a group that is no recurrence. */
function repeatsText(worst: Incident, incidents: readonly Incident[]): string | undefined {
  if (incidents.length > 1 && isPlannedWork(worst))
    return t('The logs show {0} periods of maintenance.', incidents.length);
  if (incidents.length > 2)
    return paragraph([
      t('This happened {0} times.', incidents.length),
      longestOutageText(incidents, longestOutageMs(worst)),
    ]);
  const other = incidents.find((incident) => incident !== worst);
  if (!other) return undefined;
  const extent = other.kind === 'sessions-expired' ? other.title : lengthText(other);
  return extent === undefined || extent === lengthText(worst)
    ? t('This happened twice.')
    : t('It also happened another time ({0}).', extent);
}

function problemCandidate(problem: Problem, index: number): SummaryCandidate {
  const { words, cause, clientImpact = [], count } = problem;
  const headline = firstSentence(words);
  const harm = harmOfProblem(problem);
  return {
    entry: {
      ...sentenceFields([
        ...new Set([headline, firstSentence(words.slice(headline.length).trim()), ...clientImpact]),
      ]),
      cause,
      harm,
      incidents: [],
      problem: index,
    },
    // A client's minor failure ranks below the servers' faults, and a client that merely ended below that.
    rank:
      HARMS.indexOf(harm) +
      (harm === 'other' && categoryOf(cause) === 'client-ended' ? 0.5 : problem.harm === 'other' ? 0.25 : 0),
    weights: [1, 0, Number(cause.certainty !== 'possible'), 1, clientImpact.length, count],
  };
}

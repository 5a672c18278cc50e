import { mayBePlanned } from '../../diagnosis/traits.ts';
import { burstsAcross } from '../../facts/routine/acrossLogs.ts';
import { isHarmlessWork } from '../../findings/harm.ts';
import { unusualInExcerpts } from '../../findings/list/unusualInExcerpts.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import type { Span } from '../../log/instant.ts';
import { INCIDENT_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { Finding, IncidentsAnswer, LineLocation } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import type { Unusual, UnusualRow } from '../../protocol/unusual.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { originOf } from '../../workspace/origin.ts';
import { incompleteFileNotes } from '../../workspace/partlyRead.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { countLogs, countLogsBefore, type Scope } from './countLogs.ts';
import { findEvents, type UnusualEvent } from './events.ts';
import { ordinaryStartTest } from './firstStart.ts';
import { missingClientNotes, withFloods } from './floods.ts';
import { Focus, type FocusMoment, troublesOf, type TroubleTime } from './focus.ts';
import { type LocatedObservation, observe } from './observations.ts';
import { belongsToOtherFinding, onsetOf } from './otherFindings.ts';
import { relatednessTo, relatedPartFor } from './relatedness.ts';
import { rowOf, rowOfQuote } from './rows.ts';
import { addsToFindings } from './serverMessages.ts';
import { fitsStory, isShownBy, nearMoment, nearTrouble } from './worthListing.ts';

export const MAX_ROWS = 30;

export interface UnusualQuestion extends Partial<Span> {
  /** What the rows lead up to. Without any, all time counts alike. */
  readonly findings: readonly Finding[];
  /** True if the user chose these findings. Otherwise, planned work among them is left out. */
  readonly isChosen?: boolean;
  /** The line or time that the user asks about. The rows lead up to it. */
  readonly at?: FocusMoment;
  /** The finding whose story the rows are for. What belongs to other findings is left out. */
  readonly storyOf?: Span;
  /** Lines that the answer shows elsewhere. */
  readonly except?: readonly LineLocation[];
  /** Above {@link MAX_ROWS}, rows far from the trouble are listed too. */
  readonly maxRows?: number;
  /** Chooses the rows itself, best first. Each row then has its `rank`. */
  readonly choose?: (bestFirst: readonly UnusualEvent[], focus: Focus) => UnusualEvent[];
  /** `near` reads large logs only just before `at`, or up to the first minutes of `storyOf`. */
  readonly scope?: Scope | 'near';
}

/** Asks about all findings, or about the one with a number. Undefined if there is no such number. */
export function findingsToAskAbout(
  { incidents, problems }: Pick<IncidentsAnswer, 'incidents' | 'problems'>,
  number?: number,
): UnusualQuestion | undefined {
  const findings = [...incidents, ...problems];
  if (number === undefined) return { findings };
  const finding = findings[number - 1];
  return finding && { findings: [finding], isChosen: true };
}

/**
 * Lists what is new, rare or out of its range in all logs. It reads each of them once, and reports its progress from
 * 0 to 1. Rejects with the signal's reason.
 */
export async function findUnusual(
  snapshot: Snapshot,
  question: UnusualQuestion,
  control: TaskControl = {},
): Promise<Unusual> {
  const {
    findings,
    isChosen = false,
    at,
    storyOf,
    except = [],
    choose,
    scope = 'all',
    maxRows = MAX_ROWS,
    ...span
  } = question;
  const { logs, partial, notes } = await (scope === 'near'
    ? countLogsBefore(
        storyOf ? onsetOf(storyOf).to + INCIDENT_TOLERANCE_MS : (at?.to ?? Infinity),
        snapshot,
        control,
      )
    : countLogs(snapshot, scope, control));
  const faults = findings.filter((finding) => isChosen || isAskedAbout(finding, at));
  const troubles = troublesOf(faults);
  // If servers were only restarted, the user may be after something later.
  const hasFault = isChosen || at !== undefined || findings.some(({ cause }) => !mayBePlanned(cause));
  const focus = new Focus(troubles, hasFault ? span : { to: Infinity, ...span }, at);
  const outages = await outageSpansIn(snapshot, control);
  const outageTimes = new Focus(outages);
  const burstsOf = burstsAcross(logs);
  const relatednessOf = relatednessTo(faults, at, snapshot);
  const observations = await mapConcurrently(logs, 1, (log): LocatedObservation[] => {
    control.signal?.throwIfAborted();
    const uri = log.files[0]?.dated.log.uri ?? '';
    const addresses = snapshot.forLog(uri).ensembleIfBuilt?.addresses;
    const clientOf = (session: string): string | undefined => addresses?.clientOf(session);
    const surroundings = { log, origin: originOf(uri, snapshot), focus, relatednessOf, burstsOf, clientOf };
    const found = log.messages
      .flatMap((message) => observe(message, surroundings))
      .filter(addsToFindings(log, outageTimes))
      .filter(
        ({ kind, citations: [{ dated, line }] }) =>
          kind === 'rate' || dated.log.uri !== at?.uri || at.line === undefined || line < at.line,
      );
    return partial?.has(log) ? found.flatMap(asSeenInPart) : found;
  });
  const events = findEvents(observations.flat(), focus).filter((event) => !isShownBy(except, event));
  const listsAll = maxRows > MAX_ROWS || (!at && (!hasFault || span.from !== undefined));
  const isOfOther = storyOf && (await belongsToOtherFinding(storyOf, outages, snapshot, control));
  const own = isOfOther ? events.filter((event) => fitsStory(event, focus) && !isOfOther(event)) : events;
  const isOrdinaryStart = ordinaryStartTest(logs, focus);
  const notable = maxRows > MAX_ROWS || at || choose ? own : own.filter((event) => !isOrdinaryStart(event));
  const listed = listsAll ? notable : (choose ?? (at ? nearMoment : nearTrouble))(notable, focus);
  const relatedPart = relatedPartFor(faults, snapshot);
  const measured = await withFloods(listed.slice(0, maxRows), logs, snapshot, control);
  const rows = await mapConcurrently(measured, 1, async ({ event, flood }): Promise<UnusualRow> => {
    control.signal?.throwIfAborted();
    return {
      ...(await rowOf(event, flood, snapshot)),
      ...(at && choose && { rank: listed.indexOf(event) }),
      ...(faults.length > 0 && !relatedPart(event) && { elsewhere: true }),
    };
  });
  const cited = [...except, ...rows.flatMap(({ lines }) => lines)];
  const quoted = (isChosen || at ? [] : await quotedRows(snapshot, question, control)).filter(
    ({ lines: [line] }) => !cited.some((other) => isSameLine(other, line)),
  );
  const shown = [...rows, ...quoted].slice(0, maxRows);
  const repeats = Math.min(listed.length, maxRows) - measured.length;
  // Any other scope is part of an answer that names them itself.
  const omissions = scope === 'all' ? incompleteFileNotes(snapshot) : [];
  return {
    rows: shown.sort((a, b) => a.instant - b.instant),
    omitted: events.length - repeats + quoted.length - shown.length,
    records: logs.flatMap(({ messages }) => messages).reduce((sum, { count }) => sum + count, 0),
    troubles,
    ...(at && { until: at.to }),
    ...(omissions.length > 0 && { omissions }),
    notes: [...notes, ...missingClientNotes(measured)],
  };
}

/** Lists the warnings in excerpts that the summary calls unusual. */
async function quotedRows(
  snapshot: Snapshot,
  { findings, from = -Infinity, to = Infinity }: UnusualQuestion,
  { signal }: TaskControl,
): Promise<UnusualRow[]> {
  const lines = await mapConcurrently(await snapshot.ensembles(signal), 1, async (part) =>
    unusualInExcerpts((await findIncidents(part, { signal })).cluster, findings, { from, to }),
  );
  return lines.flat().map((line) => rowOfQuote(line, snapshot));
}

/** A question about a moment is about the findings of that time. Any other is about all but harmless work. */
const isAskedAbout = (finding: Finding, at: Span | undefined): boolean =>
  at
    ? finding.from <= at.to && at.from <= finding.to + INCIDENT_TOLERANCE_MS
    : !(finding.findingType === 'incident' && isHarmlessWork(finding));

/** A part of a log shows neither the first time of a message nor its last. */
const asSeenInPart = (found: LocatedObservation): LocatedObservation | [] =>
  found.kind === 'stopped' ? [] : { ...found, kind: found.kind === 'new' ? 'rare' : found.kind };

/** Returns the times of all incidents, in order. */
export async function outageSpansIn(snapshot: Snapshot, { signal }: TaskControl): Promise<TroubleTime[]> {
  const all = await mapConcurrently(await snapshot.ensembles(signal), 1, (part) =>
    findIncidents(part, { signal }),
  );
  return all
    .flatMap(({ serverIncidents, expiryIncidents }) => [...serverIncidents, ...expiryIncidents])
    .sort((a, b) => a.from - b.from);
}

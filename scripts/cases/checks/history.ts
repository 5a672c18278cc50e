import type { Incident, Outage, Problem } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';
import { categoryOf } from './causes.ts';
import { type Failure, type Failures, incomplete, wrong } from './failure.ts';
import {
  causesOf,
  coveredMs,
  type Fault,
  isTrueOf,
  namesServerOf,
  overlaps,
  type RecordedFaults,
  SLACK_MS,
  type Span,
  widen,
} from './faults.ts';
import { findingsOf } from './wording.ts';

export interface HistoryCheck extends RecordedFaults {
  /** tickTime × syncLimit. */
  readonly timeoutMs: number;
  readonly collected: number;
  /** When no client could write. */
  readonly noWrites: readonly Span[];
  /** By myid: what `srvr` answered, and when a client of that server could not write. */
  readonly servers: Partial<
    Record<
      number,
      { readonly states: readonly (Span & { readonly state: string })[]; readonly noWrites: readonly Span[] }
    >
  >;
}

/** Checks who was out, for how long and why, against what was measured during the recording. */
export async function* checkHistory(truth: HistoryCheck, product: Product): Failures {
  const answer = await product.incidents();
  const { incidents = [], span } = answer;
  if (!span) throw new Error('There is no answer');
  // A quiet log ends with the rejoin itself, which srvr shows a moment later.
  const end = Math.min(span.to + SLACK_MS / 2, truth.collected);
  for (const incident of incidents) {
    for (const outage of incident.outages) {
      const error = findOutageError(truth, outage, incident, incidents);
      if (error) yield wrong(`the outage of server ${outage.myid} ${error}`);
    }
    yield* judgeRoles(truth, incident, end);
    if (
      incident.quorumUnknown ||
      incident.endUnknown ||
      incident.outages.some((part) => part.startUnknown || part.endUnknown)
    )
      yield incomplete('a time or the quorum is unknown, although the logs are complete');
  }
  yield* judgeWrites(truth, incidents);
  yield* judgeCauses(truth, findingsOf(answer));
}

const spansOut = ({ servers }: HistoryCheck, myid: number): Span[] =>
  servers[myid]?.states.filter(({ state }) => !['leader', 'follower', 'observer'].includes(state)) ?? [];

function findOutageError(
  truth: HistoryCheck,
  outage: Outage,
  { open, kind }: Incident,
  all: readonly Incident[],
): string | undefined {
  const { myid, from, to } = outage;
  if (myid === undefined) return undefined;
  const provoked = (...actions: string[]): Span[] =>
    truth.faults
      .filter(({ did = '', servers }) => actions.includes(did) && servers.includes(myid))
      .map((fault) => widen(fault));
  const out = spansOut(truth, myid);
  // A follower with a stalled disk still answers clients, but is of no use to the quorum.
  const unusable = [...out, ...(truth.servers[myid]?.noWrites ?? []), ...provoked('disk')];
  if (!unusable.some((span) => overlaps(span, widen(outage, SLACK_MS)))) return 'did not happen';
  if (outage.startUnknown || outage.endUnknown) return undefined;

  // A process does not log its end, so its outage may be counted from its last record.
  const exit = provoked('kill', 'power', 'restart', 'config').find((span) => overlaps(span, outage));
  const start = Math.max(from, exit?.from ?? from);
  const servedMs = to - start - coveredMs({ from: start, to }, unusable);
  if (servedMs > SLACK_MS + 0.2 * (to - start)) return `is ${servedMs} ms too long`;

  const listed = all.flatMap(({ outages }) => outages).filter((other) => other.myid === myid);
  const isOmitted = (span: Span): boolean =>
    coveredMs(span, out) > SLACK_MS - 1 && coveredMs(span, listed) < 1;
  if (!open && to > from && isOmitted({ from: to, to: to + SLACK_MS })) return 'ends too early';
  return kind !== 'not-joined' && isOmitted({ from: from - SLACK_MS, to: from })
    ? 'starts too late'
    : undefined;
}

function* judgeRoles(truth: HistoryCheck, incident: Incident, end: number): Generator<Failure> {
  const { open, endUnknown, kind, first, outages } = incident;
  const myids = outages.flatMap(({ myid }) => myid ?? []);
  const isAnyOut = myids.some((myid) =>
    spansOut(truth, myid).some(({ from, to }) => from <= end && end <= to),
  );
  if (open && !endUnknown && myids.length > 0 && !isAnyOut)
    yield wrong(`server ${myids.join(', ')} had rejoined when the logs end`);
  const hadLed = truth.servers[first.myid ?? NaN]?.states.some(
    (span) => span.state === 'leader' && overlaps(widen(span, 0, 60_000), widen(incident, SLACK_MS)),
  );
  if (kind === 'leader-lost' && hadLed === false) yield wrong(`server ${first.myid} was not the leader`);
}

function* judgeWrites(
  { noWrites, timeoutMs }: HistoryCheck,
  incidents: readonly Incident[],
): Generator<Failure> {
  for (const incident of incidents) {
    const measured = coveredMs(widen(incident, SLACK_MS), noWrites);
    if (incident.noWritesMs > 1.2 * measured + SLACK_MS)
      yield wrong(`no writes for ${incident.noWritesMs} ms instead of ${measured} ms`);
  }
  for (const gap of noWrites.filter(({ from, to }) => to - from > timeoutMs)) {
    const during = incidents.filter((incident) => overlaps(incident, gap));
    const said = during.reduce((sum, { noWritesMs }) => sum + noWritesMs, 0);
    const measured = coveredMs(gap, during);
    if (said < 0.8 * measured - SLACK_MS && !during.some(({ quorumUnknown }) => quorumUnknown))
      yield wrong(`no writes for ${said} ms instead of ${measured} ms`);
  }
}

function* judgeCauses(
  { faults, sideEffects, timeoutMs }: HistoryCheck,
  findings: readonly (Incident | Problem)[],
): Generator<Failure> {
  // A fault can be noticed one timeout after its repair.
  const isDuring = (fault: Fault, finding: Span): boolean =>
    overlaps(finding, widen(fault, SLACK_MS, timeoutMs + SLACK_MS));
  for (const finding of findings) {
    const happened = [...faults, ...sideEffects].filter((fault) => isDuring(fault, finding));
    for (const cause of causesOf(finding)) {
      if (cause.certainty === 'possible' || categoryOf(cause) === 'unknown') continue;
      const namesNobody = cause.servers.every(({ myid }) => myid === undefined);
      if (!happened.some((fault) => isTrueOf(fault, cause) && (namesNobody || namesServerOf(fault, cause))))
        yield wrong(`names ${cause.id}: ${cause.words}`);
    }
  }
  for (const fault of faults.filter(({ required }) => required)) {
    const causes = findings.filter((finding) => isDuring(fault, finding)).flatMap(causesOf);
    if (!causes.some((cause) => fault.categories.includes(categoryOf(cause)) && namesServerOf(fault, cause)))
      yield incomplete(`does not name "${fault.did}" on server ${fault.servers.join(', ')}`);
  }
}

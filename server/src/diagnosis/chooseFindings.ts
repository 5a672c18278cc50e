// Each rule reads the lines of a short excerpt by itself. This file decides which of their findings are reported.
import type { Span } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { CauseCategory, IncidentCause, LineLocation } from '../protocol/incidents.ts';
import { isSameLine } from '../protocol/lineLocation.ts';
import { clientHandshake } from './rules/clientLog/handshake.ts';
import { clientLogRules } from './rules/clientLog/index.ts';
import { clientRefused } from './rules/clientLog/refused.ts';
import { clientUnreachable } from './rules/clientLog/unreachable.ts';
import { sessionRules } from './rules/sessions/index.ts';
import { unknownDisruption } from './rules/unknown/session.ts';
import {
  categoryOf,
  faultKey,
  isOfClients,
  isOnlyProcessEnd,
  isSlowFsync,
  lacksRootCause,
  traitsOf,
} from './traits.ts';

/** What the choice needs to know of a finding. */
export interface Claim extends Pick<IncidentCause, 'id' | 'kind' | 'certainty'> {
  readonly isIncident: boolean;
  readonly span: Span;
  /** The servers that it is about. Empty if the lines do not say. */
  readonly servers: readonly (number | string | undefined)[];
  /** The client whose own log shows it, if several programs have logs. */
  readonly client?: string | undefined;
  /** Its evidence, the deciding line first. */
  readonly lines: readonly LineLocation[];
}

/**
 * Chooses what the excerpt rules add to the `reported` findings. Each of the `readings` has the findings of one rule,
 * the best informed first. Findings that are more than `reachMs` apart are about different events.
 *
 * 1. A finding is dropped if an earlier rule has it already.
 * 2. One that may be a mere effect is dropped if another rule has a graver one.
 */
export function chooseFindings<Finding>(
  reported: readonly Finding[],
  readings: readonly (readonly Finding[])[],
  claimOf: (finding: Finding) => Claim,
  reachMs: number,
): Finding[] {
  const distinct = reported.map((finding) => ({ finding, claim: claimOf(finding), reading: reported }));
  for (const reading of readings) {
    const offers = reading.map((finding) => ({ finding, claim: claimOf(finding), reading }));
    const isRepeat = (claim: Claim): boolean =>
      distinct.some(
        ({ claim: earlier }) =>
          accountsForLine(earlier, claim) || (isNear(earlier, claim, reachMs) && isSameFault(earlier, claim)),
      );
    distinct.push(...offers.filter(({ claim }) => !isRepeat(claim)));
  }
  const isEffect = ({ claim, reading }: (typeof distinct)[number]): boolean =>
    distinct.some(
      (other) =>
        other.reading !== reading && isNear(other.claim, claim, reachMs) && explains(other.claim, claim),
    );
  return distinct
    .filter((offer) => offer.reading !== reported && !isEffect(offer))
    .map(({ finding }) => finding);
}

const isNear = ({ span: a }: Claim, { span: b }: Claim, reachMs: number): boolean =>
  a.from - reachMs <= b.to && b.from - reachMs <= a.to;

const mayShareServer = ({ servers: a }: Claim, { servers: b }: Claim): boolean =>
  a.length === 0 || b.length === 0 || a.some((server) => b.includes(server));

/** Whether a finding has read the deciding line of a claim, and makes no less of it. */
function accountsForLine(finding: Claim, claim: Claim): boolean {
  const isDeciding = (line: LineLocation): boolean => isSameLine(line, claim.lines[0]);
  if (!isUnknownCause(finding)) return finding.lines.some(isDeciding);
  return (
    isUnknownCause(claim) &&
    gravityOf(finding) >= gravityOf(claim) &&
    finding.lines.slice(0, 1).some(isDeciding)
  );
}

/** The ways in which an attempt to connect fails. Each server of a connect string may fail in its own. */
const FAILED_ATTEMPTS: ReadonlySet<string> = new Set([
  clientHandshake.id,
  clientRefused.id,
  clientUnreachable.id,
]);

function isSameFault(finding: Claim, claim: Claim): boolean {
  if (FAILED_ATTEMPTS.has(finding.id) && FAILED_ATTEMPTS.has(claim.id)) return finding.id === claim.id;
  if (isUnknownCause(claim) && isAboutClient(claim)) return gravityOf(finding) >= gravityOf(claim);
  const isAlike = isUnknownCause(claim) ? finding.id === claim.id : faultKey(finding) === faultKey(claim);
  return isAlike && finding.client === claim.client && mayShareServer(finding, claim);
}

/** Failures to connect or listen, which follow from many faults: a second server with the same myid cannot bind. */
const CONNECTION_FAILURES: ReadonlySet<CauseCategory> = new Set(['unreachable-port', 'bind-address', 'dns']);

/** Whether a claim is the likely effect of a graver finding. A cause such as `CRC check failed` never is. */
function explains(finding: Claim, claim: Claim): boolean {
  if (gravityOf(finding) <= gravityOf(claim)) return false;
  // A fault or a lost connection explains the errors of peers. Any other outage explains only what it cites.
  if (isUnknownCause(claim))
    return (
      isAboutClient(claim) ||
      mayShareServer(finding, claim) ||
      finding.lines.some((line) => isSameLine(line, claim.lines[0])) ||
      ((!isUnknownCause(finding) || finding.id === 'unknown/lost-connection') &&
        claim.id !== 'unknown/not-joined')
    );
  if (isUnknownCause(finding) || (isStall(finding) && claim.certainty === 'proven')) return false;
  return mayBeEffect(claim) && !isAboutClient(claim) && mayShareServer(finding, claim);
}

const mayBeEffect = (claim: Claim): boolean =>
  lacksRootCause(claim) || CONNECTION_FAILURES.has(categoryOf(claim));

const isStall = (claim: Claim): boolean => isSlowFsync(claim) || traitsOf(claim).stall !== undefined;

const CLIENT_IDS: ReadonlySet<string> = new Set(
  [...clientLogRules, ...sessionRules, unknownDisruption].map(({ id }) => id),
);

const isAboutClient = (claim: Claim): boolean =>
  claim.client !== undefined ||
  CLIENT_IDS.has(claim.id) ||
  (claim.id === 'unknown/exception' && claim.servers.length === 0);

/** What a server may log without having lost its role. */
const SYMPTOM_IDS: ReadonlySet<string> = new Set([
  'unknown/exception',
  'unknown/not-joined',
  'unknown/script-report',
]);

const GRAVITY = {
  clientSymptom: 0,
  /** `Too many connections`: it explains a client's trouble, but nothing that happened to a server. */
  clientFault: 1,
  /** `ZooKeeperServer not running`, or a slow fsync that cost no role. */
  symptom: 2,
  /** `Cannot open channel`, which may be why a server does not serve. */
  suspicion: 3,
  /** A server lost its role, ended or could not listen, and another line may say why. */
  failure: 4,
  fault: 5,
} as const;

function gravityOf(claim: Claim): number {
  const isUnknown = isUnknownCause(claim);
  if (claim.isIncident) return isUnknown || isOnlyProcessEnd(claim) ? GRAVITY.failure : GRAVITY.fault;
  if (isAboutClient(claim) && isUnknown) return GRAVITY.clientSymptom;
  if (isAboutClient(claim) || isOfClients(claim)) return GRAVITY.clientFault;
  if (SYMPTOM_IDS.has(claim.id) || isStall(claim)) return GRAVITY.symptom;
  if (!isUnknown && claim.certainty !== 'proven') return GRAVITY.suspicion;
  return mayBeEffect(claim) || isOnlyProcessEnd(claim) ? GRAVITY.failure : GRAVITY.fault;
}

import { t } from '#translate';
import { categoryOf, isOfClients } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { readEvidence } from '../../facts/evidence.ts';
import { type Disruption, expiryOf, lossEvidence } from '../../facts/sessions/disruption.ts';
import { FAILURES } from '../../facts/sessions/episodes.ts';
import { areTogether, canWitness, type Loss, lossOf } from '../../facts/sessions/witnesses.ts';
import type { DiagnosedDisruption } from '../../incidents/disruptions.ts';
import { asRedundant, asStatements, describedBy } from '../../incidents/statements.ts';
import { formatClientList } from '../../incidents/witnessTexts.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { SessionDisruption } from '../../protocol/session.ts';
import { titleFrom } from '../../protocol/title.ts';
import { clientsOfLosses } from './clientFailures.ts';

/** The disruptions of one fault. The first one says most about it. */
export type Occasion = readonly [DiagnosedDisruption, ...DiagnosedDisruption[]];

/** How many other clients' lines a finding quotes. */
const MAX_QUOTED = 3;
/** An application sends a failed request again within this time. */
const RETRY_MS = 15_000;

/**
 * Joins the disruptions of one fault: the failed attempts that follow a lost connection, and the losses that
 * several clients had together without a reason of their own. Keeps their time order.
 */
export function findOccasions(disruptions: readonly DiagnosedDisruption[]): Occasion[] {
  const byLoss = Map.groupBy(disruptions, (disruption) => {
    const { cause } = disruption;
    return ((cause.isSymptom || !isOfClients(cause)) && lossOf(disruption)) || disruption;
  });
  const occasions: DiagnosedDisruption[][] = [];
  let open: { earliest: Loss; losses: Loss[]; members: DiagnosedDisruption[] } | undefined;
  for (const [loss, members] of byLoss) {
    const mayBeShared = 'event' in loss && canWitness(loss.client) && areTogether([loss]);
    if (mayBeShared && open && (beganTogether(open.earliest, loss) || isStillFailing(open.losses, loss))) {
      open.losses.push(loss);
      open.members.push(...members);
      if (loss.event.at < open.earliest.event.at) open.earliest = loss;
      continue;
    }
    occasions.push(members);
    if (mayBeShared) open = { earliest: loss, losses: [loss], members };
  }
  const weightOf = ({ outcome, cause }: DiagnosedDisruption): number =>
    2 * Number(outcome === 'expired') + Number(!cause.isSymptom);
  const joined = occasions.flatMap((members): Occasion[] => {
    const [main, ...others] = members.toSorted((a, b) => weightOf(b) - weightOf(a)) as [...Occasion];
    // The sessions of one client are counted one by one, and a second cause is not hidden.
    const isFollowUp = ({ cause, events }: DiagnosedDisruption): boolean =>
      cause.isSymptom === true && !events[0]?.wasConnected;
    return isShared([main, ...others]) || others.every(isFollowUp)
      ? [[main, ...others]]
      : members.map((member) => [member]);
  });
  return withRetries(withExpiriesOfOneTick(joined));
}

const beganTogether = (earliest: Loss, loss: Loss): boolean =>
  earliest.client !== loss.client && areTogether([earliest, loss]);

/** Whether a loss came while a client of a recent shared loss still failed at other servers. That fault then went on. */
function isStillFailing(shared: readonly Loss[], { client, event: { at } }: Loss): boolean {
  const isFailing = (other: Loss): boolean =>
    other.client !== client && other.isBeyondServer && at <= other.to && at - other.event.at <= RETRY_MS;
  return shared.length > 1 && shared.some(isFailing);
}

/** Joins the sessions without a client's log that expired together and alike. The best explained one comes first. */
function withExpiriesOfOneTick(occasions: readonly Occasion[]): Occasion[] {
  const byTick = Map.groupBy(occasions, (occasion) => {
    const [main] = occasion;
    const expiry = main.client ? undefined : expiryOf(main);
    return expiry ? `${main.cause.id} ${Math.round(expiry.at / SAME_EVENT_MS)}` : occasion;
  });
  const countLines = ({ cause }: DiagnosedDisruption): number => cause.evidence.filter(Boolean).length;
  return [...byTick.values()].map((alike) =>
    alike.length > 1
      ? (alike.flat().sort((a, b) => countLines(b) - countLines(a)) as [...Occasion])
      : (alike[0] as Occasion),
  );
}

/** Adds to a request that was too large the unexplained losses of its session that follow closely. */
function withRetries(occasions: readonly Occasion[]): Occasion[] {
  const open = new Map<bigint | undefined, [...Occasion]>();
  return occasions.flatMap((occasion) => {
    const [main] = occasion;
    const previous = open.get(main.id);
    const last = previous?.at(-1);
    const isRetry =
      last &&
      occasion.length === 1 &&
      main.cause.isSymptom &&
      main.outcome === last.outcome &&
      main.events[0]?.kind === last.events[0]?.kind &&
      main.from - last.to <= RETRY_MS;
    if (isRetry) {
      previous?.push(main);
      return [];
    }
    const members: [...Occasion] = [...occasion];
    if (main.id && categoryOf(main.cause) === 'packet-too-large') open.set(main.id, members);
    return [members];
  });
}

/** Groups occasions by what their descriptions say, the largest group first. */
export const alikeOccasions = (occasions: readonly Occasion[]): Occasion[][] =>
  [...Map.groupBy(occasions, ([{ outcome, cause }]) => `${outcome} ${cause.text}`).values()].sort(
    (a, b) => b.length - a.length,
  );

/** Splits off the failures at other addresses, if most failed connections are alike. */
export function splitByAddress(occasions: Occasion[]): Occasion[][] {
  const [usual = []] = alikeOccasions(occasions);
  if (usual.length <= occasions.length / 2 || usual[0]?.[0].outcome === 'expired') return [occasions];
  const addressesOf = ([{ events }]: Occasion): string[] =>
    events.flatMap(({ kind, server, wasConnected }) => (FAILURES.has(kind) && !wasConnected && server) || []);
  const known = new Set(usual.flatMap(addressesOf));
  return [
    ...Map.groupBy(occasions, (occasion) =>
      addressesOf(occasion).every((address) => known.has(address)),
    ).values(),
  ];
}

export const isShared = ([main, ...others]: Occasion): boolean =>
  others.some(({ client }) => client !== main.client);

/** Adds to the description of one client's disruption the other clients that had it too. `namesAll` if its headline will. */
export async function withOtherClients<
  Described extends Pick<SessionDisruption, 'title' | 'statements' | 'lines'>,
>(
  described: Described,
  { client, cause }: DiagnosedDisruption,
  occasion: readonly DiagnosedDisruption[],
  cluster: Cluster,
  namesAll = false,
): Promise<Described> {
  const others = [...Map.groupBy(occasion, (member) => member.client)].flatMap(([other, members]) =>
    other === client ? [] : members.slice(0, 1),
  );
  if (others.length === 0) return described;
  const namesOf = (all: readonly Disruption[]): string =>
    formatClientList(all.flatMap((member) => member.client ?? []));
  const isSame = !cause.isSymptom && others.every((other) => other.cause.label === cause.label);
  const expired = others.filter(({ outcome }) => outcome === 'expired');
  const disconnected = others.filter(({ outcome }) => outcome !== 'expired');
  const lines = await readEvidence(others.slice(0, MAX_QUOTED).map(lossEvidence), cluster, {});
  const sessions = asStatements(
    'impact',
    expired.length > 0 && t('{0} also lost a session.', namesOf(expired)),
  );
  const connections = asStatements(
    'impact',
    disconnected.length > 0 && t('{0} also lost a connection.', namesOf(disconnected)),
  );
  const isAlike = new Set(occasion.map(({ outcome }) => outcome === 'expired')).size === 1;
  return {
    ...described,
    ...titleFrom(cause.plainLabel ?? cause.label, namesOf(occasion), cause.label),
    ...describedBy([
      ...described.statements,
      ...(namesAll && isAlike ? asRedundant(sessions) : sessions),
      ...(namesAll ? asRedundant(connections) : connections),
      ...asStatements('detail', isSame && t('The other clients had the same cause.')),
    ]),
    clients: clientsOfLosses(occasion),
    lines: [...described.lines, ...lines],
  };
}

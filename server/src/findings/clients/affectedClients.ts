import { t } from '#translate';
import { mayBeNetworkFault } from '../../diagnosis/traits.ts';
import { capitalised, formatNameList } from '../../facts/names.ts';
import { compareNames } from '../../facts/pauses/gcNodes.ts';
import { type ClientLog, clientsOf, isUnnamedClient } from '../../facts/sessions/clientLogs.ts';
import { complaintsOutsideEpisodes } from '../../facts/sessions/complaints.ts';
import { type Disruption, expiryOf } from '../../facts/sessions/disruption.ts';
import { findPodEnds, findRolloutBehind } from '../../facts/sessions/podEnds.ts';
import { type LoggedReaction, reactionsIn, reactionsTo } from '../../facts/sessions/reactions.ts';
import { findCausingOutages } from '../../facts/sessions/serverTrouble.ts';
import { withCauses } from '../../incidents/disruptions.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { only } from '../../log/lists.ts';
import { CLIENT_LEAD_MS } from '../../log/tolerances.ts';
import { isPlannedWork } from '../../protocol/causeTraits.ts';
import type { AffectedClient, Incident } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { wereClientsDisturbed } from './clientFailures.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { disruptionsOfClients, isDuringOutage, isInconclusive } from './expiredSessions.ts';

const MAX_NAMES = 4;

/** Adds to each incident the applications whose connection or session it ended, and what they did. */
export async function withAffectedClients(
  incidents: readonly Incident[],
  snapshot: Snapshot,
  clusterIncidents: ClusterIncidents,
  control: TaskControl,
): Promise<Incident[]> {
  if (incidents.length === 0) return [];
  const { cluster } = clusterIncidents;
  const byOutage = new Map(
    incidents.flatMap((incident) => incident.outages.map(({ node, from }) => [`${node} ${from}`, incident])),
  );
  const bursts = incidents.filter(({ kind }) => kind === 'sessions-expired');
  const incidentsOf = (disruption: Disruption, isHit = disruption.events[0]?.wasConnected): Incident[] => {
    const expiredAt = expiryOf(disruption)?.at;
    const outages = isHit ? findCausingOutages(disruption, cluster) : [];
    const ends = (isHit && findPodEnds(disruption, cluster)?.ends) || [];
    // The client lost a pod before the logs of that incident begin.
    const beginsWithEnd = (incident: Incident): boolean =>
      isDuring(disruption.from, incident) &&
      (isPlannedWork(incident)
        ? findRolloutBehind(disruption, cluster) !== undefined
        : ends.some(({ server }) => server.node === incident.first.node));
    const lostAt = disruption.events[0]?.at ?? disruption.from;
    // The incident of a server that stayed out begins only after the one in which it lost its clients.
    const orEarlier = (incident: Incident | undefined, outageFrom: number): Incident[] =>
      incident && outageFrom < incident.from && lostAt + CLOCK_TOLERANCE_MS < incident.from
        ? incidentAround(lostAt, incidents)
        : [incident ?? []].flat();
    const all = [
      ...(isHit ? incidents.filter((incident) => isOnCutOffHost(disruption, incident)) : []),
      ...(ends.length > 0 ? incidents.filter(beginsWithEnd) : []),
      ...outages.flatMap(({ server, from }) => orEarlier(byOutage.get(`${server.node} ${from}`), from)),
    ];
    // Of incidents that overlap, the last one that had begun cost the connection.
    // Clocks may differ, so a later one counts if there is no other.
    const begun = all.filter(({ from }) => from <= disruption.to);
    const candidates = begun.length > 0 ? begun : all;
    return [
      ...candidates.filter(({ from }) => !all.some((later) => from < later.from && later.from <= lostAt)),
      ...bursts.filter(({ from, to }) => expiredAt !== undefined && from <= expiredAt && expiredAt <= to),
    ];
  };
  const disruptions = await disruptionsOfClients(snapshot, clusterIncidents, control);
  const reactions = Map.groupBy(
    [
      ...disruptions.flatMap((disruption) =>
        reactionsTo(disruption).flatMap((reaction) =>
          incidentsOf(disruption, true)
            .filter((incident) => isDuring(reaction.at, incident))
            .map((incident) => ({ incident, reaction })),
        ),
      ),
      ...clientsOf(cluster).flatMap((client) =>
        reactionsWithoutDisruptions(client, incidents, clusterIncidents),
      ),
    ],
    ({ incident }) => incident,
  );
  const unlisted = await findUnlisted(
    disruptions.filter((disruption) => incidentsOf(disruption).length === 0),
    clusterIncidents,
  );
  const losses = disruptions.flatMap((disruption) => {
    const { client, outcome } = disruption;
    if (!client || (isUnnamedClient(client) && !client.log.quoted)) return [];
    const { name, programName } = client;
    const loss = { name, ...(programName && { programName }), lostSession: outcome === 'expired' };
    const lostAt = disruption.events[0]?.at ?? disruption.from;
    const behind = unlisted.has(disruption) ? incidentAround(lostAt, incidents) : incidentsOf(disruption);
    return behind.map((incident) => ({ incident, loss }));
  });
  const byIncident = Map.groupBy(losses, ({ incident }) => incident);
  return incidents.map((incident) => {
    const own = byIncident.get(incident)?.map(({ loss }) => loss);
    const done = reactions.get(incident)?.map(({ reaction }) => reaction);
    return own || done
      ? {
          ...incident,
          ...(own && { affectedClients: onePerClient(own) }),
          ...(done && { clientImpact: reactionTexts(done) }),
        }
      : incident;
  });
}

/** Each needs a diagnosis, so only the latest are examined. */
const MAX_UNLISTED = 200;

/** Finds the connections that were lost for good during an outage, and so are no problem of their own. */
async function findUnlisted(
  disruptions: readonly Disruption[],
  incidents: ClusterIncidents,
): Promise<Set<Disruption>> {
  const candidates = disruptions
    .filter(({ outcome, events }) => outcome !== 'survived' && events[0]?.wasConnected)
    .filter((disruption) => isDuringOutage(disruption, incidents))
    .slice(-MAX_UNLISTED);
  const isUnexplained = (await withCauses(candidates, incidents.cluster)).map(isInconclusive);
  return new Set(candidates.filter((_, index) => isUnexplained[index]));
}

/** Whether a client's connection timed out while the network failed the server on its own host. */
function isOnCutOffHost(
  { client, events: [loss], to: end }: Disruption,
  { outages, cause }: Incident,
): boolean {
  return (
    loss?.kind === 'read-timeout' &&
    outages.some(
      ({ node, from, to, fault }, index) =>
        node === client?.host &&
        from - CLIENT_LEAD_MS <= loss.at &&
        from <= Math.max(loss.at, end) &&
        loss.at <= to &&
        (fault ?? index === 0) &&
        mayBeNetworkFault(fault ?? cause),
    )
  );
}

/** An application may react this long before the servers notice an incident, or after its end. */
const REACTION_MARGIN_MS = 15_000;

const isDuring = (at: number, { from, to }: Incident): boolean =>
  from - REACTION_MARGIN_MS <= at && at <= to + REACTION_MARGIN_MS;

/** Finds the last incident that had begun at a time, or else one that the servers noticed only just after it. */
function incidentAround(at: number, incidents: readonly Incident[]): Incident[] {
  const around = incidents.filter((incident) => isDuring(at, incident));
  const found = around.findLast(({ from }) => from <= at) ?? around[0];
  return found ? [found] : [];
}

/** Finds what a program did when only its own lines report a lost connection during an incident. */
function reactionsWithoutDisruptions(
  client: ClientLog,
  incidents: readonly Incident[],
  clusterIncidents: ClusterIncidents,
): { incident: Incident; reaction: LoggedReaction }[] {
  if (client.reactions.length === 0) return [];
  return complaintsOutsideEpisodes(client)
    .flatMap(({ lines }) => lines)
    .flatMap(({ at }) =>
      reactionsIn(client, [{ from: at, to: at }], 'connection').flatMap((reaction) => {
        const incident =
          wereClientsDisturbed(at, clusterIncidents) && incidents.findLast((other) => isDuring(at, other));
        return incident ? { incident, reaction } : [];
      }),
    );
}

/** Says in one sentence for each reaction which applications logged it. */
const reactionTexts = (reactions: readonly LoggedReaction[]): string[] =>
  [...Map.groupBy(reactions, ({ did }) => did('')).values()].flatMap(
    (same) => same[0]?.did(formatNameList([...new Set(same.map(({ who }) => who))], MAX_NAMES)) ?? [],
  );

const onePerClient = (losses: readonly AffectedClient[]): AffectedClient[] =>
  [...Map.groupBy(losses, ({ name }) => name)]
    .map(([name, own]) => ({ ...own[0], name, lostSession: own.some(({ lostSession }) => lostSession) }))
    .sort((a, b) => compareNames(a.name, b.name));

/** Names the clients that lost their session in some incidents, and those that lost only their connection. */
export function affectedClientsTexts(incidents: readonly Incident[]): string[] {
  const clients = onePerClient(incidents.flatMap(({ affectedClients = [] }) => affectedClients));
  return [true, false].flatMap((isExpired) => {
    const alike = clients.filter(({ lostSession }) => lostSession === isExpired);
    return alike.length === 0 ? [] : lossText(alike, isExpired);
  });
}

/** Names each client, or counts the hosts of one program if there are many. */
function lossText(clients: readonly AffectedClient[], isExpired: boolean): string {
  const program = only([...new Set(clients.map(({ programName }) => programName))]);
  if (program !== undefined && clients.length >= MAX_NAMES)
    return isExpired
      ? t('{0} lost its session on {1} hosts.', program, clients.length)
      : t('{0} lost its connection on {1} hosts.', program, clients.length);
  const names = clients.map(({ name }) => name);
  const list = capitalised(formatNameList(names, MAX_NAMES));
  if (isExpired)
    return clients.length === 1 ? t('{0} lost its session.', list) : t('{0} lost their sessions.', list);
  return clients.length === 1 ? t('{0} lost its connection.', list) : t('{0} lost their connections.', list);
}

// What each server did in an incident.
import { t } from '#translate';
import { sentences } from '../advice/step.ts';
import type { Diagnosed, DiagnosedOutage, OutageFinding } from '../diagnosis/rule.ts';
import { isSlowFsync } from '../diagnosis/traits.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { periodBegunBy, periodsBegunIn } from '../facts/state/roles/periods.ts';
import type { Statement } from '../protocol/statements.ts';
import type { DiagnosedIncident } from './classify.ts';
import { asFurtherFaults, ofCause } from './statements.ts';

export function verbPhraseOf({ cause }: DiagnosedOutage, similar: readonly DiagnosedOutage[] = []): string {
  const findings = [cause, ...similar.map((other) => other.cause)];
  return (similar.length > 0 ? pluralPhraseOf(cause, findings) : cause.verbPhrase).replace(/\.$/, '');
}

const pluralPhraseOf = (
  { verbPhrase, verbPhraseForAll }: OutageFinding,
  findings: readonly OutageFinding[],
): string => verbPhraseForAll?.(findings) ?? verbPhrase.replace(/^was /, 'were ');

/** States the cause of an outage as a sentence. */
export const causeSentence = (subjectText: string, outage: DiagnosedOutage): string =>
  t('{0} {1}.', subjectText, verbPhraseOf(outage));

export const distinctServers = (outages: readonly DiagnosedOutage[]): Server[] => [
  ...new Set(outages.map(({ server }) => server)),
];

export const wasRestarted = (outage: DiagnosedOutage): boolean =>
  periodsBegunIn(outage.server, 'starting', outage).length > 0;

/**
 * Describes the servers that the first sentence does not name. `causes` are sentences about their own faults,
 * and `effects` about how the incident affected them.
 */
export function otherServerSentences(
  incident: DiagnosedIncident,
  similar: readonly DiagnosedOutage[],
  { coverage: { isSparse } }: Cluster,
): { causes: Statement[]; effects: string[] } {
  const { primary, kind, outages } = incident;
  const faults = outages.filter(({ isOwnFault, server }) => isOwnFault && server !== primary.server);
  const differentFaults = faults.filter((outage) => !similar.includes(outage));
  const atFault = new Set([primary, ...faults].map(({ server }) => server));
  const deposed = outages.find(
    ({ lostRole, server, cause }) =>
      (kind === 'quorum-lost' || (isSparse && server !== primary.server)) &&
      lostRole.role === 'leading' &&
      // A leader whose disk stalls steps down only for lack of followers.
      (!atFault.has(server) || (server !== primary.server && isSlowFsync(cause))),
  )?.server;
  // `dropoutSentences` names the learners that lost their connections together with the first.
  const unnamed = outages.filter(({ dropouts }) => !(dropouts && primary.dropouts));
  const affected = distinctServers(unnamed).filter(
    (server) => server !== deposed && !atFault.values().some((other) => mayBeSame(server, other)),
  );
  const repeats = Map.groupBy(differentFaults, ({ server, cause }) => `${server.node} ${cause.id}`);
  const causes = [...repeats.values()].flatMap(([outage = primary, ...later]) => {
    const name = capitalised(serverName(outage.server));
    const text =
      later.length === 0
        ? causeSentence(name, outage)
        : sentences(
            t('{0} dropped out {1} times.', name, later.length + 1),
            t('The first time, it {0}.', verbPhraseOf(outage)),
          );
    return ofCause(outage.cause, asFurtherFaults(outage.from, text));
  });
  const stalled = incident.stalledServers?.filter((server) => !atFault.has(server)) ?? [];
  if (stalled.length > 0)
    causes.push(
      ...asFurtherFaults(undefined, t('Meanwhile, {0} stalled in fsync.', formatServerList(stalled))),
    );
  const names = capitalised(formatServerList(affected));
  const hasLostLeader = primary.lostRole.role === 'leading' || kind === 'quorum-lost';
  const effectOnOthers = hasLostLeader ? t('{0} lost the leader.', names) : t('{0} also dropped out.', names);
  const effects = [
    deposed && t('{0} stepped down as leader.', capitalised(serverName(deposed))),
    affected.length === 0 ? undefined : effectOnOthers,
    restartedText(
      outages.filter(
        ({ server, joinFailure }) => !atFault.has(server) && (!joinFailure || joinFailure.isSymptom),
      ),
    ),
  ].filter((sentence) => sentence !== undefined);
  return { causes, effects };
}

/** Names the servers whose process was replaced after they had lost their role. */
function restartedText(outages: readonly DiagnosedOutage[]): string | undefined {
  const servers = distinctServers(outages.filter(wasRestarted));
  if (servers.length === 0) return undefined;
  const names = capitalised(formatServerList(servers));
  return servers.length === 1
    ? t('{0} was restarted during the outage.', names)
    : t('{0} were restarted during the outage.', names);
}

export const isDownAt = (server: Server, at: number): boolean =>
  /down|starting/.test(periodBegunBy(server, at)?.role ?? '');

export function stillOutText({ stillOut, from }: DiagnosedIncident): string | undefined {
  const servers = distinctServers(stillOut);
  if (servers.length === 0) return undefined;
  const names = capitalised(formatServerList(servers));
  if (servers.some((server) => !isDownAt(server, from)))
    return servers.length === 1
      ? t('{0} was already outside the quorum.', names)
      : t('{0} were already outside the quorum.', names);
  return servers.length === 1 ? t('{0} was already down.', names) : t('{0} were already down.', names);
}

/** Returns the servers that could not rejoin for the same cause, with the verb phrase for them. */
export function stuckForSameReason(
  { outages }: DiagnosedIncident,
  cause: Diagnosed<OutageFinding>,
  server: Server,
): { readonly servers: Server[]; readonly verbPhrase: string } {
  const others = outages.filter(
    ({ server: other, joinFailure }) =>
      other !== server &&
      joinFailure?.id === cause.id &&
      (cause.verbPhraseForAll ?? joinFailure.verbPhrase === cause.verbPhrase),
  );
  const findings = [cause, ...others.flatMap(({ joinFailure }) => joinFailure ?? [])];
  return {
    servers: [server, ...distinctServers(others)],
    verbPhrase: others.length > 0 ? pluralPhraseOf(cause, findings) : cause.verbPhrase,
  };
}

/** A log that states no myid may be that of a server which only its peers name. */
const mayBeSame = (a: Server, b: Server): boolean =>
  a === b || (a.myid === undefined && b.logs.length === 0) || (b.myid === undefined && a.logs.length === 0);

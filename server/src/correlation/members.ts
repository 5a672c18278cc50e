import { t } from '#translate';
import type { History } from '../facts/state/history/history.ts';
import { cached } from '../log/cached.ts';
import type { Instant } from '../log/instant.ts';
import type { Correlation, PivotHit, PacketVerdict } from '../protocol/correlation.ts';
import type { MemberAt } from '../protocol/member.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { clientOfLog } from '../workspace/clients/clientLog.ts';
import { ensembleOfLog } from '../workspace/ensembles/joinEnsembles.ts';
import type { Ensemble, Member } from '../workspace/nodes/ensemble.ts';
import { roleChangesIn, serverRoleAt } from './serverRole.ts';

/**
 * Adds each log's server, and its provisional role at the pivot, to a correlation. Sets `membersPending`
 * instead if the servers are not identified yet.
 */
export async function withMembers(
  correlation: Correlation,
  allServers: Ensemble | undefined,
): Promise<Correlation> {
  if (!allServers) return { ...correlation, membersPending: true };
  const ensemble = ensembleOfLog(allServers, correlation.pivot.uri ?? '') ?? allServers;
  const answer =
    ensemble === allServers ? correlation : withoutOtherEnsembles(correlation, ensemble, allServers);
  const completed: Correlation = { ...answer, pivot: ensemble.addresses.withNames(answer.pivot) };
  if (completed.membersPending) delete completed.membersPending;
  completed.logs = await mapConcurrently(answer.logs, 1, (log) => {
    const hits = log.hits.map((hit) => ensemble.addresses.withNames(hit));
    const nearest = log.nearest && ensemble.addresses.withNames(log.nearest);
    return { ...log, hits, ...(nearest && { nearest }) };
  });
  if (answer.packets) completed.packets = withNamedSockets(answer.packets, ensemble);
  return withRoles(completed, ensemble);
}

export const withNamedSockets = (
  verdicts: readonly PacketVerdict[],
  { addresses }: Ensemble,
): PacketVerdict[] => verdicts.map((verdict) => ({ ...verdict, words: addresses.named(verdict.words) }));

/**
 * Removes the logs of other ensembles. An answer includes them if its pivot is a time, or if the ensembles
 * were not known yet.
 */
export function withoutOtherEnsembles(
  answer: Correlation,
  logEnsemble: Ensemble,
  allServers: Ensemble,
): Correlation {
  const isOwn = (uri: string): boolean =>
    logEnsemble.memberOf(uri) !== undefined || allServers.memberOf(uri) === undefined;
  const { logs, gc, overlappingPauses, scope } = answer;
  const note = t('ensemble {0} only', logEnsemble.name);
  return {
    ...answer,
    scope: scope.isOneEnsemble
      ? scope
      : { name: scope.name, reason: t('{0}, {1}', scope.reason, note), isOneEnsemble: true },
    logs: logs.filter(({ uri }) => isOwn(uri)),
    ...(gc && { gc: gc.filter((verdict) => verdict.logs.every(isOwn)) }),
    ...(overlappingPauses && { overlappingPauses: overlappingPauses.filter(({ uri }) => isOwn(uri)) }),
  };
}

/** Whether a server's description has no field but its name. */
function isNameOnly(member: MemberAt): boolean {
  for (const key in member) if (key !== 'name') return false;
  return true;
}

/** Describes a server without its role. */
export function memberIdentity({ node: { myid, name, addresses } }: Member): MemberAt {
  const [address] = addresses;
  return { name, ...(myid !== undefined && { myid }), ...(address !== undefined && { address }) };
}

/** Describes a server and its role at an instant. Without a history, the role is provisional. */
export const memberAt = (member: Member, at: Instant, history?: History): MemberAt => ({
  ...memberIdentity(member),
  ...serverRoleAt(member, at, history),
});

/** Replaces the provisional roles of an ensemble's servers with those in its history. */
export const withRolesFrom = (history: History, answer: Correlation): Promise<Correlation> =>
  withRoles(answer, history.cluster.ensemble, history);

async function withRoles(answer: Correlation, ensemble: Ensemble, history?: History): Promise<Correlation> {
  const at = answer.pivot.instant as Instant;
  const describe = cached((member: Member): MemberAt => {
    const turns = roleChangesIn(member, answer.window, at, history);
    return { ...memberAt(member, at, history), ...(turns.length > 0 && { turns }) };
  });
  const withMember = <Log extends Pick<PivotHit, 'uri' | 'node' | 'member' | 'client' | 'writerName'>>(
    log: Log,
  ): Log => {
    const client = clientOfLog(log.uri, ensemble.clients);
    if (client) return { ...log, client: client.id, writerName: client.name };
    const member = log.uri === undefined ? undefined : ensemble.memberOf(log.uri);
    if (!member) return log;
    const described = describe(member);
    // With only a name, `member` would just repeat the log's `node` field.
    if (!log.member && isNameOnly(described)) return log;
    const name = log.member?.name ?? log.node ?? described.name;
    return { ...log, member: name === described.name ? described : { ...described, name } };
  };
  return {
    ...answer,
    pivot: withMember(answer.pivot),
    logs: await mapConcurrently(answer.logs, 1, withMember),
  };
}

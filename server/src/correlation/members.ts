import { t } from '@vscode/l10n';
import type { Instant } from '../log/instant.ts';
import { merged } from '../log/merged.ts';
import type { Correlation } from '../protocol/correlation.ts';
import type { MemberAt } from '../protocol/member.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { ensembleOfLog } from '../workspace/ensembles/joinEnsembles.ts';
import { type Ensemble, type Member, roleAt } from '../workspace/nodes/ensemble.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import { isUnsynced } from '../workspace/nodes/unsynced.ts';

/** The limit on role changes listed for one server. An unstable server has hundreds. */
const MAX_ROLE_CHANGES = 10;

/**
 * Adds each log's server, and its role at the pivot, to a correlation. Sets `membersPending` instead if the
 * servers are not identified yet.
 */
export async function withMembers(
  correlation: Correlation,
  allServers: Ensemble | undefined,
): Promise<Correlation> {
  if (!allServers) return { ...correlation, membersPending: true };
  const ensemble = ensembleOfLog(allServers, correlation.pivot.uri ?? '') ?? allServers;
  const answer =
    ensemble === allServers ? correlation : withoutOtherEnsembles(correlation, ensemble, allServers);
  const { pivot, window, logs } = answer;
  const at = pivot.instant as Instant;
  const members = new Map<Member, MemberAt>();
  const memberOf = (uri: string | undefined, node: string | undefined): MemberAt | undefined => {
    const member = uri === undefined ? undefined : ensemble.memberOf(uri);
    if (!member) return undefined;
    const described = members.get(member) ?? memberWithRoleChanges(member, at, window);
    members.set(member, described);
    // With only a name, `member` would just repeat the log's `node` field.
    if (isNameOnly(described)) return undefined;
    return node === undefined || node === described.name ? described : { ...described, name: node };
  };
  const completed: Correlation = { ...answer };
  if (completed.membersPending) delete completed.membersPending;
  const pivotMember = memberOf(pivot.uri, pivot.node);
  completed.pivot = { ...ensemble.addresses.withNames(pivot), ...(pivotMember && { member: pivotMember }) };
  completed.logs = await mapConcurrently(logs, 1, (log) => {
    const member = memberOf(log.uri, log.node);
    const hits = log.hits.map((hit) => ensemble.addresses.withNames(hit));
    const nearest = log.nearest && ensemble.addresses.withNames(log.nearest);
    return merged(log, { hits, ...(nearest && { nearest }), ...(member && { member }) });
  });
  if (answer.packets)
    completed.packets = answer.packets.map((verdict) => ({
      ...verdict,
      words: ensemble.addresses.named(verdict.words),
    }));
  return completed;
}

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
    scope: scope.reason.endsWith(note) ? scope : { ...scope, reason: t('{0}, {1}', scope.reason, note) },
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

/** Describes a server and its role at an instant. */
export const memberAt = (member: Member, at: Instant): MemberAt => memberInPeriod(member, roleAt(member, at));

/** Describes a server and its role in a period, or only the server if there is no period. */
export function memberInPeriod({ node, periods }: Member, period: RolePeriod | undefined): MemberAt {
  const { myid, name, addresses } = node;
  const described: MemberAt = { name };
  if (myid !== undefined) described.myid = myid;
  if (addresses[0] !== undefined) described.address = addresses[0];
  if (period !== undefined && period.role !== 'unknown') described.role = period.role;
  if (period && isUnsynced(period, periods)) described.unsynced = true;
  if (period?.epoch !== undefined) described.epoch = period.epoch;
  if (period?.note !== undefined) described.note = period.note;
  return described;
}

function memberWithRoleChanges(member: Member, at: Instant, { from, to }: Correlation['window']): MemberAt {
  const roleChanges = member.periods
    .filter((period) => period.role !== 'unknown' && period.from > from && period.from <= to)
    .slice(0, MAX_ROLE_CHANGES)
    .map((period) => ({
      deltaMs: period.from - at,
      role: period.role,
      ...(period.epoch === undefined ? {} : { epoch: period.epoch }),
    }));
  return { ...memberAt(member, at), ...(roleChanges.length > 0 ? { turns: roleChanges } : {}) };
}

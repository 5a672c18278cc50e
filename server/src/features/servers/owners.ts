import { t } from '@vscode/l10n';
import { memberInPeriod } from '../../correlation/members.ts';
import { memberLabel, type OwnersAnswer } from '../../protocol/member.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { lastRole } from '../../workspace/nodes/roles.ts';

/**
 * Answers `logLens/owners` with the server of each log and its last role, or null until the servers are
 * known.
 */
export function owners(ensemble: Ensemble | undefined): OwnersAnswer {
  if (!ensemble) return null;
  return ensemble.members.flatMap((member) => {
    const last = memberInPeriod(member, lastRole(member.periods)?.period);
    const name = memberLabel(last);
    const label = last.role === undefined ? name : t('{0} when the logs end', name);
    const { myid } = member.node;
    return member.node.logs.map(({ uri }) => ({ uri, ...(myid === undefined ? {} : { myid }), label }));
  });
}

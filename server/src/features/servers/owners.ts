import { memberIdentity } from '../../correlation/members.ts';
import { memberLabel, type OwnersAnswer } from '../../protocol/member.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { toProtocolLastRole } from './nodes.ts';

/**
 * Answers `logLens/owners` with the server of each log and its last role, or null until the servers are
 * known.
 */
export function owners(ensemble: Ensemble | undefined): OwnersAnswer {
  if (!ensemble) return null;
  return ensemble.members.flatMap((member) => {
    const { last } = toProtocolLastRole(member, ensemble.clocks);
    const label = [memberLabel(memberIdentity(member)), ...(last ? [last.words] : [])].join(' · ');
    const { myid } = member.node;
    return member.node.logs.map(({ uri }) => ({ uri, ...(myid === undefined ? {} : { myid }), label }));
  });
}

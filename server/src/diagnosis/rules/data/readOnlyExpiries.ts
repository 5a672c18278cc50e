// Before 3.7, a server in read-only mode expires the sessions of the whole ensemble in its own data. A sync by DIFF
// does not bring their ephemeral znodes back.
import { t } from '#translate';
import { periodAt, type Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import type { TroubleMessage } from '../../../facts/messages/troubleMessage.ts';
import { capitalised, serverName } from '../../../facts/names.ts';
import type { ProblemFinding } from '../../rule.ts';

/** Lists the expiries that a server logged in read-only mode, while the others kept their quorum. */
const readOnlyExpiriesOf = (server: Server): TroubleMessage[] =>
  server.troubles.filter(
    ({ category, tookEffect, at }) =>
      category === 'sessions-expired' && tookEffect === 'no' && periodAt(server, at)?.role === 'read-only',
  );

/** Describes what a server lost by those expiries, if it has any. */
export function findReadOnlyDamage(server: Server): Omit<ProblemFinding, 'fix'> | undefined {
  const expiries = readOnlyExpiriesOf(server);
  const [first] = expiries;
  const last = expiries.at(-1);
  if (!first || !last) return undefined;
  const name = serverName(server);
  return {
    certainty: 'likely',
    servers: [server],
    from: first.at,
    to: last.at,
    count: 1,
    label: t('Data diverged'),
    sentences: [
      t('{0} probably deleted ephemeral znodes that the other servers still have.', capitalised(name)),
      t('In read-only mode, it expired sessions in its own data only.'),
    ],
    hedgedTexts: ['sentences'],
    evidence: [asEvidence(first, t('{0} expired a session in read-only mode', name))],
  };
}

import { t } from '#translate';
import type { Member } from './ensemble.ts';

/** Returns `server 9`, or the server's name if its id is unknown. */
export function memberName(member: Member | undefined): string {
  if (!member) return t('another server');
  return member.node.myid === undefined ? member.node.name : t('server {0}', member.node.myid);
}

import { t } from '@vscode/l10n';
import type { Server } from './cluster.ts';

/** `server 8`, or what folders call it. */
export const nameOf = ({ myid, node }: Pick<Server, 'myid' | 'node'>): string =>
  myid === undefined ? node : t('server {0}', myid);

/** `servers 2, 3 and 9`. */
export function listed(servers: readonly Server[]): string {
  const [only] = servers;
  if (servers.length === 1 && only) return nameOf(only);
  return t('servers {0}', numbered(servers));
}

/** `2, 3 and 9`. */
function numbered(servers: readonly Server[]): string {
  const names = [...servers]
    .sort((a, b) => (a.myid ?? Infinity) - (b.myid ?? Infinity))
    .map(({ myid, node }) => String(myid ?? node));
  const last = names.pop() ?? '';
  return names.length > 0 ? t('{0} and {1}', names.join(t(', ')), last) : last;
}

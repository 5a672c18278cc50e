import { t } from '@vscode/l10n';
import { formatSpan } from '../protocol/spans.ts';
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

/** Seconds as people say them of an incident: `7 s`, `12.9 s`, `3 min 2 s`. */
export const lasted = (ms: number): string =>
  ms < 60_000 ? `${Number((ms / 1000).toFixed(1))} s` : formatSpan(ms);

import { t } from '@vscode/l10n';
import type { Instant } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import type { Server } from './cluster.ts';

type NamedServer = Pick<Server, 'myid' | 'node' | 'isUnnamed' | 'isAnyJvm'>;

/** Returns `server 8`. Without a myid, returns the name from its folders, or `the server` if it has none. */
export function serverName({ myid, node, isUnnamed, isAnyJvm }: NamedServer): string {
  if (myid !== undefined) return t('server {0}', myid);
  if (isAnyJvm) return isUnnamed ? t('the JVM') : t('the JVM of {0}', node);
  return isUnnamed ? t('the server') : node;
}

/** Formats a list of servers: `servers 2, 3 and 9`, or `server 2 and 10.0.0.3` if some have no myid. */
export function formatServerList(servers: readonly NamedServer[]): string {
  const [only] = servers;
  if (servers.length === 1 && only) return serverName(only);
  // A myid that several servers share does not identify any of them.
  const ids = servers.flatMap(({ myid }) => myid ?? []);
  if (new Set(ids).size < ids.length)
    return joinNames(
      servers.map(({ node }) => ({ node, myid: undefined })),
      String,
    );
  if (ids.length === servers.length) return t('servers {0}', joinNames(servers, String));
  return joinNames(servers, (myid) => t('server {0}', myid));
}

/** Sorts servers by myid and joins their names: `2, 3 and 9`. */
function joinNames(servers: readonly NamedServer[], idText: (myid: number) => string): string {
  return formatNameList(
    [...servers]
      .sort((a, b) => (a.myid ?? Infinity) - (b.myid ?? Infinity))
      .map(({ myid, node }) => (myid === undefined ? node : idText(myid))),
  );
}

/** Joins names: `a, b and c`. Of more than `max`, the last ones are only counted. */
export function formatNameList(all: readonly string[], max = Infinity): string {
  const names =
    all.length > max ? [...all.slice(0, max - 1), t('{0} others', all.length - max + 1)] : [...all];
  const last = names.pop() ?? '';
  if (names.length === 0) return last;
  const others = names.join(t(', '));
  // Chinese has a space before a digit or a host name, but not before a translated name.
  return /^[\w[]/.test(last) ? t('{0} and {1}', others, last) : t('{others} and {last}', { others, last });
}

/** Capitalises a list of servers for the start of a sentence. A host name is left unchanged. */
export const capitalised = (names: string): string =>
  names.replace(/^(?:servers?|a|the)(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1));

/** Formats an instant in the time zone of a server's log. */
export const formatServerTime = ({ logs }: Server, at: Instant): string =>
  formatMoment(at, logs[0]?.clock.zone.name ?? 'UTC');

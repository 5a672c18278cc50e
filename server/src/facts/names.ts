import { t } from '#translate';
import type { Instant } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import type { Server } from './cluster.ts';

type NamedServer = Pick<Server, 'myid' | 'sharesMyid' | 'container' | 'node' | 'isUnnamed' | 'isAnyJvm'>;

/** Returns the name by which the user addresses a server: its service or container, or else that from its folders. */
export const addressableName = ({ container, node }: NamedServer): string =>
  container?.service ?? container?.name ?? node;

/** Returns a server's myid, unless that does not identify it. */
const ownMyidOf = ({ myid, sharesMyid, isUnnamed }: NamedServer): number | undefined =>
  sharesMyid && !isUnnamed ? undefined : myid;

/** Returns `server 8`. Without a myid of its own, returns its name, or `the server` if it has none. */
export function serverName(server: NamedServer): string {
  const { node, container, isUnnamed, isAnyJvm } = server;
  const myid = ownMyidOf(server);
  if (myid !== undefined) return t('server {0}', myid);
  if (isAnyJvm) return isUnnamed ? t('the JVM') : t('the JVM of {0}', node);
  return isUnnamed && !container ? t('the server') : addressableName(server);
}

/** Formats a list of servers: `servers 2, 3 and 9`, or `server 2 and 10.0.0.3` if some have no myid. */
export function formatServerList(servers: readonly NamedServer[]): string {
  const [only] = servers;
  if (servers.length === 1 && only) return serverName(only);
  // A myid that several servers share does not identify any of them.
  const ids = servers.flatMap(({ myid }) => myid ?? []);
  if (new Set(ids).size < ids.length) return formatNameList(servers.map(addressableName));
  if (servers.every((server) => ownMyidOf(server) !== undefined))
    return t('servers {0}', joinNames(servers, String));
  return joinNames(servers, (myid) => t('server {0}', myid));
}

/** Sorts servers by myid and joins their names: `2, 3 and 9`. */
function joinNames(servers: readonly NamedServer[], idText: (myid: number) => string): string {
  return formatNameList(
    [...servers]
      .sort((a, b) => (a.myid ?? Infinity) - (b.myid ?? Infinity))
      .map((server) => {
        const myid = ownMyidOf(server);
        return myid === undefined ? addressableName(server) : idText(myid);
      }),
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

/** Capitalises a list of servers or clients for the start of a sentence. A host name is left unchanged. */
export const capitalised = (names: string): string =>
  names.replace(/^(?:servers?|client at|a|the)(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1));

/** Formats an instant in the time zone of a server's log. */
export const formatServerTime = ({ logs }: Server, at: Instant): string =>
  formatMoment(at, logs[0]?.clock.zone.name ?? 'UTC');

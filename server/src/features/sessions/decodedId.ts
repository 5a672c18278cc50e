import { t } from '#translate';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import { epochOfStamp, formatUptime } from '../../zookeeper/ids.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import type { ListedSession, SessionAnswer } from '../../protocol/session.ts';

/** One part of a session id: its name, its hex digits, and what they mean. */
export type IdPart = readonly [name: string, hex: string, meaning: string];

/** Formats `Session 0x400021d7c6d0000 = 0x04 00021d7c6d 0000 · broker-1`, with the client's name if it is known. */
export function decodedTitle({ id, clock, clientName }: SessionAnswer): string {
  const title = t('Session {0}', id);
  const decoded = clock === 'unknown' ? title : `${title} = 0x${splitId(id).join(' ')}`;
  return clientName === undefined
    ? decoded
    : `${decoded} · ${truncatedToWidth(clientName, MAX_CLIENT_WIDTH)}`;
}

/** The title must fit on one line of a hover. */
const MAX_CLIENT_WIDTH = 30;

/** Decodes myid, timestamp and counter. Host names and addresses are cut to `maxNameWidth` columns. */
export function decodedParts(answer: SessionAnswer, zone: string, maxNameWidth = Infinity): IdPart[] {
  if (answer.clock === 'unknown') return [];
  const [myid, timestamp, counter] = splitId(answer.id);
  return [
    ['myid', `0x${myid}`, myidText(answer, maxNameWidth)],
    [t('timestamp'), `0x${timestamp}`, timestampText(answer, zone)],
    [t('counter'), `0x${counter}`, String(answer.counter)],
  ];
}

/** Warns that other sessions in the logs have the same Java hash. Undefined if none has. */
export function hashWarning({ logs }: SessionAnswer): string | undefined {
  const count = logs?.sharesHashWith.length ?? 0;
  if (count === 0) return undefined;
  return `⚠ ${count === 1 ? t('Same Java hash as 1 other session') : t('Same Java hash as {0} other sessions', count)}`;
}

/** Formats the myid in a session id: `1`, or `1 or 257`. */
export const myidsText = ({
  myid,
  possibleMyids = [myid],
}: Pick<ListedSession, 'myid' | 'possibleMyids'>): string =>
  possibleMyids.map(String).reduce((before, next) => t('{0} or {1}', before, next));

/** Formats a Java hash as unsigned hex: `0x0786d021`. */
export const formatHash = (hash: number): string => `0x${(hash >>> 0).toString(16).padStart(8, '0')}`;

/** Splits an id into the hex digits of its 8, 40 and 16 bit fields. */
function splitId(id: string): [myid: string, timestamp: string, counter: string] {
  const digits = id.slice(2).padStart(16, '0');
  return [digits.slice(0, 2), digits.slice(2, 12), digits.slice(12)];
}

function myidText({ myid, isOfAnyServer, logs }: SessionAnswer, maxWidth: number): string {
  if (logs?.possibleMyids) return myidsText({ myid, ...logs });
  const server = logs?.mintedBy;
  if (!server) return isOfAnyServer ? t('unknown: ZooKeeper 3.4.5 and earlier write ff here') : String(myid);
  const [name = '', address] = [...new Set([server.name, server.addresses[0]])].flatMap((text) =>
    text ? truncatedToWidth(text, maxWidth) : [],
  );
  const host = address === undefined ? name : `${name} (${address})`;
  // The byte is the end of a longer myid, but a standalone server writes 1 whatever its myid is.
  const fullId = server.myid !== undefined && (server.myid & 0xff) === myid ? server.myid : myid;
  return [String(fullId), host].filter(Boolean).join(' · ');
}

function timestampText({ clock, stampMs, roleStart }: SessionAnswer, zone: string): string {
  if (clock === 'epoch')
    return t('{0}, when the server took its role', formatMoment(instant(epochOfStamp(stampMs)), zone));
  const uptime = formatUptime(stampMs);
  return roleStart
    ? t('host uptime {0} · role started {1}', uptime, formatMoment(instant(roleStart.instant), zone))
    : t('host uptime {0} when the server took its role (not a date)', uptime);
}

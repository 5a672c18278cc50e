import { t } from '#translate';
import { formatNameList } from '../facts/names.ts';
import { compareNames } from '../facts/pauses/gcNodes.ts';
import { isLoopbackEndpoint } from '../facts/sessions/attempts.ts';
import type { ClientLog } from '../facts/sessions/clientLogs.ts';
import { areTogether, type Loss, type Witnesses } from '../facts/sessions/witnesses.ts';
import { only } from '../log/lists.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { formatDuration } from '../protocol/spans.ts';

const MAX_NAMES = 4;

export const formatClientList = (clients: readonly ClientLog[]): string =>
  formatNameList([...new Set(clients)].map(({ name }) => name).sort(compareNames), MAX_NAMES);

/** Says how many clients lost their connection, and then what follows from that. */
export function witnessSentences(witnesses: Witnesses): [count: string, ...details: string[]] {
  const { lost, others, mayBeMore } = witnesses;
  if (lost.length === 0 && mayBeMore) return [t('{0} logged no lost connection.', formatClientList(others))];
  if (lost.length === 0) return [t('None of {0} clients logged a lost connection.', others.length)];
  const details = [
    others.length > 0 && t('{0} logged no loss.', formatClientList(others)),
    suspectText(lost, others.length === 0),
  ];
  return [countText(witnesses), ...details.filter((text) => typeof text === 'string')];
}

function countText({ lost, others, mayBeMore }: Witnesses): string {
  const names = formatClientList(lost.map(({ client }) => client));
  if (lost.length === 1)
    return mayBeMore ? t('{0} lost its connection.', names) : t('Only {0} lost its connection.', names);
  const who = others.length === 0 && lost.length > 2 ? t('All {0} clients', lost.length) : names;
  const times = lost.map(({ event }) => event.at);
  const seconds = Math.max(1, Math.ceil((Math.max(...times) - Math.min(...times)) / 1_000));
  // A log may begin after its client lost the connection.
  return lost.every(({ event }) => event.wasConnected)
    ? t('{0} lost their connections within {1}.', who, formatDuration(seconds * 1_000))
    : t('{0} lost their connections.', who);
}

/** Names what the lost clients have in common. */
function suspectText(lost: readonly Loss[], isAll: boolean): string | undefined {
  if (!areTogether(lost)) return undefined;
  const hosts = new Set(lost.map(({ client }) => client.host));
  const server = only([...new Set(lost.map(({ event }) => event.server))]);
  const isShared = server !== undefined && (hosts.size === 1 || !isLoopbackEndpoint(server));
  if (isShared && !lost.some(({ isBeyondServer }) => isBeyondServer))
    return lost.length === 1
      ? t('The lost connection was to {0}, and a fault of that server is not ruled out.', quoteLog(server))
      : t('The lost connections were all to {0}.', quoteLog(server));
  if (!isAll) return undefined;
  return hosts.size > 1
    ? t('That points to ZooKeeper, or to a network that they share.')
    : t('That points to ZooKeeper, or to a host or network that they share.');
}

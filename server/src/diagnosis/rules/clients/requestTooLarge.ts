import { t } from '#translate';
import { formatTargets } from '../../../advice/deployment.ts';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import { restartIfChanged } from '../../../advice/restart.ts';
import { jvmOptionsName, suggestedMaxBuffer } from '../../../advice/settings.ts';
import type { Advice } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { type Message, messagesWith } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList } from '../../../facts/names.ts';
import { clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { collectMessages, type MessageGroup, problemFields } from '../../repeats.ts';
import type { Rule } from '../../rule.ts';
import { describeClients } from './clientNames.ts';
import { frameLength, MAX_PLAUSIBLE_BYTES } from './frameLength.ts';

export const requestTooLarge: Rule = {
  id: 'packet-too-large/request',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: "A client's request exceeds jute.maxbuffer",
    evidence:
      'The server closes the connection of a session with `Len error`. Port scans and HTTP probes cause the same error, and are ignored.',
    fix: 'Make the client send less at once: smaller znodes, smaller `multi` calls, fewer watches. Otherwise raise `-Djute.maxbuffer` to the same value on all servers and on the clients that read this data. [Restart](#restart) the servers and then those clients, before the request is sent again.',
  },
  async problems(cluster) {
    const refusals = await oversizedRequests(cluster);
    if (!refusals) return [];
    const { names, ...subject } = describeClients(refusals.all, clientsOf(cluster));
    const bytes = refusals.all.reduce((max, refusal) => Math.max(max, frameLength(refusal)), 0);
    return [
      {
        ...problemFields(refusals, t('a request was too large')),
        ...subject,
        certainty: 'proven',
        label: t('Request too large'),
        sentences: [
          t(
            '{0} disconnected {1}, because a request of {2} bytes exceeded jute.maxbuffer.',
            capitalised(formatServerList(refusals.servers)),
            names,
            bytes,
          ),
        ],
        fix: requestTooLargeFix(bytes),
      },
    ];
  },
};

/** Finds the lines on which a server closed a session's connection over a request that was too large. */
export const oversizedRequests = (cluster: Cluster): Promise<MessageGroup | undefined> =>
  collectMessages(cluster, (server) => messagesWith(server, ': Len error'), isFromRealSession);

/**
 * Whether an oversized packet came from a session. A real client's first packet is small, so an oversized one
 * before any session comes from a port scan or an HTTP probe.
 */
function isFromRealSession(refusal: Message): boolean {
  const length = frameLength(refusal);
  const session = refusal.fields['sessionId'];
  return length > 0 && length < MAX_PLAUSIBLE_BYTES && (session === undefined || Number(session) !== 0);
}

/**
 * Advice for an oversized request. A server with the old limit cannot read what the others accepted, so all
 * need the new limit before a client uses it.
 */
export const requestTooLargeFix =
  (bytes: number): Advice =>
  (deployment) => [
    t('Make the client send less at once: smaller znodes, smaller multi calls, or fewer watches to restore.'),
    t(
      'If it cannot, add -Djute.maxbuffer={0} to {2} of {1}, and to clients that read this data. Pause such requests until all of them have it.',
      suggestedMaxBuffer(bytes),
      formatTargets(deployment, 'all'),
      jvmOptionsName(deployment, 'all'),
    ),
    restartIfChanged(deployment),
    t('Restart the clients on which you changed it, before the large request is sent again.'),
    verifyLogsAreClean(),
  ];

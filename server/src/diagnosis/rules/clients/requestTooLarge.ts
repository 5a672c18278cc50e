import { t } from '@vscode/l10n';
import { namesOf } from '../../../advice/deployment.ts';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import { restartIfChanged } from '../../../advice/restart.ts';
import { bufferFor } from '../../../advice/settings.ts';
import type { Advice } from '../../../advice/step.ts';
import { type Message, messagesWith } from '../../../facts/messages/messages.ts';
import { capitalised, formatServerList } from '../../../facts/names.ts';
import { findRepeats, problemOf } from '../../repeats.ts';
import type { Rule } from '../../rule.ts';
import { clientsOf } from './clientNames.ts';
import { frameLength, MAX_PLAUSIBLE_BYTES } from './frameLength.ts';

export const requestTooLarge: Rule = {
  id: 'packet-too-large/request',
  kind: 'clients',
  doc: {
    title: "A client's request exceeds jute.maxbuffer",
    evidence:
      'The server closes the connection of a session with `Len error`. Port scans and HTTP probes cause the same error, and are ignored.',
    fix: 'Make the client send less at once: smaller znodes, smaller `multi` calls, fewer watches. Otherwise raise `-Djute.maxbuffer` to the same value on all servers and [restart](#restart) them, and only then on the clients.',
  },
  async problems(cluster) {
    const refusals = await findRepeats(
      cluster,
      (server) => messagesWith(server, ': Len error'),
      isAboutRequest,
    );
    if (!refusals) return [];
    const { names, ...subject } = clientsOf(refusals.all);
    const bytes = refusals.all.reduce((most, refusal) => Math.max(most, frameLength(refusal)), 0);
    return [
      {
        ...problemOf(refusals, t('a request was too large')),
        ...subject,
        certainty: 'proven',
        label: t('Request too large'),
        text: t(
          '{0} disconnected {1}, because a request of {2} bytes exceeded jute.maxbuffer.',
          capitalised(formatServerList(refusals.servers)),
          names,
          bytes,
        ),
        fix: sendLess(bytes),
      },
    ];
  },
};

/** The first packet of a real client is small, so an oversized one comes from a session. */
function isAboutRequest(refusal: Message): boolean {
  const length = frameLength(refusal);
  const session = refusal.fields['sessionId'];
  return length > 0 && length < MAX_PLAUSIBLE_BYTES && (session === undefined || Number(session) !== 0);
}

/** A server with the old limit cannot read what the others accepted, so all must have the new one before a client uses it. */
export const sendLess =
  (bytes: number): Advice =>
  (deployment) => [
    t('Make the client send less at once: smaller znodes, smaller multi calls, or fewer watches to restore.'),
    t(
      'If it cannot, add -Djute.maxbuffer={0} to the JVM options of {1} and of clients that read this data. Pause such requests until every server has it.',
      bufferFor(bytes),
      namesOf(deployment, 'all'),
    ),
    restartIfChanged(deployment),
    verifyLogsAreClean(),
  ];

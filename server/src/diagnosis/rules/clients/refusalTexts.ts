// The texts and steps for a refusal that a healthy follower also logs.
import { t } from '#translate';
import type { Steps } from '../../../advice/step.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { clientZxidOf, type RefusalReason } from '../../../facts/storage/refusals.ts';

/** Explains a refusal that is no sign of lost data. Its steps can show that there is more to it. */
export function explainHarmlessRefusal(
  reason: RefusalReason,
  refusal: Message,
): { readonly text: string; readonly steps: Steps } | undefined {
  if (reason === 'missing-data') return undefined;
  const { zxid, epoch } = clientZxidOf(refusal);
  const compare = t(
    'If the client is still refused, compare the Zxid that srvr reports on each server. If none has reached {0}, restart no client, and add the logs of all servers.',
    zxid,
  );
  if (reason === 'new-epoch')
    return {
      text: t(
        'That zxid is only the start of epoch {0}. A healthy follower refuses it until the first write of that epoch.',
        epoch,
      ),
      steps: [
        t('Write to any znode from another client, so that the followers reach the new epoch.'),
        compare,
      ],
    };
  return {
    text: t('The server may only have been lagging.'),
    steps: [
      compare,
      t('If only this server stays behind, check its log and its GC log for what holds it up.'),
    ],
  };
}

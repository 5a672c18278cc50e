import { t } from '#translate';
import { restart } from '../../../advice/restart.ts';
import { suggestedMaxBuffer, changeSetting } from '../../../advice/settings.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type Message, messagesWith, rootCauseOf } from '../../../facts/messages/messages.ts';
import type { Rule } from '../../rule.ts';
import { MAX_PLAUSIBLE_BYTES } from './frameLength.ts';

/** Few applications write this much at once, so damage is as likely. */
const MIN_DOUBTFUL_BYTES = 10_000_000;

export const transactionTooLarge: Rule = {
  id: 'packet-too-large/stored',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'A stored transaction or znode exceeds jute.maxbuffer',
    evidence:
      'Loading the database, or syncing with the leader, fails with `Unreasonable length` and a plausible size. A negative or huge size means damaged data instead.',
    lookalike:
      'A damaged file, which almost always gives a negative or huge length. If a higher limit only leads to another error, the file is damaged.',
    fix: 'Do not delete the data. Set `-Djute.maxbuffer` above that size on all servers, and [restart](#restart) them.',
  },
  async whyNotJoined(outage) {
    const failures = (await messagesWith(outage.server, 'Unreasonable length', outage)).filter((failure) => {
      const length = reportedLength(failure);
      return length > 0 && length < MAX_PLAUSIBLE_BYTES;
    });
    const [first] = failures;
    if (!first) return undefined;
    const bytes = reportedLength(first);
    const isFromLeader = first.kind === 'learner-lost-leader';
    const mayBeDamage = !isFromLeader && bytes >= MIN_DOUBTFUL_BYTES;
    const onDisk = mayBeDamage
      ? t(
          'could not load its data, probably because a record of {0} bytes is damaged or exceeds jute.maxbuffer',
          bytes,
        )
      : t('could not load its data, probably because a record of {0} bytes exceeds jute.maxbuffer', bytes);
    return {
      // On disk, damage can produce a plausible length too.
      certainty: isFromLeader ? 'proven' : 'likely',
      servers: [outage.server],
      label: t('Transaction too large'),
      verbPhrase: isFromLeader
        ? t('could not sync with the leader, because a record of {0} bytes exceeds jute.maxbuffer', bytes)
        : onDisk,
      hedgedTexts: ['verbPhrase'],
      fix: (deployment) => [
        changeSetting(deployment, 'all', 'jute.maxbuffer', suggestedMaxBuffer(bytes), {
          note: t('Do not delete the data.'),
        }),
        restart(deployment, 'all'),
        mayBeDamage && t('If the start then fails with another error, the file is damaged. Add that log.'),
      ],
      evidence: [
        asEvidence(
          first,
          t('a record was too large to read'),
          failures.filter(({ kind }) => kind === first.kind).length,
        ),
      ],
    };
  },
};

const reportedLength = (failure: Message): number =>
  Number(/^Unreasonable length = (\d{1,10})/.exec(rootCauseOf(failure)?.message ?? '')?.[1]);

import { t } from '@vscode/l10n';
import type { Dropout } from '../facts/links/dropouts.ts';
import type { LinkLine } from '../facts/links/linkLines.ts';
import { capitalised, formatServerList, serverName } from '../facts/names.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { FoundIncident } from './classify.ts';

const has = (lines: readonly LinkLine[], kind: LinkLine['kind']): boolean =>
  lines.some((line) => line.kind === kind);

/** Says how the connections of an incident were lost, which is often all that an excerpt shows. */
export function dropoutSentences(found: FoundIncident, simultaneous: readonly Dropout[]): string[] {
  const { first, outages, from, to } = found;
  if (outages.length > 1) return severalSentences(found, simultaneous);
  const how = first.isOwnFault
    ? first.cause.pause
      ? [t('It dropped out of the quorum.')]
      : []
    : singleSentences(capitalised(serverName(first.server)), simultaneous[0] as Dropout);
  return simultaneous.length > 1
    ? [...how, t('The connection was lost {0} times in {1}.', simultaneous.length, formatDuration(to - from))]
    : how;
}

function singleSentences(who: string, { leaderLines, learnerLines }: Dropout): string[] {
  if (learnerLines[0]?.kind === 'connect-failed')
    return [t('{0} {1}.', who, t('could not connect to the leader'))];
  const lead = t('{0} dropped out.', who);
  if (has(leaderLines, 'timeout'))
    return [
      lead,
      has(learnerLines, 'timeout')
        ? t('The connection to the leader timed out at both ends.')
        : t('The leader timed out waiting for it.'),
    ];
  if (has(leaderLines, 'no-ack')) return [lead, t('It did not acknowledge a write in time.')];
  if (leaderLines.length > 0 && !has(learnerLines, 'timeout'))
    return [lead, t('Its connection to the leader was closed.')];
  return [
    lead,
    has(learnerLines, 'timeout')
      ? t('It timed out waiting for the leader.')
      : t('It lost the connection to the leader.'),
  ];
}

function severalSentences({ kind, first, outages }: FoundIncident, dropouts: readonly Dropout[]): string[] {
  const names = formatServerList([...new Set(outages.map(({ server }) => server))]);
  const timedOut = dropouts.every(({ leaderLines }) => has(leaderLines, 'timeout'));
  const lead = timedOut
    ? t('The leader timed out waiting for {0} at the same time.', names)
    : t('{0} lost the connection to the leader at the same time.', capitalised(names));
  return kind === 'leader-lost' && !first.isOwnFault
    ? [
        lead,
        t(
          'If no other follower stayed connected, the leader itself probably stopped, paused or was cut off.',
        ),
      ]
    : [lead];
}

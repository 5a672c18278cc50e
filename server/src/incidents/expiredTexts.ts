import { t } from '@vscode/l10n';
import { capitalised, serverName } from '../facts/names.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { ExpiredSessions } from './expiredSessions.ts';
import { type IncidentTexts, joinSentences } from './incidentTexts.ts';
import { labelWithServers, withAmount } from './titles.ts';

const texts = (...brief: string[]): Pick<IncidentTexts, 'words' | 'brief'> => ({
  words: joinSentences(brief),
  brief,
});

/** The texts for many sessions that expired outside any known outage. */
export function expiredTexts({
  count,
  from,
  to,
  server,
  cause,
  wereAllServing,
}: ExpiredSessions): IncidentTexts {
  if (cause.pause)
    return {
      ...texts(
        t(
          '{0} {1}, and {2} sessions expired.',
          t('{0} (leader)', capitalised(serverName(server))),
          cause.verbPhrase,
          count,
        ),
        t('No server dropped out.'),
      ),
      title: labelWithServers(withAmount(cause.label, formatDuration(cause.pause.to - cause.pause.from)), [
        server,
      ]),
      label: cause.label,
      effect: t('{0} sessions expired · no server dropped out', count),
    };
  const span = to - from < 1_000 ? t('within a second') : t('within {0}', formatDuration(to - from));
  return {
    ...texts(
      wereAllServing
        ? t('{0} sessions expired {1} while all servers were available.', count, span)
        : t('{0} sessions expired {1}.', count, span),
      t('Their clients {0}.', cause.verbPhrase),
    ),
    title: t('{0} sessions expired', count),
    label: t('Expired sessions'),
    effect: wereAllServing ? t('{0} · all servers available', span) : span,
  };
}

import { t } from '@vscode/l10n';
import { capitalised, serverName } from '../facts/names.ts';
import { formatDuration } from '../protocol/spans.ts';
import { titleFrom } from '../protocol/title.ts';
import type { ExpiredSessions } from './expiredSessions.ts';
import { effectFields, type IncidentTexts } from './incidentTexts.ts';
import { withHeadline } from './statements.ts';
import { titleWithServers } from './titles.ts';

/** The texts for many sessions that expired outside any known outage. */
export function expiredTexts({ count, from, to, server, cause }: ExpiredSessions): IncidentTexts {
  if (cause.pause)
    return {
      statements: withHeadline([
        t(
          '{0} {1}, and {2} sessions expired.',
          t('{0} (leader)', capitalised(serverName(server))),
          cause.verbPhrase,
          count,
        ),
        t('No server dropped out.'),
      ]),
      ...titleWithServers(cause.label, [server], formatDuration(cause.pause.to - cause.pause.from)),
      ...effectFields(t('{0} sessions expired', count), t('no server dropped out')),
    };
  const span = to - from < 1_000 ? t('within a second') : t('within {0}', formatDuration(to - from));
  const brief = [
    t('{0} sessions expired {1}.', count, span),
    t('{0} {1}.', capitalised(serverName(server)), cause.verbPhrase),
  ];
  return {
    statements: withHeadline([...brief, cause.detail], brief.length),
    ...titleFrom(t('Expired sessions'), undefined, t('{0} sessions expired', count)),
    ...effectFields(span),
  };
}

import { t } from '#translate';
import { longestPause } from '../diagnosis/pauseTexts.ts';
import { periodAt, type ServerPause } from '../facts/cluster.ts';
import { capitalised, serverName } from '../facts/names.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { formatDuration } from '../protocol/spans.ts';
import { titleFrom } from '../protocol/title.ts';
import type { ExpiredSessions } from './expiredSessions.ts';
import { effectOf, type IncidentTexts } from './incidentTexts.ts';
import { withHeadline } from './statements.ts';
import { titleWithServers } from './titles.ts';

/** The texts for many sessions that expired outside any known outage. */
export function expiredTexts(burst: ExpiredSessions): IncidentTexts {
  const { count, from, to, server, cause, sample } = burst;
  if (cause.pause) return pauseTexts(burst, cause.pause);
  const span = to - from < 1_000 ? t('within a second') : t('within {0}', formatDuration(to - from));
  const expired = t('{0} sessions expired', count);
  if (sample) {
    const headline = t('{0} sessions expired {1}: {2}.', count, span, cause.verbPhrase);
    const basis = t('{0} of {1} examined sessions show this.', sample.agreeing, sample.size);
    return {
      statements: withHeadline([headline, basis, ...originSentences(burst), cause.detail], 1),
      ...(cause.servers.length > 0
        ? titleWithServers(cause.label, cause.servers)
        : titleFrom(cause.label, undefined)),
      effect: effectOf(expired, span),
    };
  }
  const observed = [
    t('{0} sessions expired {1}.', count, span),
    ...originSentences(burst),
    t('{0} {1}.', capitalised(serverName(server)), cause.verbPhrase),
  ];
  return {
    statements: withHeadline([...observed, cause.detail], observed.length),
    ...titleFrom(t('Expired sessions'), undefined, expired),
    effect: span,
  };
}

function pauseTexts({ count, cause }: ExpiredSessions, { server, from }: ServerPause): IncidentTexts {
  const name = capitalised(serverName(server));
  const subject = periodAt(server, from)?.role === 'leading' ? t('{0} (leader)', name) : name;
  return {
    statements: withHeadline([
      t('{0} {1}, and {2} sessions expired.', subject, cause.verbPhrase, count),
      t('No server dropped out.'),
      cause.guess && cause.detail,
    ]),
    ...titleWithServers(cause.label, [server], longestPause([cause], true)),
    effect: effectOf(t('{0} sessions expired', count), t('no server dropped out')),
  };
}

/** Says what all sessions share, unless that points away from the server that stalled. */
function originSentences({ creator, clientHost, cause, sample }: ExpiredSessions): string[] {
  const sentences: string[] = [];
  if (creator && (!sample || cause.servers.includes(creator)))
    sentences.push(t('All were created on {0}.', serverName(creator)));
  if (clientHost && cause.servers.length === 0)
    sentences.push(t('All connected from {0}.', quoteLog(clientHost)));
  return sentences;
}

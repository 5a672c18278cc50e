import { t } from '#translate';
import type { ServerPause } from '../facts/cluster.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { OutageFinding } from './rule.ts';

type Paused = Pick<OutageFinding, 'pause' | 'longerPause'>;

/** Whether a pause may have been longer than the logs show. */
export const isLowerBound = (pause: ServerPause): boolean =>
  pause.isLowerBound ?? pause.isUnfinished ?? false;

/** Formats the length of the longest pause or freeze among some findings; empty if there was none. */
export function longestPause(findings: readonly Paused[], isCompact = false): string {
  const longest = longestOf(findings);
  if (!longest) return '';
  const duration = formatDuration(longest.to - longest.from);
  if (!isLowerBound(longest)) return duration;
  return isCompact ? `≥ ${duration}` : t('at least {0}', duration);
}

/** Returns the name of a pause without its GC cause: `Full GC` for `Full GC (Ergonomics)`. */
export const pauseName = ({ title }: ServerPause): string =>
  title?.replace(/ \(.*/s, /^“[^”]* \(/.test(title) ? '”' : '') ?? t('GC pause');

/**
 * Formats the longest pause of several servers, to follow "up to". A pause that was inferred, not logged,
 * gets "about" or "or more".
 */
export function upperBoundOfPauses(findings: readonly Paused[]): string {
  const longest = longestOf(findings);
  if (!longest) return '';
  const duration = formatDuration(longest.to - longest.from);
  if (isLowerBound(longest)) return t('{0} or more', duration);
  return longest.location ? duration : t('about {0}', duration);
}

const longestOf = (findings: readonly Paused[]): OutageFinding['pause'] =>
  findings
    .flatMap(({ pause, longerPause }) => longerPause ?? pause ?? [])
    .sort((a, b) => b.to - b.from - (a.to - a.from))[0];

/** Lists the causes that fit a silent log. Only a GC log can rule out a GC pause. */
export const silenceSuspects = (hasGcLog: boolean): string =>
  hasGcLog
    ? t('a freeze of the process or its host, a blocked thread, or a stalled link')
    : t('a freeze of the process or its host, a GC pause, a blocked thread, or a stalled link');

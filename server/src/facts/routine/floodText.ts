import { t } from '#translate';
import type { ActorKind } from '../../log/actors.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { formatCount } from '../../protocol/units.ts';
import type { ActorCount } from './actorCounts.ts';
import type { Flood } from './flood.ts';

/** Formats `10.1.0.77 opened 4,800 of 4,870 sessions in 4 min`, or `4,870 in 4 min, from 212 addresses`. */
export function floodText({ from, to, count, leader, spread, opensSessions }: Flood): string {
  const total = formatCount(count);
  const length = formatSpan(Math.max(1, Math.round((to - from) / 1000)) * 1000);
  if (leader) {
    const values = [actorName(leader), formatCount(leader.during), total, length];
    return opensSessions
      ? t('{0} opened {1} of {2} sessions in {3}', ...values)
      : t('{0} is in {1} of {2} such lines in {3}', ...values);
  }
  if (!spread) return t('more often · {0} in {1}', total, length);
  const amount = opensSessions
    ? t('{0} sessions in {1}', total, length)
    : t('{0} such lines in {1}', total, length);
  const number = spread.atLeast ? t('over {0}', formatCount(spread.count)) : formatCount(spread.count);
  return t('{0}, {1}', amount, spreadText(spread.kind, number));
}

function actorName({ kind, value }: ActorCount): string {
  if (kind === 'user') return t('user {0}', quoteLog(value));
  if (kind === 'session') return value.startsWith('0x') ? t('session {0}', value) : value;
  return kind === 'path' || /^[a-z].{0,300}[g-z]/i.test(value) ? quoteLog(value) : value;
}

function spreadText(kind: ActorKind, number: string): string {
  if (kind === 'user') return t('from {0} users', number);
  return kind === 'path' ? t('for {0} paths', number) : t('from {0} addresses', number);
}

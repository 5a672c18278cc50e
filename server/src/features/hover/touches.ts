import { t } from '#translate';
import { instant } from '../../log/instant.ts';
import type { SessionTouch } from '../../log/token.ts';
import { formatMoment } from '../../log/zone.ts';
import { escapeMarkdown, inlineCode, table } from '../../output/markdownText.ts';
import { hashCollisions } from '../../zookeeper/hashCollisions.ts';
import { epochOfStamp, formatSessionId, formatUptime, readSessionId } from '../../zookeeper/ids.ts';
import { formatHash } from '../sessions/decodedId.ts';
import type { Popup } from './popup.ts';

/** The maximum number of sessions listed in VS Code's hover, and in that of other editors. */
const MAX_ROWS_IN_POPUP = 4;
const MAX_ROWS = 20;
/** Java 8 turns a HashMap bucket with more entries than this into a tree. */
const TREEIFY_THRESHOLD = 8;

/**
 * Explains a learner's reply to a ping, which lists the sessions it touched. Sessions that share a Java hash
 * are counted and listed first.
 */
export function explainTouches(touches: readonly SessionTouch[], popup?: Popup): string {
  const groups = hashCollisions(touches.map(({ session }) => session));
  const ranks = new Map(groups.flat().map((id, rank) => [id, rank]));
  const rankOf = ({ session }: SessionTouch): number => ranks.get(session) ?? ranks.size;
  const listed = [...touches]
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, popup ? MAX_ROWS_IN_POPUP : MAX_ROWS);
  const ids = touches.map(({ session }) => formatSessionId(session));
  const heading = [
    `**${t('Ping payload: {0}', pingSummary(touches))}**`,
    ...(listed.length < touches.length ? [t('{0} shown', listed.length)] : []),
    ...(popup ? [`[${t('Copy ids')}](${popup.copyLink(ids.join('\n'))})`] : []),
  ];
  const columns = [t('Session'), 'myid', t('timestamp'), t('counter'), t('Timeout'), t('Java hash')];
  // The last column matters only if some hashes collide.
  const cellsOf = (cells: readonly string[]): string[] =>
    withColumnGaps(groups.length > 0 ? cells : cells.slice(0, -1));
  return [
    heading.join(' · '),
    '---',
    escapeMarkdown(collisionNote(groups)),
    table(cellsOf(columns), listed.map(rowOf).map(cellsOf)),
  ].join('\n\n');
}

/** Formats `300 sessions, 12 share a Java hash`. */
export function pingSummary(touches: readonly SessionTouch[]): string {
  if (touches.length === 1) return t('1 session');
  const colliding = hashCollisions(touches.map(({ session }) => session)).flat().length;
  return colliding === 0
    ? t('{0} sessions, none share a Java hash', touches.length)
    : t('{0} sessions, {1} share a Java hash', touches.length, colliding);
}

function collisionNote(groups: readonly (readonly bigint[])[]): string {
  const largest = groups[0]?.length;
  if (largest === undefined) return t('These sessions were active since the previous ping.');
  return largest > TREEIFY_THRESHOLD
    ? t(
        'Ids with the same Long.hashCode() always share a HashMap bucket, which slows their lookups. The largest group has {0} ids. Java 7 searches such a bucket linearly; Java 8 and later use a much faster tree.',
        largest,
      )
    : t(
        'Ids with the same Long.hashCode() always share a HashMap bucket, which slows their lookups. The largest group has only {0} ids, which is too few to cause a noticeable delay.',
        largest,
      );
}

/** Pads table cells, because VS Code leaves almost no space between columns. */
const withColumnGaps = (cells: readonly string[]): string[] =>
  cells.map((cell, column) => (column < cells.length - 1 ? `${cell}&nbsp;` : cell));

function rowOf({ session, timeoutMs }: SessionTouch): string[] {
  const { id, myid, counter, clock, stampMs, hash } = readSessionId(session);
  const timestamp =
    clock === 'epoch'
      ? formatMoment(instant(epochOfStamp(stampMs)), 'UTC')
      : t('uptime {0}', formatUptime(stampMs));
  return [
    inlineCode(id),
    String(myid),
    escapeMarkdown(timestamp),
    String(counter),
    `${timeoutMs} ms`,
    inlineCode(formatHash(hash)),
  ];
}

import { t } from '#translate';
import type { Clock } from '../../log/clock.ts';
import type { RecordWithNeighbours } from '../../log/lineSource.ts';
import { card, escapeMarkdown, inlineCode, table } from '../../output/markdownText.ts';
import { incompleteTexts } from '../../protocol/omissions.ts';
import type { SessionAnswer } from '../../protocol/session.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import { decodedParts, decodedTitle, hashWarning } from '../sessions/decodedId.ts';
import { sessionAnswer } from '../sessions/session.ts';
import { endingStepOf, outcomeLine, znodeText } from '../sessions/sessionOutcome.ts';
import type { HoverContext, HoverSessions } from './context.ts';

/** The maximum width in columns of a host's name, and of its address. */
const MAX_NAME_WIDTH = 30;
/** The maximum width in columns of the session's outcome, which is two lines. */
const MAX_OUTCOME_WIDTH = 180;

/** The position of an id. Columns count UTF-16 units. */
interface IdPosition {
  readonly line: number;
  readonly character: number;
  readonly record: RecordWithNeighbours['record'] | undefined;
}

/** The clock is undefined until the time zone of the log is known. */
type SessionContext = Pick<HoverContext, 'sessions' | 'dialect' | 'correlateLink'> & {
  readonly clock: Clock | undefined;
};

/**
 * Explains a session id: myid, timestamp and counter first, then one line on what happened to the session.
 */
export function explainSession(id: bigint, position: IdPosition, context: SessionContext): string {
  const { sessions, clock, dialect } = context;
  const answer = sessions?.answer ?? sessionAnswer(id);
  if (answer.clock === 'unknown' && !answer.logs)
    return card(t('Session {0}', answer.id), '', [], [answer.reason]);
  const zone = clock?.zone.name ?? 'UTC';
  const parts = decodedParts(answer, zone, MAX_NAME_WIDTH).map(([name, hex, meaning]) => [
    escapeMarkdown(name),
    inlineCode(hex),
    escapeMarkdown(meaning),
  ]);
  const stamp =
    dialect.timeBase === 'utc' || dialect.timeBase === 'local' ? position.record?.stamp : undefined;
  const isDated = stamp !== undefined && Number.isFinite(stamp);
  const hoveredAt = isDated ? clock?.toInstant(stamp) : undefined;
  const outcome = outcomeLine(answer, zone, hoveredAt);
  const address = answer.client?.address;
  const activity = [
    answer.namedBy && t('Logged by {0}', answer.namedBy),
    address && t('Connected from {0}', address),
    znodeText(answer),
  ]
    .filter(Boolean)
    .join(' · ');
  const summary = [
    outcome && truncatedToWidth(outcome, MAX_OUTCOME_WIDTH),
    truncatedToWidth(activity, MAX_OUTCOME_WIDTH / 2),
    hashWarning(answer),
    readingStatus(sessions),
  ];
  const isOnDatedLine = isDated && position.record?.line === position.line;
  return [
    `**${escapeMarkdown(decodedTitle(answer))}**`,
    '---',
    parts.length > 0 ? table(['', '', ''], parts) : escapeMarkdown(answer.reason),
    summary.flatMap((line) => (line ? escapeMarkdown(line) : [])).join('  \n'),
    footer(answer, position, isOnDatedLine ? context.correlateLink?.(position.line) : undefined, sessions),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Says why the outcome may be incomplete, or that no log mentions the session. */
function readingStatus(sessions: HoverSessions | undefined): string | undefined {
  if (!sessions) return undefined;
  if (!sessions.answer) return t('The logs are still being read.');
  const { logs } = sessions.answer;
  const pendingCount = logs?.pending.length ?? 0;
  if (pendingCount > 0)
    return t(
      pendingCount === 1 ? 'One log is still being read.' : '{0} logs are still being read.',
      pendingCount,
    );
  if (sessions.isPartial) return t('The logs are still being read.');
  if (!logs) return undefined;
  if (sessions.skippedLogs > 0) return t('Logs not searched: {0}', sessions.skippedLogs);
  const [incomplete] = incompleteTexts(logs);
  if (incomplete !== undefined) return escapeMarkdown(incomplete);
  return (logs.seen ?? sessions.answer.client) ? undefined : t('Not found in the logs.');
}

/**
 * Returns the links, or a hint for editors without our commands. If the id is not on a dated line, the
 * Correlate link uses the session's end, or else its first mention.
 */
function footer(
  { id, logs }: SessionAnswer,
  { line, character }: IdPosition,
  correlateHere: string | undefined,
  sessions: HoverSessions | undefined,
): string {
  const links = sessions?.links;
  if (!links) return logs?.seen ? t('Full history: {0}', inlineCode(`log-lens session ${id} FOLDER`)) : '';
  const fallbackLine = logs && (endingStepOf(logs.life) ?? logs.seen?.first);
  const correlate = correlateHere ?? (fallbackLine && links.correlate(fallbackLine.uri, fallbackLine.line));
  return [
    `[${t('History')}](${links.history(id)})`,
    `[${t('References')}](${links.references(line, character)})`,
    ...(correlate ? [`[${t('Correlate')}](${correlate})`] : []),
    `[${t('Copy')}](${links.copy(id)})`,
  ].join(' · ');
}

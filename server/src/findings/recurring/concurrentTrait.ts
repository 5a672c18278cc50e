import { t } from '#translate';
import type { Cluster } from '../../facts/cluster.ts';
import { shownTemplate } from '../../facts/messages/repeatedWarnings.ts';
import { comparedMessages, locationAt } from '../../facts/recurring/comparedMessages.ts';
import { type ComparedTimes, findPrecursors } from '../../facts/recurring/precursors.ts';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import { messageLine } from '../../facts/routine/template.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import type { CommonTrait, Incident } from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { formatRoughly, paragraph } from '../sentences.ts';

/** Matches the faults of a host or network. Any other complaint may be a mere effect of the outage. */
const HOST_FAULT =
  /(?:network|host) (?:is )?(?:unreachable|down)|no route to host|link (?:is )?down|lost carrier|carrier lost|UnknownHost|name resolution|no buffer space|table full|cannot allocate memory|I\/O error, dev|Input\/output error/i;
/** Only this much of each occurrence is compared. */
const COMPARED_MS = MINUTE_MS;

/**
 * Finds a fault that another program logs during most occurrences, and not in ordinary minutes. Rejects with the
 * signal's reason.
 */
export async function findConcurrentTrait(
  occurrences: readonly Incident[],
  before: ComparedTimes,
  logs: readonly DatedLog[],
  { omissions }: Cluster,
  control: TaskControl,
): Promise<CommonTrait | undefined> {
  const spans = occurrences
    .filter(({ from }) => before.starts.includes(from))
    .map(({ from, to }) => ({ from, to: Math.min(to, from + COMPARED_MS) }));
  // What comes during an occurrence is a precursor of its end.
  const ends = spans.map(({ to }) => to);
  const comparison: ComparedTimes = {
    ...before,
    starts: ends,
    otherHours: [],
    isCalm: (span) => (ends.includes(span.to) ? span.to - span.from <= COMPARED_MS : before.isCalm(span)),
  };
  const others = logs.filter(({ log }) => isFromOtherProgram(log));
  const { messages } = await comparedMessages(others, comparison, omissions, control);
  for (const { message, ordinary, leadTimes, windowMs } of findPrecursors(messages, comparison)) {
    const during = leadTimes.filter(({ at }) => spans.some(({ from, to }) => from <= at && at <= to));
    const at = locationAt(message, during[0]?.at);
    const log = others.find((other) => other.log.uri === at?.uri)?.log;
    if (!at || !log || ordinary.hits > 0 || during.length <= spans.length / 2) continue;
    const record = await recordOnLine(log, at.line).catch(() => undefined);
    if (!record || !HOST_FAULT.test(messageLine(record))) continue;
    const template = shownTemplate(record.fields['exception']?.toString() ?? shortMessage(record.message));
    const frequency =
      during.length === occurrences.length
        ? t('all {0}', during.length)
        : t('{0} of {1} occurrences compared', during.length, spans.length);
    const words = paragraph([
      t('{0} came during {1}.', quoteLog(template), frequency),
      t(
        'For comparison, it never came in {0} of normal operation.',
        formatRoughly(ordinary.total * windowMs),
      ),
      t('This is a correlation, not a proven cause.'),
    ]);
    return { words, template, at };
  }
  return undefined;
}

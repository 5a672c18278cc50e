import { t } from '#translate';
import type { Clock } from '../log/clock.ts';
import { withoutColourCodes } from '../log/copiedText.ts';
import { type Instant, type Stamp, stamp } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import type { Hit, LogHits } from '../protocol/correlation.ts';
import { truncated } from '../protocol/truncated.ts';
import type { Neighbourhood } from '../reading/around/neighbourhood.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { describeLanding, withPauseRemark, type Surroundings } from './landing.ts';
import type { CorrelationQuery } from './query.ts';

/** The records of a log around the pivot, and how near the closest one is. */
export interface LogAnswer extends Pick<LogHits, 'landing' | 'explanation' | 'hits' | 'more'> {
  readonly remark?: string | undefined;
  readonly nearest?: Hit | undefined;
  provisional?: true | undefined;
}

/** Builds the answer for a log with no records to show. */
export const emptyAnswer = (landing: LogHits['landing'], explanation: string): LogAnswer => ({
  landing,
  explanation,
  hits: [],
  more: 0,
});

/**
 * Adds a log's URI, format and clock to its answer. The fields are copied one by one, because spreading
 * objects of many shapes is slow here.
 */
export function toLogHits({ log, clock, node, program, writerName }: DatedLog, result: LogAnswer): LogHits {
  const { landing, explanation, remark, nearest, hits, more, provisional } = result;
  const answer: LogHits = {
    uri: log.uri,
    format: log.recognition.format.id,
    zone: clock.zone,
    offsetMs: clock.offsetMs,
    landing,
    explanation,
    hits,
    more,
  };
  if (node !== undefined) answer.node = node;
  if (program !== undefined) answer.program = program;
  if (writerName !== undefined) answer.writerName = writerName;
  if (remark !== undefined) answer.remark = remark;
  if (nearest) answer.nearest = nearest;
  if (provisional) answer.provisional = provisional;
  return answer;
}

/** Describes the records around the pivot. `damage` is appended to the explanation. */
export function describeAnswer(
  { log, clock }: DatedLog,
  { pivot, window, zone, rotatedUris }: CorrelationQuery,
  around: { readonly stamp: Stamp },
  records: Neighbourhood,
  damage: readonly string[] = [],
): LogAnswer {
  const { plusMinusMs, reason } = clock.zone;
  const unquotedExtent = rotatedUris?.has(log.uri) ? 'file' : 'log';
  const surroundings: Surroundings = {
    pivot,
    zone,
    before: elapsedMs(clock, around.stamp, records.before, -1),
    after: elapsedMs(clock, around.stamp, records.after, 1),
    resolution: log.dialect.resolution,
    reach: { before: pivot - window.from, after: window.to - pivot },
    extent: log.quoted ? 'quoted' : unquotedExtent,
    dating: plusMinusMs === undefined ? undefined : { plusMinusMs, reason },
  };
  const { landing, explanation, remark } = withPauseRemark(
    records.hits,
    clock,
    pivot,
    describeLanding(surroundings),
  );
  return {
    landing,
    explanation: [explanation, ...damage].join(t('; ')),
    remark,
    hits: records.hits.map((record) => hitOf(record, clock, pivot)),
    more: records.more,
    nearest: records.nearest && hitOf(records.nearest, clock, pivot),
    provisional: undefined,
  };
}

/**
 * Converts a distance between timestamps to elapsed time. The two differ if the clock was changed in between.
 */
function elapsedMs(
  clock: Clock,
  from: Stamp,
  distance: number | undefined,
  sign: 1 | -1,
): number | undefined {
  if (distance === undefined) return undefined;
  const elapsed = sign * (clock.toInstant(stamp(from + sign * distance)) - clock.toInstant(from));
  return elapsed >= 0 ? elapsed : distance;
}

/** Converts a record to a {@link Hit}, with its time relative to the pivot. */
export function hitOf(record: LogRecord, clock: Clock, pivot: Instant): Hit {
  const { line, endLine, byteOffset, level, kind, detail, message, fields } = record;
  const instant = clock.toInstant(record.stamp);
  const deltaMs = instant - pivot;
  const exception = fields['exception'];
  const text = withoutColourCodes(
    truncated(typeof exception === 'string' ? `${message} · ${exception}` : message, MAX_TEXT_LENGTH),
  );
  // The line number is NaN if the record was found without an index.
  const hit: Hit = Number.isNaN(line)
    ? { byteOffset, instant, deltaMs, text }
    : { line, endLine, byteOffset, instant, deltaMs, text };
  if (level && !detail) hit.level = level;
  if (kind) hit.kind = kind;
  return hit;
}

/** Shortens a text for a row of a list: a record may be megabytes long. */
const MAX_TEXT_LENGTH = 500;

import { t } from '#translate';
import { memberAt, memberIdentity } from '../../correlation/members.ts';
import type { History } from '../../facts/state/history/history.ts';
import { type Clock, correctedStepMs } from '../../log/clock.ts';
import type { Dialect } from '../../log/format.ts';
import type { Instant } from '../../log/instant.ts';
import { type LineSource, recordAtLine, type RecordSpan } from '../../log/lineSource.ts';
import { offsetLabel, offsetMinutes } from '../../log/zone.ts';
import { dayText } from '../../protocol/zoneTexts.ts';
import type { CursorAnswer, CursorParams } from '../../protocol/cursor.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { AddressBook } from '../../workspace/nodes/addressBook.ts';
import type { Member } from '../../workspace/nodes/ensemble.ts';

/** The log that contains the cursor. */
export interface CursorContext {
  readonly source: LineSource;
  readonly dialect: Dialect;
  readonly clock: Clock;
  /** The server that wrote the log, if known. */
  readonly member: Member | undefined;
  /** Undefined until the incidents are found. */
  readonly history?: History | undefined;
  /** Undefined until the servers are identified. */
  readonly addresses?: AddressBook | undefined;
}

/**
 * Returns the server, role, time zone and time gaps at a line, reading only nearby lines. An undated line
 * gets only the server.
 */
export function cursor(
  context: CursorContext,
  params: Pick<CursorParams, 'line' | 'anchorLine'>,
): CursorAnswer {
  const { source, member, addresses } = context;
  const [text = ''] = source.lines(params.line, params.line + 1);
  const about = addresses?.serversIn(text, member?.node.myid) ?? [];
  return { ...timesAt(context, params), ...(about.length > 0 && { about }) };
}

function timesAt(
  { source, dialect, clock, member, history }: CursorContext,
  { line, anchorLine = line }: Pick<CursorParams, 'line' | 'anchorLine'>,
): CursorAnswer {
  const surrounding = recordAtLine(source, dialect, line);
  const at = instantOf(surrounding?.record, clock, dialect);
  if (at === undefined) return member ? { member: memberIdentity(member) } : {};
  const previous = instantOf(surrounding?.previous, clock, dialect);
  const anchorInstant =
    anchorLine === line
      ? undefined
      : instantOf(recordAtLine(source, dialect, anchorLine)?.record, clock, dialect);
  const { name, reason, assumed, plusMinusMs } = clock.zone;
  const offsetMs = clock.offsetMs + correctedStepMs(clock, at);
  return {
    ...(member ? { member: memberAt(member, at, history) } : {}),
    instant: at,
    ...(offsetMs !== 0 && { offsetMs }),
    zone: {
      name,
      reason,
      assumed,
      ...(plusMinusMs === undefined ? {} : { plusMinusMs }),
      offset: offsetLabel(at, name),
      day: dayText(at, offsetMinutes(name, at)),
      short: shortReason(clock),
    },
    ...(previous === undefined ? {} : { deltaMs: at - previous }),
    ...(anchorInstant === undefined ? {} : { spanMs: Math.abs(at - anchorInstant) }),
  };
}

function instantOf(record: RecordSpan | undefined, clock: Clock, { timeBase }: Dialect): Instant | undefined {
  if (!record || !Number.isFinite(record.stamp) || timeBase === 'uptime' || timeBase === 'none')
    return undefined;
  return clock.toInstant(record.stamp);
}

/** Returns the source of a time zone in a few words: `from GC log`. */
function shortReason({ zone: { assumed, plusMinusMs }, brief = '' }: Clock): string {
  if (assumed) return t('assumed');
  if (plusMinusMs !== undefined) return `± ${formatSpan(plusMinusMs)}`;
  return brief;
}

import { t } from '#translate';
import { MIN_PAUSE_MS } from '../../files/findPauses.ts';
import type { Interval } from '../../log/instant.ts';
import { type RecordWithNeighbours, recordAtLine } from '../../log/lineSource.ts';
import type { SessionTouch, TimedPing } from '../../log/token.ts';
import type { Pause } from '../../protocol/correlation.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { HoverContext } from './context.ts';
import type { PingGc } from './pingDelay.ts';
import type { Card, PopupRow } from './popup.ts';
import { pingSummary } from './touches.ts';

/** Pauses explain a slow ping if they take up at least this share of its duration. */
const COVERING_SHARE = 0.8;
/** The number of lines searched for a ping's payload, above the line with its duration. */
const MAX_LINES_ABOVE = 200;
/** A payload's timestamp may precede the start of the ping by this much, because both are rounded. */
const PAYLOAD_ROUNDING_MS = 5;

/**
 * Explains what delayed a ping: whether a pause covers it and, if none does, which sessions its payload
 * listed.
 */
export function explainPing(
  ping: TimedPing,
  record: RecordWithNeighbours['record'],
  context: HoverContext,
): Pick<Card, 'title' | 'remark' | 'rows'> {
  const title = t(ping.isWriteOnly ? 'Ping write took {0} ms' : 'Ping took {0} ms', ping.durationMs);
  const gc = context.otherLogs?.pingGc;
  const finding = gc && gcFinding(gc, context.otherLogs.nameOf);
  if (finding?.covers) return { title, remark: finding.remark, rows: [finding.row] };
  const payload = payloadOf(ping, record, context);
  const summary = payload && pingSummary(payload.touches);
  const payloadRow: PopupRow = [
    t('Payload'),
    payload
      ? t('{0} (line {1})', pingSummary(payload.touches), payload.line + 1)
      : t('Not logged for this ping, so its sessions are unknown.'),
  ];
  return {
    title,
    remark: [finding?.remark, summary].filter(Boolean).join(' · '),
    rows: [...(finding ? [finding.row] : []), payloadRow],
  };
}

interface GcFinding {
  readonly remark: string;
  readonly row: PopupRow;
  readonly covers?: boolean;
}

function gcFinding(gc: PingGc, nameOf: (uri: string) => string): GcFinding {
  const { verdict, span, isApproximate } = gc;
  const withCertainty = (text: string): string => (isApproximate ? t('probably {0}', text) : text);
  const pauses = (verdict?.pauses ?? []).filter((pause) => overlap(pause, span) > 0);
  const [longest] = [...pauses].sort((a, b) => overlap(b, span) - overlap(a, span));
  if (longest) {
    const isGc = verdict?.logs.includes(longest.uri);
    const pausedMs = Math.round(pauses.reduce((sum, pause) => sum + overlap(pause, span), 0));
    const covers = pausedMs >= COVERING_SHARE * (span.to - span.from);
    const pauseKind = isGc ? t('a GC pause') : t('a JVM pause');
    const remark = covers
      ? t('covered by {0}', pauseKind)
      : t('only {0} ms of it in {1}', pausedMs, pauseKind);
    const location = `${nameOf(longest.uri)}:${longest.line + 1}`;
    const text = `${longest.text} · ${formatSpan(longest.to - longest.from)} · ${location}`;
    return { remark: withCertainty(remark), row: [isGc ? 'GC' : t('Pause'), text], covers };
  }
  if (verdict && verdict.verdict !== 'unknown')
    return {
      remark: withCertainty(t('no GC pause')),
      row: ['GC', t("This server's GC log shows no pause of {0} ms or more during the ping.", MIN_PAUSE_MS)],
    };
  return {
    remark: t('no GC data for this time'),
    row: [
      'GC',
      verdict?.logs.length
        ? t('A pause cannot be ruled out ({0}).', verdict.words)
        : t('No GC log of this server covers this time, so a pause cannot be ruled out.'),
    ],
  };
}

const overlap = ({ from, to }: Pause, span: Interval): number =>
  Math.min(to, span.to) - Math.max(from, span.from);

/**
 * Finds the payload that was logged during a ping: in its own record, or in one above. Pasted records may be
 * wrapped.
 */
function payloadOf(
  { durationMs }: TimedPing,
  { line: recordLine, endLine, stamp: end }: RecordWithNeighbours['record'],
  { source, dialect }: HoverContext,
): { readonly touches: readonly SessionTouch[]; readonly line: number } | undefined {
  const first = Math.max(0, recordLine - MAX_LINES_ABOVE);
  const lines = source.lines(first, Math.min(endLine, recordLine + 1) + 1);
  for (let index = lines.length - 1; index >= 0; index--) {
    const token = dialect.ids?.(lines[index] ?? '').find(({ kind }) => kind === 'touches');
    if (token?.kind !== 'touches') continue;
    const line = first + index;
    const stamp = recordAtLine(source, dialect, line)?.record.stamp;
    if (stamp === undefined) return undefined;
    return stamp >= end - durationMs - PAYLOAD_ROUNDING_MS && stamp <= end
      ? { touches: token.touches, line }
      : undefined;
  }
  return undefined;
}

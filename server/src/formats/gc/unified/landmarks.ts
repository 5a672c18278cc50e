import { t } from '#translate';
import { formatGcTime } from '../../../log/gcTime.ts';
import type { GcEvent } from '../gcEvent.ts';

/** A thread that waits this long for memory noticeably delays a request. */
const LONG_STALL_MS = 200;

/**
 * Returns the outline label of a non-GC line: JVM start or exit, exhausted memory, or a long stall. Undefined
 * for other lines.
 */
export function landmarkOf(
  { kind, name, durationMs, gcId, isDetail }: GcEvent,
  tags = '',
): string | undefined {
  if (kind !== 'other') return undefined;
  const collectorName = gcId === undefined ? /^Using (.{1,60})$/.exec(name)?.[1] : undefined;
  if (collectorName !== undefined && !/\d/.test(collectorName.charAt(0)))
    return t('JVM started: {0}', collectorName);
  if (name === 'Heap' && tags.includes('exit')) return t('JVM exited');
  if (isDetail) return undefined;
  if (durationMs === undefined) return name;
  return durationMs >= LONG_STALL_MS ? `${name} ${formatGcTime(durationMs)}` : undefined;
}

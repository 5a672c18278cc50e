import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import type { ZoneSource } from '../../log/clock.ts';
import type { LogFile } from '../logFile.ts';

/**
 * Returns the most common UTC offset among the log lines quoted in Markdown notes. It is marked as assumed,
 * because the lines without an offset may come from other hosts.
 */
export const usualZoneOfNotes = cached((excerpts: readonly LogFile[]): ZoneSource | undefined => {
  const linesIn = (logs: readonly LogFile[]): number =>
    logs.reduce((sum, { quoted }) => sum + (quoted?.size ?? 0), 0);
  const byOffset = Map.groupBy(excerpts, ({ dialect }) => dialect.writtenOffset);
  byOffset.delete(undefined);
  const [name] = [...byOffset].sort(([, a], [, b]) => linesIn(b) - linesIn(a))[0] ?? [];
  if (name === undefined) return undefined;
  const reason = t('assumed, because most UTC offsets in these notes are {0}', name);
  return { name, reason, assumed: true };
});

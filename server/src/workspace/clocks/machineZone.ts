// This machine's time zone is the last resort for a log. Files in true time can show that it is wrong.
import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import { type Clock, localClock } from '../../log/clock.ts';
import { formatOffset, systemZone } from '../../log/zone.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { offsetBySockets } from './zoneBySockets.ts';
import { offsetByStarts } from './zoneByStarts.ts';

/**
 * Replaces this machine's time zone by the one in which server logs fit their containers or their TCP data. Rejects
 * with the signal's reason.
 */
export async function withMachineZoneChecked(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: TaskControl,
): Promise<ReadonlyMap<string, Clock>> {
  const guessed = logs.filter(({ uri, dialect }) => {
    const { zone, zoneSpan, isFromHost } = clocks.get(uri) ?? {};
    return (
      dialect.timeBase === 'local' && zone?.assumed && zone.name === systemZone() && !zoneSpan && !isFromHost
    );
  });
  const byStarts = await offsetByStarts(guessed);
  const minutes = byStarts ?? (await offsetBySockets(guessed, logs, control));
  if (minutes === undefined) return clocks;
  const name = minutes === 0 ? 'UTC' : formatOffset(minutes);
  const reason =
    byStarts === undefined
      ? t('assumed, because connections then end at the same time in a server log and in the TCP data')
      : t('assumed, because a server log then begins at the start of its container');
  const updated = new Map(clocks);
  for (const { uri } of guessed)
    updated.set(uri, localClock({ name, reason, assumed: true }, clocks.get(uri)?.offsetMs));
  return updated;
}

import { t } from '@vscode/l10n';
import { localClock, type ZoneSource } from '../log/clock.ts';
import { type Instant, stamp } from '../log/instant.ts';
import { parseIso, parseLocalIso } from '../log/zone.ts';
import { commonZone } from '../workspace/clocks/commonZone.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { CannotAnswer } from './pivot.ts';

/**
 * Parses a time that a user entered. Without a time zone, it uses the one that all logs share. Throws
 * {@link CannotAnswer} if there is none, or the time is invalid.
 */
export function parsePivotTime(
  time: string,
  logs: readonly DatedLog[],
): { instant: Instant; zone: ZoneSource } {
  const moment = parseIso(time);
  if (moment !== undefined)
    return {
      instant: moment,
      zone: { name: zoneNameOf(time), reason: t('as entered'), assumed: false },
    };
  const local = parseLocalIso(time);
  const zone = local === undefined ? undefined : commonZone(logs);
  if (local !== undefined && zone) return { instant: localClock(zone).toInstant(stamp(local)), zone };
  throw new CannotAnswer(
    local === undefined
      ? t(
          '"{0}" is not a valid time. Enter a time with its time zone, such as 2023-10-24T10:32:31.666+08:00.',
          time,
        )
      : t(
          '"{0}" needs a time zone, because these logs use several. Example: 2023-10-24T10:32:31.666+08:00.',
          time,
        ),
  );
}

function zoneNameOf(time: string): string {
  const offset = /([+-]\d\d)(?::?(\d\d))?$/.exec(time.trim());
  return offset ? `${offset[1]}:${offset[2] ?? '00'}` : 'UTC';
}

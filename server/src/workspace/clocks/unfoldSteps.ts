// After a step back, a log has some timestamps twice. Only the order of its lines tells them apart.
import type { LogFile } from '../../files/logFile.ts';
import { cachedByKey } from '../../log/cached.ts';
import type { Clock, MeasuredStep } from '../../log/clock.ts';
import { stamp } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import { restampedLog } from './restampedLog.ts';
import { stepsBackIn } from './stepsBack.ts';

/** A restamped log is read again, and without the fast paths. */
const MAX_BYTES = 8 << 20;

const unfoldedLogs = cachedByKey<LogFile | undefined>();

/** Takes a logged step back out of the stamps of a log, from the line at which its time goes back. */
export async function withoutStepBack(
  log: LogFile,
  clock: Clock,
  step: MeasuredStep | undefined,
): Promise<LogFile | undefined> {
  if (step?.source !== 'time daemon' || step.byMs > 0 || log.decoded || log.size > MAX_BYTES)
    return undefined;
  const { after, byMs } = step;
  const isRepeated = (at: number): boolean => after + byMs - CLOCK_TOLERANCE_MS <= at && at <= after;
  const found = await stepsBackIn(log).catch(() => undefined);
  const drop = only(
    (found?.steps ?? []).filter(({ from, to }) =>
      [from, to].every((each) => isRepeated(clock.toInstant(each))),
    ),
  );
  if (!drop) return undefined;
  return unfoldedLogs(log, `${drop.line} ${byMs}`, () =>
    Promise.resolve(
      restampedLog(log, (written, line) => (line < drop.line ? written : stamp(written - byMs))),
    ),
  );
}

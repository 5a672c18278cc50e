import type { LogFile } from '../../files/logFile.ts';
import { lineAt } from '../../files/slices/sliceText.ts';
import type { Clock, MeasuredStep } from '../../log/clock.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { formatDuration } from '../../protocol/spans.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import type { Cluster } from '../cluster.ts';
import type { Omissions } from '../omissions.ts';
import { type SingleLogStep, uptimeSteps } from './singleLogSteps.ts';

/**
 * A jump of a server's clock. `source` is the evidence: when other servers logged the same events, or the
 * uptime in its GC log. Timestamps that go back prove nothing: files get overwritten or joined.
 */
export type ServerStep =
  | (MeasuredStep & { readonly clock: Clock; readonly isCorrected: boolean })
  | (SingleLogStep & { readonly source: 'uptime' });

/** Finds the steps of a server's clock from the best source that shows any. Never rejects. */
export async function serverSteps(
  logs: readonly { log: LogFile; clock: Clock }[],
  periods: readonly RolePeriod[],
  omissions?: Omissions,
): Promise<ServerStep[]> {
  const clock = logs.find(({ log }) => log.dialect.messages)?.clock;
  if (clock?.error?.steps.length) {
    const { steps, correctedStep } = clock.error;
    return steps.map((step) => ({ ...step, clock, isCorrected: step === correctedStep }));
  }
  for (const { log, clock: logClock } of logs) {
    const steps = (await uptimeSteps(log, logClock, omissions)).filter(
      (step) => !isInterruption(step, periods),
    );
    if (steps.length > 0) return steps.map((step) => ({ ...step, source: 'uptime' }));
  }
  return [];
}

/** Formats the size of a step: `−40 s`. */
export const signedSpan = (byMs: number): string =>
  `${byMs < 0 ? '−' : '+'}${formatDuration(Math.abs(byMs))}`;

/** How long after a time jump a suspended server may notice that it lost its role, in ms. */
const NOTICE_MS = 10_000;

/**
 * Whether a forward jump has another explanation: the next JVM writes to the same file, or a suspended
 * virtual machine resumes.
 */
const isInterruption = ({ byMs, after, before }: SingleLogStep, periods: readonly RolePeriod[]): boolean =>
  byMs > 0 &&
  periods.some(
    ({ role, from }) =>
      (role === 'starting' || role === 'looking') && after <= from && from <= before + NOTICE_MS,
  );

/** Finds the numbers of the lines by which a step was measured. */
export const stepLines = (
  { lines }: MeasuredStep,
  { logs }: Cluster,
): Promise<(LineLocation | undefined)[]> =>
  Promise.all(
    lines.map(async ({ uri, byteOffset }) => {
      const log = logs.find((datedLog) => datedLog.log.uri === uri)?.log;
      const timeIndex = await log?.timeIndex().catch(() => undefined);
      return log && timeIndex && { uri, line: await lineAt(log, timeIndex, byteOffset) };
    }),
  );

// After a step that is not corrected, a server's lines fall among the events of another time.
import { t } from '#translate';
import { cachedAsync } from '../../log/cached.ts';
import { type Instant, instant, type Span } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { MAX_REST_MS } from '../../workspace/clocks/skew/correctableStep.ts';
import { stepsBackIn } from '../../workspace/clocks/stepsBack.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { isMemberRole } from '../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { isServing, type Server } from '../cluster.ts';
import { serverName } from '../names.ts';
import { STATE_TOLERANCE_MS } from '../state/history/coverage.ts';
import { serverSteps, signedSpan } from './serverSteps.ts';
import { endOf, type Step, stepsForward } from './stepsForward.ts';

/** The times that a clock showed twice, and the first line after it was set back. */
type StepBack = Span & LineLocation;

/** Finds where a server's clock was set back, oldest first. Never rejects. */
export const stepsBackOf = cachedAsync(async ({ logs, coverage, omissions }: Server): Promise<StepBack[]> => {
  const steps = await mapConcurrently(coverage === 'complete' ? logs : [], 1, async ({ log, clock }) => {
    const found = await stepsBackIn(log).catch((error: unknown) => omissions?.onUnreadable(log)(error));
    return (found?.steps ?? []).map(({ from, to, line }) => ({
      from: clock.toInstant(to),
      to: clock.toInstant(from),
      uri: log.uri,
      line,
    }));
  });
  return steps.flat().filter(({ from, to }) => to - from > STATE_TOLERANCE_MS);
});

/** Whether a span has times that a host's captures show twice, although its server's log is corrected. */
export function isNearStepBack({ logs }: Server, { from, to }: Span): boolean {
  const { after = NaN, byMs = 0 } = logs[0]?.clock.error?.correctedStep ?? {};
  return byMs < 0 && after + byMs <= to && from <= after - byMs;
}

/**
 * Ends a server's roles and messages at a step of its clock in the last minutes of its log. The logs of its peers then
 * show what became of it.
 */
export async function withoutSteppedEnds(servers: readonly Server[], ensemble: Ensemble): Promise<Server[]> {
  const complete = servers.filter(({ coverage }) => coverage === 'complete');
  if (complete.length < 2) return [...servers];
  const steps = new Map<Server, Step>();
  for (const server of complete) {
    const step = await lastStepBack(server);
    if (step) steps.set(server, step);
  }
  // Seen from the other servers, a step back looks like a step forward of them all.
  const found = steps.size > 0 ? steps : await stepsForward(complete, ensemble);
  // Clocks that step together still agree.
  if (found.size > 1) return [...servers];
  return mapConcurrently(servers, 1, async (server) => {
    const step = found.get(server);
    return step ? untilStep(server, step, await stepNote(server, step)) : server;
  });
}

/** Says how far a clock stepped. A log's own timestamps go back by less, because time passed between its lines. */
async function stepNote(server: Server, { mayBeStall, backMs }: Step): Promise<string> {
  const name = serverName(server);
  const measured = only(await serverSteps([...server.logs, ...server.gcLogs], server.periods));
  if (measured)
    return t('The clock of {0} stepped by {1} shortly before its log ends.', name, signedSpan(measured.byMs));
  if (backMs !== undefined)
    return t(
      'The clock of {0} stepped back by at least {1} shortly before its log ends.',
      name,
      formatDuration(backMs),
    );
  return mayBeStall
    ? t('The clock of {0} may have stepped shortly before its log ends.', name)
    : t('The clock of {0} stepped shortly before its log ends.', name);
}

async function lastStepBack(server: Server): Promise<Step | undefined> {
  const step = (await stepsBackOf(server)).find(
    ({ from, to }) => Math.max(to, endOf(server)) - from <= MAX_REST_MS,
  );
  if (!step) return undefined;
  return {
    after: instant(step.to),
    backMs: step.to - step.from,
    isLater: (at, location) =>
      location?.uri === step.uri && location.line !== undefined ? location.line >= step.line : at > step.to,
  };
}

function untilStep(server: Server, { after, isLater }: Step, stepText: string): Server {
  const firstLater = server.periods.findIndex(({ from, location }) => isLater(from, location));
  const periods = firstLater < 0 ? server.periods : server.periods.slice(0, firstLater);
  const last = periods.at(-1);
  if (!last) return server;
  const troubles = server.troubles.filter((trouble) => !isLater(trouble.at, trouble));
  // The leader's line about an attempt that has just begun does not show that it succeeded.
  const attemptMs = isMemberRole(last) && !isServing(last) ? STATE_TOLERANCE_MS : 0;
  const to = instant(Math.max(after, last.from + attemptMs, troubles.at(-1)?.at ?? after));
  const note = t('{0} {1}', stepText, t('From then on, its state is taken from the other logs.'));
  server.omissions?.add(note, { from: to, to: Infinity });
  return {
    ...server,
    periods: periods.with(-1, endedAt(last, to)),
    troubles,
    pauses: server.pauses.filter((pause) => troubles.includes(pause)),
    // A step forward looks like a silence.
    completeLogs: [],
    clockSteppedAt: to,
  };
}

function endedAt({ servingFrom, ...period }: RolePeriod, to: Instant): RolePeriod {
  const hasServed = servingFrom !== undefined && period.from <= servingFrom && servingFrom <= to;
  return { ...period, to, ...(hasServed && { servingFrom }) };
}

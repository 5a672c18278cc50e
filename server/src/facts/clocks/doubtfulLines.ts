// After a step that is not corrected, a line's timestamp puts it among the events of another time.
import { isFromExcerpts } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import type { ClientLog } from '../../workspace/clients/clientLog.ts';
import { MAX_REST_MS } from '../../workspace/clocks/skew/correctableStep.ts';
import { stepsBackIn } from '../../workspace/clocks/stepsBack.ts';
import type { Cluster } from '../cluster.ts';
import type { Disruption } from '../sessions/disruption.ts';
import { STATE_TOLERANCE_MS } from '../state/history/coverage.ts';

/** Whether a line has a time that its log showed before, because the clock was set back. Never rejects. */
export async function isAfterStepBack(
  { uri, line, instant }: { readonly uri?: string; readonly line?: number; readonly instant: number },
  { logs, otherLogs = [] }: Cluster,
): Promise<boolean> {
  const dated = [...logs, ...otherLogs].find(({ log }) => log.uri === uri);
  if (!dated || line === undefined || isFromExcerpts(dated.log) || !dated.log.timeIndexIfBuilt?.())
    return false;
  const found = await stepsBackIn(dated.log).catch(() => undefined);
  return (found?.steps ?? []).some(
    (step) =>
      step.line <= line &&
      step.from - step.to > STATE_TOLERANCE_MS &&
      instant <= dated.clock.toInstant(step.from),
  );
}

/** The times that a client's files show twice, each with the first line after the clock was set back. */
const stepsBackOfClient = cached(({ events, log }: ClientLog): (Span & { uri: string; line: number })[] =>
  [...Map.groupBy(isFromExcerpts(log) ? [] : events, ({ uri }) => uri).values()].flatMap((inFile) =>
    inFile.flatMap(({ at, uri, line }, index) => {
      const to = inFile[index - 1]?.at ?? at;
      return to - at > STATE_TOLERANCE_MS && to - at <= MAX_REST_MS ? { from: at, to, uri, line } : [];
    }),
  ),
);

/** Whether a client's line follows a step of its host's clock that is not corrected, so that its time is unknown. */
export function isAfterHostStep(
  { uri, line, instant }: { readonly uri: string; readonly line: number; readonly instant: number },
  client: ClientLog,
  { servers }: Cluster,
): boolean {
  if (servers.length === 0 || !client.parts.some(({ log }) => log.uri === uri)) return false;
  const steppedAt = servers.find(({ node }) => node === client.host)?.clockSteppedAt;
  if (steppedAt !== undefined && instant > steppedAt + STATE_TOLERANCE_MS) return true;
  return stepsBackOfClient(client).some(
    (step) => uri === step.uri && line >= step.line && instant <= step.to,
  );
}

/** Whether a client's clock stepped before a disruption ended, so that its times do not fit the servers'. */
export const isMisdated = cached(({ client, events, to }: Disruption, { servers }: Cluster): boolean => {
  if (!client || servers.length === 0) return false;
  if ((servers.find(({ node }) => node === client.host)?.clockSteppedAt ?? Infinity) < to) return true;
  return stepsBackOfClient(client).some((step) =>
    events.some(({ at, uri, line }) => uri === step.uri && line >= step.line && at <= step.to),
  );
});

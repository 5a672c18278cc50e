import type { History, Moment } from '../../server/src/facts/state/history/history.ts';
import { runsWhere } from '../../server/src/facts/state/history/history.ts';
import type { Known } from '../../server/src/log/known.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';

/** Servers log one event up to this far apart, in ms. */
const SLACK_MS = 3_000;

/** A log that is alone keeps the times of its own clock. Returns how far the complete logs show that to be ahead. */
function unmeasuredOffsetMs({ cluster: complete }: History, { cluster: { servers } }: History): number {
  const [only, other] = servers;
  const same = only && !other ? complete.servers.find(({ myid }) => myid === only.myid) : undefined;
  return same?.logs[0]?.clock.offsetMs ?? 0;
}

/** Lists the states in the history from reduced logs whose opposite the complete logs prove. */
export function stateContradictions(complete: History, reduced: History): string[] {
  const { servers, span } = complete.cluster;
  const questions = new Map<string, (moment: Moment) => Known | undefined>([
    ['quorum', ({ quorum }) => quorum],
  ]);
  for (const { myid } of servers.filter((server) => server.myid !== undefined))
    questions.set(
      `server ${myid}`,
      ({ states }) => states.find(({ server }) => server.myid === myid)?.serving,
    );
  // A fault leaves no line until a timeout has passed.
  const unnoticedMs = SLACK_MS + Math.max(...servers.map(({ timeoutMs }) => timeoutMs));
  const aheadMs = unmeasuredOffsetMs(complete, reduced);
  return [...questions].flatMap(([subject, ask]) =>
    (
      [
        ['yes', 'no', unnoticedMs],
        ['no', 'yes', SLACK_MS],
      ] as const
    ).flatMap(([claim, truth, slackMs]) =>
      runsWhere(reduced.phases, (phase) => ask(phase) === claim)
        .flatMap(({ from, to }) =>
          runsWhere(
            complete.phasesIn({ from: from - aheadMs, to: to - aheadMs }),
            (phase) => ask(phase) === truth,
          ),
        )
        .filter(({ from, to }) => to - from > slackMs)
        .map(({ from, to }) => {
          const seconds = [from, to].map((at) => Math.round((at - (span?.from ?? 0)) / 1_000));
          return `${subject}: ${claim} instead of ${truth} at ${seconds.join('–')} s`;
        }),
    ),
  );
}

/** Lists the servers that have two outages at once. */
export function doubledOutages({ incidents }: IncidentsAnswer): string[] {
  const outages = incidents.flatMap((incident) => incident.outages);
  return outages
    .filter((a, index) =>
      outages
        .slice(index + 1)
        .some((b) => a.node === b.node && Math.min(a.to, b.to) - Math.max(a.from, b.from) > SLACK_MS),
    )
    .map(({ node }) => `${node} is listed twice`);
}

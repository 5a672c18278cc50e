// Holds the views that show no list of findings to the list: the leaders, a session and the assistants' tools.
import type { MessageConnection } from 'vscode-languageserver/node';
import {
  type AskAnswer,
  commands,
  type IncidentsAnswer,
  type NodesAnswer,
  requests,
  type SessionAnswer,
  type Timeline,
} from '../../../server/src/protocol/index.ts';

/** A reconfiguration or a start may hold an election of this length without an incident. */
const MAX_UNLISTED_MS = 5_000;
const MAX_SESSIONS = 2;

interface Span {
  readonly from: number;
  readonly to: number;
}

const overlapMs = (span: Span, others: readonly Span[]): number =>
  others.reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, span.to) - Math.max(from, span.from)),
    0,
  );

const execute = <Answer>(server: MessageConnection, command: string, argument: object): Promise<Answer> =>
  server.sendRequest<Answer>('workspace/executeCommand', { command, arguments: [argument] });

/** Checks that `nodes` shows no leader where the list has no writes, and the other way round. */
export async function nodesFaults(server: MessageConnection, list: IncidentsAnswer): Promise<string[]> {
  if (list.ensembles.length > 1 || list.totalOutages !== undefined) return [];
  const { stretches } = (await execute<NodesAnswer>(server, commands.nodes, {})).cluster;
  const led = stretches.filter(({ state }) => state === 'led');
  const afterFirstLeader = stretches.slice(stretches.findIndex(({ state }) => state === 'led') + 1);
  const leaderless = afterFirstLeader.filter(({ state }) => state !== 'led' && state !== 'unknown');
  // A slow fsync stops writes, and the leader stays.
  const stops = list.incidents.filter(
    ({ noWritesMs, cause, alsoSeen }) =>
      noWritesMs > 0 && [cause, ...alsoSeen].every(({ kind }) => kind !== 'disk'),
  );
  return [
    ...stops
      .filter((incident) => incident.noWritesMs + overlapMs(incident, led) > incident.to - incident.from + 1)
      .map(({ title }) => `nodes has a leader while "${title}" has no writes`),
    ...(led.length === 0 ? [] : leaderless)
      .filter((stretch) => stretch.to - stretch.from - overlapMs(stretch, list.incidents) > MAX_UNLISTED_MS)
      .map(({ title }) => `only nodes has "${title}"`),
  ];
}

/** Checks that `session` has the outcome and the cause that the timeline draws, for the last few sessions. */
export async function sessionFaults(
  server: MessageConnection,
  { clients = [] }: Timeline,
): Promise<string[]> {
  const drawn = clients.flatMap(({ disruptions }) => disruptions).filter(({ session }) => session);
  const faults: string[] = [];
  for (const { session, from, outcome, words } of drawn.slice(-MAX_SESSIONS)) {
    const answer = await execute<SessionAnswer | null>(server, commands.session, { id: session });
    const told = answer?.disruptions?.find((disruption) => disruption.from === from);
    if (told?.outcome !== outcome || told.cause.words !== words)
      faults.push(`session ${session} does not say "${outcome}: ${words}"`);
  }
  return faults;
}

/** Checks that an assistant gets the list's counts of findings. */
export async function toolFaults(server: MessageConnection, list: IncidentsAnswer): Promise<string[]> {
  const { text } = await server.sendRequest<AskAnswer>(requests.ask, { tool: 'incidents', input: {} });
  const [heading = ''] = text.split('\n');
  const countOf = (noun: string): number => Number(new RegExp(`(\\d+) ${noun}`).exec(heading)?.[1] ?? 0);
  const isAlike =
    countOf('incident') === list.incidents.length && countOf('problem') === list.problems.length;
  return isAlike ? [] : [`the assistants' tool counts other findings than the list: ${heading}`];
}

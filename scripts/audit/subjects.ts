// Sorts the claims and the witnesses of a collection by server and by ensemble.
import {
  byEnsemble,
  type ClusterHistory,
  type Incident,
  type Node,
  type Outage,
} from '../../server/src/protocol/index.ts';
import type { Collection } from './collection.ts';
import {
  CLIENT_CONNECTED,
  covers,
  during,
  type Line,
  matching,
  near,
  newSessions,
  SLACK_MS,
  statedRole,
  type Vote,
  votesIn,
} from './lines.ts';

export interface AuditedServer extends Node {
  readonly lines: readonly Line[];
  /** The lines of its server logs and of its GC logs. */
  readonly signsOfLife: readonly Line[];
  readonly sessions: readonly Line[];
  readonly outages: readonly Outage[];
  /** True if it is the only server, and was never in an ensemble. */
  readonly isAlone: boolean;
}

export interface AuditedEnsemble extends ClusterHistory {
  /** The servers that have logs. */
  readonly servers: readonly AuditedServer[];
  readonly incidents: readonly Incident[];
  readonly sessions: readonly Line[];
  readonly votes: readonly Vote[];
  /** The votes that prove that a voter was looking for a leader when they arrived. */
  readonly searches: readonly Vote[];
}

export const VOTER_ROLES: ReadonlySet<string> = new Set(['looking', 'following', 'leading']);

/** An election takes 200 ms, so a vote whose result arrives sooner had been queued. */
const QUEUED_MS = 190;

const HIERARCHICAL = /QuorumHierarchical$/;

const inTimeOrder = <Item extends Line>(lines: Item[]): Item[] => lines.sort((a, b) => a.instant - b.instant);

export const ensemblesOf = (collection: Collection): AuditedEnsemble[] =>
  byEnsemble(collection.nodes).map(({ name, cluster, nodes }) => {
    const incidents = collection.findings.incidents.filter(({ ensemble }) => ensemble === (name ?? ensemble));
    const servers = nodes
      .filter(({ logs }) => logs.length > 0)
      .map((node) => serverOf(node, incidents, collection));
    const votes = inTimeOrder(servers.flatMap(({ lines }) => votesIn(lines)));
    const sessions = inTimeOrder(servers.flatMap((server) => server.sessions));
    // With groups and weights, most voters may look for a leader while the others keep the quorum.
    const hasWeights = servers.some(({ lines }) =>
      lines.some(({ logger }) => HIERARCHICAL.test(logger ?? '')),
    );
    const searches = hasWeights ? [] : votes.filter((vote) => provesSearch(vote, votes, servers));
    return { ...cluster, servers, incidents, sessions, votes, searches };
  });

function serverOf(node: Node, incidents: readonly Incident[], collection: Collection): AuditedServer {
  const uris = new Set(node.logs);
  // Other programs may keep their GC logs in the same folder.
  const signsOfLife = collection.lines.filter(
    ({ uri, format }) =>
      uris.has(uri) &&
      (format === 'zookeeper' || (format === 'gc' && /^gc|zk|zoo/.test(uri.split('/').at(-1) ?? ''))),
  );
  const lines = signsOfLife.filter(({ format }) => format === 'zookeeper');
  const isAlone =
    collection.nodes.nodes.length === 1 && !node.roles.some(({ role }) => VOTER_ROLES.has(role));
  const local = isAlone
    ? matching(matching(collection.lines, CLIENT_CONNECTED), /localhost|127\.0\.0\.1/)
    : [];
  return {
    ...node,
    lines,
    signsOfLife,
    isAlone,
    sessions: inTimeOrder([...newSessions(lines), ...local]),
    outages: incidents.flatMap(({ outages }) => outages.filter((outage) => outage.node === node.name)),
  };
}

function provesSearch(
  { sender, state, instant, epoch }: Vote,
  votes: readonly Vote[],
  servers: readonly AuditedServer[],
): boolean {
  const { roles = [], lines = [] } = servers.find(({ myid }) => myid === sender) ?? {};
  if (state !== 'looking' || roles.some(({ role }) => role === 'observing')) return false;
  const next = during(votes, { from: instant - 1, to: instant + QUEUED_MS }, 0);
  if (next.some((vote) => vote.sender === sender && vote.state !== 'looking')) return false;
  const own = near(lines, instant, SLACK_MS);
  if (own.some(statedRole)) return own.some((line) => statedRole(line) === 'looking');
  // A new connection first delivers the votes of the election that began the current epoch.
  return !servers.some((server) =>
    server.roles.some((role) => (role.epoch ?? NaN) > epoch && covers(role, instant, -SLACK_MS)),
  );
}

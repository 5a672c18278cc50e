import { t } from '#translate';
import {
  byEnsemble,
  type ClusterHistory,
  type ClusterHistoryEntry,
  type EnsembleNodes,
  type Node,
  type NodeConflict,
  type NodeEvidence,
  type RecordLocation,
  type NodeRole,
  type NodesAnswer,
  type ServerLoad,
} from '#protocol';

import { commonStartDay, unreadText } from '../labels.ts';

/** A row of the view of the servers. */
export type NodeBranch =
  | { readonly kind: 'ensemble'; readonly ensemble: EnsembleNodes }
  | { readonly kind: 'cluster'; readonly cluster: ClusterHistory; readonly ensemble?: string }
  | {
      readonly kind: 'period';
      readonly period: ClusterHistoryEntry;
      /** True if all periods in the list begin on the same day. */
      readonly isOneDay: boolean;
      /** True before the first leader. */
      readonly isStart: boolean;
    }
  | { readonly kind: 'loads'; readonly nodes: readonly Node[] }
  | { readonly kind: 'load'; readonly node: Node; readonly load: ServerLoad }
  | { readonly kind: 'node'; readonly node: Node }
  | { readonly kind: 'conflict'; readonly conflict: NodeConflict }
  | { readonly kind: 'logs'; readonly node: Node }
  | {
      readonly kind: 'log';
      readonly uri: string;
      readonly format: string | undefined;
      readonly reason: string | undefined;
    }
  | { readonly kind: 'unassigned'; readonly uri: string }
  | { readonly kind: 'roles'; readonly node: Node }
  | { readonly kind: 'role'; readonly role: NodeRole; readonly isOneDay: boolean }
  | { readonly kind: 'facts'; readonly node: Node }
  | { readonly kind: 'fact'; readonly fact: Fact }
  | { readonly kind: 'location'; readonly at: RecordLocation }
  /** The logs whose server is unknown. */
  | { readonly kind: 'others'; readonly uris: readonly string[] }
  /** The number of logs that are still being read. */
  | { readonly kind: 'reading'; readonly count: number }
  | { readonly kind: 'note' | 'unread'; readonly text: string };

/** One fact about a server, with every line that states it. */
export interface Fact {
  readonly what: string;
  readonly value: string;
  readonly locations: readonly RecordLocation[];
}

/** The maximum number of facts or leader changes in a list. A forged log may name thousands of addresses. */
const MAX_ROWS = 200;

/** Returns the children of a row, or the top-level rows. */
export function children(branch: NodeBranch | undefined, answer: NodesAnswer): NodeBranch[] {
  if (!branch) return rootRows(answer);
  switch (branch.kind) {
    case 'ensemble':
      return ensembleRows(branch.ensemble);
    case 'cluster':
      return periodRows(branch.cluster);
    case 'loads':
      return branch.nodes.flatMap((node) => (node.load ? { kind: 'load', node, load: node.load } : []));
    case 'node':
      return serverRows(branch.node);
    case 'conflict':
      return branch.conflict.at.length > 1 ? branch.conflict.at.map((at) => ({ kind: 'location', at })) : [];
    case 'logs':
      return branch.node.logs.map((uri, index) => ({
        kind: 'log',
        uri,
        format: branch.node.formats[index],
        reason: branch.node.reasons[index],
      }));
    case 'roles': {
      const isOneDay = commonStartDay(branch.node.roles) !== undefined;
      return branch.node.roles.map((role) => ({ kind: 'role', role, isOneDay }));
    }
    case 'facts':
      return factRows(branch.node);
    case 'fact':
      return branch.fact.locations.length > 1
        ? branch.fact.locations.map((at) => ({ kind: 'location', at }))
        : [];
    case 'others':
      return branch.uris.map((uri) => ({ kind: 'unassigned', uri }));
    default:
      return [];
  }
}

const ensembleRows = ({ name, cluster, nodes }: EnsembleNodes): NodeBranch[] => [
  ...(cluster.stretches.length > 0
    ? [{ kind: 'cluster', cluster, ...(name !== undefined && { ensemble: name }) } as const]
    : []),
  ...nodes.map((node): NodeBranch => ({ kind: 'node', node })),
  ...(nodes.some(({ load }) => load) ? [{ kind: 'loads', nodes } as const] : []),
];

function rootRows(answer: NodesAnswer): NodeBranch[] {
  const { others, pending, notes, assignmentNotes = [], unread } = answer;
  return [
    ...byEnsemble(answer).flatMap((ensemble): NodeBranch[] =>
      ensemble.name === undefined ? ensembleRows(ensemble) : [{ kind: 'ensemble', ensemble }],
    ),
    ...(others.length > 0 ? [{ kind: 'others', uris: others } as const] : []),
    ...(pending.length > 0 ? [{ kind: 'reading', count: pending.length } as const] : []),
    // The rows under `others` replace the notes on how to assign those logs.
    ...notes
      .filter((text) => !assignmentNotes.includes(text))
      .map((text): NodeBranch => ({ kind: 'note', text })),
    ...(unread.length > 0 ? [{ kind: 'unread', text: unreadText(unread) } as const] : []),
  ];
}

function serverRows(node: Node): NodeBranch[] {
  return [
    ...node.conflicts.map((conflict): NodeBranch => ({ kind: 'conflict', conflict })),
    ...(node.logs.length > 0 ? [{ kind: 'logs', node } as const] : []),
    ...(node.roles.length > 0 ? [{ kind: 'roles', node } as const] : []),
    ...(node.evidence.length > 0 ? [{ kind: 'facts', node } as const] : []),
  ];
}

const factRows = (node: Node): NodeBranch[] =>
  withRowLimit(factsOf(node.evidence).map((fact): NodeBranch => ({ kind: 'fact', fact })));

function periodRows({ stretches }: ClusterHistory): NodeBranch[] {
  const isOneDay = commonStartDay(stretches) !== undefined;
  const firstLeaderIndex = stretches.findIndex(({ state }) => state === 'led');
  return withRowLimit(
    stretches.map((period, index): NodeBranch => ({
      kind: 'period',
      period,
      isOneDay,
      isStart: index < firstLeaderIndex,
    })),
  );
}

function withRowLimit(rows: NodeBranch[]): NodeBranch[] {
  const more = rows.length - MAX_ROWS;
  return more > 0 ? [...rows.slice(0, MAX_ROWS), { kind: 'note', text: t('and {0} more', more) }] : rows;
}

/** The order of facts. */
const FACT_ORDER = [
  'myid',
  'host',
  'client',
  'quorum',
  'election',
  'seen',
  'ZooKeeper',
  'JDK',
  'mode',
  'tickTime',
  'initLimit',
  'syncLimit',
];

/** Groups evidence into facts, so that a fact stated in several files is one row. */
function factsOf(evidence: readonly NodeEvidence[]): Fact[] {
  const facts = new Map<string, Fact & { readonly locations: RecordLocation[] }>();
  for (const { what, value, at } of evidence) {
    const key = `${what} ${value}`;
    const fact = facts.get(key);
    if (fact) fact.locations.push(at);
    else facts.set(key, { what, value, locations: [at] });
  }
  const rank = ({ what }: Fact): number => (FACT_ORDER.indexOf(what) + FACT_ORDER.length) % FACT_ORDER.length;
  return [...facts.values()].sort((a, b) => rank(a) - rank(b));
}

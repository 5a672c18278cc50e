import type { NodeRole, NodesAnswer } from '../../../server/src/protocol/nodes.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, wrong } from './failure.ts';
import type { Span } from './faults.ts';

const SERVING = ['standalone', 'leading', 'following', 'observing'];
const NOT_SERVING = ['down', 'no-leader', 'no-quorum'];

const loggedRoles = ({ nodes = [] }: Partial<NodesAnswer>): NodeRole[] =>
  nodes.filter(({ logs }) => logs.length > 0).flatMap(({ roles }) => roles);

/** Checks the longest time without writes against what a client measured, to within 4 s or a fifth. */
export async function* checkNoWrites({ ms }: { readonly ms: number }, product: Product): Failures {
  const { incidents = [] } = await product.incidents();
  const said = Math.max(0, ...incidents.map(({ noWritesMs }) => noWritesMs));
  if (Math.abs(said - ms) > Math.max(4000, 0.2 * ms) && !incidents.some(({ quorumUnknown }) => quorumUnknown))
    yield wrong(`no writes for ${said} ms instead of ${ms} ms`);
}

/** Checks how many starts `nodes` lists. */
export async function* checkStarts({ count }: { readonly count: number }, product: Product): Failures {
  const roles = loggedRoles(await product.json(['nodes', product.input]));
  const starts = roles.filter(({ role }) => role === 'starting').length;
  if (starts !== count) yield wrong(`${starts} starts instead of ${count}`);
}

/** Checks whether ZooKeeper is shown as serving at an ISO 8601 time. */
export async function* checkServing(
  { time, isServing }: { readonly time: string; readonly isServing: boolean },
  product: Product,
): Failures {
  const answer = await product.json<NodesAnswer>(['nodes', product.input]);
  const roles = loggedRoles(answer);
  const covers = ({ from, to }: Span): boolean => from <= Date.parse(time) && Date.parse(time) < to;
  const shown = [
    ...roles.filter(covers).map(({ role }) => role),
    ...(answer.cluster?.stretches ?? []).filter(covers).map(({ state }) => state),
  ];
  for (const state of shown)
    if ((isServing ? NOT_SERVING : SERVING).includes(state)) yield wrong(`shows "${state}" at ${time}`);
  if (roles.length === 0 || (isServing && !shown.some((state) => SERVING.includes(state))))
    yield incomplete(`shows no role at ${time}`);
  if (!isServing || answer.nodes?.length !== 1) return;
  const { incidents = [] } = await product.incidents();
  if (incidents.some(({ outages }) => outages.some(covers))) yield wrong(`an outage covers ${time}`);
}

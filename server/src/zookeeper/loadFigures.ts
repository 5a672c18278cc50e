/** What `srvr`, `stat` and `mntr` say about a server's load. */
export type LoadFigure =
  | 'minLatencyMs'
  | 'avgLatencyMs'
  | 'maxLatencyMs'
  | 'outstanding'
  | 'connections'
  | 'znodes'
  | 'watches';

const FIGURES: ReadonlyMap<string, LoadFigure> = new Map([
  ['zk_min_latency', 'minLatencyMs'],
  ['zk_avg_latency', 'avgLatencyMs'],
  ['zk_max_latency', 'maxLatencyMs'],
  ['zk_outstanding_requests', 'outstanding'],
  ['Outstanding:', 'outstanding'],
  ['zk_num_alive_connections', 'connections'],
  ['Connections:', 'connections'],
  ['zk_znode_count', 'znodes'],
  ['Node count:', 'znodes'],
  ['zk_watch_count', 'watches'],
]);

/** Java writes a small average with an exponent: `5.0E-4`. */
const NUMBER = /^\d{1,15}(?:\.\d{1,20})?(?:E-?\d{1,2})?$/;

/** Reads the figures on one line of an answer. */
export function loadFiguresOn(line: string): Partial<Record<LoadFigure, number>> {
  const [, name = '', value = ''] = /^(\S.{0,39}?)\s{1,40}(\d\S{0,80})$/.exec(line) ?? [];
  const parts = value.split('/');
  if (!parts.every((part) => NUMBER.test(part))) return {};
  const [first = 0, avgLatencyMs = 0, maxLatencyMs] = parts.map(Number);
  if (name === 'Latency min/avg/max:' && maxLatencyMs !== undefined)
    return { minLatencyMs: first, avgLatencyMs, maxLatencyMs };
  const figure = FIGURES.get(name);
  return figure ? { [figure]: first } : {};
}

export const beginsAnswer = (line: string): boolean => /^(?:Zookeeper version: |zk_version\s)/.test(line);

export const saysNotServing = (line: string): boolean =>
  line.startsWith('This ZooKeeper instance is not currently serving requests');

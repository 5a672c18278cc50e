import { type DataCopy, findDataCopies } from '../files/znodes/dataCopy.ts';
import { cached } from '../log/cached.ts';
import type { Ensemble } from './nodes/ensemble.ts';
import type { RosterNode } from './nodes/roster.ts';
import type { Snapshot } from './snapshot.ts';

/** Lists the collected copies of ZooKeeper's data, without reading them. */
export const dataCopiesOf = cached(({ logs, nonLogFiles, unreadable, bundles }: Snapshot): DataCopy[] =>
  findDataCopies([...logs, ...nonLogFiles, ...unreadable], bundles),
);

/** Returns the server that a copy belongs to, if known. */
export const serverOfCopy = ({ snapshots, logs }: DataCopy, { roster }: Ensemble): RosterNode | undefined =>
  [...snapshots, ...logs].map(({ uri }) => roster.owners.get(uri)?.node).find(Boolean);

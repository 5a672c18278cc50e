import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { compareCopies } from '../../files/znodes/compareCopies.ts';
import type { DataCopy } from '../../files/znodes/dataCopy.ts';
import { formatZxid } from '../../files/znodes/replay.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import type { ZnodeCopy, Znodes } from '../../protocol/znodes.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { dataCopiesOf, serverOfCopy } from '../../workspace/dataCopies.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { isInCutArchive, missingCopyNotes } from './missingCopies.ts';

export const noDataText = (): string =>
  t('No snapshot or transaction log was found. Collect version-2 from dataDir and dataLogDir.');

/** Reads a znode's path as a user typed it. Throws {@link CannotAnswer} if it is not absolute. */
export function parseZnodePath(text = '/'): string {
  if (!text.startsWith('/'))
    throw new CannotAnswer(t('The path of a znode begins with /, but {0} does not.', quoteLog(text)));
  return `/${text.split('/').filter(Boolean).join('/')}`;
}

/**
 * Summarises and compares all copies of the data, below a path. `progress` receives a share from 0 to 1. Rejects
 * with the signal's reason. Those of the `places` that have no copy are named.
 */
export async function znodes(
  snapshot: Snapshot,
  path: string,
  control: TaskControl = {},
  places: readonly string[] = [],
): Promise<Znodes> {
  const copies = dataCopiesOf(snapshot);
  const ensemble = await snapshot.ensemble(control.signal);
  const parts = new Map(
    copies.map((copy) => [copy, ensemble.parts?.find((part) => serverOfCopy(copy, part))]),
  );
  const belongTogether = (a: DataCopy, b: DataCopy): boolean =>
    !parts.get(a) || !parts.get(b) || parts.get(a) === parts.get(b);
  const { summaries, comparisons } = await compareCopies(copies, { ...control, path }, belongTogether);
  const isEveryPair = 2 * comparisons.length === copies.length * (copies.length - 1);
  const isCut = copies.map((copy) => isInCutArchive(copy, snapshot));
  const uncounted = summaries.flatMap(({ copy, state }) =>
    state.hasTotals ? [] : identify(copy, snapshot, ensemble).name,
  );
  return {
    path,
    copies: summaries.map(
      ({ copy, state, znodes: count, dataBytes, ephemerals, root, largest, children }): ZnodeCopy => ({
        uri: copy.uri,
        ...(copy.logsUri !== undefined && { logsUri: copy.logsUri }),
        ...identify(copy, snapshot, ensemble),
        ...(state.snapshot && { snapshot: state.snapshot.name }),
        zxid: formatZxid(state.zxid),
        ...(state.last && { lastWrite: state.last.time }),
        ...(state.hasTotals && { znodes: count, dataBytes, ephemerals }),
        largest,
        children,
        childCount: root?.children ?? 0,
        doubts: [...state.doubts],
        ...(state.hasGap && { hasGap: true }),
      }),
    ),
    comparisons: comparisons.map((pair) =>
      pair.verdict === 'same' && (isCut[pair.a] || isCut[pair.b]) ? { ...pair, verdict: 'unknown' } : pair,
    ),
    notes: [
      ...incompleteLines(snapshot),
      ...missingCopyNotes(snapshot, places),
      ...(uncounted.length > 0 && copies.length > 1
        ? [t('Not compared, because the znodes cannot be counted: {0}.', uncounted.join(t(', ')))]
        : []),
      ...(isEveryPair ? [] : [t('Copies of different ensembles were not compared.')]),
    ],
  };
}

/** Names a copy after its server if that has no other, and else by the folders that tell it from the rest. */
function identify(copy: DataCopy, snapshot: Snapshot, ensemble: Ensemble): Pick<ZnodeCopy, 'name' | 'myid'> {
  const others = dataCopiesOf(snapshot).filter((other) => other !== copy);
  const myid = serverOfCopy(copy, ensemble)?.myid;
  if (myid !== undefined && others.every((other) => serverOfCopy(other, ensemble)?.myid !== myid))
    return { name: t('server {0}', myid), myid };
  const sharesSnapshots = others.some(({ uri }) => uri === copy.uri);
  const foldersOf = ({ uri, logsUri = uri }: DataCopy): string[] =>
    snapshot.nameOf(sharesSnapshots ? logsUri : uri).split(/!?[/\\]/);
  const own = foldersOf(copy);
  const rest = others.map(foldersOf);
  const differs = (at: number): boolean => rest.some((folders) => folders.at(at) !== own.at(at));
  const from = own.findIndex((_, at) => differs(at));
  const to = own.findLastIndex((_, at) => differs(at - own.length));
  return { name: own.slice(from, to + 1).join('/') || own.slice(-2)[0] || '.' };
}

import { ownerOf } from '../../files/archives/bundleName.ts';
import { serverFolderOf } from '../../files/genericFolder.ts';
import { isNumbered } from '../../grouping/hostFolders.ts';
import { otherProgramsIn } from '../../grouping/hostWords.ts';

/** The folder of some logs, and how far the search for its host has got. */
interface Climb {
  readonly folder: string;
  readonly hasServerLog: boolean;
  at: string;
}

const MAX_DEPTH = 8;

/**
 * Maps each folder that names a program to its host's folder: `kafka1` for `kafka1/kafka`. Its name repeats below
 * several hosts. `folders` says which have server logs.
 */
export function hostsOfProgramFolders(folders: ReadonlyMap<string, boolean>): Map<string, string> {
  const all: Climb[] = [...folders].map(([folder, hasServerLog]) => ({ folder, hasServerLog, at: folder }));
  const parentOf = ({ at }: Climb): string => serverFolderOf(at);
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const servers = Map.groupBy(
      all.filter(({ hasServerLog }) => hasServerLog),
      parentOf,
    );
    // `monday/alpha` beside `monday/beta` is a server that was collected twice.
    const isOnlyServer = (climb: Climb): boolean =>
      !climb.hasServerLog || (servers.get(parentOf(climb)) ?? []).every(({ at }) => at === climb.at);
    const open = all.filter((climb) => !isNumbered(ownerOf(climb.at)) && isOnlyServer(climb));
    const rising = [...Map.groupBy(open, ({ at }) => ownerOf(at))].flatMap(([name, same]) => {
      const parents = [...new Set(same.map(parentOf))];
      const isProgram =
        same.some(({ hasServerLog }) => hasServerLog) ||
        otherProgramsIn(name).length > 0 ||
        parents.every((parent) => isNumbered(ownerOf(parent)));
      return parents.length > 1 && isProgram ? same : [];
    });
    if (rising.length === 0) break;
    for (const climb of rising) climb.at = parentOf(climb);
  }
  return new Map(all.flatMap(({ folder, at }) => (at === folder ? [] : [[folder, at]])));
}

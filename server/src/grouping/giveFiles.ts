import { addTo, listsBy, only } from '../log/listsBy.ts';
import type { PlacedFact } from '../log/server.ts';
import { addGroup, type Group, idOf, valuesOf } from './groups.ts';

/** A file that is no log and may be one server's own, such as `myid` or `zoo.cfg`. */
export interface ServerFile {
  readonly name: string;
  /** What its folders call their node. */
  readonly folder: string;
  readonly facts: readonly PlacedFact[];
}

/** Gives each file to the group it is of: by its folder, by its own name, by the id in it. Answers those of no group. */
export function giveFiles(groups: readonly Group[], files: readonly ServerFile[]): ServerFile[] {
  if (files.length === 0) return [];
  const owners = new Owners(groups);
  return files.filter((file) => !owners.take(file));
}

/** Groups by what may tell that a file is theirs. Each group is looked at once, however many files there are. */
class Owners {
  readonly #byFolder = new Map<string, Group[]>();
  /** By lower-case names of folders and hosts. */
  readonly #byName = new Map<string, Group[]>();
  readonly #byId: Map<number | undefined, Group[]>;

  constructor(groups: readonly Group[]) {
    for (const group of groups) {
      const folders = new Set(group.names);
      for (const name of folders) addTo(this.#byFolder, name, group);
      const names = [...folders, ...valuesOf(group.own, 'host')].map((name) => name.toLowerCase());
      for (const name of new Set(names)) if (name.length > 1) addTo(this.#byName, name, group);
    }
    this.#byId = listsBy(groups, idOf);
  }

  /** Whether one group owns the file, whose facts it has then. */
  take(file: ServerFile): boolean {
    const owner = this.#ownerOf(file);
    if (!owner) return false;
    const before = idOf(owner);
    addGroup(owner, { logs: [], own: file.facts.filter(({ of }) => of === undefined) });
    const id = idOf(owner);
    if (id === before) return true;
    const others = this.#byId.get(before)?.filter((one) => one !== owner) ?? [];
    this.#byId.set(before, others);
    addTo(this.#byId, id, owner);
    return true;
  }

  #ownerOf({ name, folder, facts }: ServerFile): Group | undefined {
    const byFolder = only(this.#byFolder.get(folder));
    if (byFolder) return byFolder;
    const byName = this.#namedIn(name.toLowerCase());
    if (byName) return byName;
    const [id] = valuesOf(facts, 'myid');
    return id === undefined ? undefined : only(this.#byId.get(Number(id)));
  }

  /** The one group whose name stands in that of a file. */
  #namedIn(file: string): Group | undefined {
    const named = new Set<Group>();
    for (const [name, groups] of this.#byName) {
      if (!standsIn(name, file)) continue;
      if (groups.length > 1) return undefined;
      for (const group of groups) named.add(group);
    }
    return only([...named]);
  }
}

const isNoWord = (character = ''): boolean => !/[a-z0-9]/.test(character);

/** Whether a name stands in another as a word of its own: `node8` in `node8-srvr.txt`, but not in `node81`. */
function standsIn(name: string, file: string): boolean {
  for (let at = file.indexOf(name); at >= 0; at = file.indexOf(name, at + 1)) {
    const [before, after] = [file[at - 1], file[at + name.length]];
    if (isNoWord(before) && isNoWord(after)) return true;
  }
  return false;
}

import { addTo, listsBy, only } from '../log/listsBy.ts';
import type { LocatedFact } from '../log/server.ts';
import { addGroup, type Group, idOf, valuesOf } from './groups.ts';

/** A non-log file that may belong to one server, such as `myid` or `zoo.cfg`. */
export interface ServerFile {
  readonly name: string;
  /** The server name from its folders. */
  readonly folder: string;
  readonly facts: readonly LocatedFact[];
}

/**
 * Assigns each file to its group, by its folder, its own name or the id in it. Returns the files that match
 * no group.
 */
export function assignFiles(groups: readonly Group[], files: readonly ServerFile[]): ServerFile[] {
  if (files.length === 0) return [];
  const owners = new FileOwners(groups);
  return files.filter((file) => !owners.assign(file));
}

/** Indexes groups by folder, name and id, so that each group is examined only once. */
class FileOwners {
  readonly #byFolder = new Map<string, Group[]>();
  /** By lower-case folder and host name. */
  readonly #byName = new Map<string, Group[]>();
  readonly #byId: Map<number | undefined, Group[]>;

  constructor(groups: readonly Group[]) {
    for (const group of groups) {
      const folders = new Set(group.names);
      for (const name of folders) addTo(this.#byFolder, name, group);
      const names = [...folders, ...valuesOf(group.ownFacts, 'host')].map((name) => name.toLowerCase());
      for (const name of new Set(names)) if (name.length > 1) addTo(this.#byName, name, group);
    }
    this.#byId = listsBy(groups, idOf);
  }

  /** Adds a file's facts to the group that owns it. Returns false if there is no single owner. */
  assign(file: ServerFile): boolean {
    const owner = this.#ownerOf(file);
    if (!owner) return false;
    const before = idOf(owner);
    addGroup(owner, { logs: [], ownFacts: file.facts.filter(({ serverId }) => serverId === undefined) });
    const id = idOf(owner);
    if (id === before) return true;
    const others = this.#byId.get(before)?.filter((group) => group !== owner) ?? [];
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

  /** Returns the only group whose name appears in a file name. */
  #namedIn(file: string): Group | undefined {
    const named = new Set<Group>();
    for (const [name, groups] of this.#byName) {
      if (!appearsIn(name, file)) continue;
      if (groups.length > 1) return undefined;
      for (const group of groups) named.add(group);
    }
    return only([...named]);
  }
}

const isBoundary = (character = ''): boolean => !/[a-z0-9]/.test(character);

/**
 * Whether a name appears in a file name as a whole word: `node8` in `node8-srvr.txt`, but not in `node81`.
 */
function appearsIn(name: string, file: string): boolean {
  for (let at = file.indexOf(name); at >= 0; at = file.indexOf(name, at + 1)) {
    const [before, after] = [file[at - 1], file[at + name.length]];
    if (isBoundary(before) && isBoundary(after)) return true;
  }
  return false;
}

import { basename } from 'node:path';
import type { ZooCfg } from '../../cluster/zooCfg.ts';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import { cached } from '../../log/cached.ts';
import { listsBy, only } from '../../log/listsBy.ts';
import type { Roster, RosterNode } from './roster.ts';

/** A zoo.cfg or zoo.cfg.dynamic.* file, and the server that it belongs to. */
export interface ConfigFile extends ZooCfg {
  readonly uri: string;
  readonly text: string;
  /** Undefined if it is in no server's folder. */
  readonly owner: RosterNode | undefined;
  /** The file's name. */
  readonly name: string;
  /** For a dynamic configuration: the zxid at which it took effect, from the file's extension. */
  readonly version: bigint | undefined;
}

/** Lists the configuration files: static ones first, then dynamic ones from old to new. */
export const configFilesOf = cached((roster: Roster): ConfigFile[] => {
  const names = roster.nodes.flatMap((node) => [node.name, ...node.aliases].map((name) => ({ name, node })));
  const byName = listsBy(names, ({ name }) => name);
  const configFiles = roster.files.flatMap(({ uri, path, config }) => {
    if (!config) return [];
    const name = basename(path);
    const owner =
      only(byName.get(folderOwnerOf(path)))?.node ??
      only(names.filter((candidate) => isWordIn(name, candidate.name)))?.node;
    const hex = /\.dynamic\.([\da-f]{1,16})$/i.exec(name)?.[1];
    return { ...config, uri, name, owner, version: hex === undefined ? undefined : BigInt(`0x${hex}`) };
  });
  return configFiles.sort((a, b) => Number((a.version ?? -1n) - (b.version ?? -1n)));
});

/** Whether a file name contains a whole name: `zk-1` is in `zk-1-zoo.cfg`, but not in `zk-10-zoo.cfg`. */
const isWordIn = (file: string, name: string): boolean =>
  name.length > 1 && spaceWords(file).includes(spaceWords(name));

const spaceWords = (text: string): string => ` ${text.toLowerCase().replaceAll(/[^a-z\d]+/g, ' ')} `;

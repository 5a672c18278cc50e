import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseServerAnswer } from '../../zookeeper/fourLetterWords.ts';
import { type ListedServer, parseZkList } from '../../zookeeper/zkList.ts';
import { isWildcard, parseZooCfg, type ZooCfg } from '../../zookeeper/zooCfg.ts';
import type { Bundles } from '../../files/archives/bundles.ts';
import { localPath } from '../../files/fileUris.ts';
import type { LogFile, Unusable } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { cached } from '../../log/cached.ts';
import { plainText } from '../../log/copiedText.ts';
import type { LocatedFact, ServerFact, Trait } from '../../log/server.ts';
import { parseBundleUri } from '../../protocol/documentUris.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { decodeText, readText } from '../../reading/text/decodeText.ts';

/** A file that describes servers but is not a log. */
export interface ClusterFile {
  readonly uri: string;
  /** The absolute path. For a file in an archive, it includes the path of the archive. */
  readonly path: string;
  readonly kind: 'zoo.cfg' | 'myid' | 'srvr' | 'mntr' | 'list';
  readonly facts: readonly LocatedFact[];
  /** The servers in a file of kind `list`. Empty for other kinds. */
  readonly listed: readonly ListedServer[];
  /** Present for a configuration. */
  readonly config?: ZooCfg & { readonly text: string };
}

/** A larger file is not a configuration. */
const MAX_BYTES = 256 << 10;
const CONCURRENCY = 16;

/**
 * File names worth reading: `zoo.cfg`, `zoo.cfg.dynamic.100000000`, `myid`, `node8-srvr.txt`, and names
 * without an extension.
 */
const NAMES = /myid|\.cfg|zoo|dynamic|srvr|stat|mntr|conf|4lw|\.(?:txt|out|ini|properties)$|^[^.]*$/i;

const readClusterFile = cached(
  async ({ uri }: Unusable, bundles: Bundles): Promise<ClusterFile | undefined> => {
    const content = await textOf(uri, bundles).catch(() => undefined);
    return content && clusterFile(uri, content.path, plainText(content.text));
  },
);

/**
 * Finds configurations, `myid` files, four-letter word output and server lists among non-log files, by their
 * content. Skips unreadable files. Rereads a file only if it has changed.
 */
export async function clusterFilesAmong(
  nonLogFiles: readonly Unusable[],
  bundles: Bundles,
  signal?: AbortSignal,
): Promise<ClusterFile[]> {
  const candidates = nonLogFiles.filter(({ uri, manifest }) => !manifest && NAMES.test(nameOf(uri)));
  const files = await mapConcurrently(candidates, CONCURRENCY, async (candidate) => {
    signal?.throwIfAborted();
    return readClusterFile(candidate, bundles);
  });
  return withoutBackups(files.filter((file) => file !== undefined));
}

/** Finds the server lists in the notes that these logs were quoted from. */
export function listsInNotes(logs: readonly LogFile[]): ClusterFile[] {
  const texts = new Map(logs.flatMap(({ uri, notesText }) => (notesText ? [[fileOf(uri), notesText]] : [])));
  return [...texts].flatMap(([uri, text]): ClusterFile[] => {
    const listed = parseZkList(text);
    return listed.length > 0 ? [{ uri, path: localPath(uri) ?? uri, kind: 'list', facts: [], listed }] : [];
  });
}

/** Matches configurations that are not in use: backups, samples, and a proposed reconfiguration (`.next`). */
const NOT_IN_USE = /(?:[._-](?:bak|backup|old|orig|next|tmp|rpmnew|rpmsave|dpkg-dist)|~|_sample\.cfg)$/i;

function withoutBackups(files: readonly ClusterFile[]): ClusterFile[] {
  const isUnused = ({ path, config }: ClusterFile): boolean => config !== undefined && NOT_IN_USE.test(path);
  const current = new Set(
    files.filter((file) => file.config && !isUnused(file)).map(({ path }) => dirname(path)),
  );
  return files.filter((file) => !isUnused(file) || !current.has(dirname(file.path)));
}

const nameOf = (uri: string): string => {
  const inside = parseBundleUri(uri)?.inside.at(-1);
  return basename(inside ?? decodeURIComponent(uri));
};

/** Reads a small file. Undefined if it is too large for a configuration. Rejects with an I/O error. */
export async function textOf(
  uri: string,
  bundles: Bundles,
): Promise<{ path: string; text: string } | undefined> {
  const bundle = parseBundleUri(uri);
  if (bundle) {
    const volume = await bundles.contentOf(bundle);
    const bytes = await volume.head(MAX_BYTES + 1);
    return bytes.length > MAX_BYTES ? undefined : { path: volume.path, text: decodeText(bytes) };
  }
  const path = fileURLToPath(uri);
  const text = await readText(path, MAX_BYTES);
  return text === undefined ? undefined : { path, text };
}

/** Parses the facts in a file's text. Undefined if the file is of no known kind. */
export function clusterFile(uri: string, path: string, text: string): ClusterFile | undefined {
  const at = (line: number): LocatedFact['at'] => ({ uri, line, byteOffset: 0 });
  const locate = (fact: ServerFact, line: number): LocatedFact => ({ ...fact, at: at(line), count: 1 });
  const base = { uri, path, listed: [] };
  if (/(?:^|[^a-z])myid(?![a-z])/i.test(basename(path)) && !NOT_IN_USE.test(path)) {
    // ZooKeeper takes the first line only, and does not trim it (QuorumPeerConfig.setupMyId).
    const id = /^(\d{1,19})\s*?(?:\r?\n|$)/.exec(text)?.[1];
    return id === undefined
      ? undefined
      : { ...base, kind: 'myid', facts: [locate({ trait: 'myid', value: id }, 0)] };
  }
  const output = parseServerAnswer(text);
  if (output) {
    const facts: LocatedFact[] = [];
    if (output.version)
      facts.push(locate({ trait: 'ZooKeeper', value: output.version.value }, output.version.line));
    if (output.mode) facts.push(locate({ trait: 'mode', value: output.mode.value }, output.mode.line));
    return { ...base, kind: output.word, facts };
  }
  const cfg = parseZooCfg(text);
  if (isZooCfg(basename(path), cfg))
    return { ...base, kind: 'zoo.cfg', facts: factsInCfg(cfg, locate), config: { ...cfg, text } };
  const listed = parseZkList(text);
  return listed.length > 0 ? { ...base, kind: 'list', facts: [], listed } : undefined;
}

export const TIMINGS: readonly Trait[] = ['tickTime', 'initLimit', 'syncLimit'];

/**
 * Recognises a zoo.cfg by settings that only it has. A file named `zoo*.cfg` needs only one timing setting,
 * since it may be an excerpt.
 */
function isZooCfg(name: string, { servers, values }: ZooCfg): boolean {
  if (servers.length > 0 || (values.has('clientPort') && values.has('dataDir'))) return true;
  return /^zoo.*\.cfg$/i.test(name) && TIMINGS.some((trait) => values.has(trait));
}

function factsInCfg(
  { servers, values }: ZooCfg,
  locate: (fact: ServerFact, line: number) => LocatedFact,
): LocatedFact[] {
  const facts: LocatedFact[] = [];
  const id = values.get('serverId');
  if (id && /^\d{1,19}$/.test(id.value)) facts.push(locate({ trait: 'myid', value: id.value }, id.line));
  for (const trait of TIMINGS) {
    const setting = values.get(trait);
    if (setting && /^\d{1,9}$/.test(setting.value))
      facts.push(locate({ trait, value: setting.value }, setting.line));
  }
  const address = values.get('clientPortAddress');
  const port = values.get('clientPort');
  if (address && port && !isWildcard(address.value))
    facts.push(locate({ trait: 'client', value: endpoint(address.value, port.value) }, address.line));
  // ZooKeeper ignores a single `server.N`, and runs in standalone mode. An excerpt may have lost the others.
  const isStandalone =
    values.has('dataDir') &&
    servers.every((server) => server.id === servers[0]?.id) &&
    values.get('standaloneEnabled')?.value.toLowerCase() !== 'false';
  if (isStandalone) return facts;
  for (const { id: serverId, host, quorumPort, electionPort, isObserver, client, line } of servers) {
    if (isObserver) facts.push(locate({ serverId, trait: 'mode', value: 'observer' }, line));
    facts.push(locate({ serverId, trait: 'quorum', value: endpoint(host, quorumPort) }, line));
    if (electionPort !== undefined)
      facts.push(locate({ serverId, trait: 'election', value: endpoint(host, electionPort) }, line));
    if (client)
      facts.push(
        locate({ serverId, trait: 'client', value: endpoint(client.host ?? host, client.port) }, line),
      );
  }
  return facts;
}

const endpoint = (host: string, port: string | number): string =>
  host.includes(':') ? `[${host.replace(/[[\]]/g, '')}]:${port}` : `${host}:${port}`;

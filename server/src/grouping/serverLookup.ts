import { addTo, only } from '../log/lists.ts';
import { type CollectedFile, type Group, idOf, ownHosts, statedHostsOf, valuesOf } from './groups.ts';
import { hasNumber, hostWords, seriesOf, withoutDomain } from './hostWords.ts';

type Key = 'id' | 'name' | 'host' | 'word' | 'folder' | 'file';

export const shortHost = (host: string): string => withoutDomain(host).toLowerCase();

/** Finds servers by what a file may say of its server. Each lookup succeeds only if exactly one fits. */
export class ServerLookup {
  readonly #groups = new Map<string, Group[]>();
  readonly #idsByHost = new Map<string, number[]>();
  /** How the hosts are numbered: `zk-`. */
  readonly #series = new Set<string>();
  readonly #folders = new Set<string>();
  /** False if a host's number is not its myid, as with pods, which count from 0. */
  #isNumberedByMyid = true;
  /** Whether a bare number in a file name identifies a server. Some browsers number their downloads so. */
  readonly #hasNumberedFiles: boolean;
  readonly #configured: ReadonlyMap<number, ReadonlySet<string>>;

  constructor(groups: readonly Group[], configured: ReadonlyMap<number, ReadonlySet<string>>) {
    this.#configured = configured;
    this.#hasNumberedFiles = groups.every(({ logs }) =>
      logs.some(({ fileName }) => hostWords(fileName).length > 0),
    );
    for (const [id, hosts] of configured)
      for (const host of new Set([...hosts].map(shortHost))) addTo(this.#idsByHost, host, id);
    for (const group of groups) this.add(group);
  }

  /** Indexes a server, or what has become known of it since. */
  add(group: Group): void {
    const id = idOf(group);
    const configuredHosts = id === undefined ? undefined : this.#configured.get(id);
    const hosts = [
      ...valuesOf(group.ownFacts, 'host'),
      ...statedHostsOf(group),
      ...ownHosts(group),
      ...(configuredHosts ?? []),
    ].map(shortHost);
    const logs = group.logs.filter(({ kind }) => kind === 'server-log');
    const fileWords = [
      ...new Set(logs.flatMap(({ fileName }) => (/[\da-f]{64}/.test(fileName) ? [] : fileName))),
    ]
      .flatMap(identifyingWords)
      .filter((word) => this.#hasNumberedFiles || !/^\d+$/.test(word));
    const hostNames = [...group.names, ...hosts].flatMap((name) => [
      ...identifyingWords(name).filter((word) => !/^\d+$/.test(word)),
      // A pod named `zookeeper-1` is not every file with a 1 in its name.
      ...(/zookeeper[-_]?\d{1,9}$/i.exec(name)?.map(podWord) ?? []),
    ]);
    const words = [...fileWords, ...hostNames];
    const folders = logs.flatMap(({ folder }) => folder ?? []);
    const values: Record<Key, readonly string[]> = {
      id: id === undefined ? [] : [String(id)],
      name: group.names,
      host: hosts,
      word: words,
      folder: folders,
      file: logs.flatMap(({ path }) => path ?? []),
    };
    for (const [key, list] of Object.entries(values))
      for (const value of list)
        if (this.all(key as Key, value).lastIndexOf(group) < 0) addTo(this.#groups, `${key} ${value}`, group);
    for (const folder of folders) this.#folders.add(folder);
    for (const word of words.filter(hasNumber)) this.#series.add(seriesOf(word));
    if (id !== undefined && words.some((word) => (myidIn(word) ?? id) !== id)) this.#isNumberedByMyid = false;
  }

  /** Returns the only server with this myid, name, folder or file. */
  find(key: Key, value: string | number | undefined): Group | undefined {
    return only(this.all(key, value));
  }

  all(key: Key, value: string | number | undefined): readonly Group[] {
    return this.#groups.get(`${key} ${value}`) ?? [];
  }

  /** Returns the server on a host, or its myid if it has no log. */
  onHost(host: string): Group | number | undefined {
    return this.find('host', shortHost(host)) ?? only(this.#idsByHost.get(shortHost(host)));
  }

  /** Returns the server that a file or folder is named after. */
  namedIn(name: string): Group | undefined {
    // A further number may be a process id or a rotation.
    const byWord = (word: string): Group | undefined =>
      this.find('word', word) ??
      (/^\D+\d+-/.test(word) ? byWord(word.slice(0, word.lastIndexOf('-'))) : undefined);
    const words = [...hostWords(name), ...(/zookeeper[-_]?\d{1,9}/i.exec(name)?.map(podWord) ?? [])];
    const among = (some: readonly string[]): Group | undefined =>
      only([...new Set(some.flatMap((word) => byWord(word) ?? []))]);
    const numbered = words.filter((word) => word.includes('-'));
    return (
      among(numbered) ??
      (numbered.some((word) => this.#series.has(seriesOf(word))) ? undefined : among(words))
    );
  }

  /** Returns the server whose myid a name such as `zk8` states, unless the hosts are numbered otherwise. */
  numberedIn(name: string, isFromClient = false): Group | undefined {
    // Brokers and applications are numbered too, as in `server-1.log`.
    const words = hostWords(name).filter((word) => !isFromClient || word.startsWith('z'));
    const id = only(words.flatMap((word) => myidIn(word) ?? []));
    return this.#isNumberedByMyid ? this.find('id', id) : undefined;
  }

  /** Returns the host in a name, if it is numbered like the servers but has no server log: `zk-8` beside `zk-9`. */
  otherHostIn(name: string): string | undefined {
    const isInSeries = (word: string): boolean => word.includes('-') && this.#series.has(seriesOf(word));
    return hostWords(name).find((word) => isInSeries(word) && this.all('word', word).length === 0);
  }

  /** Whether a folder's name may be a host's, and the server logs are in several folders. */
  hasFolderPerHost(name = ''): boolean {
    return this.#folders.size > 1 && hostWords(name).length > 0;
  }

  /** Returns the only server whose logs are anywhere below a folder. */
  below(folder: string | undefined): Group | undefined {
    const inside = [...this.#folders].filter((other) => folder !== undefined && other.startsWith(folder));
    return only([...new Set(inside.flatMap((other) => this.all('folder', other)))]);
  }

  /** Whether a file lies in a folder of its own host, apart from the server logs. */
  isApart({ folder, name }: CollectedFile): boolean {
    if (folder === undefined || name === undefined) return false;
    if (this.#folders.size === 0) return true;
    return hostWords(name).length > 0 && ![...this.#folders].some((other) => other.startsWith(folder));
  }
}

const podWord = (name: string): string => `zookeeper-${/\d+/.exec(name)?.[0]}`;

/** Returns the numbered words of a name if it has any, because `prod` in `prod-zk1` fits all hosts. */
function identifyingWords(name: string): readonly string[] {
  const words = hostWords(name);
  return words.some(hasNumber) ? words.filter(hasNumber) : words;
}

function myidIn(word: string): number | undefined {
  const number = /^(?:zk|zoo|zookeeper|server|node)-(\d+)$/.exec(word)?.[1];
  return number === undefined ? undefined : Number(number);
}

import { t } from '@vscode/l10n';
import { endpointsIn, parseEndpoint, parseHost, showEndpoint } from '../../log/endpoint.ts';
import type { Roster } from './roster.ts';

/** The server that an address leads to. */
export interface ServerAt {
  readonly myid: number;
  /** False where only the host is that server's: a client may run beside it. */
  readonly isItself: boolean;
}

/** Tells which server an address is of, as far as any log or file does. Guesses nothing. */
export class AddressBook {
  /** Servers by `host:port`, and by host alone. */
  readonly #ends = new Map<string, Set<number>>();
  readonly #hosts = new Map<string, Set<number>>();

  constructor({ nodes, factsByLog }: Pick<Roster, 'nodes' | 'factsByLog'>) {
    for (const { myid, addresses, facts } of nodes) {
      if (myid === undefined) continue;
      for (const { trait, value } of facts) if (LISTENS.has(trait)) add(this.#ends, keyOf(value), myid);
      for (const host of addresses) add(this.#hosts, keyOf(host), myid);
    }
    for (const { met } of factsByLog.values())
      for (const { address, of = this.serverAt(address)?.myid } of met)
        if (of !== undefined) add(this.#ends, keyOf(address), of);
  }

  /**
   * The server at a host or an end of a connection, as logs print them: `/10.255.0.141:41168`. Undefined where nothing tells, or
   * several servers had it.
   */
  serverAt(written: string): ServerAt | undefined {
    const key = keyOf(written);
    const ends = this.#ends.get(key);
    if (ends) return only(ends, true);
    const host = parseEndpoint(key)?.host ?? key.replace(/:\d{1,5}$/, '');
    // Every machine calls itself so.
    return OWN_HOST.test(host) ? undefined : only(this.#hosts.get(host), key === host);
  }

  /** The other servers whose addresses a text has, each once. */
  serversIn(text: string, own: number | undefined): number[] {
    const servers = endpointsIn(text).flatMap(({ endpoint }) => this.serverAt(showEndpoint(endpoint)) ?? []);
    return [...new Set(servers.flatMap(({ myid, isItself }) => (isItself && myid !== own ? myid : [])))];
  }

  /** Adds `named` to what a record says, where it has addresses of servers. */
  withNames<One extends { readonly text: string; readonly named?: string }>(said: One): One {
    const named = this.named(said.text);
    return named === said.text ? said : { ...said, named };
  }

  /** A text in which servers are named behind their addresses: `GOODBYE /10.255.0.141:41168 (server 8)`. */
  named(text: string): string {
    let named = '';
    let from = 0;
    for (const { end, endpoint } of endpointsIn(text)) {
      // `10.255.0.141:2888:3888:participant` goes on.
      const server = text[end] === ':' ? undefined : this.serverAt(showEndpoint(endpoint));
      const name = server && ` (${serverWords(server)})`;
      // An answer on show gets its names again when more is known.
      if (name === undefined || text.startsWith(name, end)) continue;
      named += text.slice(from, end) + name;
      from = end;
    }
    return named + text.slice(from);
  }
}

/** `server 8`, or `host of server 8`. */
export const serverWords = ({ myid, isItself }: ServerAt): string =>
  isItself ? t('server {0}', myid) : t('host of server {0}', myid);

const LISTENS: ReadonlySet<string> = new Set(['client', 'quorum', 'election']);

const OWN_HOST = /^(?:127\.0\.0\.1|(?:0:){7}1|localhost)$/;

function add(all: Map<string, Set<number>>, key: string, myid: number): void {
  const before = all.get(key);
  if (before) before.add(myid);
  else all.set(key, new Set([myid]));
}

function only(ids: ReadonlySet<number> | undefined, isItself: boolean): ServerAt | undefined {
  const [myid, ...others] = ids ?? [];
  return myid === undefined || others.length > 0 ? undefined : { myid, isItself };
}

/** One text for an address however it is printed: `10.255.0.141:2888` of `zk-8/10.255.0.141:2888`. */
function keyOf(written: string): string {
  const bare = written.slice(written.lastIndexOf('/') + 1).trim();
  const endpoint = parseEndpoint(bare);
  return endpoint ? `${endpoint.host}:${endpoint.port}` : (parseHost(bare) ?? bare.toLowerCase());
}

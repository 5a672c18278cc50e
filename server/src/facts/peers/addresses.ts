import { parseHost } from '../../log/endpoint.ts';

/** A socket address as Java prints it. Its parts are validated, so they need no quoting. */
export interface PeerAddress {
  readonly name: string | undefined;
  /** Undefined if the name did not resolve. `0.0.0.0` for any wildcard. */
  readonly ip: string | undefined;
  readonly port: number;
}

export const WILDCARD = '0.0.0.0';

/**
 * Finds the last address in a text: `zk1:3888`, `/10.0.0.1:3888`, `zk1/10.0.0.1:3888`,
 * `zk1/<unresolved>:3888`.
 */
export function lastAddressIn(text: string): PeerAddress | undefined {
  for (const word of text.split(/[\s,|]/).reverse()) {
    const [, hosts, port] = /^([\w.:/<>[\]%-]{1,300}):(\d{1,5})\.?$/.exec(word) ?? [];
    if (hosts === undefined) continue;
    const [first = '', second = first] = hosts.split('/');
    const ip = /^[0.:[\]]+$/.test(second) ? WILDCARD : parseHost(second);
    const name = first !== ip && /^[\w.-]+$/.test(first) ? first : undefined;
    if (name ?? ip) return { name, ip, port: Number(port) };
  }
  return undefined;
}

export const isLoopback = (host: string | undefined): boolean =>
  /^(?:127\.|(?:0:){7}1$|localhost)/.test(host ?? '');

/** `10.0.0.1:3888`, or the name if there is no IP address. */
export const showAddress = ({ name, ip = name ?? '', port }: PeerAddress): string =>
  ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;

import type { ServerReader, ServerFact } from '../../log/server.ts';
import { parseAddress } from './address.ts';

const LOOPBACK = /^(?:127\.|::1$)/;

/** Reads the name and the addresses of the host of an export from the tags of its lines. */
export const serverReader: ServerReader = {
  roleChange: () => undefined,
  peerSign: () => undefined,
  linkEvent: () => undefined,
  facts: ({ fields }) => {
    const facts: ServerFact[] = [];
    const { Hostname: host, LocalAddr: local } = fields;
    if (typeof host === 'string' && host !== '') facts.push({ trait: 'host', value: host });
    const address = typeof local === 'string' ? parseAddress(local) : undefined;
    if (address && !address.isWildcard && !LOOPBACK.test(address.host))
      facts.push({ trait: 'seen', value: address.host });
    return facts;
  },
};

import type { ServerReader, ServerFact } from '../../log/server.ts';
import { parseAddress } from './address.ts';

const LOOPBACK = /^(?:127\.|::1$)/;
const QUORUM_PORT = /:\d?28[89]\d$/;

/** Reads the monitored host's name and local addresses from the tags in a tcpmon export. */
export const serverReader: ServerReader = {
  roleChange: () => undefined,
  peerSign: () => undefined,
  linkEvent: () => undefined,
  facts: ({ fields }) => {
    const facts: ServerFact[] = [];
    const { Hostname: host, LocalAddr: local, PeerAddr: remote } = fields;
    if (typeof host === 'string' && host !== '') facts.push({ trait: 'host', value: host });
    const address = typeof local === 'string' ? parseAddress(local) : undefined;
    if (!address || address.isWildcard || LOOPBACK.test(address.host)) return facts;
    facts.push({ trait: 'seen', value: address.host });
    if (typeof remote === 'string' && QUORUM_PORT.test(String(local)))
      facts.push({ trait: 'socket', value: `${String(local)} ${remote}` });
    return facts;
  },
};

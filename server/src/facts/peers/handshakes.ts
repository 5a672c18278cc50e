import { cached } from '../../log/cached.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { Message, MessageKind } from '../messages/messages.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { lastAddressIn } from './addresses.ts';
import { isOnlySuspected, joinLogOf, filterByKind, peerIdOf, persists, fullText } from './joinLog.ts';
import { serverOnHost, serverWithId } from './peers.ts';

/** A failure on a connection between two servers, as one of them logged it. */
export interface HandshakeFailure extends Message {
  /** The other end. Undefined if it is unknown or not a server, such as a probe or a port scanner. */
  readonly peer: Server | undefined;
  /** True if the server that logged it had opened the connection. */
  readonly isOutgoing: boolean;
}

const KINDS: readonly MessageKind[] = [
  'election-handshake-failed',
  'host-name-unverified',
  'leader-lost-learner',
  'leader-unreachable',
  'learner-accept-failed',
  'learner-authentication-failed',
  'learner-lost-leader',
  'peer-authentication-failed',
  'peer-connection-broken',
  'peer-id-invalid',
  'peer-unreachable',
  'tls-mode-detected',
];

/** A handshake fails within this time after its connection was accepted, in ms. */
const HANDSHAKE_MS = 5_000;

/**
 * Whether the server id in a message is really the start of a TLS record (bytes 0x16 0x03), misread as a
 * number.
 */
export const isTlsHello = (message: Message): boolean =>
  Math.floor((peerIdOf(message) ?? 0) / 2 ** 48) === 0x1603;

/** Finds the failures that a server logged, and those that others logged about it, in time order. */
export const handshakeFailuresOf = cached(
  async (outage: ServerOutage, cluster: Cluster): Promise<HandshakeFailure[]> => {
    const { own, others } = await joinLogOf(outage, cluster);
    const failures: HandshakeFailure[] = [];
    let accepted: Message | undefined;
    for (const line of filterByKind([...own, ...others], 'peer-connecting', ...KINDS)) {
      if (line.kind === 'peer-connecting') {
        accepted = line;
        continue;
      }
      const id = isTlsHello(line) ? undefined : peerIdOf(line);
      const acceptedText =
        accepted?.server === line.server && line.at - accepted.at < HANDSHAKE_MS ? accepted.text : '';
      const address = lastAddressIn(line.text) ?? lastAddressIn(acceptedText);
      const peer = id === undefined ? address && serverOnHost(address, cluster) : serverWithId(id, cluster);
      const isOutgoing =
        /^(?:\w+-unreachable|learner-lost-leader)$/.test(line.kind ?? '') ||
        line.text.includes('while connecting');
      if (line.server === outage.server || peer?.node === outage.server.node)
        failures.push({ ...line, peer, isOutgoing });
    }
    // If this outage is only suspected, the failures may be those of a peer that cannot join, which gets its
    // own incident. They count only if this server's own connections were rejected, or no other server logged
    // anything.
    const isRejected = failures.some(
      (line) =>
        line.server === outage.server && line.isOutgoing && /SSL|Sasl|Broken pipe/.test(fullText(line)),
    );
    if (isOnlySuspected(outage) && others.length > 0 && !isRejected) return [];
    return failures.sort((a, b) => a.at - b.at);
  },
);

const TLS_ERROR = /SSL\w*Exception|Cert\w*Exception|X509|SSL_NULL| - NONE - |Blocked insecure/;

function isTlsFailure(line: HandshakeFailure): boolean {
  const text = fullText(line);
  // `Broken pipe` while opening a channel implies TLS: without a handshake, nothing is written that early.
  if (line.kind === 'peer-unreachable' && text.includes('Broken pipe')) return true;
  if (isTlsHello(line) || line.kind === 'host-name-unverified') return true;
  // Probes and port scanners fail their handshakes too, but show no certificate.
  const isServer = line.isOutgoing || line.peer !== undefined || /PKIX|Certificate/.test(text);
  return (
    isServer &&
    line.kind !== 'leader-lost-learner' &&
    TLS_ERROR.test(text) &&
    !/(?:Socket|Connection) (?:is )?(?:closed|reset)|timed out/.test(text)
  );
}

/** Finds the failed TLS handshakes that prevented a server from joining. */
export const tlsFailures = cached(
  async (outage: ServerOutage, cluster: Cluster): Promise<HandshakeFailure[]> => {
    const failures = (await handshakeFailuresOf(outage, cluster)).filter(isTlsFailure);
    return persists(failures, outage) ? failures : [];
  },
);

/**
 * Returns the server whose certificate was rejected. A TLS alert is sent by the end that checked the
 * certificate, so the server that logs the alert (or `Broken pipe`) is the owner.
 */
export const certificateOwner = (line: HandshakeFailure): Server | undefined =>
  /fatal alert|Broken pipe/.test(fullText(line)) ? line.server : line.peer;

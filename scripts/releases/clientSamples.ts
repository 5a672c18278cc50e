// The Java client's messages are read with patterns, so samples connect those to the literals in a jar.
import { CLIENT_MESSAGES, NETWORK_EXCEPTIONS } from '../../server/src/formats/clients/messages.ts';
import type { ClientMessage } from '../../server/src/log/clientEvent.ts';

/** The versions of each message, and its wordings. Computed text is in braces, and `…` is any remainder. */
export const CLIENT_SAMPLES: readonly (readonly [versions: string, ...samples: string[]])[] = [
  ['all', 'Initiating client connection, connectString={zk:2181} sessionTimeout={6000} watcher={null}'],
  ['all', 'Opening socket connection to server {zk:2181}'],
  [
    'all',
    'Socket connection established to {zk:2181}, initiating session',
    'Socket connection established, initiating session, client: {app:4000}, server: {zk:2181}',
  ],
  [
    'all',
    'Session establishment complete on server {zk:2181}, sessionid = {0x1}, negotiated timeout = {6000}',
  ],
  ['all', 'Client session timed out, have not heard from server in {4000}ms for sessionid {0x1}'],
  [
    '3.9.3 and later',
    'Client connection timed out, have not heard from server in {4000}ms for session id {0x1}',
  ],
  ['all', 'Unable to reconnect to ZooKeeper service, session {0x1} has expired'],
  ['all', 'Unable to read additional data from server sessionid {0x1}, likely server has closed socket'],
  [
    'all',
    'Session {0x1} for server {zk:2181}, unexpected error…',
    'Session {0x1} for sever {zk:2181}, Closing socket connection.…',
    'Session {0x1} for server {zk:2181}, Closing socket connection.…',
  ],
  ['3.4.11 to 3.4.14, 3.5.4 to 3.5.10', 'Socket error occurred: {zk:2181}: {Connection refused}'],
  ['all', 'Session: {0x1} closed'],
  ['3.4.3 and later', 'SASL authentication failed using login context …'],
  ['all', 'SASL authentication with Zookeeper Quorum member failed…'],
  ['all', 'Could not login: the {Client} is being asked for a password…'],
  ['all', 'Client environment:{zookeeper.version=3.9.0}'],
  ['3.8.5, 3.9.4 and later', '{Client} will not use DIGEST-MD5 as SASL mechanism…'],
  [
    '3.4.4 and later',
    'SASL configuration failed… Will continue connection to Zookeeper server without SASL authentication…',
  ],
  ['all', 'TGT valid starting at: {Fri Jan 01}'],
  ['3.4.6, 3.5.1 and later', '{Client} will use GSSAPI as SASL mechanism.'],
  ['all', 'No TGT found: will try again at {Fri Jan 01}'],
  ['all', 'Could not refresh TGT for principal: {app}.'],
  ['3.6 and later', 'Unexpected throwable'],
  ['3.5.5 and later', 'Unable to resolve address: {zk:2181}'],
  ['all', '{java.io.IOException: }Packet len{ 5000000} is out of range!'],
  ['all', 'An exception was thrown while closing send thread for session {0x1}'],
  ['all', 'Got user-level KeeperException when processing …'],
  ['all', 'KeeperErrorCode = {NoNode for /a}'],
];

const JAVA = CLIENT_MESSAGES.flatMap(([library, messages]) =>
  library === 'Java' && messages !== NETWORK_EXCEPTIONS ? messages : [],
);

function reads([text, pattern]: ClientMessage, sample: string): boolean {
  const line = sample.replaceAll(/[{}…]/g, '');
  return line.includes(text) && pattern.test(line.slice(line.indexOf(text)));
}

export const isRead = (sample: string): boolean => JAVA.some((message) => reads(message, sample));

export const textsWithoutSample = (): string[] =>
  JAVA.filter((message) => !CLIENT_SAMPLES.flat().some((sample) => reads(message, sample))).map(
    ([text]) => text,
  );

import { ANY_CODE_TEXT } from '../../zookeeper/exceptions/errorCodes.ts';
import type { ClientLibrary, ClientMessage } from '../../log/clientEvent.ts';

/** The Java client, 3.3 to 3.10. */
const JAVA: readonly ClientMessage[] = [
  [
    'Initiating client connection, connectString=',
    /^[^=]+=(?<connectString>\S+) sessionTimeout=(?<timeoutMs>\d+)(?: watcher=\S+ sessionId=(?<hex>[0-9a-f]+))?/,
    'requested',
  ],
  ['Opening socket connection to server ', /^(?:\S+ ){5}(?<server>\S+)/, 'connecting'],
  [
    'Socket connection established',
    /^(?:\S+ ){3}(?:to|initiating session, client: (?<client>\S+) server:) (?<server>\S+)/,
    'socket-established',
  ],
  [
    'Session establishment complete on server ',
    /^(?:\S+ ){5}(?<server>\S+) session ?id = (?<id>\w+), negotiated timeout = (?<timeoutMs>\d+)/,
    'established',
  ],
  [
    ' timed out, have not heard from server in ',
    /^\D+(?<ms>\d+) ?ms(?: for session ?id (?<id>\w+))?/,
    'read-timeout',
  ],
  ['Unable to reconnect to ZooKeeper service, ', /^[^,]+, session (?<id>0x\w+)?/, 'expired'],
  [
    'Unable to read additional data from server',
    /^(?:(?:\S+ ){7}session ?id (?<id>\w+))?/,
    'connection-closed',
  ],
  // ZooKeeper 3.6 misspells "server" as "sever".
  ['Session 0x', /^Session (?<id>\w+) for ser?ver (?<server>\S+) (?:unexpected error|Closing socket)/],
  ['Socket error occurred: ', /^(?:\S+ ){3}(?<server>\S+) /, undefined, true],
  ['Session: 0x', /^Session: (?<id>\w+) closed/, 'closed'],
  [
    'SASL authentication ',
    /^SASL authentication (?:failed using login|with Zookeeper Quorum)/,
    'auth-failed',
  ],
  ['Could not login: the ', /^[^:]+: the [Cc]lient is being (?<code>asked for a password)/, 'request-failed'],
  ['Client environment:zookeeper.version=', /^[^=]+=(?<version>\d[\w.-]{0,80})/, 'version', true],
  ['Client will not use DIGEST-MD5', /^/, 'password-sasl-refused', true],
  ['SASL configuration failed', /without SASL authentication/, 'sasl-not-configured'],
  ['TGT valid starting at:', /^/, 'has-ticket', true],
  ['Client will use GSSAPI', /^/, 'has-ticket', true],
  ['No TGT found: will try again', /^/, 'no-ticket', true],
  ['Could not refresh TGT for principal', /^/, 'no-ticket', true],
  ['Unexpected throwable', /^Unexpected throwable(?! \w)/, 'tls-failed', true],
  ['Unable to resolve address: ', /^(?:\S+ ){4}(?<server>\S+:\d+)/],
  ['IOException: Packet len', /^[^:]+: Packet len ?\d+ is out of range/],
  ['An exception was thrown while closing send thread', /^/, 'routine'],
  // A server logs this at INFO for any request that fails.
  ['Got user-level KeeperException', /^/, 'routine'],
  [
    'KeeperErrorCode = ',
    new RegExp(String.raw`^\S+ = (?<code>${ANY_CODE_TEXT}|\w+)(?: for (?<path>/(?:[^\s"',;)]|,(?=\w))*))?`),
    'request-failed',
  ],
];

/** Exceptions that any program can throw. They count only if the stack trace is from ZooKeeper's client. */
export const NETWORK_EXCEPTIONS: readonly ClientMessage[] = [
  ['java.net.', /^java\.net\.UnknownHostException(?:: (?<host>[\w.-]+))?/],
  ['java.net.', /^java\.net\.(?:Connect|NoRouteToHost|Socket)Exception/],
  ['UnresolvedAddressException', /^/],
  ['java.io.IOException: ', /^\S+ (?:Connection reset|Broken pipe)/],
];

const CURATOR: readonly ClientMessage[] = [
  ['State change: ', /^State change: (?<state>SUSPENDED|RECONNECTED|LOST|READ_ONLY)\b/, 'state-change'],
  ['State change: ', /^State change: (?<state>CONNECTED)\b/, 'state-change', true],
  ['Default schema', /^Default schema(?:$|\s\(|")/, 'starting', true],
  [
    'Session timeout has elapsed while SUSPENDED',
    /^(?:.{0,160} session timeout ms: (?<limitMs>\d+))?/,
    'expiry-injected',
  ],
  [
    'Connection attempt unsuccessful after ',
    /(?:max timeout of (?<limitMs>\d{1,10})\)\. )?Resetting connection/,
    'expiry-injected',
  ],
  [
    'Connection timed out for connection string (',
    /^[^(]+\((?<connectString>[^\s)]+)(?:\) and timeout \((?<limitMs>\d+))?/,
    'not-connected',
  ],
];

const C: readonly ClientMessage[] = [
  [
    'Initiating client connection, host=',
    /^[^=]+=(?<connectString>\S+) sessionTimeout=(?<timeoutMs>\d+)(?: watcher=\S+ sessionId=(?<id>\w+))?/,
    'requested',
  ],
  ['initiated connection to server ', /^(?:\S+ ){4}(?<server>\S+)/, 'socket-established'],
  [
    'session establishment complete on server ',
    /^(?:\S+ ){5}(?<server>\S+) sessionId=(?<id>\w+), negotiated timeout=(?<timeoutMs>\d+)/,
    'established',
  ],
  [' zk retcode=-112', /sessionId=(?<id>\w+) has expired/, 'expired'],
  [' zk retcode=-7', /exceeded timeout by (?<ms>\d+)ms/, 'read-timeout'],
  [' zk retcode=-4', /^/],
  ['Exceeded deadline by ', /^\D+(?<ms>\d+)ms/, 'deadline-exceeded'],
  ['Closing zookeeper sessionId=', /^[^=]+=(?<id>\w+)/, 'closed'],
  ['Authentication scheme ', /^(?:\S+ ){3}failed\. Connection closed/, 'auth-failed'],
];

const KAZOO: readonly ClientMessage[] = [
  ['Connecting to ', /^Connecting to (?<server>\S+:\d+)(?:, use_ssl|$)/, 'connecting', true],
  ['Zookeeper connection established, state: ', /^/, 'established'],
  ['Connection dropped: ', /^[^:]+: outstanding heartbeat/, 'read-timeout'],
  ['Connection dropped: ', /^[^:]+: socket connection /],
  ['Cannot resolve ', /^Cannot resolve (?<host>[\w.-]+): \[Errno /],
  ['kazoo.exceptions.ConnectionClosedError', /^/, 'not-connected'],
  ['kazoo.exceptions.', /^kazoo\.exceptions\.(?<code>\w+?)(?:Error|Exception)?\b/, 'request-failed'],
  ['KazooTimeoutError', /^/, 'not-connected'],
  ['Connection time-out', /^/, 'connect-timeout', true],
  ['Session has expired', /^/, 'expired', true],
  ['Zookeeper session ', /^(?:\S+ ){3}state: EXPIRED_SESSION/, 'expired'],
  ['Zookeeper session ', /^(?:\S+ ){3}state: AUTH_FAILED/, 'auth-failed'],
  ['Zookeeper session ', /^(?:\S+ ){3}state: CLOSED/, 'closed'],
];

/** The first letters are left out, because later versions begin their messages in lower case. */
const GO: readonly ClientMessage[] = [
  ['onnected to ', /^onnected to (?<server>\S+:\d+)(?:$|")/, 'socket-established', true],
  ['uthenticated: id=', /^[^=]+=(?<id>-?\d+), timeout=(?<timeoutMs>\d+)/, 'established'],
  ['ecv loop terminated: ', /^/],
  ['ailed to connect to ', /^(?:\S+ ){4}(?<server>\S{0,260}:2181:) dial tcp/],
  ['ailed to connect to ', /^(?:\S+ ){4}(?<server>\S+) dial tcp/, undefined, true],
  ['uthentication failed: ', /^[^:]+: zk: session has been expired/, 'expired'],
  ['uthentication failed: ', /^[^:]+: (?:EOF|read tcp|write tcp)/, undefined, true],
  ['zk: ', /^zk: could not connect to a server/, 'not-connected'],
  [
    'zk: ',
    /^zk: (?<code>node does not exist|node already exists|not authenticated|session has been expired|version conflict|node has children)/,
    'request-failed',
  ],
];

/** Each application words a missing connection in its own way. */
const DISCONNECTED =
  /oo ?keeper (?:client |connection |session )?(?:is |was )?(?:not connected|disconnected)/i;
/** The first letters are left out, so that either case matches. */
const FAILED_TO_CONNECT = [
  'nable to connect to ',
  'ailed to connect to ',
  'ould not connect to ',
  'annot connect to ',
  'ost connection to ',
];

/** Messages of applications that are not in the table of programs, or that many share. */
const APPLICATIONS: readonly ClientMessage[] = [
  ['Detected pause in JVM or host machine', /^\D+(?<ms>\d+)ms/, 'paused', true],
  ['Timed out waiting for connection to Zookeeper', /^/, 'not-connected'],
  ['Timed out waiting to connect to ZooKeeper', /^/, 'not-connected'],
  ['WatchedEvent ', /^\S+ (?:state:)?(?<code>Expired)\b/, 'request-failed'],
  ['WatchedEvent ', /^\S+ (?:state:)?Disconnected\b/, 'not-connected'],
  ...['ooKeeper ', 'ookeeper ', 'oo keeper '].map((text): ClientMessage => [
    text,
    DISCONNECTED,
    'not-connected',
  ]),
  ...FAILED_TO_CONNECT.map((text): ClientMessage => [
    text,
    /^[a-z ]{1,25} to (?:the )?zoo ?keeper\b/i,
    'not-connected',
  ]),
  // The readiness check of Confluent's images.
  ['while connecting to Zookeeper server[', /^[^\]]+\]\. (?<code>Authentication failed)/, 'request-failed'],
  // Ruby.
  [
    'ZK::Exceptions::',
    /^ZK::Exceptions::(?<code>\w+)(?:: inputs: \{:path=>"(?<path>[^"]+))?/,
    'request-failed',
  ],
  // Kafka has a login of its own, with the same words as ZooKeeper's.
  ['[Principal=', /^\S+ (?:No )?TGT /, 'routine', true],
  ['revoked leadership', /^/, 'leadership-lost', true],
  ['eadership revoked', /^/, 'leadership-lost', true],
  ['lost leadership', /^/, 'leadership-lost', true],
];

/** Maps other wordings of an error to its name in the Java client. */
export const CODE_WORDINGS: ReadonlyMap<string, string> = new Map([
  ['asked for a password', 'LoginFailed'],
  ['Expired', 'SessionExpired'],
  ['expired', 'SessionExpired'],
  ['session expired', 'SessionExpired'],
  ['session has expired', 'SessionExpired'],
  ['XID overflow', 'SessionExpired'],
  ['xid equal to close_xid', 'SessionExpired'],
  ['more optimal node', 'SessionExpired'],
  ['Invalid cluster.id', 'InconsistentClusterId'],
  ['node already exists', 'NodeExists'],
  ['node does not exist', 'NoNode'],
  ['node has children', 'NotEmpty'],
  ['not authenticated', 'NoAuth'],
  ['session has been expired', 'SessionExpired'],
  ['version conflict', 'BadVersion'],
]);

/** Maps the states that applications have words of their own for to Curator's. */
export const STATE_WORDINGS: ReadonlyMap<string, string> = new Map([
  ['ConnectionLost', 'SUSPENDED'],
  ['SessionLost', 'LOST'],
  ['SessionReestablished', 'RECONNECTED'],
]);

/** The messages of each library. The leftmost match on a line wins, and on a tie the first one listed. */
export const CLIENT_MESSAGES: readonly (readonly [ClientLibrary | undefined, readonly ClientMessage[]])[] = [
  ['Java', JAVA],
  ['Java', NETWORK_EXCEPTIONS],
  ['Curator', CURATOR],
  ['C', C],
  ['kazoo', KAZOO],
  ['Go', GO],
  [undefined, APPLICATIONS],
];

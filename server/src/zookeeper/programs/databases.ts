import { t } from '#translate';
import { ANY_CLICKHOUSE_TEXT } from '../exceptions/errorCodes.ts';
import type { Program } from './program.ts';

/** An error code in ClickHouse's words. A timeout that says what it waited for has a message of its own. */
const CODE = String.raw`(?<code>${ANY_CLICKHOUSE_TEXT})\b(?! \((?:no response|deadline))`;
const PATH = String.raw`(?<path>/[^\s,]*[^\s,.])`;
const CODE_AND_PATH = `${CODE}(?:, path:? ${PATH})?`;

export const DATABASES: readonly Program[] = [
  {
    name: 'ClickHouse',
    versionsRun: ['18.16.1'],
    sign: /\b(?:DB|Coordination)::Exception|ReplicatedMergeTreeRestartingThread/,
    library: 'ClickHouse',
    endsSessionAtAnyError: true,
    messages: [
      [
        'Connected to ZooKeeper at ',
        /^(?:\S+ ){4}(?<server>\S+) with session_id (?<id>-?\d+)/,
        'established',
      ],
      [
        'Operation timeout (no response',
        /^[^(]+\(no response(?: in (?<ms>(?<limitMs>\d+)) ms)?\)(?: for request \w{0,12}List for path: (?<path>\/[^\s,]*[^\s,.]))?/,
        'read-timeout',
      ],
      ['Operation timeout (deadline ', /^(?:\D{1,40}(?<ms>(?<limitMs>\d+)) ms)?/, 'read-timeout'],
      ['Nothing is received in session timeout', /^(?:\D{1,45}(?<ms>(?<limitMs>\d+)) ms)?/, 'read-timeout'],
      [
        'All connection tries failed while connecting to ZooKeeper',
        /^[^.]+(?:\. (?:nodes|Addresses): (?<server>[^\s,\\]+))?/,
      ],
      // Only ClickHouse Keeper answers so.
      [
        'Keeper server rejected the connection during the handshake',
        /^(?:.{1,400}\), (?<server>[^\s,]{1,260}:\d+)$)?/,
      ],
      ['Coordination error: ', new RegExp(`^Coordination error: ${CODE_AND_PATH}`), 'request-failed'],
      [
        'Coordination::Exception: ',
        new RegExp(String.raw`^\S+ (?:Coordination error: )?${CODE_AND_PATH}`),
        'request-failed',
      ],
      [
        'Coordination::Exception: ',
        new RegExp(String.raw`^\S+ Transaction failed \(${CODE}\)(?:: Op #\d+, path: ${PATH})?`),
        'request-failed',
      ],
      ['DB::Exception: ', new RegExp(String.raw`^\S+ ${CODE}.{0,300}KEEPER_EXCEPTION`), 'request-failed'],
      ['Cannot resolve any of provided ZooKeeper hosts', /^/],
      ['Cannot use any of provided ZooKeeper nodes', /^/, 'not-connected'],
      ['Finalizing session ', /^\D+ (?<id>-?\d+)\. finalization_started: .*Destructor called/, 'closed'],
      ['Finalizing session ', /^.{1,120}Connected to a (?<code>more optimal node)/, 'request-failed'],
      [
        'Finalizing session ',
        /^\D+ (?<id>-?\d+)\. finalization_started: (?:false|0)(?:.{0,60} reason:? '?(?<reason>[^']+))?/,
        'expiry-injected',
      ],
      // Every table logs this, at each attempt to get a new session.
      [
        'ZooKeeper session has expired. Switching to a new session',
        /^\S+ (?<code>session has expired)/,
        'request-failed',
      ],
      ['Coordination::Exception: ', /^\S+ (?<code>XID overflow|xid equal to close_xid)/, 'request-failed'],
      [
        'Coordination::Exception: ',
        /^\w+::(?<code>Exception): (?!.{0,200}(?:Operation timeout \(|Nothing is received|All connection tries|any of provided|Keeper server rejected))/,
        'request-failed',
      ],
    ],
    onLoss: () => t('Replicated tables are read-only until there is a new session.'),
    reactions: [
      {
        texts: ['Table is in readonly mode', 'Table was in readonly mode', 'Switching to a new session'],
        pattern: /readonly|ZooKeeper session has expired/,
        did: (who) => t('{0} made replicated tables read-only.', who),
      },
    ],
    faults: [
      {
        code: 'SessionExpired',
        near: /XID overflow|xid equal to close_xid/,
        label: () => t('Request counter overflowed'),
        explain: () => [
          t("The client's request counter (XID) overflowed, so it ended its session to open a new one."),
          t('That happens after about two billion requests, and is no fault of the servers.'),
        ],
        fix: () => [t('Retry the queries that failed. If it happens often, send fewer and larger inserts.')],
      },
      {
        code: 'SessionExpired',
        near: /more optimal node/,
        label: () => t('Planned change of server'),
        explain: () => [
          t('ClickHouse ended its session on purpose, to move to a server that it prefers.'),
          t('That is no fault.'),
        ],
        fix: () => [t('Retry any queries that failed meanwhile.')],
      },
      {
        code: 'Exception',
        label: () => t('Client error'),
        explain: (message) => [t("ClickHouse's ZooKeeper client failed with {0}.", message)],
        fix: () => [
          t("Search ClickHouse's issues for that message, and read the servers' logs of that time."),
        ],
      },
    ],
    timeout: {
      setting: 'session_timeout_ms',
      unit: 'ms',
      defaultMs: 30_000,
      note: () => t('A single request that exceeds operation_timeout_ms ends the session too.'),
    },
  },
  {
    name: 'Patroni',
    versionsRun: ['3.0.2', '4.1.4'],
    sign: /\bpatroni(?:\[\d|[./]dcs)|communicating with DCS|DCS is not accessible|Lock owner: \S{1,100} I am |no action\. +[Ii] am |[Dd]emot(?:ing|ed) self/,
    library: 'kazoo',
    reportsExpiryWhileReconnecting: true,
    // It logs the same with etcd or Consul.
    messages: [['Error communicating with DCS', /^/, 'not-connected', true]],
    onLoss: () =>
      t(
        'A primary that cannot renew its lock within retry_timeout is demoted, even if the session survives.',
      ),
    reactions: [
      {
        texts: [
          'demoting self because ',
          'demoted self because ',
          'Demoting self (offline)',
          'Demoting self (immediate-nolock)',
        ],
        did: (who) => t('{0} demoted the PostgreSQL primary.', who),
        advice: () =>
          t(
            'Patroni waits only retry_timeout seconds for ZooKeeper. If you raise that, keep ttl, its session timeout in seconds, at loop_wait + 2 × retry_timeout or more. A failover then takes longer.',
          ),
      },
    ],
    timeout: {
      setting: 'ttl',
      unit: 's',
      defaultMs: 30_000,
      note: () => t('Change it with patronictl edit-config.'),
    },
  },
  {
    name: 'Solr',
    versionsRun: ['9.10.1'],
    // SolrJ's classes count only in the server's layout.
    sign: /\bo\.a\.s\.c\.(?:ZkController|Overseer|SolrCore|CoreContainer)\b|\) \[[^\]]{0,200}\] o\.a\.s\.c\.|\bsolr\.(?:cloud|core|servlet)\.[A-Z]/,
    messages: [
      ['Overseer (id=', /^/, 'routine'],
      ['Cannot talk to ZooKeeper', /^/, 'not-connected'],
    ],
    commonMessages: [
      ['Our previous ZooKeeper session was expired', /^/, 'expired'],
      ['Shutting down CoreContainer', /^/, 'stopping', true],
      ['zkClient has connected', /^/, 'established', true],
      ['Client is connected to ZooKeeper', /^/, 'established', true],
      ['zkClient has disconnected', /^/, 'not-connected'],
      [
        'Could not connect to ZooKeeper ',
        /^(?:\S+ ){5}(?<connectString>\S+) within (?<limitMs>\d+)/,
        'not-connected',
      ],
    ],
    ids: [['-n_000', /(?:id=|\/|\w-|[ [])(-?\d{14,19})-[^\s/]{1,200}-n_\d{10}/dg, 'decimal']],
    onLoss: () =>
      t('A node that loses its session refuses updates. Its replicas are marked down, and register again.'),
    reactions: [
      { texts: ['Updates are disabled'], did: (who) => t('{0} refused updates.', who) },
      {
        texts: ['Publish node='],
        pattern: / as DOWN/,
        after: 'session',
        did: (who) => t('{0} marked the local replicas as down.', who),
      },
      {
        texts: ['According to ZK I '],
        pattern: / am no longer a leader/,
        after: 'session',
        did: (who) => t('{0} gave up the role {1}.', who, 'Overseer'),
      },
    ],
    timeout: { setting: 'zkClientTimeout', unit: 'ms', defaultMs: 30_000 },
    hides: { logger: 'org.apache.zookeeper', file: 'log4j2.xml' },
  },
  {
    name: 'Druid',
    sign: /\b(?:apache|io)\.druid\.(?:server|curator|cli|indexing|guice)\./,
    onLoss: () =>
      t('A coordinator gives up leadership. The tasks of a worker that stays away fail after a delay.'),
    reactions: [{ texts: ['I am no longer the leader'], did: (who) => t('{0} gave up leadership.', who) }],
    timeout: { setting: 'druid.zk.service.sessionTimeoutMs', unit: 'ms', defaultMs: 30_000 },
  },
];

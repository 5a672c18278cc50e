import { t } from '#translate';
import type { FaultContext, Program } from './program.ts';

/** Pulsar's state follows its message after a colon, or in newer releases as the attribute `event`. */
const SESSION_EVENT =
  /^[\w ]{1,40}(?:: |.{1,100}\bevent=)(?<state>ConnectionLost|Reconnected|SessionLost|SessionReestablished)\b/;

export const MESSAGING: readonly Program[] = [
  {
    name: 'Kafka',
    versionsRun: ['2.8.2', '3.9.1'],
    sign: /(?<![\w.])kafka\.(?:server|controller|cluster|zookeeper|zk)\.[A-Z]/,
    messages: [
      ['[ZooKeeperClient', /^[^\]]+\] Session expired/, 'expired'],
      ['Stat of the created znode', /^/, 'routine'],
      ['Timed out waiting for connection while in state', /^/, 'not-connected'],
      [
        'Error while creating ephemeral at ',
        /^(?:\S+ ){5}(?<path>\/[^\s,]*), (?<code>node already exists)/,
        'request-failed',
      ],
      [
        'InconsistentClusterIdException: The Cluster ID ',
        /^(?<code>InconsistentClusterId)/,
        'request-failed',
      ],
    ],
    commonMessages: [
      ['zookeeper state changed (Expired)', /^/, 'expired'],
      ['Terminating process due to signal', /^/, 'stopping', true],
      // From 3.7. A broker in KRaft mode logs it too.
      ['Invalid cluster.id in: ', /^(?<code>Invalid cluster\.id)/, 'request-failed', true],
    ],
    ids: [['Stat of the created znode', / is: (?:-?\d{1,19},){7}(-?\d{14,19}),/dg, 'decimal']],
    onLoss: () => t('A broker that loses its session must register again, and a controller resigns.'),
    reactions: [
      {
        texts: ['Registered broker ', 're-registering broker info in ZK'],
        after: 'session',
        did: (who) => t('{0} had to register again.', who),
      },
      {
        texts: ['Fatal error during KafkaServer'],
        did: (who) => t('{0} failed to start.', who),
        pattern: /startup/,
      },
    ],
    faults: [
      {
        code: 'NodeExists',
        path: /\/brokers\/ids\/\d+$/,
        label: () => t('Broker not registered'),
        ownerId: /owner '(-?\w+)'/,
        explain: explainTakenBrokerId,
        fix: fixTakenBrokerId,
      },
      {
        code: 'InconsistentClusterId',
        label: () => t('Different cluster id'),
        followsDataLoss: true,
        explain: (_, { isDataLost } = {}) => [
          t('The cluster id in ZooKeeper is not the one that the broker has stored.'),
          ...(isDataLost
            ? []
            : [
                t(
                  "ZooKeeper lost its data, the connect string or chroot changed, or the broker has another cluster's disk.",
                ),
              ]),
        ],
        fix: ({ isDataLost } = {}) =>
          isDataLost
            ? [
                t(
                  'Leave meta.properties as it is. A broker that joins an empty ZooKeeper no longer serves its topics.',
                ),
              ]
            : [
                t('Restart no broker that still runs. It may fail to start in the same way.'),
                t(
                  'Check zookeeper.connect with its chroot, and whether ZooKeeper still has the topics under /brokers/topics.',
                ),
                t(
                  'Leave meta.properties as it is until you know why the ids differ. A broker that joins an empty ZooKeeper no longer serves its topics.',
                ),
              ],
      },
    ],
    timeout: { setting: 'zookeeper.session.timeout.ms', unit: 'ms', defaultMs: 18_000 },
  },
  {
    name: 'Pulsar',
    sign: /pulsar\.broker\.|\bPulsarService\b/,
    embeds: 'BookKeeper',
    reportsSlowReplyAsLoss: true,
    messages: [
      ['Received metadata service session event', SESSION_EVENT, 'state-change'],
      ['Received MetadataStore session event', SESSION_EVENT, 'state-change'],
    ],
    commonMessages: [
      // The servers may still have the session.
      ['ZooKeeper session reconnection timeout', /^/, 'not-connected'],
      ['ZooKeeper client is disconnected. Waiting to reconnect', /^/, 'not-connected'],
      ['ZooKeeper session expired', /^\S+ (?<code>session expired)/, 'request-failed'],
    ],
    onLoss: () =>
      t(
        'A broker that loses its session reconnects, or shuts down if zookeeperSessionExpiredPolicy says so.',
      ),
    reactions: [
      { texts: ['Notifying session is lost'], did: (who) => t('{0} treated the session as lost.', who) },
      {
        texts: ['The session with metadata service was lost. Shutting down'],
        did: (who) => t('{0} shut down.', who),
      },
    ],
    timeout: {
      setting: 'metadataStoreSessionTimeoutMillis',
      unit: 'ms',
      defaultMs: 30_000,
      note: () => t('Older releases call it {0}.', 'zooKeeperSessionTimeoutMillis'),
    },
  },
  {
    name: 'BookKeeper',
    sign: /bookkeeper\.bookie\.|\bBookie(?:Impl|Server|StateManager)\b|shutdown of Bookie/,
    commonMessages: [
      ['ZooKeeper client is disconnected from zookeeper now', /^/, 'not-connected'],
      [
        'ZooKeeper client connection to the ZooKeeper server has expired',
        /(?<code>expired)/,
        'request-failed',
      ],
      ['ZooKeeper session ', /^\S+ \S+ (?<hex>[0-9a-f]{1,16}) is expired from/, 'expired'],
      // From 4.18, values follow the message.
      ['ZooKeeper session ', /^\S+ \S+ is expired .{0,500}sessionId=(?<hex>[0-9a-f]{1,16})\b/, 'expired'],
    ],
    ids: [['ZooKeeper session ', /(?:ZooKeeper session |sessionId=)([0-9a-f]{13,16})(?: is |[,}])/dg, 'hex']],
    onLoss: () => t('A bookie that loses its session registers again, and stops if that fails.'),
    reactions: [{ texts: ['Triggering shutdown of Bookie'], did: (who) => t('{0} shut down.', who) }],
    timeout: { setting: 'zkTimeout', unit: 'ms', defaultMs: 10_000 },
  },
];

function explainTakenBrokerId(
  path: string,
  { owner, isOwnerRunning, isOwnZnode }: FaultContext = {},
): string[] {
  if (isOwnZnode)
    return [
      t(
        'The broker restarted before its earlier session expired, and could not register {0} (NodeExists).',
        path,
      ),
    ];
  if (!owner)
    return [
      t('The broker could not register, because another session still owned {0} (NodeExists).', path),
      t('Either another broker has the same id, or this one restarted before its earlier session expired.'),
    ];
  return [
    t('The broker could not register, because a session of {1} owned {0} (NodeExists).', path, owner),
    ...(isOwnerRunning ? [t('Two running brokers have the same id.')] : []),
  ];
}

function fixTakenBrokerId({
  client = '',
  path = '',
  owner = '',
  isOwnerRunning,
  isOwnZnode,
}: FaultContext = {}): string[] {
  if (isOwnZnode)
    return [
      t(
        'Start the broker, if it is still down, once ZooKeeper has run for one session timeout. Delete no znode and no data.',
      ),
    ];
  const id = path.slice(path.lastIndexOf('/') + 1);
  if (isOwnerRunning)
    return [
      t(
        '{0} and {1} both have broker.id={2}, so waiting does not help. Give {1} another id, unless it had this one first.',
        owner,
        client,
        id,
      ),
    ];
  return [
    owner
      ? t(
          'If {0} is still running, two brokers have the same broker.id, and waiting does not help. Correct the one that is wrong.',
          owner,
        )
      : t(
          'Look for a running broker with the same broker.id. If there is one, correct the id that is wrong.',
        ),
    t(
      'Otherwise start the broker, if it is still down, once ZooKeeper has run for one session timeout. Delete no znode and no data.',
    ),
  ];
}

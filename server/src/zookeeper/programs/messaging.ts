import { t } from '@vscode/l10n';
import type { Program } from './program.ts';

export const MESSAGING: readonly Program[] = [
  {
    name: 'Kafka',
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
    commonMessages: [['zookeeper state changed (Expired)', /^/, 'expired']],
    ids: [['Stat of the created znode', / is: (?:-?\d{1,19},){7}(-?\d{14,19}),/dg, 'decimal']],
    onLoss: () => t('A broker that loses its session must register again, and a controller resigns.'),
    reactions: [
      {
        // A broker that is not the controller logs this too.
        texts: ['] Resigned', ' resigned as the controller'],
        pattern: /\[Controller /,
        after: 'session',
        did: (who) => t('{0} resigned from any role as controller.', who),
      },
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
        explain: (path) =>
          t(
            'The broker could not register, because another session still owned {0} (NodeExists). After a quick restart, that is its own earlier session, which also survives a restart of ZooKeeper.',
            path,
          ),
        fix: () => [
          t(
            'If the broker is still down, start it once ZooKeeper has run for one session timeout. The znode is then gone, so delete no data.',
          ),
          t('If it fails again, look for a running broker with the same id.'),
        ],
      },
      {
        code: 'InconsistentClusterId',
        label: () => t('Different cluster id'),
        explain: () =>
          t(
            "The cluster id in ZooKeeper is not the one that the broker has stored. ZooKeeper lost its data, the connect string or chroot changed, or the broker has another cluster's disk.",
          ),
        fix: () => [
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
    sign: /pulsar\.(?:broker|zookeeper)\.|\bPulsarService\b|\bZKSessionWatcher\b/,
    embeds: 'BookKeeper',
    messages: [
      // The servers may still have the session.
      ['ZooKeeper session reconnection timeout', /^/, 'not-connected'],
      ['ZooKeeper client is disconnected. Waiting to reconnect', /^/, 'not-connected'],
    ],
    commonMessages: [['ZooKeeper session expired', /^\S+ (?<code>session expired)/, 'request-failed']],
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
    sign: /bookkeeper\.bookie\.|\bBookie(?:Impl|Server|StateManager)\b|\bZooKeeperWatcherBase\b/,
    messages: [
      ['ZooKeeper client is disconnected from zookeeper now', /^/, 'not-connected'],
      [
        'ZooKeeper client connection to the ZooKeeper server has expired',
        /(?<code>expired)/,
        'request-failed',
      ],
      ['ZooKeeper session ', /^\S+ \S+ (?<hex>[0-9a-f]{1,16}) is expired from/, 'expired'],
    ],
    ids: [['ZooKeeper session ', /ZooKeeper session ([0-9a-f]{13,16}) is /dg, 'hex']],
    onLoss: () => t('A bookie that loses its session registers again, and stops if that fails.'),
    reactions: [{ texts: ['Triggering shutdown of Bookie-'], did: (who) => t('{0} shut down.', who) }],
    timeout: { setting: 'zkTimeout', unit: 'ms', defaultMs: 10_000 },
  },
];

import { t } from '#translate';
import type { Installation } from '../facts/setup/installation.ts';

/** A way in which ZooKeeper is packaged and run. Only the procedures read this: no rule knows a distribution. */
export interface Distribution {
  readonly name: string;
  /** Matches {@link Installation.signs}. */
  readonly sign: RegExp;
  /** How one server is stopped and started. Absent for a plain process on a host. */
  readonly runsIn?: 'container' | 'pod' | 'manager';
  /** What the configuration file is generated from. Absent if the operator edits the file itself. */
  readonly source?: () => string;
  /** The names that settings have in `source`. */
  readonly keys?: Readonly<Record<string, string>>;
  /** The field of `source` that takes any other setting, or false if there is none. Absent if `source` does. */
  readonly otherKeys?: string | false;
  /** Matches the settings that the distribution does not let the operator change. */
  readonly fixedKeys?: RegExp;
  /** Set if a mounted zoo.cfg replaces the generated one. `heapSize` is then ignored too. */
  readonly mayMountConfig?: true;
  /** The field of `source` that lists the servers. */
  readonly serverList?: string;
  /** The field of `source` from which a missing myid file is written. */
  readonly myidField?: string;
  /** The field of `source` that lists the allowed four-letter words. */
  readonly wordList?: string;
  /** The client port, unless a log or zoo.cfg says otherwise. */
  readonly clientPort?: number;
  /** The field that holds the heap size itself. */
  readonly heapSize?: string;
  /** Otherwise, the field that takes -Xmx, if that is not `jvmOptions`. */
  readonly heapOptions?: string;
  readonly jvmOptions?: string;
  /** The field that sets the log level, if that is ERROR by default. */
  readonly logLevel?: string;
  /** Where the data is, unless a log or zoo.cfg says otherwise. */
  readonly dataDir?: string;
  readonly dataLogDir?: string;
  /** Set if zkServer.sh and zkCleanup.sh are missing, or would not find the server's configuration. */
  readonly lacksScripts?: true;
  /** Set if the server does not create a missing version-2 folder. */
  readonly needsDataFolder?: true;
  /** The annotation that makes an operator replace one pod and its volume. */
  readonly replaceAnnotation?: string;
}

const environment = (): string => t("the container's environment");
const sameNames = (...names: readonly string[]): Distribution['keys'] =>
  Object.fromEntries(names.map((name) => [name, name]));

const KAFKA_SCRIPTS = {
  heapOptions: 'KAFKA_HEAP_OPTS',
  jvmOptions: 'KAFKA_OPTS',
  lacksScripts: true,
} as const;
const APACHE: Distribution = { name: 'Apache ZooKeeper', sign: /^/ };

/** The first entry that matches wins, so each comes before the one that it is built on. */
export const DISTRIBUTIONS: readonly Distribution[] = [
  {
    name: 'Strimzi',
    sign: /^Detected Zookeeper ID |^host=\S{1,200}-zookeeper-nodes\.|^pod config=\/tmp\/zookeeper\.properties$|^config=\/tmp\/zookeeper\.properties\nhost=\S{1,200}-zookeeper-\d/m,
    runsIn: 'pod',
    source: () => t('the {0} resource', 'Kafka'),
    otherKeys: 'spec.zookeeper.config',
    fixedKeys:
      /^(?:data|clientPort|secureClientPort|serverCnxnFactory|sslQuorum|quorum\.auth|snapshot\.trust|4lw|reconfig|standalone)/,
    heapOptions: 'spec.zookeeper.jvmOptions',
    jvmOptions: 'spec.zookeeper.jvmOptions.javaSystemProperties',
    lacksScripts: true,
    replaceAnnotation: 'strimzi.io/delete-pod-and-pvc=true',
  },
  {
    name: 'Pravega operator',
    sign: /^pod config=\/data\/conf\/zoo\.cfg$|zkServer\.sh --config \/data\/conf start-foreground/m,
    runsIn: 'pod',
    source: () => t('the {0} resource', 'ZookeeperCluster'),
    keys: {
      tickTime: 'spec.config.tickTime',
      initLimit: 'spec.config.initLimit',
      syncLimit: 'spec.config.syncLimit',
      maxCnxns: 'spec.config.maxCnxns',
      maxClientCnxns: 'spec.config.maxClientCnxns',
      maxSessionTimeout: 'spec.config.maxSessionTimeout',
      quorumListenOnAllIPs: 'spec.config.quorumListenOnAllIPs',
      'autopurge.purgeInterval': 'spec.config.autoPurgePurgeInterval',
      'admin.serverPort': 'spec.ports (admin-server)',
    },
    otherKeys: 'spec.config.additionalConfig',
    fixedKeys: /^(?:dataDir|4lw|reconfig|standalone)/,
    jvmOptions: 'JVMFLAGS (spec.pod.env)',
  },
  {
    name: 'Bitnami chart',
    sign: /^pod config=\/opt\/bitnami\/zookeeper\//m,
    runsIn: 'pod',
    source: () => t("the Helm chart's values"),
    keys: {
      ...sameNames(
        'tickTime',
        'initLimit',
        'syncLimit',
        'maxClientCnxns',
        'maxSessionTimeout',
        'autopurge.purgeInterval',
      ),
      quorumListenOnAllIPs: 'listenOnAllIPs',
      sslQuorum: 'tls.quorum.enabled',
      maxCnxns: 'ZOO_MAX_CNXNS (extraEnvVars)',
      'admin.serverPort': 'containerPorts.adminServer',
    },
    otherKeys: false,
    mayMountConfig: true,
    heapSize: 'heapSize',
    jvmOptions: 'jvmFlags',
    logLevel: 'logLevel',
    dataDir: '/bitnami/zookeeper/data',
  },
  {
    name: 'Bitnami image',
    sign: /\/bitnami\/zookeeper\/|^zookeeper [\d:.]{11} .{0,20}==> /m,
    runsIn: 'container',
    source: environment,
    keys: {
      tickTime: 'ZOO_TICK_TIME',
      initLimit: 'ZOO_INIT_LIMIT',
      syncLimit: 'ZOO_SYNC_LIMIT',
      maxCnxns: 'ZOO_MAX_CNXNS',
      maxClientCnxns: 'ZOO_MAX_CLIENT_CNXNS',
      maxSessionTimeout: 'ZOO_MAX_SESSION_TIMEOUT',
      quorumListenOnAllIPs: 'ZOO_LISTEN_ALLIPS_ENABLED',
      sslQuorum: 'ZOO_TLS_QUORUM_ENABLE',
      'autopurge.purgeInterval': 'ZOO_AUTOPURGE_INTERVAL',
      'admin.serverPort': 'ZOO_ADMIN_SERVER_PORT_NUMBER',
    },
    // Only images built after April 2022 read ZOO_CFG_<key>. A system property works in all of them.
    otherKeys: false,
    mayMountConfig: true,
    serverList: 'ZOO_SERVERS',
    myidField: 'ZOO_SERVER_ID',
    wordList: 'ZOO_4LW_COMMANDS_WHITELIST',
    heapSize: 'ZOO_HEAP_SIZE',
    jvmOptions: 'JVMFLAGS',
  },
  {
    name: 'Confluent image',
    // Confluent's packages use the same file, but one directory for all data.
    sign: /^===> (?:Configuring|Launching zookeeper)|config=\/etc\/kafka\/zookeeper\.properties\n.*\ndataLogDir=\/var\/lib\/zookeeper\/log$/m,
    runsIn: 'container',
    source: environment,
    keys: {
      tickTime: 'ZOOKEEPER_TICK_TIME',
      initLimit: 'ZOOKEEPER_INIT_LIMIT',
      syncLimit: 'ZOOKEEPER_SYNC_LIMIT',
      maxClientCnxns: 'ZOOKEEPER_MAX_CLIENT_CNXNS',
      maxSessionTimeout: 'ZOOKEEPER_MAX_SESSION_TIMEOUT',
      quorumListenOnAllIPs: 'ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS',
      sslQuorum: 'ZOOKEEPER_SSL_QUORUM',
      serverCnxnFactory: 'ZOOKEEPER_SERVER_CNXN_FACTORY',
      'autopurge.purgeInterval': 'ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL',
      'admin.serverPort': 'ZOOKEEPER_ADMIN_SERVER_PORT',
    },
    otherKeys: false,
    serverList: 'ZOOKEEPER_SERVERS',
    myidField: 'ZOOKEEPER_SERVER_ID',
    ...KAFKA_SCRIPTS,
  },
  {
    name: 'Docker Official Image',
    sign: /config=\/conf\/zoo\.cfg\n.*\n(?:dataLogDir=\/datalog$|.*\nclassPath=\/(?:apache-)?zookeeper-\d)|^\/docker-entrypoint\.sh: line \d{1,4}: \/(?:data\/myid|conf\/zoo\.cfg): /m,
    runsIn: 'container',
    source: environment,
    keys: {
      tickTime: 'ZOO_TICK_TIME',
      initLimit: 'ZOO_INIT_LIMIT',
      syncLimit: 'ZOO_SYNC_LIMIT',
      maxClientCnxns: 'ZOO_MAX_CLIENT_CNXNS',
      'autopurge.purgeInterval': 'ZOO_AUTOPURGE_PURGEINTERVAL',
    },
    otherKeys: 'ZOO_CFG_EXTRA',
    mayMountConfig: true,
    serverList: 'ZOO_SERVERS',
    myidField: 'ZOO_MY_ID',
    wordList: 'ZOO_4LW_COMMANDS_WHITELIST',
    jvmOptions: 'JVMFLAGS',
    clientPort: 2181,
    dataDir: '/data',
    dataLogDir: '/datalog',
  },
  {
    name: 'Cloudera Manager',
    sign: /cloudera-scm-agent\/process\//,
    runsIn: 'manager',
    source: () => t("ZooKeeper's configuration in {0}", 'Cloudera Manager'),
    heapSize: 'zookeeper_server_java_heapsize',
    lacksScripts: true,
    needsDataFolder: true,
  },
  {
    name: 'Ambari',
    sign: /^(?:config|classPath)=\/usr\/hdp\//m,
    runsIn: 'manager',
    source: () => t("ZooKeeper's configuration in {0}", 'Ambari'),
    heapSize: 'zk_server_heapsize',
    lacksScripts: true,
  },
  {
    name: 'Apache Kafka',
    sign: /[/\\]kafka_2\.1\d|kafka[\w.-]{0,30}[/\\](?:bin[/\\]\.\.[/\\])?libs[/\\]|\/share\/java\/kafka\/|config=.{0,300}zookeeper\.properties$/m,
    ...KAFKA_SCRIPTS,
  },
  APACHE,
];

/** Recognises a distribution. In a pod or container, an edit of the configuration file may not last, whatever the image. */
export function distributionOf({ signs = '', launcher }: Installation): Distribution {
  const isPod = launcher?.kind === 'pod';
  const found = DISTRIBUTIONS.find(({ sign }) => sign.test(isPod ? `pod ${signs}` : signs)) ?? APACHE;
  if (isPod) return { source: () => t("the pod's ConfigMap or chart"), ...found, runsIn: 'pod' };
  return launcher?.kind === 'container'
    ? {
        source: () => t("the container's environment or mounted configuration"),
        ...found,
        runsIn: 'container',
      }
    : found;
}

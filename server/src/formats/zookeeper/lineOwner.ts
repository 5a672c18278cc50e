import { classify } from './classify.ts';
import { detachedCopy, type Header, NO_CLASS, simpleClass } from './header.ts';
import { isServerThread } from './threadNames.ts';

/**
 * Who may have written a line in ZooKeeper's layout.
 * - `server`: only a ZooKeeper server.
 * - `ambiguous`: a server, a ZooKeeper client inside another program, or that program itself.
 * - `other`: another program.
 */
export type LineOwner = 'server' | 'ambiguous' | 'other';

/**
 * A set of class names. It is not a regular expression, because compiling one would take longer than
 * detecting a log's format.
 */
interface ClassNames {
  readonly exact: ReadonlySet<string>;
  /** Name prefixes. */
  readonly prefixes: readonly string[];
}

const words = (text: string): string[] => text.trim().split(/\s+/);

/** Classes that only servers have, 3.3 to 3.9. Nested classes are matched by their outer class. */
const SERVER_CLASSES: ClassNames = {
  exact: new Set(
    words(`
      QuorumCnxManager QuorumZooKeeperServer QuorumHierarchical QuorumMaj QuorumOracleMaj QuorumBean QuorumBeanBase
      FastLeaderElection LeaderElectionBean
      LeaderZooKeeperServer LeaderRequestProcessor LeaderSessionTracker LeaderBean
      Learner LearnerZooKeeperServer LearnerSessionTracker LearnerSender LearnerMaster LearnerSyncThrottler
      FollowerZooKeeperServer FollowerRequestProcessor FollowerBean
      ObserverZooKeeperServer ObserverRequestProcessor ObserverMaster ObserverBean
      ReadOnlyZooKeeperServer ReadOnlyRequestProcessor ReadOnlyBean
      ZooKeeperCriticalThread ZooKeeperThread ZookeeperBanner ZKDatabase ZKAuditProvider FileSnap SnapStream
      SyncRequestProcessor PrepRequestProcessor FinalRequestProcessor ProposalRequestProcessor AckRequestProcessor
      SendAckRequestProcessor UnimplementedRequestProcessor ToBeAppliedRequestProcessor CommitProcessor
      SessionTrackerImpl LocalSessionTracker UpgradeableSessionTracker
      DatadirCleanupManager VerifyingFileFactory PurgeTxnLog RequestThrottler RequestPathMetricsCollector JettyAdminServer
      SaslQuorumAuthLearner SaslQuorumAuthServer UnifiedServerSocket BlueThrottle FourLetterCommands
      DigestAuthenticationProvider X509AuthenticationProvider IPAuthenticationProvider SASLAuthenticationProvider
      EnsembleAuthenticationProvider KeyAuthAuthenticationProvider Log4jAuditLogger Slf4jAuditLogger
      TxnLogProposalIterator ReferenceCountedACLCache MetricsProviderBootstrap
    `),
  ),
  prefixes: words(
    'QuorumPeer LearnerHandler LearnerCnxAcceptor ZooKeeperServer NIOServerCnxn NettyServerCnxn ServerCnxn FileTxnLog FileTxnSnapLog',
  ),
};

/** Server classes whose names need a pattern. */
const SERVER_CLASS_PATTERN = /^(?:WatchManager\w+|SaslQuorum\w*CallbackHandler)$/;

/** Classes that clients have too, and names that other programs give their own classes as well. */
const AMBIGUOUS_CLASSES: ClassNames = {
  exact: new Set(
    words(`
      ZooKeeper ZooKeeperMain ZooKeeperSaslClient ZKConfig ZKClientConfig Environment Login X509Util ClientX509Util
      FileChangeWatcher StaticHostProvider Leader Follower Observer Util DataTree MBeanRegistry ManagedUtil
      JvmPauseMonitor WorkerService RateLogger CommandExecutor StatCommand ServerMetrics ContainerManager
      AdminServerFactory AuthenticationHelper ResponseCache ServiceUtils AbstractDynamicMBean ZKTrustManager
      ProviderRegistry SaslServerCallbackHandler
    `),
  ),
  prefixes: ['ClientCnxn'],
};

const hasName = ({ exact, prefixes }: ClassNames, name: string): boolean =>
  exact.has(name) || (prefixes.some((prefix) => name.startsWith(prefix)) && /^\w+$/.test(name));

/** Logback abbreviates package parts one by one until the name fits: `o.a.zookeeper.server.ZKDatabase`. */
const ZOOKEEPER_PACKAGE = /^o(?:rg)?\.a(?:pache)?\.z(?:ookeeper)?\./;
const SERVER_PACKAGE = new RegExp(`${ZOOKEEPER_PACKAGE.source}s(?:erver)?\\.`);

/** The last parts of the server's packages, as a layout of `%c{2}` prints them: `quorum.Follower`. */
const TRUNCATED_PACKAGE =
  /^(?:(?:server|quorum|persistence|auth|admin|command|metric|util|watch|flexible|controller)\.){1,2}[A-Z]/;

/** Determines who wrote a line, from its thread, its class and the content of `[myid:…]`. */
export function ownerOf({
  className,
  thread,
  myid,
}: Pick<Header, 'className' | 'thread' | 'myid'>): LineOwner {
  const byClass = ownerOfClass(className);
  // Only a server writes a number in `[myid:…]`. A client writes its server's host and port there.
  if (byClass === 'server' || /^\d+$/.test(myid ?? '') || isServerThread(thread)) return 'server';
  return byClass === 'other' && myid !== undefined && !className.includes('.') ? 'ambiguous' : byClass;
}

/** Determines who wrote a whole header line. If it names no class, its message must be in the catalogue. */
export function ownerOfLine(line: string, header: Header): LineOwner {
  if (header.className !== NO_CLASS) return ownerOf(header);
  const row = classify(NO_CLASS, line.slice(header.messageStart).trimEnd(), header.level)?.row;
  // A client's banner shares its rows with the server's.
  if (!row || line.startsWith('Client environment:', header.messageStart)) return 'ambiguous';
  // A short message such as "Shutting down" could come from any program.
  const isDistinctive = row.distinctive ?? line.length - header.messageStart > MAX_GENERIC_LENGTH;
  return isDistinctive && row.classes.some((name) => ownerOfClass(name) === 'server')
    ? 'server'
    : 'ambiguous';
}

const MAX_GENERIC_LENGTH = 24;

/** Whether a ZooKeeper server or client may have a class with this name. */
export const isZooKeeperClass = (className: string): boolean => ownerOfClass(className) !== 'other';

/** Whether only a ZooKeeper server has a class with this name. */
export const isServerClass = (className: string): boolean => ownerOfClass(className) === 'server';

/** The size limit of the `owners` cache. A log has a few dozen classes. */
const MAX_CACHED_CLASSES = 1_000;
const owners = new Map<string, LineOwner>();

function ownerOfClass(className: string): LineOwner {
  let owner = owners.get(className);
  if (owner === undefined) {
    if (owners.size >= MAX_CACHED_CLASSES) owners.clear();
    owners.set(detachedCopy(className), (owner = uncachedOwnerOfClass(className)));
  }
  return owner;
}

function uncachedOwnerOfClass(className: string): LineOwner {
  if (SERVER_PACKAGE.test(className)) return 'server';
  if (className.includes('.') && !TRUNCATED_PACKAGE.test(className))
    return ZOOKEEPER_PACKAGE.test(className) ? 'ambiguous' : 'other';
  const outer = simpleClass(className).replace(/\$.*/, '');
  if (hasName(SERVER_CLASSES, outer) || SERVER_CLASS_PATTERN.test(outer)) return 'server';
  return hasName(AMBIGUOUS_CLASSES, outer) ? 'ambiguous' : 'other';
}

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Header } from '../../server/src/formats/zookeeper/header.ts';
import { ownerOf } from '../../server/src/formats/zookeeper/lineOwner.ts';

/** The class lists of lineOwner.ts, written independently as regular expressions. */
export const SERVER =
  /^(?:Quorum(?:Peer\w*|CnxManager|ZooKeeperServer|Hierarchical|Maj|OracleMaj|Bean|BeanBase)|FastLeaderElection|Leader(?:ZooKeeperServer|RequestProcessor|SessionTracker|Bean|ElectionBean)|Learner(?:Handler\w*|ZooKeeperServer|SessionTracker|Sender|Master|CnxAcceptor\w*|SyncThrottler)?|Follower(?:ZooKeeperServer|RequestProcessor|Bean)|Observer(?:ZooKeeperServer|RequestProcessor|Master|Bean)|ZooKeeper(?:Server\w*|CriticalThread|Thread)|ReadOnly(?:ZooKeeperServer|RequestProcessor|Bean)|ZookeeperBanner|ZKDatabase|ZKAuditProvider|NIOServerCnxn\w*|NettyServerCnxn\w*|ServerCnxn\w*|FileTxn(?:Log|SnapLog)\w*|FileSnap|SnapStream|(?:Sync|Prep|Final|Proposal|Ack|SendAck|Unimplemented|ToBeApplied)RequestProcessor|CommitProcessor|SessionTrackerImpl|(?:Local|Upgradeable)SessionTracker|DatadirCleanupManager|VerifyingFileFactory|PurgeTxnLog|RequestThrottler|RequestPathMetricsCollector|JettyAdminServer|SaslQuorum(?:AuthLearner|AuthServer|\w*CallbackHandler)|UnifiedServerSocket|BlueThrottle|WatchManager\w+|FourLetterCommands|(?:Digest|X509|IP|SASL|Ensemble|KeyAuth)AuthenticationProvider|(?:Log4j|Slf4j)AuditLogger)$/;
export const AMBIGUOUS =
  /^(?:ZooKeeper|ZooKeeperMain|ZooKeeperSaslClient|ClientCnxn\w*|ZKConfig|ZKClientConfig|Environment|Login|X509Util|ClientX509Util|FileChangeWatcher|StaticHostProvider|Leader|Follower|Observer|Util|DataTree|MBeanRegistry|ManagedUtil|JvmPauseMonitor|WorkerService|RateLogger|CommandExecutor|StatCommand|ServerMetrics|ContainerManager|AdminServerFactory|AuthenticationHelper|ResponseCache|ServiceUtils|AbstractDynamicMBean)$/;

export function expectedOwner(className: string): string {
  if (/^(?:o\.a\.z\.s|org\.apache\.zookeeper\.server)\./.test(className)) return 'server';
  if (className.includes('.'))
    return /^(?:o\.a\.z|org\.apache\.zookeeper)\./.test(className) ? 'ambiguous' : 'other';
  const outer = className.replace(/\$.*/, '');
  return SERVER.test(outer) ? 'server' : AMBIGUOUS.test(outer) ? 'ambiguous' : 'other';
}

export const actualOwner = (className: string): string => ownerOf({ className, thread: 'main' } as Header);

/** Returns a name and variants that share its start or end. */
export const variantsOf = (name: string): string[] => [
  name,
  `${name}$Inner`,
  `${name}Factory`,
  `${name}7`,
  `${name}/x`,
  `My${name}`,
  name.slice(1),
  name.slice(0, -1),
  `o.a.z.s.${name}`,
  `com.example.${name}`,
];

/** Returns the class names in the logs under a folder. */
function classesUnder(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter(
    (entry) => entry.isFile() && /^zookeeper.*\.(?:log|out)/.test(entry.name),
  );
  const texts = files.map((file) =>
    readFileSync(join(file.parentPath, file.name), 'latin1').slice(0, 4 << 20),
  );
  return texts.flatMap((text) =>
    [...text.matchAll(/:([\w.$/]+)@(?:\d+|\?)\]/g)].map(([, name]) => name ?? ''),
  );
}

/** Checks the owner of every class in the logs under a folder. */
export function checkClassesUnder(folder: string): void {
  const real = [...new Set(classesUnder(folder))];
  assert.deepEqual(
    real.flatMap(variantsOf).filter((name) => actualOwner(name) !== expectedOwner(name)),
    [],
  );
  assert.ok(real.filter((name) => actualOwner(name) === 'server').length > 10);
}

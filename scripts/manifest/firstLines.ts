// The patterns by which VS Code recognises a log from its first line, before the extension is active.
import { fieldsOf } from '../../server/src/formats/tcpmon/fields.ts';

const re = String.raw;
const anyOf = (...patterns: readonly string[]): string => `(?:${patterns.join('|')})`;
const startsWith = (...patterns: readonly string[]): string => `^${anyOf(...patterns)}`;

const DATE = re`\d{4}-\d\d-\d\d`;
const TIME = re`\d\d:\d\d:\d\d`;

/** How the names of ZooKeeper's best-known classes begin. */
const CLASS_PREFIXES = `
  Quorum ZooKeeper Zookeeper ZooTrace ZKDatabase ZKConfig NIOServerCnxn NIOServerCxn NettyServerCnxn ServerCnxn
  FastLeaderElection Learner Leader Follower Observer FileTxn FileSnap SnapStream DatadirCleanup PurgeTxnLog DataTree
  CommitProcessor PrepRequestProcessor SyncRequestProcessor FinalRequestProcessor RequestThrottler RequestPathMetrics
  SessionTrackerImpl UpgradeableSessionTracker X509Util JvmPauseMonitor ClientCnxn JettyAdminServer
  DigestAuthenticationProvider`;

/** With a myid, any class may log. Without one, other programs have the same layout. */
function serverLog(): string {
  const level = anyOf('FATAL', 'ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE');
  const ownClass = anyOf(
    re`o\.a\.z\.[\w.$]+`,
    re`org\.apache\.zookeeper\.[\w.$]+`,
    re`${anyOf(...CLASS_PREFIXES.trim().split(/\s+/))}[\w$]*`,
  );
  const loggedBy = (className: string): string => re`- ${level} +\[.*?:${className}@(?:\d+|\?)\]`;
  const header = anyOf(re`\[myid:[^\]]*\] ${loggedBy(re`[\w.$/]+`)}`, loggedBy(ownClass));
  return re`^${DATE}[T ]${TIME}[,.]\d{3} ${header}(?:\[[^\]]*\])? -(?: |$)`;
}

function gcLog(): string {
  const moment = re`${DATE}T${TIME}[.,]\d{3}[+-]\d{4}`;
  const decoration = re`\[${anyOf(moment, re`\d+[.,]\d{3}s`, re`\d+[mn]s`)}\]`;
  const event = anyOf(
    'Pause (?:Young|Full|Mixed|Initial|Remark|Cleanup|Init|Final|Mark|Relocate|Degenerated)',
    'Concurrent (?:Mark|Cycle|Undo|reset|marking)',
    re`Garbage Collection \(`,
    re`Using \d+ workers of \d`,
  );
  const unifiedMessage = anyOf(
    'Entering safepoint region: [A-Z]',
    'Using (?:Serial|Parallel|G1|Concurrent Mark Sweep|The Z Garbage Collector|Shenandoah|Epsilon)$',
    re`GC\(\d+\) (?:[yYO]: )?${event}`,
  );
  const collection = re`\[(?:Full GC|GC)`;
  const stamps = re`(?:${moment}: )?(?:\d+[.,]\d{3}: )?`;
  return startsWith(
    re`${decoration}(?:\[[\w.,:+-]+ *\])*\[(?:gc|safepoint)(?:,\w+)* *\] `,
    `(?:${decoration})* ?${unifiedMessage}`,
    re`(?:${moment}: )?(?:\d+[.,]\d{3,4}: )(?:#\d+: )?${collection}(?=[\s\d(\[-]|Adaptive|Before|$)`,
    re`${moment}: ${collection}(?=[\s\d(\[-]|$)`,
    re`${stamps}\[CMS-concurrent-[a-z]`,
    re`\{?Heap before GC invocations=\d`,
    re`${collection}(?:--)? (?:\((?:[^()]|\(\))*\) *)*(?:\[(?:PSYoungGen|ParNew|DefNew)\b|\d+K->\d+K\(\d+K\))`,
    re`${stamps}(?:Total time for which application threads were stopped|Application time): \d+[.,]\d+ seconds`,
    re`(?:OpenJDK|Java HotSpot\(TM\)) .{0,40}VM \(\d[^)]*\) for \S+ JRE \(`,
    'CommandLine flags: -XX:',
    `${DATE} ${TIME} GC log file created `,
  );
}

function tcpmonExport(): string {
  const socketField = anyOf(...fieldsOf('tcp').keys(), 'Pid', 'Fd');
  const nicField = anyOf(...fieldsOf('nic').keys());
  const hostField = re`(?:Ip|Udp|Tcp|Icmp)[A-Z]\w+`;
  const unixTime = re`\d{10}(?:\d{3}|\d{6}|\d{9})?$`;
  const fieldThenType = (between: string): string =>
    anyOf(
      `${socketField}${between} type=tcp`,
      `${nicField}${between} type=nic`,
      `${hostField}${between} type=net`,
    );
  const endpoints = re`LocalAddr="?[^, ]+,(?:LocalPort=\d+,)?PeerAddr="?[^, ]+`;
  return startsWith(
    re`tcp,(?:Hostname=.*,)?${endpoints},(?:.*,)?(?:[Hh]ostname=|PeerPort=|Process=).* ${socketField}=\S+ ${unixTime}`,
    `tcp,LocalAddr=[^, ]+,PeerAddr=[^, ]+,Hostname=.*,Process='name: "`,
    re`nic,(?:Hostname=.*,Name=|Name=.*,Hostname=|name=.*,hostname=).* ${nicField}=\d+u? ${unixTime}`,
    re`net,[Hh]ostname=.* ${hostField}=-?\d+u? ${unixTime}`,
    re`${fieldThenType('')},hostname=.* \d{10} \S+$`,
    `${fieldThenType(re` \d{10} \S+`)} hostname=`,
  );
}

function tcpmonLog(): string {
  const colour = re`(?:\u001b\[\d+m)`;
  const reset = re`(?:\u001b\[0m)`;
  const caller = re`github\.com/zperf/tcpmon/`;
  const level = `${colour}{0,2}(?:TRC|DBG|INF|WRN|ERR|FTL|PNC)${reset}{0,2}`;
  return startsWith(
    re`\{"level":"(?:trace|debug|info|warn|error|fatal|panic)".{0,2000}"caller":"${caller}`,
    re`${colour}?${DATE}T${TIME}(?:Z|[+-]\d\d:\d\d)${reset}? ${level} (?:\u001b\[1m)?${caller}`,
  );
}

export const FIRST_LINES: Readonly<Record<string, string>> = {
  'zookeeper-log': serverLog(),
  'gc-log': gcLog(),
  'tcpmon-export': tcpmonExport(),
  'tcpmon-log': tcpmonLog(),
  'packet-capture': re`^${DATE}T${TIME}\.\d{6}Z (?:\d[\d.]{6,14}|\[[\da-f:.]{2,45}\]):\d{1,5} {1,20}> `,
  'transaction-log': startsWith(
    re`${DATE}T${TIME}\.\d{3}Z session 0x[0-9a-f]+ cxid 0x[0-9a-f]+ zxid 0x`,
    re`snapshot of zxid 0x[0-9a-f]+, \d+ sessions$`,
  ),
};

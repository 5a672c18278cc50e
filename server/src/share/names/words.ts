// Sorts the words of a name by what replacing them would do to the logs.
import { knownTexts } from '../../formats/detect.ts';

/** These name a role, a product or a default, and no site. They stay everywhere. */
const GENERIC = `
  zk zoo zookeeper zkserver server servers node nodes host hosts localhost localdomain local internal cluster svc pod pods
  default hs headless ip root admin user users nobody anyone super world client clients log logs null unknown unresolved
  kafka broker hbase hadoop hdfs yarn hive solr spark flink storm nifi clickhouse patroni postgres postgresql bookkeeper
  bookie pulsar dubbo druid curator kazoo regionserver namenode datanode journalnode zkfc tcpmon tcpdump docker compose
  kubernetes kube kubelet k8s helm bitnami confluent strimzi apache oracle openjdk java javax jdk sun github debian ubuntu
  redhat centos linux com net org io krbtgt system systemd cron sudo ansible puppet kubectl getty cport myid cn name`;

/** The znodes that ZooKeeper, Kafka, HBase, Solr, Hadoop and Curator define. */
const DEFINED_ZNODES = `
  config quota stats limits brokers ids topics partitions state seqid controller epoch isr change notification consumers
  offsets owners delete reassign preferred replica election changes latest producer id block dir event feature delegation
  token acl extended migration rs master backup masters meta region table lock namespace hbaseid splitwal draining running
  switch balancer flush proc online snapshot replication peers maintenance secure unsecure live overseer elect queue work
  collection collections configs aliases clusterstate clusterprops json leader leaders shard terms security autoscaling
  core ha rmstore activestandbyelectorlock activebreadcrumb ledgers available readonly member members locks latch`;

/** What the JVM, the system, containers and file names write. The words of ZooKeeper's known messages are added. */
const OF_OTHERS = `
  jan feb mar apr may jun jul aug sep oct nov dec mon tue wed thu fri sat sun utc gmt cst cet cest est edt pst pdt
  fatal severe error err warn warning notice info debug trace true false none yes the and for from with not was are has
  var opt usr etc home tmp srv mnt dev sys run lib bin sbin share conf data datalog version myid cfg dynamic properties
  jar jre jni gnu mvngit packages amd x86 mntr srvr cons cap txt out xml yaml yml args pcap tar zip current previous collected journal syslog messages auth kern dmesg dpkg yum
  heap young old full mixed pause eden survivor tenured metaspace allocation failure ergonomics concurrent mark remark
  cleanup sweep evacuation normal parallel serial safepoint total time times real secs used free capacity committed
  reserved space generation class region regions humongous phases task tasks cpu cpus memory swap physical page before
  after invocations threads stopped stopping seconds application reaching phase init start exit flags line command
  thread main worker pool nio netty epoll lang util base native method source caused more exception daemon prio tid nid
  runnable waiting blocked locked parking monitor timed dump deadlock found lambda sync net ssl tls sasl jmx jvm http
  https tcp udp eth nic link down kernel killed process oom killer invoked cgroup memcg anon rss service unit slice scope
  started starting finished failed result exited code status signal kill term restart scheduled job counter active loaded
  inactive dead since ago pid uid tty pts pwd cmd crond sshd ssh chronyd ntpd clock stepped session opened closed
  container containers image name kind items metadata spec labels annotations app instance release managed reason message
  events count type object ready restarts age last seen terminated completed liveness readiness startup probe unhealthy
  killing created pulled pulling back off evicted volume volumes mounts claim port ports statefulset deployment timeout
  delay period stdout stderr stream level logger timestamp date zone addresses gap end other folder mode latency min avg
  max received sent connections outstanding zxid queued recved follower observer standalone participant state fd peer
  environment path library vendor compiler arch file key store trust watch watches write read disk device snap txn
  build classes libs jars providers metrics src resources target temurin secrets serviceaccount input paste notes describe
  tmpfiles setup clean logind rsyslog dbus update utmp runlevel sysstat atd sysusers chrony logrotate timer audit jstack`;

const wordsIn = (text: string): string[] => text.toLowerCase().match(/[a-z][a-z\d]*/g) ?? [];

const GENERIC_WORDS = new Set(wordsIn(GENERIC));
const DEFINED_WORDS = new Set(wordsIn(DEFINED_ZNODES));
let ordinaryWords: ReadonlySet<string> | undefined;

/**
 * - `generic`: it identifies nothing.
 * - `ordinary`: messages have it too, so it is replaced only where it is a name.
 * - `private`: it is replaced wherever it is.
 */
export type WordClass = 'generic' | 'ordinary' | 'private';

/** Classifies a word in lower case, without the number at its end. */
export function classOf(stem: string): WordClass {
  const isId = /^(?=.*\d)[\da-f]+$/.test(stem);
  const isQuantity = /^\d+[a-z]{1,4}$/.test(stem);
  if (stem.length < 2 || isId || isQuantity || GENERIC_WORDS.has(stem)) return 'generic';
  ordinaryWords ??= new Set(wordsIn([OF_OTHERS, DEFINED_ZNODES, ...knownTexts()].join(' ')));
  const mayBePartOfId = /^[a-f]+$/.test(stem);
  return mayBePartOfId || /^[a-z]{2}$/.test(stem) || ordinaryWords.has(stem) ? 'ordinary' : 'private';
}

/** Whether a word is in the path of a znode that a known program defines. */
export const isOfDefinedZnode = (stem: string): boolean => DEFINED_WORDS.has(stem);

/** Chinese has no spaces, so its characters are a word apart from the letters beside them. */
export const WORD = String.raw`(?:[A-Za-z\d\u00c0-\u024f\u0370-\u052f]+|[\u3040-\u9fff\uac00-\ud7af]+)`;

const WORDS = new RegExp(WORD, 'g');

export const wordsOf = (text: string): string[] => text.match(WORDS) ?? [];

/** Returns a word in lower case, without the number at its end. */
export const stemOf = (word: string): string => word.replace(/(?<!\d)\d+$/, '').toLowerCase();

/** Is equal for texts that differ only in their numbers. A long number may be a secret, where a port is none. */
export const shapeOf = (text: string): string => text.replaceAll(/0x[\da-f]+|\d{1,5}/g, '0');

/** Like {@link shapeOf}, but keeps the numbers at the end of a name, so that each host is listed. */
export const shapeWithNamesOf = (text: string): string =>
  text.replaceAll(/0x[\da-f]+|(?<![a-z\d]|[a-z]{2}\d{0,3}-(?:\d{1,3}-)?)\d+/g, '0');

/** What is never a name: an escaped character before one, a hexadecimal id, and the classes of known libraries. */
export const NO_NAME = String.raw`\\(?:u00[01]\w|[nrt])|#0[0-4]\d|%[2-7][\dA-F]|0x[\da-f]+|(?:org\.apache|javax?|jdk|sun|io\.netty|org\.eclipse)(?:\.[a-z][a-z\d]*)*\.[A-Z][\w$.]*`;

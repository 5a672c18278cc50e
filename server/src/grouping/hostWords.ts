import { cachedByText } from '../log/cached.ts';

/** What browsers and file managers add to the name of a second file: ` (1)`, ` - Copy`, ` copy 2`, ` 2`. */
const COPY_MARK = / ?\(\d{1,4}\)| (?:- )?(?:copy|副本)(?: \d{1,4})?|(?<=zookeeper|gc|log) \d{1,4}(?=\.|$)/gi;

export const withoutCopyMark = (name: string): string => name.replace(COPY_MARK, '');

/** Dates, process ids and rotation numbers. */
const NOISE =
  /(?<!\d)20\d\d[-_.]?[01]\d[-_.]?[0-3]\d(?:[-_.t]?\d\d(?:[-_.:]?\d\d){0,2}(?!\d|\.\d))?|pid[-_]?\d{1,10}|(?<=\.(?:log|out|txt|pcap))\.?\d{1,10}(?=\.current|$)/g;
/** An IP address, a word with the numbers after it, or a number. */
const WORD = /\d{1,3}(?:\.\d{1,3}){3}|\p{L}{1,64}(?:[-_ ]?\d{1,20}(?!\d|\.\d{1,3}\.\d)){0,4}|\d{1,20}/gu;
/** Words that say what a file holds, and not whose it is. */
const CONTENT =
  /^(?:zookeeper|gc(?:logs?)?|jvm|logs?|out|txt|gz|current|previous|audit|trace|root|tcpmon|export|metrics|pcap|cfg|myid|mntr|srvr|stat|cons|jstack|dmesg|messages|downloads)(?!\p{L})-?/u;
/** These words name a host only together with a number. */
const BARE = /^(?:zk|zoo|server|node|host)$/;

/**
 * Splits a name into the words that may identify a host, in one spelling. `ZK08_gc (1).log.2` gives `zk-8`,
 * and `gc-3.log` gives `3`.
 */
export const hostWords = cachedByText((name): readonly string[] =>
  (withoutCopyMark(name).toLowerCase().replace(NOISE, '/').match(WORD) ?? [])
    .map((word) => (word.match(/\p{L}+|\d+/gu) ?? []).map((part) => part.replace(/^0+(?=\d)/, '')).join('-'))
    .map((word) => word.replace(CONTENT, ''))
    .filter((word) => word !== '' && !BARE.test(word)),
);

/** Returns a host name without its domain, or an IP address as it is. */
export const withoutDomain = (host: string): string =>
  /^[\d.]+$/.test(host) ? host : (host.split('.', 1)[0] ?? '');

/** Matches a word that can only be a host's name: `zk-1`, but not `case-1`. */
export const CERTAIN_HOST = /^(?:zk|zoo|node|server|host)-\d/;

export const hasNumber = (word: string): boolean => /\d/.test(word);

/** Returns a word without its last number: `zk-` for `zk-8`. Hosts that are numbered alike have the same. */
export const seriesOf = (word: string): string => word.slice(0, word.lastIndexOf('-') + 1);

/** Programs that often share a host with ZooKeeper. With a number, as in `kafka-01`, the word is a host name. */
const OTHER_PROGRAM =
  /(?:kafka|broker|bookie|solr|nifi|elasticsearch|cassandra|tomcat|regionserver|hbase|hive|zkfc|(?:name|data|journal)node|(?:resource|node|task|job)manager)(?!-?\d)/g;

/** Lists the programs that a file is named after. Empty if its name mentions ZooKeeper. */
export const otherProgramsIn = (name: string): string[] =>
  /zookeeper|(?:^|[^a-z])zk[^a-z]/i.test(name) ? [] : (name.toLowerCase().match(OTHER_PROGRAM) ?? []);

// Finds names by their place in a line, or by their form.
import { parse } from 'tldts';
import { isHostProgram, readSyslogLine } from '../../log/syslogHeader.ts';
import { classOf, stemOf, wordsOf } from './words.ts';

export type NameKind = 'host' | 'domain' | 'user' | 'namespace' | 'subject' | 'znode';

export interface NameOnLine {
  readonly kind: NameKind;
  readonly name: string;
  readonly start: number;
}

/** Each group of the pattern is a name. */
type Position = readonly [kind: NameKind, pattern: RegExp, isName?: (name: string) => boolean];

/** A thread may be named after its class and a host: `ListenerHandler-zk1`. */
const HOST = String.raw`(?<![\w.-])(?:[A-Z][a-z]{1,20}[A-Z][A-Za-z]{1,40}-)?([A-Za-z\d](?:[\w.-]{0,250}[A-Za-z\d])?)`;
const NAME = String.raw`([\p{L}\d_](?:[\p{L}\d_.-]{0,250}[\p{L}\d_])?)`;
const QUOTE = String.raw`\\?["']?`;
const ADDRESS = String.raw`(?:\d{1,3}\.\d{1,3}\.\d{1,3}\.\d|\[?[\da-f]{1,4}:[\da-f]{0,4}:|<unresolved>)`;
/** Also a Kerberos realm. A class of Java and a unit of systemd may follow an `@` too. */
const MAIL_DOMAIN = String.raw`(?![\w.-]{1,200}\.(?:service|[A-Z][a-z]{1,20}[A-Z]))(?:[A-Za-z][\w-]{0,62}(?:\.[A-Za-z][\w-]{0,62}){1,12}|[A-Z]{3,30})`;
const PATH = String.raw`(\/[^\s,;:"'\\()[\]{}<>|=]{1,1000})`;

const position = (kind: NameKind, source: string, isName?: Position[2]): Position => {
  const pattern = new RegExp(source, source.includes(String.raw`\p{`) ? 'dgu' : 'dg');
  return isName ? [kind, pattern, isName] : [kind, pattern];
};

/** Some of these are also top-level domains. */
const FILE_NAME =
  /\.(?:java|scala|kt|clj|groovy|py|go|rs|cc?|cpp|h|js|ts|rb|pl|sh|so|md|zip|jar|log|out|txt|properties|target)$/;
const PACKAGE = /^(?:javax?|jdk|sun|org|com|io|net)\./;
const PRIVATE_DOMAIN =
  /\.(?:local|localdomain|internal|intra|intranet|lan|corp|private|svc|example|test|invalid)$/i;

function isDomain(name: string): boolean {
  const hasOneCase = name === name.toLowerCase() || name === name.toUpperCase();
  if (!hasOneCase || FILE_NAME.test(name) || PACKAGE.test(name)) return false;
  if (PRIVATE_DOMAIN.test(name)) return true;
  const { isIcann, publicSuffix } = parse(name);
  // A setting such as `user.name` ends in a top-level domain too.
  const isSetting = classOf(publicSuffix ?? '') === 'ordinary' && (publicSuffix ?? '').length > 2;
  return (
    isIcann === true &&
    !isSetting &&
    !/^(?:id|ms)$/.test(publicSuffix ?? '') &&
    wordsOf(name).slice(0, -1).some(isPrivate)
  );
}

const isPrivate = (word: string): boolean => classOf(stemOf(word)) === 'private';

/** A field such as `pid:1234` has neither a number nor a dot in its name. */
const looksLikeHost = (name: string): boolean =>
  /[\d.-]/.test(name) && !FILE_NAME.test(name) && !PACKAGE.test(name);

/** The folders of a host's or an image's root. Any other path may be a znode's. */
const FILE_PATH =
  /^\/(?:var|opt|usr|etc|home|tmp|srv|mnt|dev|proc|sys|run|lib|lib64|bin|sbin|root|conf|logs?|data\w*|bitnami|(?:apache|docker)-[^/]*|memfd)(?:\/|$)|\/version-2\b|\.(?:jar|cfg|log|xml|properties|sh|jks|keytab|conf)\b/;

export const isFilePath = (path: string): boolean => FILE_PATH.test(path);

export const ANY_PATH = String.raw`(?<![\w./~<*\]-])(?!\/${ADDRESS}|\/\/|\/Stage\[)${PATH}`;

const POSITIONS: readonly Position[] = [
  // As Java and kazoo print an address, with a port of ZooKeeper or any other, and in a URL.
  position('host', `${HOST}[/(]${ADDRESS}`, (name) => !name.endsWith('Thread')),
  position('host', String.raw`${HOST}:(?:2[12]8\d|[23]88\d)(?!\d)`),
  position('host', String.raw`${HOST}[:,]\d{4,5}(?![\w.])`, looksLikeHost),
  position('host', String.raw`:\/\/(?:[^\s/@]{1,200}@)?${NAME}`),
  position(
    'host',
    String.raw`(?:\b(?:[Hh]ost[._]?[Nn]ame|_?HOSTNAME|nodeName)${QUOTE}[=:]|"(?:host|pod)":|^host:) ?${QUOTE}${NAME}`,
  ),
  position(
    'host',
    String.raw`(?:UnknownHostException: |[Rr]esolve (?:address|host):? |\bserver\.\d{1,19}=|\bDNS:)${NAME}`,
  ),
  position(
    'domain',
    String.raw`(?<![\w.$-])((?:[A-Za-z\d][\w-]{0,62}\.){1,12}[A-Za-z]{2,24})(?![\w(=$-]|\.\w)`,
    isDomain,
  ),
  // Mail addresses and Kerberos principals.
  position(
    'user',
    String.raw`(?<![\p{L}\d_.+-])([\p{L}\d_.+-]{1,100})(?:\/[\w.-]{1,250})?@(?=${MAIL_DOMAIN})`,
  ),
  position('host', String.raw`\w\/${NAME}@[A-Z]{2}`),
  position('domain', String.raw`[\p{L}\d]@(${MAIL_DOMAIN})`),
  position(
    'user',
    String.raw`(?:\b(?:user\.name|[Uu]ser(?:[Nn]ame)?|USER|ruser|logname|auth(?:entication|orization|orized)ID)${QUOTE}(?:=|: ?)|(?:\/home\/|[\\/]Users[\\/]{1,2})|\b(?:for|of|by|as) user:? |\bUser '|\bAccepted \w{1,20} for |\bsudo(?:\[\d{1,10}\])?: {1,20}(?=\S{1,64} : )|\b(?:runuser|sudo) -u |\bauthorizedID: |\b(?:digest|sasl)[:,] ?'?)${QUOTE}${NAME}`,
  ),
  position('user', String.raw`\(${NAME}\) CMD`),
  position(
    'namespace',
    String.raw`(?:\b[Nn]amespace(?:_name)?${QUOTE}[=:] {0,20}${QUOTE}|--namespace[ =]|kubectl -n |\/pods\/(?=[a-z\d-]{1,63}_))([a-z\d][a-z\d-]{0,62})`,
  ),
  position(
    'subject',
    String.raw`\b(?:CN|OU|O|L|ST|DC|UID|STREET|EMAILADDRESS) ?= ?([^,/"'=\]);\\]{1,64})(?=[,/"'\]);\\]|$)`,
  ),
  position('subject', String.raw`\b(?:CN|OU|O|L|ST|DC) ?= ?([^\s,/"'=\]);\\]{1,64})`),
  // A znode may be named like a folder. A connect string ends in its chroot.
  position(
    'znode',
    String.raw`(?:KeeperErrorCode = [\w ]{1,50} for |Error Path:|reqpath:|\bznode[=: ]|(?:[Ee]phemeral|[Nn]o) node:? |[Pp]ath:|:2\d{3}(?=\/))${PATH}`,
  ),
  position('znode', ANY_PATH, (path) => !isFilePath(path)),
];

/** Finds the names on a line. They may overlap. */
export function namesOn(line: string): NameOnLine[] {
  const names: NameOnLine[] = [];
  for (const [kind, pattern, isName] of POSITIONS)
    for (const { 1: name = '', indices } of line.matchAll(pattern))
      if (isName?.(name) ?? true) names.push({ kind, name, start: indices?.[1]?.[0] ?? 0 });
  const { host, tag = '', pid } = readSyslogLine(line) ?? {};
  if (host && (pid !== '' || isHostProgram(tag)))
    names.push({ kind: 'host', name: host, start: line.indexOf(` ${host} `) + 1 });
  return names;
}

/** Returns a host name or a domain without its public ending, such as `.co.uk`. */
export function withoutPublicSuffix(name: string): string {
  const { isIcann, publicSuffix } = parse(name);
  const isPublic =
    isIcann && publicSuffix && /^(?:[a-z]{2,3}\.)?(?:[a-z]{2,3}|info|cloud)$/.test(publicSuffix);
  return isPublic && name.includes('.') ? name.slice(0, -publicSuffix.length - 1) : name;
}

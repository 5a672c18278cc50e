import { t } from '#translate';
import type { Correlation, LogHits } from './correlation.ts';
import type { LogWriter, MemberAt } from './member.ts';

/** The logs of one server in a correlation. */
export interface ServerLogs {
  /** `server 2`. */
  readonly name: string;
  /** Its folder or host. Empty if `name` says that. */
  readonly host: string;
  readonly member: MemberAt | undefined;
  /** Whether it wrote the pivot. */
  readonly isOwn: boolean;
  /** Its ZooKeeper log, or else its first. Absent if that is the pivot's. */
  readonly main: LogHits | undefined;
  readonly logs: readonly LogHits[];
}

type NameOf = (writer: LogWriter & Pick<LogHits, 'program'>) => string;

/**
 * Names the writers of logs: a process, a host, or `server 4`, with its folder if another folder has the same myid.
 * '' if unknown.
 */
export function writerNames(answer: Correlation): NameOf {
  const { pivot, logs } = answer;
  const folders = new Map<number | undefined, Set<string>>();
  const byHost = new Map<string | undefined, MemberAt>();
  for (const { member, node } of [pivot, ...logs]) {
    if (member) folders.set(member.myid, (folders.get(member.myid) ?? new Set<string>()).add(member.name));
    if (member && node) byHost.set(node, member);
  }
  return ({ member: own, client, node, program, writerName }) => {
    if (writerName !== undefined) return unlessPlaceholder(writerName, answer);
    // A log of a host without a name has no `member`, and is named after the server there.
    const member = own ?? (client === undefined && program === undefined ? byHost.get(node) : undefined);
    // A standalone server logs the id 0.
    if (member?.myid === undefined || (member.myid === 0 && member.role === 'standalone'))
      return unlessPlaceholder(member?.name ?? client ?? node ?? '', answer);
    const server = t('server {0}', member.myid);
    const isShared = (folders.get(member.myid)?.size ?? 0) > 1;
    return isShared && hostOf(member, answer) ? t('{0} ({1})', server, member.name) : server;
  };
}

/** A pod's whole name in the cluster's DNS would fill its row. */
const POD_DOMAIN = /\.[\w-]{1,63}\.[\w-]{1,63}\.svc\.cluster\.local$/;

const hostOf = ({ name, myid }: MemberAt, answer: Correlation): string =>
  [`myid-${myid}`, `server ${myid}`].includes(name) ? '' : unlessPlaceholder(name, answer);

/** A row has its line in the notes, so a name that only repeats it adds nothing. */
const unlessPlaceholder = (name: string, { placeholderNames }: Correlation): string =>
  placeholderNames?.includes(name) ? '' : name;

const isServerLog = ({ format, client }: LogHits): boolean => format === 'zookeeper' && client === undefined;

/** Groups logs by their server, in their order. Until the servers are identified, their folders stand for them. */
export function groupByServer(
  answer: Correlation,
  ranked: readonly LogHits[],
  writerOf: NameOf,
): ServerLogs[] {
  // The logs of a host belong to the server there.
  const nameOf: NameOf = (named) => {
    const { writerName: _, ...writer } = named;
    return writerOf(writer);
  };
  const { pivot, incident } = answer;
  const byName = new Map<string, LogHits[]>(pivot.member ? [[nameOf(pivot), []]] : []);
  const hosts = new Set([pivot, ...ranked].flatMap(({ member, node }) => (member && node) || []));
  for (const log of ranked) {
    if (log.client !== undefined) continue;
    const key = nameOf(log) || (log.set?.newest ?? log.uri);
    if (!byName.get(key)?.push(log)) byName.set(key, [log]);
  }
  return [...byName].flatMap(([key, logs]) => {
    const isOwn = key === nameOf(pivot);
    const writer = isOwn && pivot.member ? pivot : (logs.find((log) => log.member) ?? logs[0] ?? pivot);
    const { member } = writer;
    const name = nameOf(writer);
    const wasOut = incident?.outages.some(({ node }) => node === writer.node && !hosts.has(node));
    if (!member && !wasOut && !logs.some(isServerLog)) return [];
    const covering = logs.find(
      (log) =>
        isServerLog(log) && (log.marked?.isOtherEnd || log.hits.length > 0 || log.landing === 'silent'),
    );
    const main = covering ?? (isOwn ? undefined : (logs.find(isServerLog) ?? logs[0]));
    const host = member && !name.includes(member.name) ? hostOf(member, answer).replace(POD_DOMAIN, '') : '';
    return { name, host, member, isOwn, main, logs };
  });
}

import { mayBeNetworkFault } from '../../diagnosis/traits.ts';
import type { LoggedMessage } from '../../facts/routine/logMessages.ts';
import { readAction } from '../../log/hostActivity.ts';
import { splitSyslogMessage } from '../../log/syslogHeader.ts';
import type { Finding } from '../../protocol/incidents.ts';
import { type Origin, originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { UnusualEvent } from './events.ts';
import type { FocusMoment } from './focus.ts';
import { traitsOf } from './messageTraits.ts';
import type { LocatedObservation } from './observations.ts';

/** How much a line counts if its host had no trouble. */
const OTHER_HOST_FACTOR = 0.5;
const OTHER_SERVER_FACTOR = 0.7;
/** How much a line counts that names a session or znode of the trouble, or an action that names its program. */
const SAME_SUBJECT_FACTOR = 1.5;
/** Many findings name so much that it favours nothing. */
const MAX_SUBJECTS = 50;

const ZOOKEEPER = /zookeeper|\bzk(?:Cli|Server)|\b(?:2181|2888|3888)\b/i;
const SESSION_OR_ZNODE = /\b0x[\da-f]{13,16}\b|(?<![\w/.:])\/[a-z][\w-]*(?:\/[\w-]+)+/gi;

/** The table has the parent of a transaction's znode. A parent at the top level would match too much. */
const parentIfDeep = (name: string): string =>
  name.split('/').length > 3 ? name.slice(0, name.lastIndexOf('/')) : name;

type Findings = readonly Finding[];

const serverHosts = ({ ensembleIfBuilt }: Snapshot): Set<string> =>
  new Set(ensembleIfBuilt?.members.map(({ node }) => node.name));

/** Returns the hosts that had trouble. A server that only logged a client's trouble had none itself. */
export const hostsOf = (findings: Findings, snapshot: Snapshot): string[] =>
  findings.flatMap((finding) => [
    ...[...finding.cause.servers, ...(finding.findingType === 'incident' ? finding.outages : [])].map(
      ({ node }) => node,
    ),
    ...finding.lines
      .map(({ uri }) => originOf(uri, snapshot))
      .flatMap(({ host, program }) => (program === 'zookeeper' ? [] : host)),
  ]);

function subjectsIn(texts: readonly (string | undefined)[]): string[] {
  const subjects = new Set(texts.join(' ').match(SESSION_OR_ZNODE)?.map(parentIfDeep));
  return subjects.size <= MAX_SUBJECTS ? [...subjects] : [];
}

const namesAny = (hosts: ReadonlySet<string>, text: string): boolean =>
  text.split(/[^\w-]+/).some((word) => word !== '' && hosts.has(word));

/** Whether an event was logged on one of some hosts. In a syslog of several, each message begins with its host. */
export const isOnAnyHost = ({ members: [{ all }] }: UnusualEvent, hosts: readonly string[]): boolean =>
  all.some(({ message, origin: { host, isCentral, isOnlyHost } }) =>
    isCentral ? namesAny(new Set(hosts), message.template.text) : isOnlyHost === true || hosts.includes(host),
  );

/** Builds the factor that prefers the hosts, sessions and znodes of the user's line and of the findings. */
export function relatednessTo(
  findings: Findings,
  at: FocusMoment | undefined,
  snapshot: Snapshot,
): (message: LoggedMessage, origin: Origin) => number {
  const servers = serverHosts(snapshot);
  const asked = originOf(at?.uri ?? '', snapshot);
  const hosts = new Set([asked.host, ...hostsOf(findings, snapshot)].filter(Boolean));
  const subjects = subjectsIn([at?.text, ...findings.map(({ words }) => words)]);
  const program = at && (splitSyslogMessage(at.text ?? '').program || asked.program);
  return (message, { host }) => {
    const { text, activity } = traitsOf(message);
    if (activity && (ZOOKEEPER.test(text) || (program && text.includes(program)))) return SAME_SUBJECT_FACTOR;
    if (subjects.some((subject) => text.includes(subject))) return SAME_SUBJECT_FACTOR;
    // Every server has each transaction.
    if (message.template.kind === 'transaction' && hosts.size > 0) return OTHER_SERVER_FACTOR;
    const isRelated = hosts.size === 0 || host === '' || hosts.has(host) || namesAny(hosts, text);
    if (isRelated) return 1;
    return servers.has(host) ? OTHER_SERVER_FACTOR : OTHER_HOST_FACTOR;
  };
}

/** Builds the function that returns the part of an event that shares a host, session or znode with the findings. */
export function relatedPartFor(
  findings: Findings,
  snapshot: Snapshot,
): (event: UnusualEvent) => UnusualEvent | undefined {
  const servers = serverHosts(snapshot);
  // A link between servers can fail at either end.
  const peers = findings
    .filter((finding) => finding.findingType !== 'problem' && mayBeNetworkFault(finding.cause))
    .flatMap(({ lines }) => lines.flatMap(({ node }) => node ?? []));
  const hosts = new Set([...hostsOf(findings, snapshot), ...peers]);
  const subjects = subjectsIn(findings.flatMap(({ words, clientImpact = [] }) => [words, ...clientImpact]));
  const isRelated = ({ message, origin: { host, isCentral, isOnlyHost } }: LocatedObservation): boolean => {
    const { text, activity } = traitsOf(message);
    if (subjects.some((subject) => text.includes(subject))) return true;
    if (message.template.kind === 'transaction') return false;
    // In a syslog of several hosts, each message begins with its host.
    if (isCentral) return namesAny(hosts, message.template.text);
    if (activity && servers.has(host) && ZOOKEEPER.test(text)) return true;
    return host === '' || isOnlyHost === true || hosts.has(host) || namesAny(hosts, text);
  };
  return (event) => {
    const [cited] = event.members;
    if (isRelated(cited)) return event;
    const all = cited.all.filter(isRelated);
    return all[0] && { ...event, members: [{ ...all[0], all }] };
  };
}

/** Whether an event is a host's action that would only distract from the one that a finding names. A failed server's stop is not. */
export function isOtherAction({ members: [{ message, origin }] }: UnusualEvent, finding: Finding): boolean {
  const { kind, what = '' } = readAction(message.template.text) ?? {};
  const failed = [...finding.cause.servers, ...(finding.findingType === 'incident' ? finding.outages : [])];
  const isStop = kind === 'stop' && ZOOKEEPER.test(what) && failed.some(({ node }) => node === origin.host);
  return !isStop && (kind ?? traitsOf(message).activity) !== undefined;
}

import type { LoggedMessage } from '../../facts/routine/logMessages.ts';
import { splitSyslogMessage } from '../../log/syslogHeader.ts';
import type { Incident, Problem } from '../../protocol/incidents.ts';
import { type Origin, originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Moment } from './focus.ts';
import { traitsOf } from './messageTraits.ts';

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

/** Builds the factor that prefers the hosts, sessions and znodes of the user's line and of the findings. */
export function relatednessTo(
  findings: readonly (Incident | Problem)[],
  at: Moment | undefined,
  snapshot: Snapshot,
): (message: LoggedMessage, origin: Origin) => number {
  const hostOf = ({ uri = '' }: { uri?: string | undefined }): string => originOf(uri, snapshot).host;
  const servers = new Set(snapshot.ensembleIfBuilt?.members.map(({ node }) => node.name));
  // A server that only logged a client's trouble had none itself.
  const hostsOf = (finding: Incident | Problem): string[] => [
    ...[...finding.cause.servers, ...('outages' in finding ? finding.outages : [])].map(({ node }) => node),
    ...finding.lines.map(hostOf).filter((host) => !servers.has(host)),
  ];
  const hosts = new Set([hostOf(at ?? {}), ...findings.flatMap(hostsOf)].filter(Boolean));
  const named = [at?.text, ...findings.map(({ words }) => words)].join(' ').match(SESSION_OR_ZNODE) ?? [];
  const subjects = [...new Set(named.map(parentIfDeep))];
  const program =
    at && (splitSyslogMessage(at.text ?? '').program || originOf(at.uri ?? '', snapshot).program);
  return (message, { host }) => {
    const { text, activity } = traitsOf(message);
    if (activity && (ZOOKEEPER.test(text) || (program && text.includes(program)))) return SAME_SUBJECT_FACTOR;
    if (subjects.length <= MAX_SUBJECTS && subjects.some((subject) => text.includes(subject)))
      return SAME_SUBJECT_FACTOR;
    // Every server has each transaction.
    if (message.template.kind === 'transaction' && hosts.size > 0) return OTHER_SERVER_FACTOR;
    const isRelated =
      hosts.size === 0 || host === '' || [host, ...text.split(/[^\w-]+/)].some((word) => hosts.has(word));
    return isRelated ? 1 : servers.has(host) ? OTHER_SERVER_FACTOR : OTHER_HOST_FACTOR;
  };
}

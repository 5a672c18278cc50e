import type { LogFile } from '../../files/logFile.ts';
import { listsBy, only } from '../../log/listsBy.ts';
import type { DatedLog } from '../clocks/datedLogs.ts';
import { AddressBook } from '../nodes/addressBook.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import type { Roster } from '../nodes/roster.ts';

/** Prefixes a note with the name of its ensemble, if there are several. */
export const withEnsembleName = (name: string | undefined, note: string): string =>
  name === undefined ? note : `${name} · ${note}`;

/** Returns the ensemble of a log. Undefined if there are several and the log belongs to none. */
export const ensembleOfLog = (ensemble: Ensemble, uri: string): Ensemble | undefined =>
  only(ensemble.parts?.filter((part) => part.memberOf(uri)) ?? [ensemble]);

/** Replaces each log's server name with one that is unique across all ensembles. */
export const withDistinctNodes = (
  logs: readonly DatedLog[],
  ensemble: Ensemble | undefined,
): readonly DatedLog[] =>
  ensemble?.parts
    ? logs.map((datedLog) => ({
        ...datedLog,
        node: ensemble.memberOf(datedLog.log.uri)?.node.name ?? datedLog.node,
      }))
    : logs;

/**
 * Merges the servers of several ensembles into one list, for questions about one log or all logs. A myid or
 * address resolves only if it is unique.
 */
export function joinEnsembles(
  ensembles: readonly Ensemble[],
  logs: readonly LogFile[],
  all: Roster,
): Ensemble {
  const names = listsBy(
    ensembles.flatMap(({ members }) => members),
    ({ node }) => node.name,
  );
  const members = ensembles.flatMap(({ name, members: partMembers }) =>
    partMembers.map((member): Member => {
      const { node } = member;
      return only(names.get(node.name))
        ? member
        : { ...member, node: { ...node, name: `${name}/${node.name}` } };
    }),
  );
  const byUri = new Map(members.flatMap((member) => member.node.logs.map(({ uri }) => [uri, member])));
  const nodes = members.map(({ node }) => node);
  const others = logs.filter(({ uri }) => !byUri.has(uri));
  const roster = { ...all, nodes, others };
  return {
    name: ensembles.map(({ name }) => name).join(', '),
    parts: ensembles,
    members,
    roster,
    clocks: new Map(ensembles.flatMap(({ clocks }) => [...clocks])),
    servers: new Map([...byUri].map(([uri, { node }]) => [uri, `${node.myid ?? ''} ${node.name}`])),
    addresses: new AddressBook(roster),
    notes: ensembles.flatMap(({ name, notes }) => notes.map((note) => withEnsembleName(name, note))),
    partlyReadLogs: [...new Set(ensembles.flatMap(({ partlyReadLogs }) => partlyReadLogs))],
    memberOf: (uri) => byUri.get(uri),
    memberWithId: (myid) => only(members.filter(({ node }) => node.myid === myid)),
  };
}

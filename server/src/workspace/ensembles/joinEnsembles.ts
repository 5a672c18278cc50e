import { orBackupUri } from '../../files/captures/dataFileUris.ts';
import { only } from '../../log/lists.ts';
import type { DatedLog } from '../clocks/datedLogs.ts';
import { AddressBook } from '../nodes/addressBook.ts';
import { addsNothing, alsoForCopies } from '../copies/distinctLogs.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import type { Roster } from '../nodes/roster.ts';

/** Prefixes a note with the name of its ensemble, if there are several. */
export const withEnsembleName = (name: string | undefined, note: string): string =>
  name === undefined ? note : `${name} · ${note}`;

/** Returns the ensemble of a log. Undefined if there are several and the log belongs to none. */
export const ensembleOfLog = (ensemble: Ensemble, uri: string): Ensemble | undefined =>
  only(ensemble.parts?.filter((part) => part.memberOf(uri)) ?? [ensemble]);

/** Names each log's server as the roster does. The name from its folder stays if the server is known by it. */
export function withOwnerNames(
  logs: readonly DatedLog[],
  ensemble: Ensemble | undefined,
): readonly DatedLog[] {
  if (!ensemble) return logs;
  const unassigned = new Set(
    ensemble.roster.unassignedLogs.flatMap(({ uri, quoted }) => (quoted ? [] : uri)),
  );
  const folderNames = new Map(logs.map(({ log, node }) => [log.uri, node]));
  return logs.map((datedLog) => {
    const own = datedLog.log.uri;
    const { copies } = ensemble.roster;
    const uri = (addsNothing(own, copies) && copies.get(own)?.original) || own;
    const folderName = folderNames.get(uri);
    const owner = ensemble.memberOf(uri)?.node ?? ensemble.roster.owners.get(uri)?.node;
    const keepsName = owner
      ? !ensemble.parts && owner.aliases.includes(folderName ?? '')
      : !unassigned.has(uri);
    const node = keepsName ? folderName : owner?.name;
    return node === datedLog.node ? datedLog : { ...datedLog, node };
  });
}

/**
 * Merges the servers of several ensembles into one list, for questions about one log or all logs. A myid or
 * address resolves only if it is unique.
 */
export function joinEnsembles(ensembles: readonly Ensemble[], all: Roster): Ensemble {
  const names = Map.groupBy(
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
  const byUri = alsoForCopies(
    members.flatMap((member) => member.node.logs.map(({ uri }) => [uri, member] as const)),
    all.copies,
  );
  const nodes = members.map(({ node }) => node);
  const owners = new Map(
    ensembles.flatMap(({ roster }) => [...roster.owners].filter(([, { node }]) => node)),
  );
  const roster = {
    ...all,
    nodes,
    owners,
    assumptions: ensembles.flatMap((part) => part.roster.assumptions),
    doubts: new Map(ensembles.flatMap((part) => [...part.roster.doubts])),
    unassignedLogs: all.unassignedLogs.filter(({ uri }) => !byUri.has(uri)),
    assignmentNotes: ensembles.flatMap((part) =>
      part.roster.assignmentNotes.map((note) => withEnsembleName(part.name, note)),
    ),
  };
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
    memberOf: (uri) => byUri.get(uri) ?? byUri.get(orBackupUri(uri)),
    memberWithId: (myid) => only(members.filter(({ node }) => node.myid === myid)),
  };
}

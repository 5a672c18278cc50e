import { t } from '#translate';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import { isFromOtherProgram, type LogFile, readingProblem } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import { clockErrorNotes } from '../../log/clock.ts';
import type { Span } from '../../log/instant.ts';
import { addTo, only } from '../../log/lists.ts';
import { isZoneMissing, zoneLabel } from '../../protocol/zoneTexts.ts';
import { type TimeIndex, timeIndexOf } from '../../reading/indexing/timeIndex.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { clientOfLog } from '../../workspace/clients/clientLog.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { timeNotes } from '../../workspace/clocks/timeDoubts.ts';
import type { AddressBook } from '../../workspace/nodes/addressBook.ts';
import { type Copies, copiesAmong, distinctLogs } from '../../workspace/copies/distinctLogs.ts';
import type { RosterNode } from '../../workspace/nodes/rosterNode.ts';
import { nodeOfPodLog } from '../../workspace/nodes/stated.ts';
import { syslogHostOf } from '../../workspace/nodes/syslogHost.ts';
import { originOf, processName } from '../../workspace/origin.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import { readServerLogs } from '../../workspace/readServerLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { limitRawSamples, slowRawSamples } from './rawSamples.ts';

/** A log that can be merged. */
export interface MergeSource extends DatedLog {
  readonly timeIndex: TimeIndex;
  /** The host on every line of a syslog, if the log's server is known. Rows leave it out. */
  readonly host?: string | undefined;
  /** Names the clients of the sessions in its rows. */
  readonly addresses?: AddressBook | undefined;
  /** If set, the records that end before this line are left out. */
  readonly fromLine?: number;
  /** Set if it is left unread. Its index is then empty, and a filter can still name it. */
  readonly isDeferred?: true;
}

export const hasDates = ({ log: { dialect }, clock }: DatedLog): boolean =>
  clock.undated === undefined && dialect.timeBase !== 'uptime' && dialect.timeBase !== 'none';

/** Returns every log with its clock, including those of other programs. Rejects with the signal's reason. */
export async function allDatedLogs(snapshot: Snapshot, control: TaskControl): Promise<DatedLog[]> {
  // Identifying the servers also measures their clocks.
  await readServerLogs(snapshot);
  await snapshot.ensemble(control.signal);
  return [...(await snapshot.datedLogs(control)), ...(await snapshot.dateOtherLogs())];
}

/** Leaves out the records that one of these logs repeats from another. */
export const originalLogs = (logs: readonly DatedLog[], snapshot: Snapshot): readonly DatedLog[] =>
  distinctLogs(
    logs,
    copiesAmong(
      logs.map(({ log }) => log),
      snapshot.ensembleIfBuilt?.roster.copies,
    ),
  );

/** Indexes all dated logs. `notes` names the others, and doubtful clocks. Rejects with the signal's reason. */
export async function mergeSources(
  snapshot: Snapshot,
  { signal, defersRawData = false }: TaskControl & { readonly defersRawData?: boolean | undefined },
  around?: Span,
): Promise<{ sources: MergeSource[]; notes: string[] }> {
  const all = originalLogs(await allDatedLogs(snapshot, { signal }), snapshot).filter(
    ({ log }) => !log.dialect.describesState,
  );
  const { logs, notes } = await limitRawSamples(all, around, { signal });
  notes.push(...clockErrorNotes(logs.map(({ clock }) => clock)));
  notes.push(...(await timeNotes(snapshot)));
  const assumed = logs.filter(
    ({ log, clock }) => isZoneMissing(clock.zone) && !clock.doubt && log.dialect.timeBase === 'local',
  );
  for (const [zone, inZone] of Map.groupBy(assumed, ({ clock }) => zoneLabel(clock.zone.name))) {
    const single = only(inZone);
    notes.push(
      single
        ? t('No time zone found for {0}. Assuming {1}.', snapshot.nameOf(single.log.uri), zone)
        : t('No time zone found for {0} logs. Assuming {1}.', inZone.length, zone),
    );
  }
  const deferred = new Set(defersRawData ? slowRawSamples(logs) : []);
  const sources = await mapConcurrently(logs, 1, async (dated): Promise<MergeSource | []> => {
    if (deferred.has(dated)) return { ...dated, timeIndex: timeIndexOf([], 0, 0), isDeferred: true };
    const name = snapshot.nameOf(dated.log.uri);
    try {
      if (hasDates(dated)) return await toMergeSource(dated, snapshot, { signal });
      notes.push(t('{0}: skipped: its records have no dates', name));
    } catch (error) {
      signal?.throwIfAborted();
      notes.push(t('{0} was skipped: {1}.', name, readingProblem(error)));
    }
    return [];
  });
  const limit = snapshot.skippedNote === '' ? [] : [t('{0}.', snapshot.skippedNote)];
  return { sources: sources.flat(), notes: [...limit, ...incompleteLines(snapshot), ...notes] };
}

/** Indexes a log that has dates. Rejects with an I/O error or the signal's reason. */
export async function toMergeSource(
  dated: DatedLog,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<MergeSource> {
  const { log, node } = dated;
  const timeIndex = await log.timeIndex(control);
  const host = node !== undefined && isFromOtherProgram(log) ? await syslogHostOf(log) : undefined;
  return { ...dated, timeIndex, host, addresses: snapshot.forLog(log.uri).ensembleIfBuilt?.addresses };
}

/** Finds the server on whose host a log was written. Another program's log has only that server's name. */
export function serverOf({ log: { uri }, node }: DatedLog, snapshot: Snapshot): RosterNode | undefined {
  const ensemble = snapshot.forLog(uri).ensembleIfBuilt;
  return (ensemble?.memberOf(uri) ?? ensemble?.members.find((member) => member.node.name === node))?.node;
}

/** Returns the shortest name of a log's server: its myid if it has one. */
export function serverLabel(dated: DatedLog, snapshot: Snapshot): string {
  const label = String(serverOf(dated, snapshot)?.myid ?? dated.node ?? '');
  const { ensembleName } = snapshot.forLog(dated.log.uri);
  return ensembleName === undefined ? label : `${ensembleName}/${label}`;
}

/** Returns the label that a log's nearest folder gives it: `postgresql` for `db1/postgresql/main.log`. */
const folderLabel = (dated: DatedLog, snapshot: Snapshot): string =>
  serverLabel({ ...dated, node: dated.folderName ?? dated.node }, snapshot);

/** Lists the folder names of a log and of its copies, for which it stands. */
const foldersOf = ({ log }: DatedLog, snapshot: Snapshot): string[] =>
  withCopies(log, snapshot).flatMap(({ path }) => (path && folderOwnerOf(path)) || []);

/** Lists a log together with those that repeat its records. */
export function withCopies(log: LogFile, snapshot: Snapshot): LogFile[] {
  const copies = snapshot.ensembleIfBuilt?.roster.copies;
  return [log, ...((copies && copiesBySource(copies, snapshot).get(log.uri)) ?? [])];
}

const copiesBySource = cached((copies: Copies, { logs, otherLogs }: Snapshot) => {
  const bySource = new Map<string, LogFile[]>();
  for (const log of [...logs, ...otherLogs])
    for (const uri of copies.get(log.uri)?.sources ?? []) addTo(bySource, uri, log);
  return bySource;
});

/** A client's GC log also goes by the name of each of that client's logs. */
const gcAliasesOf = (dated: DatedLog, snapshot: Snapshot): string[] =>
  dated.log.dialect.hasPauses
    ? (clientOfLog(dated.log.uri, snapshot.ensembleIfBuilt?.clients)?.aliases ?? []).map((node) =>
        serverLabel({ ...dated, node }, snapshot),
      )
    : [];

/** Whether a filter's list has the label of a log's server or host, or of its folder. */
export const hasLabelIn = (labels: readonly string[], dated: DatedLog, snapshot: Snapshot): boolean =>
  [
    serverLabel(dated, snapshot),
    folderLabel(dated, snapshot),
    ...(dated.node ? [dated.node] : []),
    ...foldersOf(dated, snapshot),
    ...gcAliasesOf(dated, snapshot),
  ].some((label) => labels.includes(label));

/** Finds the logs of a server, host or client, by myid, name or address. */
export function logsOfServer(name: string, logs: readonly DatedLog[], snapshot: Snapshot): DatedLog[] {
  return logs.filter((dated) => {
    const server = serverOf(dated, snapshot);
    const { myid, aliases = [], addresses = [] } = server ?? {};
    const programs = dated.program
      ? withCopies(dated.log, snapshot).map(({ uri }) => originOf(uri, snapshot).program)
      : [];
    const client = clientOfLog(dated.log.uri, snapshot.ensembleIfBuilt?.clients);
    const hosts = [
      dated.node,
      ...(myid === undefined ? [] : [t('server {0}', myid)]),
      ...aliases,
      ...addresses,
    ];
    return [
      serverLabel(dated, snapshot),
      myid?.toString(),
      ...hosts,
      ...programs.flatMap((program) => hosts.map((host) => host && program && `${host} ${program}`)),
      ...foldersOf(dated, snapshot),
      folderLabel(dated, snapshot),
      ...programs.flatMap((program) =>
        hosts.map((host) => host && processName({ host, ...(program && { program }) })),
      ),
      client?.id,
      client?.name,
      // A node of Kubernetes stands for its pods, apart from the servers.
      server?.logs.length ? undefined : nodeOfPodLog(dated.log.path),
      ...gcAliasesOf(dated, snapshot),
    ].some((known) => known?.toLowerCase() === name.toLowerCase());
  });
}

/** Says that a name selects no log, and which names do. */
export function unknownServerText(name: string, logs: readonly DatedLog[], snapshot: Snapshot): string {
  const labels = new Set(logs.map((dated) => serverLabel(dated, snapshot)).filter(Boolean));
  return t('No log belongs to server {0}. Servers: {1}.', name, [...labels].join(', ') || '-');
}

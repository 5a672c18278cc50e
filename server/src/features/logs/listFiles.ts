import { t } from '#translate';
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { isFromOtherProgram, type LogFile, readingProblem } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import type { Clock, TimeDoubt } from '../../log/clock.ts';
import type { Stamp } from '../../log/instant.ts';
import type { ListedFile } from '../../protocol/files.ts';
import type { UnreadFile } from '../../protocol/unread.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { stampBefore } from '../../reading/records/nearbyHeaders.ts';
import { Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { timeDoubts } from '../../workspace/clocks/timeDoubts.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { reasonText } from '../../workspace/nodes/ownerTexts.ts';
import { processName, originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { hasDates } from '../allLogs/sources.ts';

/** Lists every file with its server, time zone, span and doubts, by path. Rejects with the signal's reason. */
export async function listFiles(
  snapshot: Snapshot,
  signal?: AbortSignal,
  unread: readonly UnreadFile[] = listUnreadFiles(snapshot),
): Promise<ListedFile[]> {
  const ensemble = await snapshot.ensemble(signal);
  const owners = describeOwners(ensemble, snapshot.nameOf);
  const files = new Map<string, ListedFile>();
  const add = (uri: string, fields: Partial<ListedFile>): void => {
    const known = files.get(uri) ?? { uri, use: 'log', doubts: [], ...owners.get(uri) };
    files.set(uri, { ...known, ...fields, doubts: [...known.doubts, ...(fields.doubts ?? [])] });
  };
  const logs = [...(await snapshot.datedLogs({ signal })), ...(await snapshot.dateOtherLogs())];
  const yielder = new Yielder();
  await mapConcurrently(logs, 2, async (dated) => {
    await yielder.yieldIfDue();
    signal?.throwIfAborted();
    add(dated.log.uri, await describeTimes(dated));
    const origin = isFromOtherProgram(dated.log) ? originOf(dated.log.uri, snapshot) : undefined;
    if (origin?.host) add(dated.log.uri, { origin: processName(origin) });
  });
  const filesWithLogs = new Set(logs.map(({ log }) => fileOf(log.uri)));
  const isListed = (uri: string): boolean => files.has(uri) || filesWithLogs.has(uri);
  for (const { uri } of [...ensemble.roster.files, ...ensemble.roster.attachments])
    if (!isListed(uri)) add(uri, { use: 'evidence' });
  const usualZones = new Set(['UTC', ...logs.map(({ clock }) => clock.zone.name)]);
  for (const [uri, doubt] of await timeDoubts(snapshot)) add(uri, describeTimeDoubt(doubt, usualZones));
  for (const [uri, doubt] of ensemble.roster.doubts) add(uri, { doubts: [doubt] });
  for (const [uri, { original, remainder }] of ensemble.roster.copies)
    if (remainder.length > 0) add(uri, { remark: t('it shares lines with {0}', snapshot.nameOf(original)) });
    else add(uri, { use: 'copy', remark: t('a copy of {0}', snapshot.nameOf(original)) });
  for (const { uri, reason, partly } of unread)
    add(uri, partly ? { doubts: [reason] } : { use: 'unread', doubts: [t('not read: {0}', reason)] });
  for (const uri of snapshot.notes) if (!files.has(uri)) add(uri, { use: 'notes' });
  for (const { uri, reason, convertedUri } of snapshot.nonLogFiles)
    if (!isListed(uri) && convertedUri === undefined) add(uri, { use: 'ignored', remark: reason });
  return [...files.values()]
    .map((file) => ({
      file,
      key: file.uri.replace(/^[^/]*\/+/, '').replace(/\d+/g, (digits) => digits.padStart(10, '0')),
    }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ file }) => file);
}

/** Says whose each file is, by URI. */
function describeOwners(all: Ensemble, nameOf: Snapshot['nameOf']): Map<string, Partial<ListedFile>> {
  const owners = new Map<string, Partial<ListedFile>>();
  // Without any server, a GC log may be that of any Java program.
  if (all.members.length > 0)
    for (const { uri } of all.roster.unassignedLogs)
      owners.set(uri, {
        doubts: [t('{0}: {1}', t('server unknown'), reasonText(all.roster.owners.get(uri)?.reason, nameOf))],
      });
  for (const { name, roster } of all.parts ?? [all])
    for (const [uri, { node, reason }] of roster.owners) {
      if (!node) continue;
      const server = {
        node: node.name,
        ...(node.myid !== undefined && { myid: node.myid }),
        ...(all.parts && { ensemble: name }),
        reason: reasonText(reason, nameOf),
      };
      owners.set(uri, { server });
    }
  for (const { name, parts, gcLogs, ownUris } of all.clients ?? [])
    for (const uri of [...[...parts, ...gcLogs].map(({ log }) => log.uri), ...ownUris])
      owners.set(uri, { ...owners.get(uri), client: name, doubts: [] });
  return owners;
}

async function describeTimes(dated: DatedLog): Promise<Partial<ListedFile>> {
  const { log, clock } = dated;
  if (log.dialect.describesState) return { use: 'evidence' };
  if (!hasDates(dated)) return { doubts: clock.undated === undefined ? [] : [clock.undated] };
  try {
    const { min, max, mayEndLater } = await stampRange(log);
    const problem = log.compressed?.problem();
    return {
      ...describeClock(clock),
      ...(min !== undefined && { from: clock.toInstant(min) }),
      ...(max !== undefined && { to: clock.toInstant(max) }),
      ...(mayEndLater && { mayEndLater }),
      doubts: [
        ...(problem === undefined ? [] : [t('only partly read: {0}', problem)]),
        ...(clock.ambiguities ?? []),
        ...(clock.error?.aheadMs && !clock.error.isCorrected ? clock.error.notes : []),
      ],
    };
  } catch (error) {
    return { use: 'unread', doubts: [t('not read: {0}', readingProblem(error))] };
  }
}

const describeClock = ({
  zone: { name, reason, assumed, isCollected },
  brief,
  offsetMs,
  doubt,
}: Clock): Partial<ListedFile> => ({
  zone: {
    name,
    reason,
    assumed,
    ...(isCollected && { isCollected }),
    brief: assumed ? t(doubt?.isFitted ? 'assumed, to fit the server logs' : 'assumed') : (brief ?? reason),
  },
  ...(offsetMs !== 0 && { offsetMs }),
});

function describeTimeDoubt(
  { isFitted, position, fittingZones }: TimeDoubt,
  usualZones: ReadonlySet<string>,
): Partial<ListedFile> {
  if (isFitted) return {};
  const texts = {
    before: t('ends before the server logs'),
    after: t('starts after the server logs'),
    between: t('in a gap of the server logs'),
  };
  // One of several time zones that no log uses would be an arbitrary choice.
  const suggestedZone = fittingZones.find((zone) => fittingZones.length === 1 || usualZones.has(zone));
  return { doubts: [texts[position]], ...(suggestedZone !== undefined && { suggestedZone }) };
}

/** Finds the first and last stamp of a log, without decompressing or decoding all of it. */
async function stampRange(
  log: LogFile,
): Promise<{ min?: Stamp | undefined; max?: Stamp | undefined; mayEndLater?: true }> {
  const { compressed, decoded, timeIndexIfBuilt } = log;
  const isExtracted = compressed?.isUnpacked() && !timeIndexIfBuilt && !decoded?.samples;
  const index = isExtracted ? await log.timeIndex() : timeIndexIfBuilt?.();
  if (index) return index.range ?? {};
  if (compressed || decoded) {
    const starts = (await decoded?.samples?.firstStamps()) ?? [compressed?.firstStamp ?? decoded?.firstStamp];
    const known = starts.filter((start) => start !== undefined).sort((a, b) => a - b);
    return { min: known[0], max: known.at(-1), mayEndLater: true };
  }
  const min = await firstStampOf(log);
  const max = await log.read((source) => stampBefore(source, log.dialect, source.size));
  // The ends do not show the range of a file that is out of order, or that holds several logs.
  return min !== undefined && max !== undefined && min <= max
    ? { min, max }
    : ((await log.timeIndex()).range ?? {});
}

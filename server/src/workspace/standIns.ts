import { isFromOtherProgram, type LogFile } from '../files/logFile.ts';
import { LogReader } from '../files/logReader.ts';
import { runOnce } from '../files/runOnce.ts';
import { cached } from '../log/cached.ts';
import type { StandIn } from '../log/format.ts';
import { textSource } from '../reading/source/byteSource.ts';
import { Snapshot } from './snapshot.ts';

/**
 * The stand-in for a log without dates: a copy with made-up timestamps, so that it can be diagnosed by
 * itself.
 */
export interface StandInLog {
  readonly standIn: StandIn;
  /** Holds only the stand-in, under the URI of its log. */
  readonly snapshot: Snapshot;
}

const standInLogOf = cached(
  (log: LogFile, standIn: StandInLog['standIn'], context: Snapshot['context']): StandInLog => ({
    standIn,
    snapshot: snapshotOf(log, standIn, context),
  }),
);

/**
 * Returns the stand-ins of all logs that have one. Their times are artificial, so each is kept apart from
 * every other log.
 */
export function standInsOf({ logs, otherLogs, context, ensembleIfBuilt }: Snapshot): StandInLog[] {
  return [...logs, ...otherLogs].flatMap((log) => {
    const { standIn } = log.recognition;
    // A copy may begin within a record, whose date the original has.
    return standIn && !ensembleIfBuilt?.roster.copies.has(log.uri) ? standInLogOf(log, standIn, context) : [];
  });
}

function snapshotOf(log: LogFile, { text, recognition }: StandIn, context: Snapshot['context']): Snapshot {
  const source = textSource(text);
  const read: LogFile['read'] = (use) => use(source);
  const file = {
    path: undefined,
    fingerprint: `stand-in:${log.fingerprint}`,
    dialect: recognition.dialect,
    size: source.size,
    read,
  };
  const timeIndex = runOnce((control) => new LogReader().timeIndexOf(file, control));
  const standIn: LogFile = {
    ...file,
    uri: log.uri,
    path: log.path,
    ...(log.placeholderName && { placeholderName: log.placeholderName }),
    recognition,
    timeIndex,
    timeIndexIfBuilt: timeIndex.done,
  };
  const { bundles, nameOf } = context;
  const settings = {
    ...context.settings,
    offsets: [],
    otherLogs: context.settings.otherLogs || isFromOtherProgram(standIn),
  };
  return new Snapshot({ logs: [standIn] }, { settings, bundles, nameOf, limits: { readAll: true } });
}

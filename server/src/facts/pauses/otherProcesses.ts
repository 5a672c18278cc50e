import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { otherProgramsIn, rotationStem } from '../../workspace/nodes/nodeNames.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';

/** The GC logs of one host: those of the server, and those of other processes. */
export interface GcLogs {
  readonly own: readonly DatedLog[];
  readonly others: readonly DatedLog[];
}

/**
 * Separates the GC logs of a server from those of other processes on its host, by their names. A GC log
 * belongs to another process if it is named after another program. The same holds if its name shares no word
 * with the server log's, while another GC log's does: `app-gc.log` next to `zookeeper-gc.log`.
 */
export function splitGcLogsByProcess(logs: readonly DatedLog[]): GcLogs {
  const gcLogs = logs.filter(({ log }) => log.dialect.hasPauses);
  const serverWords = new Set(logs.filter(({ log }) => log.dialect.servers).flatMap(wordsOf));
  const hasSimilarName = (gcLog: DatedLog): boolean => wordsOf(gcLog).some((word) => serverWords.has(word));
  // Solr can run ZooKeeper in its own JVM, and then both share their logs.
  const namesOtherProgram = ({ log }: DatedLog): boolean =>
    otherProgramsIn(nameOf(log)).some((word) => !serverWords.has(word));
  const hasOwn = gcLogs.some((gcLog) => hasSimilarName(gcLog) && !namesOtherProgram(gcLog));
  const isOther = (gcLog: DatedLog): boolean =>
    namesOtherProgram(gcLog) || (hasOwn && wordsOf(gcLog).length > 0 && !hasSimilarName(gcLog));
  return { own: gcLogs.filter((gcLog) => !isOther(gcLog)), others: gcLogs.filter(isOther) };
}

/** Words that say what a log holds, and not whose it is. */
const CONTENT = /^(?:gc|logs?|jvm|java|out|txt|current)$/;

const wordsOf = ({ log }: DatedLog): string[] =>
  rotationStem(nameOf(log))
    .toLowerCase()
    .split(/[^a-z]+/)
    .filter((word) => word !== '' && !CONTENT.test(word));

import type { LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { cached } from '../../log/cached.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import { type LogFacts, writersOf } from '../nodes/logFacts.ts';

/** Whether a log can be compared with others: not if several servers wrote to it during the same time. */
function showsOneClock(log: LogFacts | undefined): boolean {
  if (!log) return false;
  const { facts, isInterleaved, roleChanges } = log;
  if (writersOf(facts).length < 2) return true;
  return (
    !isInterleaved && roleChanges.every((change, at) => change.stamp >= (roleChanges[at - 1]?.stamp ?? 0))
  );
}

/** Whether the times in a server's log can be compared with those in the other servers' logs. */
export const isComparable = (log: LogFile, { roster }: Ensemble): boolean =>
  log.dialect.messages !== undefined &&
  showsOneClock(roster.factsByLog.get(log.uri)) &&
  !writeOneFile(roster);

/**
 * Whether all servers run on one host, and have one file. They share a clock, and may have overwritten each other's
 * lines, so that the remaining messages seem to be of the wrong election.
 */
const writeOneFile = cached(({ nodes }: Ensemble['roster']): boolean => {
  const [first, ...others] = nodes.filter(({ logs }) => logs.length > 0);
  const logs = nodes.flatMap((node) => node.logs).filter(({ dialect }) => dialect.messages);
  const isOneFile = logs.every(
    ({ uri, hasBlankedLines }) => hasBlankedLines && fileOf(uri) === fileOf(logs[0]?.uri ?? ''),
  );
  const host = first?.addresses[0];
  return isOneFile && host !== undefined && others.every(({ addresses }) => addresses[0] === host);
});

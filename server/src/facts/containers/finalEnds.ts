import type { ContainerStatement } from '../../zookeeper/docker/statements.ts';
import type { Server } from '../cluster.ts';

/** A process exits with these codes by itself, on SIGINT or on SIGTERM. */
const ORDERLY_CODES: ReadonlySet<number | undefined> = new Set([0, 130, 143]);

/** Whether a statement says that a container was killed or failed. */
export const isFailure = ({ exitCode, isOomKilled }: ContainerStatement): boolean =>
  exitCode !== undefined && (isOomKilled === true || !ORDERLY_CODES.has(exitCode));

/** Returns the code with which a server's container exited after its last record. */
export const finalExitCodeOf = ({ containerEnds }: Server): number | undefined =>
  containerEnds?.findLast(({ isFinal }) => isFinal)?.statement.exitCode;

/** Whether a server's container was killed or failed after its last record. */
export const hasFailedAtEnd = ({ containerEnds = [] }: Server): boolean =>
  containerEnds.some(({ isFinal, statement }) => isFinal && isFailure(statement));

/** Whether a server's process has ended when the logs end. Undefined if they show no role then. */
export function hasExitedAtEnd({ periods }: Server): boolean | undefined {
  const last = periods.at(-1);
  if (!last || last.role === 'unknown') return undefined;
  return last.role === 'down' && !last.isFailure;
}

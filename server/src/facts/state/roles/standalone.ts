import type { Interval } from '../../../log/instant.ts';
import { isMemberRole } from '../../../workspace/nodes/quorums.ts';
import type { RolePeriod } from '../../../workspace/nodes/roles.ts';
import type { Cluster, Server } from '../../cluster.ts';
import { periodsInRole } from './periods.ts';

/** A process that ran standalone although its server belongs to an ensemble. */
export interface StandaloneRun {
  readonly period: RolePeriod;
  /** Its last role in the ensemble, if its log shows one. */
  readonly lastMemberRole: RolePeriod | undefined;
  /** The other servers whose logs show that they were available meanwhile. */
  readonly availableOthers: readonly Server[];
}

/** Finds the standalone runs of a server. With `span`, finds only those that begin in it. */
export const standaloneRuns = (server: Server, { servers }: Cluster, span?: Interval): StandaloneRun[] =>
  periodsInRole(server, 'standalone')
    .filter(({ isSplitBrain, from }) => isSplitBrain && (!span || (span.from <= from && from <= span.to)))
    .map((period) => ({
      period,
      lastMemberRole: server.periods.findLast(
        (earlier) => earlier.from < period.from && isMemberRole(earlier),
      ),
      availableOthers: servers.filter(
        (other) =>
          other !== server &&
          other.periods.some(
            (role) =>
              (isMemberRole(role) || role.isSplitBrain) && role.from <= period.to && role.to > period.from,
          ),
      ),
    }));

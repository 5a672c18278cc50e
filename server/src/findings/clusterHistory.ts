import { t } from '#translate';
import { zoneOfAnswers } from '../facts/clocks/answerZone.ts';
import type { Server } from '../facts/cluster.ts';
import { rolloutAt } from '../facts/kubernetes/rollouts.ts';
import type { ClusterPeriod as Stretch, LeadershipEnd } from '../facts/state/history/clusterPeriod.ts';
import { clusterTimeline, votersAt } from '../facts/state/history/clusterTimeline.ts';
import type { History } from '../facts/state/history/history.ts';
import type { FileLocation } from '../log/server.ts';
import { offsetMinutes } from '../log/zone.ts';
import type { ClusterHistory } from '../protocol/cluster.ts';
import type { RecordLocation } from '../protocol/recordLocation.ts';
import type { Ensemble } from '../workspace/nodes/ensemble.ts';
import { toProtocolName } from './list/protocolCause.ts';

/** Describes which server led the cluster in each period. */
export function clusterHistory(history: History): ClusterHistory {
  const periods = clusterTimeline(history);
  const zone = mostCommonZone(history.cluster.ensemble);
  // Logs that begin in a rollout do not show the ensemble's first start.
  const beginsInRollout = periods[0] && rolloutAt(periods[0].from, history.cluster);
  const firstWithLeader = beginsInRollout ? 0 : periods.findIndex(({ state }) => state === 'led');
  return {
    voters: votersAt(Infinity, history.cluster).length,
    zone,
    stretches: periods.map((period, index) => {
      const {
        leader,
        absentVoters,
        location,
        voters: _voters,
        isReconfigured: _isReconfigured,
        ...rest
      } = period;
      return {
        ...rest,
        ...(leader && { leader: toProtocolName(leader) }),
        out: absentVoters.map(toProtocolName),
        title: index < firstWithLeader && period.state !== 'unknown' ? t('No leader yet') : titleOf(period),
        details:
          index < firstWithLeader && period.state !== 'unknown'
            ? t('the servers were starting')
            : detailsOf(period, index === periods.length - 1),
        ...(location && { at: toRecordLocation(location) }),
        zoneOffsetMinutes: offsetMinutes(zone, period.from),
      };
    }),
  };
}

export const toRecordLocation = ({ uri, line, byteOffset }: FileLocation): RecordLocation => ({
  uri,
  ...(line === undefined ? {} : { line }),
  byteOffset,
});

function titleOf({ state, leader }: Stretch): string {
  switch (state) {
    case 'no-leader':
      return t('No leader');
    case 'no-quorum':
      return t('No quorum');
    case 'unknown':
      return t('Unknown');
    case 'led':
      return leader ? t('Leader: server {0}', leader.myid ?? leader.node) : t('Leader: unknown server');
  }
}

function describeEnd(ended: LeadershipEnd): string {
  switch (ended) {
    case 'down':
      return t('until its process exited');
    case 'gave-up':
      return t('until it stepped down');
    case 'left':
      return t('until it lost its followers');
  }
}

function detailsOf(
  { state, epoch, served, ended, absentVoters, voters, isReconfigured }: Stretch,
  isLast: boolean,
): string {
  if (state === 'unknown') return t('the logs show no leader, and do not rule one out');
  if (state !== 'led')
    return absentVoters.length === 0 ? t('leader election') : outOfQuorumText(absentVoters);
  const next = isReconfigured ? t('until a reconfiguration') : ended && describeEnd(ended);
  const lastEnd = ended ? t('until shutdown') : t('until the logs end');
  const end = isLast ? lastEnd : next;
  return [
    ...(epoch === undefined ? [] : [`epoch ${epoch}`]),
    ...(served ? [availabilityText(served, voters)] : []),
    ...(end === undefined ? [] : [end]),
  ].join(' · ');
}

/** Formats `4 to 5 of 5 available` or `1 available, 4 without logs`. */
function availabilityText({ fewest, most, untold }: NonNullable<Stretch['served']>, voters: number): string {
  const count = fewest === most ? String(most) : t('{0} to {1}', fewest, most);
  if (untold === 0) return t('{0} of {1} available', count, voters);
  return untold === 1
    ? t('servers: {0} available, 1 without logs', count)
    : t('servers: {0} available, {1} without logs', count, untold);
}

/** Formats `server 7 was out of the quorum`. */
function outOfQuorumText(members: readonly Server[]): string {
  const ids = members.map(({ node, myid }) => String(myid ?? node));
  const last = ids.pop() ?? '';
  return ids.length === 0
    ? t('server {0} was out of the quorum', last)
    : t('servers {0} and {1} were out of the quorum', ids.join(t(', ')), last);
}

/** Returns the name of the time zone in which answers are printed. */
export const mostCommonZone = (ensemble: Pick<Ensemble, 'members' | 'clocks' | 'clients'>): string =>
  zoneOfAnswers(ensemble)?.name ?? 'UTC';

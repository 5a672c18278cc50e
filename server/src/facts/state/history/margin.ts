import { isQuorum, lacksQuorumWithout, quorumsOf } from '../../quorum.ts';
import { type History, isSizeKnown } from './history.ts';

/** How many of the voters serve. */
export interface Margin {
  readonly left: number;
  readonly voters: number;
}

/** Counts the voters when the logs end, if some are out and the failure of any other would cost the quorum. */
export function lastMarginOf(history: History): Margin | undefined {
  const { cluster } = history;
  const end = cluster.span?.to;
  if (end === undefined || cluster.coverage.isSparse || !isSizeKnown(cluster)) return undefined;
  const { quorum, states } = history.at(end);
  const voters = quorumsOf(cluster).votersAt(end);
  const ofVoters = states.filter(({ server }) => voters.includes(server));
  const out = ofVoters.filter(({ absence }) => absence?.to === Infinity).map(({ server }) => server);
  const left = ofVoters.map(({ server }) => server).filter((server) => !out.includes(server));
  const isAtLimit =
    isQuorum(left, end, cluster) &&
    left.every((server) => lacksQuorumWithout([...out, server], end, cluster));
  return quorum === 'yes' && out.length > 0 && isAtLimit
    ? { left: left.length, voters: voters.length }
    : undefined;
}

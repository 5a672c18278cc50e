import type { Rule } from '../../rule.ts';
import { clientError } from './client.ts';
import { listenerStopped, voteReceiverDied } from './electionThreads.ts';
import { followingError } from './following.ts';

/** Rules for errors in ZooKeeper's own code. */
export const internalRules: readonly Rule[] = [
  followingError,
  voteReceiverDied,
  listenerStopped,
  clientError,
];

/**
 * Keys for the messages between a learner and its leader. Both logs give the same key for one message, so
 * that they can be matched. The keys are also shown to the user.
 */

/** Identifies one attempt to join the leader, by the zxid from which the learner syncs. Both logs have it. */
export const joinOf = (learner: number, zxid: string): string =>
  `server ${learner} (joining at zxid ${zxid})`;

export const firstPacketKey = (join: string): string => `first packet from ${join}`;
export const syncDataKey = (join: string): string => `sync data from the leader to ${join}`;
export const newLeaderAckKey = (join: string): string => `NEWLEADER ACK from ${join}`;
export const upToDateKey = (join: string): string => `UPTODATE to ${join}`;
/** The learner closed the connection first. */
export const learnerDisconnectKey = (join: string): string => `disconnect by ${join}`;
/** The leader closed the connection first. */
export const leaderDisconnectKey = (join: string): string => `leader's disconnect from ${join}`;
/** The first transaction of an epoch. `epoch` is in hex. */
export const firstTransactionKey = (epoch: string): string => `first transaction of epoch 0x${epoch}`;

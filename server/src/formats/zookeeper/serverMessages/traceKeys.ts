/*
 * Names of the messages between a learner and its leader. They are the same for both logs, and are shown to
 * the user.
 */

/** Identifies a join by the zxid from which the learner syncs, which appears in both logs. */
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

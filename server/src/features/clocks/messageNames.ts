import { translated } from '../../log/template.ts';

/**
 * The names of the messages between servers that are used to compare clocks. The sender's and the receiver's
 * log yield the same name.
 */
export const MESSAGES = [
  'vote from server {0} for server {1} (zxid {2}, epoch {3}, round {4})',
  'move of session {0} to another server',
  'first packet from server {0} (joining at zxid {1})',
  'sync data from the leader to server {0} (joining at zxid {1})',
  'NEWLEADER ACK from server {0} (joining at zxid {1})',
  'UPTODATE to server {0} (joining at zxid {1})',
  "leader's disconnect from server {0} (joining at zxid {1})",
  'disconnect by server {0} (joining at zxid {1})',
  'first transaction of epoch {0}',
] as const;

/** Translates the name of a message between servers. */
export const messageTitle = (name: string): string => translated(name, MESSAGES) ?? name;

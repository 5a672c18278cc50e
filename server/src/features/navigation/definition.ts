import type { Location } from 'vscode-languageserver-types';
import type { Token } from '../../log/token.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { firstMention, type ContainingRecord } from './firstMention.ts';
import { sessionDefinition } from './sessionDefinition.ts';

/**
 * Finds where a session was established, or where a connection or transaction first appears.
 *
 * `record` contains the token. Rejects with the signal's reason.
 */
export async function definition(
  token: Token,
  snapshot: Snapshot,
  record: ContainingRecord,
  control: TaskControl = {},
): Promise<Location[]> {
  switch (token.kind) {
    case 'session':
      return token.id === 0n ? [] : sessionDefinition(token.id, snapshot, control);
    case 'endpoint':
    case 'zxid':
      return firstMention(token, snapshot, record, control);
    default:
      return [];
  }
}

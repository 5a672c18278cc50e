import { type Instant, shift } from '../../log/instant.ts';
import { weightOf } from '../../log/record.ts';
import { EXITING_MS } from '../../log/tolerances.ts';
import type { Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { type FatalError, withReason } from '../state/outages/fatalErrors.ts';

/** A log line that reports a non-zero exit code. Servers log it from 3.6 on. */
export interface Exit extends Message {
  readonly code: number;
  /** The error that led to it. */
  readonly error: FatalError | undefined;
}

/** Finds the exit that follows a failure, or that is the failure itself. */
export async function exitAfter({ at }: { readonly at: Instant }, server: Server): Promise<Exit | undefined> {
  const span = { from: shift(at, -EXITING_MS), to: shift(at, EXITING_MS) };
  if ((await messagesOf(server, ['jvm-exiting'], span)).length === 0) return undefined;
  const warnings = await messagesOf(server, 'warnings', span);
  const exit = warnings.find((line) => line.kind === 'jvm-exiting' && line.at >= at);
  if (!exit) return undefined;
  // Look for the reason in the thread that exits, because other threads keep logging unrelated errors.
  const { thread } = exit.fields;
  const error = warnings
    .slice(0, warnings.indexOf(exit))
    .findLast(({ level, fields }) =>
      thread === undefined ? weightOf(level) >= weightOf('ERROR') : fields['thread'] === thread,
    );
  return { ...exit, code: Number(exit.fields['code']), error: error && withReason(error) };
}

import { hashCollisions } from '../../zookeeper/hashCollisions.ts';
import { decodeLearnerPing } from '../../zookeeper/learnerPing.ts';
import { type Interval, overlapMs, shift } from '../../log/instant.ts';
import type { Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { MIN_PAUSE_MS } from '../../files/findPauses.ts';
import { loggedPausesOf } from './serverPauses.ts';

/** A reply to the leader's ping that took long. */
export interface SlowPing extends Interval {
  readonly line: Message;
}

export interface SlowPings {
  /** The slow replies that no pause of the JVM explains, slowest first. */
  readonly pings: readonly SlowPing[];
  /** How many of the sessions in the logged pings share their Java hash code with another one. */
  readonly collidingSessions: number;
}

/** A reply counts as slow from this many ms. It normally takes under one. */
const MIN_SLOW_MS = 200;

/** Finds the slow ping replies that a patched build logs as `ping() takes`. */
export async function slowPingsIn(server: Server, span: Interval): Promise<SlowPings> {
  const lines = await messagesOf(server, ['ping-timed'], span);
  const pings: SlowPing[] = [];
  for (const line of lines) {
    const ms = Number(line.fields['durationMs']);
    // A slow write is the fault of the network or of the leader.
    if (!(ms >= MIN_SLOW_MS) || line.text.includes('writePacket')) continue;
    const ping = { line, from: shift(line.at, -ms), to: line.at };
    const pauses = await loggedPausesOf(server, ping, { minMs: MIN_PAUSE_MS });
    const wasWriting = lines.some(
      ({ at, text, fields }) =>
        text.includes('writePacket') &&
        ping.from <= at &&
        at <= ping.to &&
        Number(fields['durationMs']) >= ms / 2,
    );
    const pausedMs = pauses.reduce((sum, pause) => sum + Math.max(0, overlapMs(pause, ping)), 0);
    if (!wasWriting && pausedMs < ms / 2) pings.push(ping);
  }
  const sessions = (pings.length > 0 ? lines : []).flatMap(
    ({ text }) =>
      decodeLearnerPing(/ data: (\S+)/.exec(text)?.[1] ?? '')?.map(({ session }) => session) ?? [],
  );
  return {
    pings: pings.sort((a, b) => b.to - b.from - (a.to - a.from)),
    collidingSessions: hashCollisions(sessions).flat().length,
  };
}

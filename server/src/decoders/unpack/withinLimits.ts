import type { ByteSource } from '../../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { type Limits, LIMITS, UnpackedCounter } from './limits.ts';

/**
 * Decompresses a source piece by piece. A piece is valid until the next is requested. On corrupt input, it yields
 * all intact data and then throws `Damaged`. Rejects with an I/O error.
 */
export type Unpack = (source: ByteSource, control: TaskControl, limits: Limits) => AsyncIterable<Uint8Array>;

/**
 * Wraps a decompressor to enforce the limits and yield between pieces. Throws LimitReached before a piece
 * that exceeds a limit. Rejects with the signal's reason.
 */
export const withinLimits = (unpack: Unpack) =>
  async function* (
    source: ByteSource,
    limits: Limits = LIMITS,
    control: TaskControl = {},
  ): AsyncGenerator<Uint8Array> {
    const counter = new UnpackedCounter(source.size, limits);
    const yielder = new Yielder(control);
    for await (const piece of unpack(source, control, limits)) {
      counter.add(piece);
      if (piece.length > 0) yield piece;
      await yielder.yieldIfDue();
    }
  };

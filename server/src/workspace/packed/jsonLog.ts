import { exportedLines, type ExportedMessage, exportedMessage, isMessageName } from '../../formats/detect.ts';
import type { Pace } from '../../reading/lines.ts';
import { Yielder } from '../../reading/yielder.ts';
import { jsonEntries } from '../../unpack/jsonEntries.ts';
import { Damaged } from '../../unpack/limits.ts';

/** Characters of the log that are handed on at once. */
const PIECE = 1 << 16;

/** Writes the messages of a JSON text as a log. Throws Damaged after all that is sound; rejects with the signal's reason. */
export async function* jsonLog(bytes: Buffer, pace: Pace = {}): AsyncGenerator<Uint8Array> {
  const { entries, problem } = await jsonEntries(bytes, isMessageName, pace);
  const yielder = new Yielder(pace);
  const messages: ExportedMessage[] = [];
  for (const { start, end } of entries) {
    messages.push(exportedMessage(bytes.toString('utf8', start, end)));
    await yielder.yieldIfDue();
  }
  let piece = '';
  for (const line of exportedLines(messages)) {
    piece += line;
    if (piece.length < PIECE) continue;
    yield Buffer.from(piece);
    piece = '';
  }
  yield Buffer.from(piece);
  if (problem !== undefined) throw new Damaged(problem);
}

// Takes oversized messages out of the input, because the library ends the server at the first one.
import { LF } from '../log/ascii.ts';

export const MAX_MESSAGE_BYTES = 8 << 20;
/** The id of a request stands before or after its parameters, within this many bytes of an end. */
const END_BYTES = 1_024;
const ID_AT_START = /^[^{]*\{[^{[]*?"id"\s*:\s*(-?\d+|"[^"\\]*")/;
const ID_AT_END = /"id"\s*:\s*(-?\d+(?!\d)|"[^"\\]*")[^{}]*\}\s*$/;

/** Yields each line that fits the limit. `onTooLarge` gets the id of any other, if it has one. */
export async function* limitedMessages(
  input: AsyncIterable<Buffer>,
  onTooLarge: (id: string | number | undefined) => void,
): AsyncGenerator<Buffer> {
  let pieces: Buffer[] = [];
  let size = 0;
  for await (const chunk of input)
    for (let start = 0; start < chunk.length;) {
      const end = chunk.indexOf(LF, start) + 1 || chunk.length;
      pieces.push(chunk.subarray(start, end));
      size += end - start;
      start = end;
      if (size > MAX_MESSAGE_BYTES) pieces = endsOf(Buffer.concat(pieces));
      if (chunk[end - 1] !== LF) continue;
      if (size > MAX_MESSAGE_BYTES) onTooLarge(idIn(pieces));
      else yield Buffer.concat(pieces);
      pieces = [];
      size = 0;
    }
}

const endsOf = (bytes: Buffer): Buffer[] => [bytes.subarray(0, END_BYTES), bytes.subarray(-END_BYTES)];

function idIn([start, end]: readonly Buffer[]): string | number | undefined {
  const id = (ID_AT_START.exec(String(start)) ?? ID_AT_END.exec(String(end)))?.[1];
  if (id === undefined) return undefined;
  return id.startsWith('"') ? id.slice(1, -1) : Number(id);
}

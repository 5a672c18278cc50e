import type { LogFile } from '../../files/logFile.ts';
import { searchPart } from '../../files/passResults.ts';
import { myidOn } from '../../files/serversInFile.ts';
import { cached } from '../../log/cached.ts';
import { only } from '../../log/lists.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { Block, type Extent, timeIn } from './logLines.ts';

/** A line to look for in another log. */
export interface Probe {
  readonly at: number;
  readonly key: string;
  /** Only for a server log. */
  readonly message: string | undefined;
}

/** What the first and last dated lines of a log show. */
export interface Sample extends Extent {
  readonly probes: readonly Probe[];
  readonly isWrapped: boolean;
  /** The host and the myid, if those lines state just one. */
  readonly host: string | undefined;
  readonly myid: string | undefined;
}

/** A process id or a session id. A line number, as in `ClientCnxn:[879]`, is neither. */
export const PROCESS_ID = /(?<!:)\[\d{2,10}\]|\bpid[=: ]{1,2}\d|0x[\da-f]{12}/i;

/** How many lines of each end are taken. A syslog may have lost one, and the last may be cut short. */
const END_LINES = 3;
const MAX_END_BYTES = 4 << 20;

/** Reads the ends of a log. Undefined if it has no dated line or cannot be read. */
export const sampleOf = cached(async (log: LogFile): Promise<Sample | undefined> => {
  const ends = await searchPart(log, 'end lines', (source) => readEnds(log, source)).catch(() => undefined);
  return ends && { ...ends, log };
});

async function readEnds(log: LogFile, source: ByteSource): Promise<Omit<Sample, 'log'> | undefined> {
  const head = await endLines(log, source, true);
  const tail = await endLines(log, source, false);
  const lines = [...head, ...tail];
  const keys = lines.flatMap(([block, index]) => block.keyAt(index) ?? []);
  const [[block, index] = [], first] = [head[0], keys[0]?.at];
  if (first === undefined) return undefined;
  const times = keys.map(({ at }) => timeIn({ log, span: { from: first, to: first } }, at));
  const single = (values: (string | undefined)[]): string | undefined =>
    only([...new Set(values.filter(Boolean))]);
  return {
    bytes: { from: block?.offsets[index ?? 0] ?? 0, to: source.size },
    span: { from: Math.min(...times), to: Math.max(...times) },
    // A part of a string would keep its whole block in memory.
    probes: structuredClone(lines.flatMap((line) => probeAt(log, ...line) ?? [])),
    isWrapped: keys.every(({ isWrapped }) => isWrapped),
    isSyslog: keys.some(({ syslog }) => syslog),
    host: single(keys.map(({ syslog }) => syslog?.host.split('.', 1)[0])),
    myid: single(lines.map(([{ lines: texts }, at]) => myidOn(texts[at] ?? ''))),
  };
}

async function endLines(log: LogFile, source: ByteSource, isHead: boolean): Promise<[Block, number][]> {
  for (let bytes = 1 << 10; ; bytes *= 8) {
    const from = isHead ? 0 : Math.max(0, source.size - bytes);
    const block = await Block.read(log, source, { from, to: from + bytes });
    const found: [Block, number][] = [];
    for (let step = 0; step < block.lines.length && found.length < END_LINES; step++) {
      const index = isHead ? step : block.lines.length - 1 - step;
      if (block.keyAt(index)) found.push([block, index]);
    }
    if (found.length > 1 || bytes >= Math.min(source.size, MAX_END_BYTES)) return found;
  }
}

export function probeAt({ dialect }: LogFile, block: Block, index: number): Probe | undefined {
  const line = block.keyAt(index);
  return (
    line && { at: line.at, key: line.key, message: dialect.catalogue && block.valueAt(index, 'message') }
  );
}

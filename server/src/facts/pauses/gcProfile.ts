import { blockAt } from '../../files/blockCache.ts';
import { shift } from '../../log/instant.ts';
import type { Fields } from '../../log/record.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { Server, ServerPause } from '../cluster.ts';

/** The details of one pause in a GC log. */
export interface GcProfile {
  readonly isFull: boolean;
  /** The heap after the pause. */
  readonly heap?: { readonly usedMb: number; readonly capacityMb: number };
  /** In seconds. `user` and `system` are summed over all GC threads. */
  readonly cpu?: { readonly user: number; readonly system: number; readonly real: number };
}

/** The heap counts as full if this share of it is still in use after a full GC. */
export const NEARLY_FULL_SHARE = 0.8;
/**
 * A single busy GC thread uses as much CPU time as real time. Below this share, the JVM was waiting for the
 * CPU.
 */
const MIN_CPU_SHARE = 0.5;

export const gotNoCpu = ({ cpu }: GcProfile): boolean =>
  cpu !== undefined && cpu.user + cpu.system < MIN_CPU_SHARE * cpu.real;

/** Below this share of its real time, a GC hardly ran. */
const STARVED_SHARE = 0.2;

export const gotAlmostNoCpu = ({ cpu }: GcProfile): boolean =>
  cpu !== undefined && cpu.user + cpu.system < STARVED_SHARE * cpu.real;

/**
 * Whether something else held up a GC that hardly had work to do. A full GC is left out: it touches the whole heap,
 * so it is what makes a swapped JVM stall.
 */
export async function isIdleGc(pause: ServerPause): Promise<boolean> {
  const profile = await gcProfileOf(pause, pause.server.gcLogs);
  return profile !== undefined && !profile.isFull && gotAlmostNoCpu(profile);
}

/** Whether the JVM's name for a pause says that a program or a tool asked for it. */
export const isRequestedGc = (title: string): boolean =>
  /System\.gc|Heap (?:Dump|Inspection)|Diagnostic Command/.test(title);

/** The lines of one GC are within this time of its pause, in ms. */
const GC_LINES_MS = 1_000;

/**
 * Reads the heap sizes and CPU times of a pause. Unified logging has them on separate lines with the same GC
 * number.
 */
export async function gcProfileOf(
  { location, from, to }: Pick<ServerPause, 'location' | 'from' | 'to'>,
  gcLogs: Server['gcLogs'],
): Promise<GcProfile | undefined> {
  const gcLog = gcLogs.find(({ log }) => log.uri === location?.uri);
  if (!gcLog || !location) return undefined;
  const { log, clock } = gcLog;
  const span = { from: clock.toStamp(shift(from, -GC_LINES_MS)), to: clock.toStamp(shift(to, GC_LINES_MS)) };
  const records = [];
  try {
    const timeIndex = await log.timeIndex();
    for (const index of blocksWhere(timeIndex, (min, max) => min <= span.to && max >= span.from))
      records.push(
        ...(await blockAt(log, index))
          .gcRecords()
          .filter(({ stamp }) => stamp >= span.from && stamp <= span.to),
      );
  } catch {
    // An unreadable log is reported elsewhere.
    return undefined;
  }
  const pauseRecord = records.find(({ line, endLine }) => line <= location.line && location.line <= endLine);
  if (!pauseRecord) return undefined;
  const timesRecord = records.find(
    ({ line, fields }) =>
      line >= pauseRecord.line && 'realS' in fields && fields['gcId'] === pauseRecord.fields['gcId'],
  );
  const isOwnTime = timesRecord === pauseRecord || pauseRecord.fields['gcId'] !== undefined;
  return profileOf(pauseRecord.fields, isOwnTime ? timesRecord?.fields : undefined);
}

function profileOf(
  { full, fullByEffect, afterKb, capacityKb }: Fields,
  times: Fields | undefined,
): GcProfile {
  return {
    isFull: full === true || fullByEffect === true,
    ...(typeof afterKb === 'number' &&
      typeof capacityKb === 'number' && {
        heap: { usedMb: Math.round(afterKb / 1024), capacityMb: Math.round(capacityKb / 1024) },
      }),
    ...(times && {
      cpu: { user: Number(times['userS']), system: Number(times['sysS']), real: Number(times['realS']) },
    }),
  };
}

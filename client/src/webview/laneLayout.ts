import { isPlannedWork, type Lane, type Timeline } from '#protocol';

/** A horizontal strip of a server's row, in pixels from the top of the row. */
export interface Strip {
  readonly y: number;
  readonly height: number;
}

/** The strips of a server's row. A strip is absent if no log could fill it. */
export interface LaneLayout {
  /** In a thin row, pauses, errors and warnings share one strip without a label. */
  readonly isThin: boolean;
  readonly height: number;
  readonly role: Strip;
  readonly pauses?: Strip;
  readonly errors?: Strip;
  readonly warnings?: Strip;
}

const SHARED_STRIP: Strip = { y: 18, height: 5 };
const THIN: LaneLayout = { isThin: true, height: 24, role: { y: 2, height: 15 } };
const FULL: LaneLayout = { isThin: false, height: 25, role: { y: 3, height: 18 } };
const STRIP_PITCH = 13;

/** Finds the servers that a finding blames or quotes. Planned work, such as a removal, does not count. */
export function serversInTrouble({ incidents, problems, provisional }: Timeline): Set<string | undefined> {
  if (provisional) return new Set(provisional.suspects);
  const faults = incidents.filter((incident) => !isPlannedWork(incident));
  const named = [...faults, ...problems].flatMap(({ cause, lines }) => [...cause.servers, ...lines]);
  return new Set([...faults.map(({ first }) => first), ...named].map(({ node }) => node));
}

/** Lays out a server's row. It is thin if the server is quiet: not in trouble, and without a pause or freeze. */
export function layOutLane(
  { hasLog, hasGcLog }: Pick<Lane, 'hasLog' | 'hasGcLog'>,
  isQuiet: boolean,
): LaneLayout {
  const names = [...(hasGcLog ? ['pauses'] : []), ...(hasLog ? ['errors', 'warnings'] : [])];
  if (names.length === 0 || isQuiet)
    return { ...THIN, ...Object.fromEntries(names.map((name) => [name, SHARED_STRIP])) };
  const strip = (index: number): Strip => ({ y: 23 + index * STRIP_PITCH, height: 11 });
  return {
    ...FULL,
    height: FULL.height + names.length * STRIP_PITCH,
    ...Object.fromEntries(names.map((name, index) => [name, strip(index)])),
  };
}

/** Whether a height within the row is on a strip, or on the gap around it. */
export const isOnStrip = (strip: Strip | undefined, y: number): boolean =>
  strip !== undefined && strip.y - 1 <= y && y < strip.y + strip.height + 1;

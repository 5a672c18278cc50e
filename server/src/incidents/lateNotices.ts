import { linesOf } from '../facts/links/dropouts.ts';
import type { FoundIncident } from './classify.ts';

/** A server that resumes logs the connections that it lost meanwhile within this time, in ms. */
const RESUME_MS = 3_000;

/** Leaves out the incidents in excerpts that are only a paused server finding its connections closed. `known` are the other incidents. */
export function withoutLateNotices(
  dropped: readonly FoundIncident[],
  known: readonly FoundIncident[],
): FoundIncident[] {
  const paused = [...known, ...dropped].filter(({ first }) => first.cause.pause);
  const isLateNotice = ({ first: { cause, dropout } }: FoundIncident, earlier: FoundIncident): boolean => {
    const { pause } = earlier.first.cause;
    const lines = dropout?.simultaneous.flatMap(linesOf);
    if (!pause || !lines || (!cause.isSymptom && !cause.pause)) return false;
    return lines.every(({ at, node }) => node === pause.server.node && Math.abs(at - pause.to) <= RESUME_MS);
  };
  return dropped.filter(
    (incident) => !paused.some((earlier) => isBefore(earlier, incident) && isLateNotice(incident, earlier)),
  );
}

/** Two incidents with one pause as their cause both begin with it, so their first lines are compared. */
const isBefore = (a: FoundIncident, b: FoundIncident): boolean =>
  a.first.nextRole.from < b.first.nextRole.from;

import { linesOf } from '../facts/links/dropouts.ts';
import type { DiagnosedIncident } from './classify.ts';

/** After a pause, a server logs the connections that it lost within this time. */
const RESUME_MS = 3_000;

/**
 * Drops the incidents from log excerpts that are only the aftermath of an earlier pause. In those, the server
 * resumed and found its connections closed.
 */
export function withoutPauseEchoes(
  excerptIncidents: readonly DiagnosedIncident[],
  otherIncidents: readonly DiagnosedIncident[],
): DiagnosedIncident[] {
  const paused = [...otherIncidents, ...excerptIncidents].filter(({ primary }) => primary.cause.pause);
  const isEchoOf = (
    { primary: { cause, dropout } }: DiagnosedIncident,
    earlier: DiagnosedIncident,
  ): boolean => {
    const { pause } = earlier.primary.cause;
    const lines = dropout?.simultaneous.flatMap(linesOf);
    if (!pause || !lines || (!cause.isSymptom && !cause.pause)) return false;
    return lines.every(({ at, node }) => node === pause.server.node && Math.abs(at - pause.to) <= RESUME_MS);
  };
  return excerptIncidents.filter(
    (incident) => !paused.some((earlier) => isBefore(earlier, incident) && isEchoOf(incident, earlier)),
  );
}

/** Orders incidents by their first lines. Their start times are equal if the same pause caused both. */
const isBefore = (a: DiagnosedIncident, b: DiagnosedIncident): boolean =>
  a.primary.nextRole.from < b.primary.nextRole.from;

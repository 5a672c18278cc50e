import { t } from '#translate';
import { INCIDENT_EFFECTS_MS } from '../features/correlate/findingAt.ts';
import { nearestFinding } from '../features/correlate/nearestFinding.ts';
import { instant, type Span } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import { prepareForDisplay } from '../output/prepareForDisplay.ts';
import type { IncidentsAnswer } from '../protocol/incidents.ts';
import type { Snapshot } from '../workspace/snapshot.ts';

/** Widens the time of `incidents --at`, because a finding's lines come a little before and after it. */
export const widenToFindings = ({ from, to }: Span): Span => ({
  from: from - INCIDENT_EFFECTS_MS,
  to: to + INCIDENT_EFFECTS_MS,
});

/** Says which time `incidents --at` covers, and names the nearest finding if the answer has none. */
export async function aroundTexts(
  at: Span,
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  zone: string,
): Promise<string[]> {
  const moment = (ms: number): string => formatMoment(instant(ms), zone).replace(/\.\d+/, '');
  const span = widenToFindings(at);
  const scope = t('This covers only {0} to {1}.', moment(span.from), moment(span.to));
  if (answer.incidents.length + answer.problems.length > 0) return [scope];
  const pivot = { instant: (at.from + at.to) / 2 };
  const nearest = await nearestFinding(pivot, await snapshot.ensembles(), {});
  if (!nearest) return [scope];
  const { shown } = await prepareForDisplay(nearest, snapshot);
  return [scope, t('Nearest finding: {0}, from {1}.', shown.title, moment(nearest.from))];
}

import type { MergedParams } from '#protocol';
import type { Services } from '../services.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { type LineArgument, requestLineTime } from './lineTime.ts';

/** The time shown on each side of a line. An incident gets half as much. */
const MARGIN_MS = 10_000;

/**
 * Runs "Merge All Logs Around This Line", which shows all logs as one text around a line, an incident or a
 * time range.
 */
export async function mergeAround(
  { server, merged }: Services,
  argument: LineArgument | IncidentBranch | MergedParams,
): Promise<void> {
  if (argument && 'from' in argument) return merged.show(argument);
  if (argument && 'kind' in argument) {
    if (argument.kind !== 'incident') return;
    const { from, to } = argument.incident;
    return merged.show({ from: from - MARGIN_MS / 2, to: to + MARGIN_MS / 2, around: from });
  }
  const { instant } = await requestLineTime(server, argument);
  await merged.show({ from: instant - MARGIN_MS, to: instant + MARGIN_MS, around: instant });
}

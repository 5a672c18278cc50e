import { t } from '#translate';
import { incompleteTexts, roleLabel, type RoleSpan, type SessionOutcome } from '#protocol';
import { formatSpan, type Lane } from '#protocol';
import type { TimelineModel } from './model.ts';
import { roundedLength } from './span.ts';

/** Formats `15 incidents among 5 servers. Press N for the next one.` */
export function summaryText(model: TimelineModel): string {
  if (model.provisional) return t('Looking for errors, pauses and causes…');
  const { problems, undatedProblems = 0, notes } = model;
  const length = problems.length + undatedProblems;
  // Without a finding, the notes say how far the all-clear goes.
  if (model.incidents.length + length === 0 && notes.length > 0) return notes.join(' ');
  return [
    ...(model.incidents.length > 0 || length === 0 ? [incidentSummary(model)] : []),
    ...(length === 0
      ? []
      : [length === 1 ? t('1 problem was found.') : t('{0} problems were found.', length)]),
    ...(undatedProblems > 0 ? [t('Not drawn, because their time is unknown: {0}.', undatedProblems)] : []),
    ...incompleteTexts(model),
  ].join(' ');
}

function incidentSummary({ incidents, lanes }: TimelineModel): string {
  if (lanes.length === 0 && incidents.length > 0)
    return t('Incidents: {0}. Press N for the next one.', incidents.length);
  // An all-clear does not cover a server that only its peers mention.
  const count = lanes.filter(({ hasLog }) => hasLog || incidents.length > 0).length;
  const servers = count === 1 ? t('1 server') : t('{0} servers', count);
  if (incidents.length === 0) return t('No incident found among {0}.', servers);
  return incidents.length === 1
    ? t('1 incident among {0}. Press N to go to it.', servers)
    : t('{0} incidents among {1}. Press N for the next one.', incidents.length, servers);
}

export const outcomeText = ({ outcome }: { readonly outcome: SessionOutcome }): string =>
  ({
    survived: t('Session survived'),
    expired: t('Session expired'),
    closed: t('Session closed'),
    refused: t('Did not reconnect'),
  })[outcome];

/** Formats `follower` or `looking, not serving`. */
export function roleText({ role, serving }: Pick<RoleSpan, 'role' | 'serving'>): string {
  if (role === 'unknown') return t('role unknown');
  return serving ? roleLabel(role) : t('{0}, not serving', roleLabel(role));
}

/** Formats `paused 15.7 s` for a GC pause, and `froze 6.9 s` without one. */
export function stallText(stall: Lane['still'][number]): string {
  const length = formatSpan(roundedLength(stall));
  if (stall.cause === 'gc') return t('paused {0}', length);
  if (stall.isInferred) return t('no response {0}', length);
  return stall.cause === 'process' ? t('froze {0}', length) : t('paused or froze {0}', length);
}

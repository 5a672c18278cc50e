import { t } from '@vscode/l10n';
import { endsProcess, isAggravating } from '../../diagnosis/traits.ts';
import { capitalised, formatServerList } from '../../facts/names.ts';
import { listsBy } from '../../log/listsBy.ts';
import { isPlannedWork, isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, ServerName } from '../../protocol/incidents.ts';
import { onlyWitnessOf, repeatKey } from './harm.ts';
import {
  aggravationOf,
  aggravationText,
  impactSentences,
  longestOutageText,
  withoutAmount,
} from './recurrenceTexts.ts';

const MIN_DROPOUTS = 3;

/** Whether a server left the quorum while its process kept running. */
const isDropout = (incident: Incident): boolean =>
  incident.outages.length > 0 &&
  incident.kind !== 'not-joined' &&
  !isPlannedWork(incident) &&
  ![incident.cause, ...incident.alsoSeen].some(endsProcess);

const serverOf = (incident: Incident): ServerName => onlyWitnessOf(incident) ?? incident.first;

export const droppedServersOf = (incidents: readonly Incident[]): ServerName[] => [
  ...new Map(incidents.map(serverOf).map((server) => [server.node, server])).values(),
];

const countDropouts = (incidents: readonly Incident[]): number =>
  incidents.reduce((sum, { dropouts = 1 }) => sum + dropouts, 0);

/**
 * Finds the repeated dropouts that belong together despite different causes, as indexes. They are those of one
 * server, or of all that a short timeout hit in turn.
 */
export function findDropoutSeries(all: readonly Incident[]): number[][] {
  const indexes = new Map(all.map((incident, index) => [incident, index]));
  return [...listsBy(all.filter(isDropout), ({ ensemble }) => ensemble).values()]
    .flatMap((dropouts) => {
      const byServer = [...listsBy(dropouts, (incident) => serverOf(incident).node).values()];
      const aggravated = dropouts.filter((incident) => aggravationOf([incident]));
      const isMost = (some: readonly Incident[]): boolean =>
        countDropouts(some) > countDropouts(dropouts) / 2;
      return isMost(aggravated) && !byServer.some(isMost) ? [dropouts] : byServer;
    })
    .filter((series) => countDropouts(series) >= MIN_DROPOUTS && new Set(series.map(repeatKey)).size > 1)
    .map((series) => series.map((incident) => indexes.get(incident) ?? -1));
}

const causeLabel = ({ cause, title }: Incident): string =>
  isUnknownCause(cause) || isAggravating(cause)
    ? t('unknown')
    : withoutAmount(title.split(' · ', 1)[0] ?? '');

/** Describes a series: its total, its causes with the most frequent first, and its impact. */
export function seriesSentences(incidents: readonly Incident[]): (string | false | undefined)[] {
  const servers = formatServerList(droppedServersOf(incidents).map(({ node, myid }) => ({ node, myid })));
  const causes = [...listsBy(incidents, causeLabel)]
    .map(([label, same]) => ({ label, count: countDropouts(same) }))
    .sort((a, b) => b.count - a.count);
  return [
    t('{0}.', t('{0} dropped out {1} times', capitalised(servers), countDropouts(incidents))),
    causes.every(({ label }) => label === t('unknown'))
      ? t('Cause unknown.')
      : t('Causes: {0}.', causes.map(({ label, count }) => `${count}× ${label}`).join(t(', '))),
    aggravationText(incidents),
    longestOutageText(incidents),
    ...impactSentences(incidents),
  ];
}

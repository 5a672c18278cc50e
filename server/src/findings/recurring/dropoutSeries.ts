import { t } from '#translate';
import { capitalised } from '../../facts/names.ts';
import type { Incident } from '../../protocol/incidents.ts';
import { countedTitle, type Title } from '../../protocol/title.ts';
import { causeSentences } from '../causeTexts.ts';
import { countDropouts, isDropout } from '../harm.ts';
import { aggravationOf, aggravationText } from './recurrenceTexts.ts';
import {
  commonServersOf,
  failedServersOf,
  formatServers,
  groupByServer,
  MIN_OCCURRENCES,
} from './repeats.ts';

/**
 * Finds the repeated dropouts that belong together whatever their causes. They are those of one
 * server, or of all that a short timeout hit in turn.
 */
export function findDropoutSeries(all: readonly Incident[]): Incident[][] {
  return [...Map.groupBy(all.filter(isDropout), ({ ensemble }) => ensemble).values()]
    .flatMap((dropouts) => {
      const byServer = groupByServer(dropouts);
      const aggravated = dropouts.filter((incident) => aggravationOf([incident]));
      const isMost = (some: readonly Incident[]): boolean =>
        countDropouts(some) > countDropouts(dropouts) / 2;
      return isMost(aggravated) && !byServer.some(isMost) ? [dropouts] : byServer;
    })
    .filter((series) => countDropouts(series) >= MIN_OCCURRENCES);
}

/** Describes a series: its total and its causes. */
export function seriesTexts(incidents: readonly Incident[]): Pick<Title, 'title' | 'titleParts'> & {
  sentences: (string | false | undefined)[];
} {
  const common = commonServersOf(incidents);
  const count = countDropouts(incidents);
  const servers = formatServers(common.length > 0 ? common : incidents.flatMap(failedServersOf));
  const total = t('{0} dropped out {1} times', capitalised(servers), count);
  return {
    ...countedTitle(t('Dropped out'), servers, count),
    sentences: [
      t('{0}.', common.length > 0 ? total : t('{0} in total', total)),
      ...causeSentences(incidents),
      aggravationText(incidents),
    ],
  };
}

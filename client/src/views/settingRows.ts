import { t } from '#translate';
import { type Correlation, type IncidentsWithUnassigned, zoneLabel } from '#protocol';
import { ASSIGN_SERVER, SET_CLOCK, SHOW_FILES } from '../commands/ids.ts';
import { escapeLabel, fileAndLine } from './labels.ts';
import { withAssumedZone } from './pickLines.ts';
import type { PickRow } from './pickRows.ts';

/** Returns the quick pick rows that say what is unknown about the logs, and let the user set it. */
export const settingRows = (
  answer: Correlation,
  listed: readonly PickRow[],
  incidents: IncidentsWithUnassigned | undefined,
): PickRow[] => [...unknownServerRows(answer, incidents), ...assumedZoneRow(answer, listed)];

/** The Files page lists any further logs whose server is unknown. */
const MAX_UNKNOWN_ROWS = 3;

const unknownServerRows = (answer: Correlation, incidents: IncidentsWithUnassigned | undefined): PickRow[] =>
  answer.logs
    .filter(({ uri, member }) => !member && incidents?.unassigned?.some((log) => log.uri === uri))
    .slice(0, MAX_UNKNOWN_ROWS)
    .map(({ uri }) => ({
      key: `server of ${uri}`,
      label: `$(question)  ${t('Assign to a Server…')}`,
      description: escapeLabel(t('{0}: {1}', fileAndLine(uri, undefined), t('server unknown'))),
      location: undefined,
      uri,
      command: ASSIGN_SERVER,
    }));

/** Returns the quick pick row that names the time zone which is assumed for the starting log or a listed one. */
function assumedZoneRow(answer: Correlation, listed: readonly PickRow[]): PickRow[] {
  const logsWithAssumedZone = withAssumedZone(
    answer,
    listed.filter(({ role }) => role !== 'state'),
  );
  const [first] = logsWithAssumedZone;
  if (!first) return [];
  const name = [first.node, fileAndLine(first.uri, undefined)].filter(Boolean).join('/');
  const zone = zoneLabel(first.zone.name);
  const description =
    logsWithAssumedZone.length === 1
      ? t('No time zone found for {0}. Assuming {1}.', name, zone)
      : t('No time zone found for {0} logs. Assuming {1}.', logsWithAssumedZone.length, zone);
  return [
    {
      key: 'assumed time zone',
      label: `$(clock)  ${t('Set the Clock…')}`,
      description: escapeLabel(description),
      location: undefined,
      uri: first.uri,
      command: logsWithAssumedZone.length === 1 ? SET_CLOCK : SHOW_FILES,
    },
  ];
}

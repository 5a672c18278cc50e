import { t } from '@vscode/l10n';
import type { Correlation } from '#protocol';
import { escapeLabel, fileAndLine } from '../labels.ts';
import type { PickRow } from './pickRows.ts';

/** The key of the row that offers to set the clock of a log. */
export const ASSUMED_ZONE = 'assumed time zone';

/** Returns the quick pick row that names the assumed time zone, or none if all zones are known. */
export function assumedZoneRow({ logs, pivot }: Correlation): PickRow[] {
  const logsWithAssumedZone = [
    ...(pivot.zone.assumed && pivot.uri !== undefined
      ? [{ uri: pivot.uri, node: pivot.node, zone: pivot.zone }]
      : []),
    ...logs.filter(({ zone, landing }) => zone.assumed && landing !== 'unreadable' && landing !== 'no-time'),
  ];
  const [first] = logsWithAssumedZone;
  if (!first) return [];
  const name = [first.node, fileAndLine(first.uri, undefined)].filter(Boolean).join('/');
  const zone = first.zone.name;
  const description =
    logsWithAssumedZone.length === 1
      ? t('No time zone found for {0}. Assuming {1}.', name, zone)
      : t('No time zone found for {0} logs. Assuming {1}.', logsWithAssumedZone.length, zone);
  return [
    {
      key: ASSUMED_ZONE,
      label: `$(watch)  ${t('Set the Clock…')}`,
      description: escapeLabel(description),
      location: undefined,
      uri: first.uri,
    },
  ];
}

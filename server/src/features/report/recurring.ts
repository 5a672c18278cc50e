import { t } from '@vscode/l10n';
import type { Report, ReportedIncident } from '../../protocol/report.ts';
import type { OutputBlock } from '../render/blocks.ts';
import { type OutputStyle, locationText } from '../render/incidentBlocks.ts';
import { groupByCause } from './causes.ts';

/** With more incidents than this, an overview by cause comes first. */
const MAX_WITHOUT_OVERVIEW = 3;
const MAX_NUMBERS = 8;
const MAX_OCCURRENCES = 100;

/** Builds a table with a row for each cause and server. */
export function overviewOf({ incidents, totalOutages }: Report, { time }: OutputStyle): OutputBlock[] {
  if (incidents.length <= MAX_WITHOUT_OVERVIEW) return [];
  const rows = groupByCause(incidents).map(({ cause, servers, incidents: groupIncidents }) => {
    const numbers = groupIncidents.slice(0, MAX_NUMBERS).map(({ number }) => String(number));
    return [
      cause,
      servers,
      String(groupIncidents.length),
      ...[groupIncidents[0], groupIncidents.slice(1).at(-1)].map((incident) => ({
        time: incident ? time(incident.from) : '',
      })),
      [...numbers, ...(groupIncidents.length > MAX_NUMBERS ? ['…'] : [])].join(t(', ')),
    ];
  });
  const columns = [t('Cause'), t('Server'), t('Count'), t('First'), t('Last'), t('Incidents')];
  const heading =
    totalOutages === undefined
      ? t('By cause and server')
      : t('The last {0} incidents, by cause and server', incidents.length);
  return [{ heading }, { columns, rows }];
}

/** Builds a collapsed table for each recurring cause, which lists its latest incidents. */
export const occurrenceTables = ({ recurrences, incidents }: Report, style: OutputStyle): OutputBlock[] =>
  recurrences.map((recurrence) => {
    const latest = recurrence.incidents
      .slice(-MAX_OCCURRENCES)
      .map((index) => incidents[index] as ReportedIncident);
    const rows = latest.map(({ number, from, title, effect, cause, lines }) => {
      const at = cause.at ?? lines[0];
      return [
        String(number),
        { time: style.time(from) },
        title,
        effect,
        at ? { code: locationText(at, style) } : '',
      ];
    });
    const columns = ['', t('Start'), t('Cause'), t('Impact'), t('Line')];
    const appendix =
      latest.length < recurrence.incidents.length
        ? t('The last {0} occurrences: {1}', latest.length, recurrence.title)
        : t('Occurrences: {0}', recurrence.title);
    return { appendix, blocks: [{ columns, rows }] };
  });

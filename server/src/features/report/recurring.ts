import { t } from '#translate';
import type { OutputBlock } from '../../output/blocks.ts';
import { type OutputStyle, locationText } from '../../output/incidentBlocks.ts';
import type { Report, ReportedIncident } from '../../protocol/report.ts';

const MAX_OCCURRENCES = 100;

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

import { t } from '#translate';
import { formatNameList } from '../facts/names.ts';
import { startOf } from '../protocol/findingVerdict.ts';
import type { Certainty, Finding, IncidentLine } from '../protocol/incidents.ts';
import { isSameLine } from '../protocol/lineLocation.ts';
import type { SessionDisruption } from '../protocol/session.ts';
import { directionLines } from '../protocol/traffic.ts';
import { neededLabelOf } from '../protocol/unusual.ts';

export type StorySubject = Finding | SessionDisruption;

/** One event in the story of a finding. */
export interface StoryRow {
  /** The translated word for its part in the story. Empty if nothing is claimed about that. */
  readonly role: string;
  readonly isCause?: true;
  /** Absent if it has no time. */
  readonly at?: number;
  readonly line: IncidentLine;
  /** Set if the line is no evidence, but only came before or is unusual: where it was logged. */
  readonly source?: string;
}

const MAX_HOSTS = 3;

/** Orders the evidence of a finding, the action before it and its unusual rows, and names the role of each. */
export function storyOf(finding: StorySubject): StoryRow[] {
  const { lines } = finding;
  const from = startOf(finding);
  // Some outputs leave the evidence out.
  if (lines.length === 0) return [];
  const unusualRows = ('unusual' in finding && finding.unusual) || [];
  const actions = ('precededBy' in finding && finding.precededBy) || [];
  const hasTraffic = 'traffic' in finding && !finding.trafficFolded;
  const directions = hasTraffic ? directionLines(finding) : [];
  const timeOf = ({ at, line }: StoryRow): number => at ?? (line.age ? line.instant : Number.MAX_VALUE);
  const rows: StoryRow[] = [
    ...actions.flatMap(({ hosts, lines: [line] }) =>
      line ? { ...rowOf(line, finding), role: t('before'), source: formatNameList(hosts, MAX_HOSTS) } : [],
    ),
    ...unusualRows.flatMap((row) => {
      const source = [row.source, t('unusual'), neededLabelOf(row)].filter(Boolean).join(' · ');
      return row.lines.slice(0, 1).map((line): StoryRow => ({ ...rowOf(line, finding), source }));
    }),
    ...[...lines, ...directions.filter((line) => !lines.some((other) => isSameLine(line, other)))]
      .filter((line) => !actions.some((action) => isSameLine(line, action.lines[0])))
      .map((line) => ({
        ...rowOf(line, finding),
        ...(!line.role && directions.some((other) => isSameLine(line, other)) && { role: t('traffic') }),
      })),
  ].sort((a, b) => timeOf(a) - timeOf(b));
  const causeRow = rows.find(({ isCause }) => isCause);
  if (!causeRow || causeRow.at !== undefined) return rows;
  // A cause without a time goes where the trouble starts.
  const others = rows.filter((row) => row !== causeRow);
  const start = others.findIndex((row) => row.source === undefined && (timeOf(row) > from || row.line.role));
  return others.toSpliced(start < 0 ? others.length : start, 0, causeRow);
}

function rowOf(line: IncidentLine, finding: StorySubject): StoryRow {
  const { cause } = finding;
  const from = startOf(finding);
  const row = { line, ...(!line.undated && { at: line.instant }) };
  if (line.role === 'cause') return { role: causeWord(cause.certainty), isCause: true, ...row };
  if (line.role) return { role: line.role === 'end' ? t('end') : t('effect'), ...row };
  return { role: !line.undated && line.instant < from ? t('before') : '', ...row };
}

function causeWord(certainty: Certainty): string {
  if (certainty === 'proven') return t('cause');
  return certainty === 'likely' ? t('probable cause') : t('possible cause');
}

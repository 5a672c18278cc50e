import { t } from '@vscode/l10n';
import type { Certainty, Incident, IncidentLine, Problem } from '../../protocol/incidents.ts';
import type { SessionDisruption } from '../../protocol/session.ts';
import type { UnusualRow } from '../../protocol/unusual.ts';

export type StorySubject = Incident | Problem | SessionDisruption;

/** One event in the story of a finding. */
export interface StoryRow {
  /** The translated word for its part in the story. Empty if nothing is claimed about that. */
  readonly role: string;
  readonly isCause?: true;
  /** Absent if it has no time. */
  readonly at?: number;
  readonly line: IncidentLine;
  /** Set if the line is no evidence, but only unusual. */
  readonly unusual?: UnusualRow;
}

/** Orders the evidence and the unusual rows of a finding, and names the role of each. */
export function storyOf(finding: StorySubject): StoryRow[] {
  const { from, lines } = finding;
  // Some outputs leave the evidence out.
  if (lines.length === 0) return [];
  const unusualRows = ('unusual' in finding && finding.unusual) || [];
  const timeOf = ({ at }: StoryRow): number => at ?? Number.MAX_VALUE;
  const rows = [
    ...unusualRows.flatMap((unusual) =>
      unusual.lines.slice(0, 1).map((line): StoryRow => ({ ...rowOf(line, finding), unusual })),
    ),
    ...lines.map((line) => rowOf(line, finding)),
  ].sort((a, b) => timeOf(a) - timeOf(b));
  const causeRow = rows.find(({ isCause }) => isCause);
  if (!causeRow || causeRow.at !== undefined) return rows;
  // A cause without a time goes where the trouble starts.
  const others = rows.filter((row) => row !== causeRow);
  const start = others.findIndex((row) => !row.unusual && (timeOf(row) > from || row.line.role));
  return others.toSpliced(start < 0 ? others.length : start, 0, causeRow);
}

function rowOf(line: IncidentLine, { from, cause }: StorySubject): StoryRow {
  const row = { line, ...(!line.undated && { at: line.instant }) };
  if (line.role === 'cause') return { role: causeWord(cause.certainty), isCause: true, ...row };
  if (line.role) return { role: line.role === 'end' ? t('end') : t('effect'), ...row };
  return { role: !line.undated && line.instant < from ? t('before') : '', ...row };
}

const causeWord = (certainty: Certainty): string =>
  certainty === 'proven' ? t('cause') : certainty === 'likely' ? t('probable cause') : t('possible cause');

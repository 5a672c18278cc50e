import { t } from '@vscode/l10n';
import { isOnlySymptom, isOrderlyClose } from '../../diagnosis/traits.ts';
import { isPlannedWork } from '../../protocol/causeTraits.ts';
import type { Certainty, Incident, IncidentLine, Problem } from '../../protocol/incidents.ts';
import type { SessionDisruption } from '../../protocol/session.ts';
import type { UnusualRow } from '../../protocol/unusual.ts';

export type StorySubject = Incident | Problem | SessionDisruption;

/** One event in the story of a finding. */
export interface StoryRow {
  /** The translated word for its part in the story. */
  readonly role: string;
  readonly isCause?: true;
  /** Absent if it has no time. */
  readonly at?: number;
  /** Absent for a cause or an end that no quoted line states. */
  readonly line?: IncidentLine;
  /** Set if the line is no evidence, but only unusual. */
  readonly unusual?: UnusualRow;
}

/** Orders the evidence and the unusual rows of a finding, and names the role of each. */
export function storyOf(finding: StorySubject): StoryRow[] {
  const { from, cause, lines } = finding;
  // Some outputs leave the evidence out.
  if (lines.length === 0) return [];
  const unusualRows = ('unusual' in finding && finding.unusual) || [];
  const timeOf = ({ at }: StoryRow): number => at ?? Number.MAX_VALUE;
  const rows = [
    ...unusualRows.flatMap((unusual) =>
      unusual.lines.slice(0, 1).map((line): StoryRow => ({ ...rowOf(line, finding), unusual })),
    ),
    ...lines.map((line) => rowOf(line, finding)),
    ...(needsEndRow(finding) ? [{ role: t('end'), at: finding.to }] : []),
  ].sort((a, b) => timeOf(a) - timeOf(b));
  const causeRow: StoryRow | undefined =
    rows.find(({ isCause }) => isCause) ??
    (needsCauseRow(finding) ? { role: causeWord(cause.certainty), isCause: true } : undefined);
  if (!causeRow || causeRow.at !== undefined) return rows;
  // A cause without a time goes where the trouble starts.
  const others = rows.filter((row) => row !== causeRow);
  const start = others.findIndex((row) => !row.unusual && (timeOf(row) > from || row.line?.role));
  return others.toSpliced(start < 0 ? others.length : start, 0, causeRow);
}

function rowOf(line: IncidentLine, { from, cause }: StorySubject): StoryRow {
  const row = { line, ...(!line.undated && { at: line.instant }) };
  if (line.role === 'cause') return { role: causeWord(cause.certainty), isCause: true, ...row };
  if (line.role) return { role: line.role === 'end' ? t('end') : t('effect'), ...row };
  return { role: !line.undated && line.instant < from ? t('before') : t('seen'), ...row };
}

const causeWord = (certainty: Certainty): string =>
  certainty === 'proven' ? t('cause') : certainty === 'likely' ? t('probable cause') : t('possible cause');

/** Whether all outages are known to have ended, although the last rejoin is not quoted. */
const needsEndRow = (finding: StorySubject): boolean =>
  'outages' in finding &&
  finding.outages.length > 0 &&
  !finding.open &&
  ![finding, ...finding.outages].some(({ endUnknown }) => endUnknown) &&
  !finding.lines.some(({ role, instant }) => role === 'end' || (role === 'effect' && instant > finding.to));

/** Whether one known fault led to an outage or to other effects. */
const needsCauseRow = (finding: StorySubject): boolean =>
  !isOnlySymptom(finding.cause) &&
  !isOrderlyClose(finding.cause) &&
  !('kind' in finding && isPlannedWork(finding)) &&
  (('outages' in finding && finding.outages.length > 0) ||
    finding.lines.some(({ role }) => role === 'effect'));

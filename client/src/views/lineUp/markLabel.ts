// Words the label of a marked line: whose log it is, whom it is about, how far the line is from the moment, and its clock.
import { t } from '#translate';
import {
  type Correlation,
  directionLines,
  type IsInFile,
  type LogHits,
  markReason,
  type PivotHit,
  visibleText,
  writerNames,
} from '#protocol';
import { clockErrorText } from '../labels.ts';
import { distanceText } from '../pickLines.ts';

/** A line that the answer has a time for. */
interface KnownLine {
  readonly uri: string;
  readonly line?: number;
  readonly instant: number;
  readonly undated?: true;
}

/** Returns `server 8 · about server 9 · +0.3 s · clock 2.3 s fast` for a 0-based line of a log. What is unknown is left out. */
export function markLabel(answer: Correlation, isInFile: IsInFile, line: number): string {
  const { pivot, openLogs = [] } = answer;
  const logs = [...openLogs, ...answer.logs];
  const known = knownLines(answer).find((other) => other.line === line && isInFile(other.uri));
  const isItsLog = ({ uri }: PivotHit | LogHits): boolean =>
    known ? uri === known.uri : uri !== undefined && isInFile(uri);
  const log = [pivot, ...logs].find(isItsLog);
  const isStart = log === pivot && line === pivot.line;
  const marking = logs.find((other) => isItsLog(other) && other.marked?.line === line);
  const parts = [
    log && writerNames(answer)(log),
    marking && markReason(marking, answer),
    isStart ? t('starting line') : known && offsetText(known, answer),
    log && clockText(log),
  ];
  return visibleText(parts.filter(Boolean).join(' · '));
}

/** Key lines come first, because they date a pause by its start. */
const knownLines = ({
  keyLines = [],
  incident,
  before,
  overlappingPauses = [],
  logs,
  openLogs = [],
}: Correlation): KnownLine[] => [
  ...keyLines,
  ...(incident?.lines ?? []),
  ...(incident?.precededBy ?? []).flatMap(({ lines }) => lines),
  ...directionLines(incident),
  ...[...(before?.rows ?? []), ...(before?.folded ?? [])].flatMap(({ lines }) => lines),
  ...overlappingPauses.map(({ uri, line, from }) => ({ uri, line, instant: from })),
  ...[...openLogs, ...logs].flatMap(({ uri, marked, nearest, hits }) =>
    [marked, nearest, ...hits].flatMap((hit) => (hit ? { ...hit, uri } : [])),
  ),
];

function offsetText({ uri, line, instant, undated }: KnownLine, { pivot, still = [] }: Correlation): string {
  if (undated) return '';
  const deltaMs = instant - pivot.instant;
  const isPause = still.some(({ at }) => at?.uri === uri && at.line === line);
  if (!isPause) return distanceText(deltaMs);
  // The line of a pause may have the timestamp of its end.
  const distance = distanceText(Math.abs(deltaMs)).replace('+', '');
  return deltaMs <= 0 ? t('began {0} before', distance) : t('began {0} after', distance);
}

function clockText({ offsetMs = 0, clockStepMs = 0, clockAheadMs = 0 }: PivotHit | LogHits): string {
  const error = clockErrorText(offsetMs + clockStepMs + clockAheadMs);
  if (error === '') return '';
  return clockAheadMs === 0 ? t('clock {0}', error) : t('clock {0} (not corrected)', error);
}

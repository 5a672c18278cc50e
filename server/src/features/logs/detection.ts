import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import { layoutText } from '../../formats/detect.ts';
import type { Clock } from '../../log/clock.ts';
import type { LineSource } from '../../log/lineSource.ts';
import type { DetectionAnswer } from '../../protocol/detection.ts';

/** The number of lines at the start of a file that are searched for versions. */
export const CLUE_LINES = 2_000;
const MAX_CLUES = 20;

/**
 * Answers `logLens/detection` with a log's format, layout and time zone, and the versions in its first lines.
 */
export function detection(
  { recognition, dialect }: Pick<LogFile, 'recognition' | 'dialect'>,
  source: LineSource,
  clock: Clock,
): DetectionAnswer {
  const lines = source.lines(0, Math.min(source.lineCount, CLUE_LINES));
  const clues = dialect.clues?.(lines) ?? [];
  const { name, reason, assumed } = clock.zone;
  const dated = dialect.timeBase === 'local' || dialect.timeBase === 'utc';
  return {
    format: t(recognition.format.title),
    dialect: layoutText(dialect.name),
    reason: recognition.reason,
    ...(dated && { zone: { name, reason, assumed } }),
    clues: clues.slice(0, MAX_CLUES).map((clue) => ({ ...clue, what: t(clue.what) })),
  };
}

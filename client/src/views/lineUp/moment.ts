// Chooses the line that stands for a correlation's moment in one file.
import { type Correlation, type LineLocation, type LogHits } from '#protocol';

/** A key line that is further from the moment would hide what its log recorded then. */
const MAX_KEY_LINE_DISTANCE_MS = 60_000;

export interface Moment {
  /** Absent if the answer has no record of the file, or does not know its line number yet. */
  readonly location: LineLocation | undefined;
  /** Present if the file does not cover the moment: `ends 4 min earlier (14:13:20 +08:00)`. */
  readonly gap: string | undefined;
}

/**
 * Finds a file's line for the moment: the starting line, its closest key line, or else its nearest record.
 * `isInFile` says whether a log is in that file, which may hold several.
 */
export function findMoment(
  { pivot, logs, keyLines = [] }: Pick<Correlation, 'pivot' | 'logs' | 'keyLines'>,
  isInFile: (logUri: string) => boolean,
): Moment {
  if (pivot.uri !== undefined && pivot.line !== undefined && isInFile(pivot.uri))
    return { location: { uri: pivot.uri, line: pivot.line }, gap: undefined };

  const [keyLine] = keyLines
    .filter(({ uri, undated }) => !undated && isInFile(uri))
    .filter(({ deltaMs }) => Math.abs(deltaMs) <= MAX_KEY_LINE_DISTANCE_MS)
    .sort((a, b) => Math.abs(a.deltaMs) - Math.abs(b.deltaMs));
  if (keyLine) return { location: { uri: keyLine.uri, line: keyLine.line }, gap: undefined };

  const inFile = logs.filter(({ uri }) => isInFile(uri)).sort((a, b) => distanceOf(a) - distanceOf(b));
  const log = inFile.find(coversMoment) ?? inFile[0];
  if (!log) return { location: undefined, gap: undefined };
  const line = log.nearest?.line;
  return {
    location: line === undefined ? undefined : { uri: log.uri, line },
    gap: coversMoment(log) ? undefined : log.explanation,
  };
}

const distanceOf = ({ nearest }: LogHits): number => Math.abs(nearest?.deltaMs ?? Number.MAX_VALUE);

const coversMoment = ({ landing }: LogHits): boolean =>
  ['exact', 'before', 'after', 'silent'].includes(landing);

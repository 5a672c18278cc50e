import type { LogPart, Recognition } from '../log/format.ts';
import { combinedDialect } from './combinedDialect.ts';
import { ownLinesOnly } from './ownLinesOnly.ts';

/**
 * The log of one source, such as a container, that a collector merged with others. Its name is '' if it is
 * the only source. `isOwn` tests whether a line of the file may be from this source.
 */
export type SourceLog = Pick<LogPart, 'name' | 'recognition' | 'isOwn'>;

/**
 * Combines the detected formats of a file's sources into one result for the whole file. Each source becomes a
 * part that counts as a separate server (`isFromOwnServer`). Undefined if there are no sources.
 */
export function recogniseSources(
  logs: readonly SourceLog[],
  collector: Recognition['collector'],
): Recognition | undefined {
  const [first, ...others] = logs;
  if (!first) return undefined;
  const recognition = { ...first.recognition, ...(collector && { collector }) };
  if (first.name === '') return recognition;
  const parts = logs.map(({ name, recognition: partRecognition, isOwn }): LogPart => {
    const dialect = {
      ...ownLinesOnly(partRecognition.dialect, isOwn),
      name: `${partRecognition.dialect.name}, ${name}`,
    };
    return { name, recognition: { ...partRecognition, dialect }, isOwn, isFromOwnServer: true };
  });
  const dialects = parts.map(({ recognition }) => recognition.dialect);
  // A reader of the whole file sees all sources as one log.
  const dialect =
    others.length > 0 ? { ...combinedDialect(dialects), name: recognition.dialect.name } : dialects[0];
  return { ...recognition, ...(dialect && { dialect }), parts };
}

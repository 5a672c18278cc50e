import type { Location } from 'vscode-languageserver-types';
import { fileOf } from '../../files/partAt.ts';
import type { Correlation } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/incidents.ts';

/**
 * Lists the lines of a correlation to jump to, most relevant first.
 *
 * These are the other end, the incident's cause, the highlights, and the marked line of each log that has more than a
 * distant record. `isText` returns false for files that an editor cannot show as text.
 */
export function locationsInOtherLogs(
  { pivot, incident, highlights = [], logs }: Correlation,
  isText: (uri: string) => boolean,
): Location[] {
  const important = [incident?.cause.at, ...highlights].filter((location) => location !== undefined);
  const marks = logs
    .filter(({ hits, marked }) => hits.length > 0 || marked?.rule !== 'nearest')
    .flatMap(({ uri, marked }) => (marked ? { uri, line: marked.line, isOtherEnd: marked.isOtherEnd } : []));
  const otherEnds = marks.filter(({ isOtherEnd }) => isOtherEnd);
  const hasLine = (location: { uri: string; line: number | undefined }): location is LineLocation =>
    location.line !== undefined;
  const locations = new Map(
    [...otherEnds, ...important, ...marks]
      .filter(hasLine)
      .filter(({ uri, line }) => isText(uri) && !(uri === pivot.uri && line === pivot.line))
      .map(({ uri, line }) => [`${fileOf(uri)}:${line}`, { uri: fileOf(uri), line }]),
  );
  return [...locations.values()].map(({ uri, line }) => {
    const start = { line, character: 0 };
    return { uri, range: { start, end: start } };
  });
}

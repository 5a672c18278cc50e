import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import type { CompactParams, CompactRange } from '../../protocol/index.ts';
import { compactView } from './compactView.ts';

/** Says how to draw the logs that a text quotes. If it has several writers, each record begins with its own. */
export function compactNotes(
  { parts = [] }: LogFile,
  lineCount: number,
  params: Omit<CompactParams, 'uri'>,
): CompactRange[] {
  const names = parts.map(writerName);
  const hasSeveral = new Set(parts.map(({ path }) => path)).size > 1;
  const width = Math.max(0, ...names.map(({ length }) => length));
  return parts.flatMap(({ quoted, dialect }, at) => {
    if (!quoted?.keys().some((line) => params.fromLine <= line && line < params.toLine)) return [];
    const lines = (from: number, to: number): string[] =>
      Array.from({ length: to - from }, (_, index) => quoted.get(from + index) ?? '');
    const ranges = compactView({ lineCount, lines }, dialect, params);
    if (!hasSeveral || !names[at]) return ranges;
    const text = `${names[at].padEnd(width)}  `;
    return [...Map.groupBy(ranges, ({ line }) => line)].flatMap(([line, onLine]) => {
      const [first, ...rest] = onLine;
      const hidesStart = first?.start === 0 && !first.isDimmed;
      return hidesStart
        ? [{ ...first, text: text + (first.text ?? '') }, ...rest]
        : [{ line, start: 0, end: 0, text }, ...onLine];
    });
  });
}

/** Empty if a prompt or a prefix names the writer, which is then in view. */
const writerName = ({ quotedMyid, placeholderName = '' }: LogFile): string =>
  quotedMyid === undefined ? placeholderName : t('server {0}', quotedMyid);

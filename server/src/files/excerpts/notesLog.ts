import { basename, join, sep } from 'node:path';
import {
  type Excerpt,
  excerptsIn,
  onlyQuotedLog,
  quotationsIn,
  type QuotedLog,
} from '../../formats/notes/quotedLogs.ts';
import { indexSource } from '../../passes/indexLog.ts';
import { textSource } from '../../reading/source/byteSource.ts';
import { pathOfUri } from '../fileUris.ts';
import type { LogFile } from '../logFile.ts';
import { runOnce } from '../runOnce.ts';
import { excerptName } from './excerptName.ts';

/** Larger Markdown files are not read as notes. */
export const MAX_NOTES_BYTES = 4 << 20;
const LINE_END = /\r\n|\r|\n/;

/**
 * Blanks the lines of a Markdown text around the one log that it quotes. Undefined if the text is too large,
 * or if several of its excerpts quote logs.
 */
export const onlyLogInNotes = (text: string): string | undefined =>
  text.length > MAX_NOTES_BYTES ? undefined : onlyQuotedLog(text.split(LINE_END));

/**
 * Reads Markdown notes as a file whose parts are the logs that it quotes. Undefined if it quotes no supported
 * log. Each part is the document with all other lines blank, so that its line numbers are those of the
 * document.
 */
export function notesLog(uri: string, fingerprint: string, text: string): LogFile | undefined {
  if (text.length > MAX_NOTES_BYTES) return undefined;
  const lines = text.split(LINE_END);
  return logOfExcerpts({ uri, fingerprint }, lines, excerptsIn(lines));
}

function logOfExcerpts(
  { uri, fingerprint }: Pick<LogFile, 'uri' | 'fingerprint'>,
  lines: readonly string[],
  excerpts: readonly Excerpt[],
): LogFile | undefined {
  const quotations = quotationsIn(excerpts);
  if (!quotations) return undefined;
  const logOf = ({ recognition, lineNumbers, isWhole }: QuotedLog): Omit<LogFile, 'uri' | 'path'> => {
    const quoted = new Map(lineNumbers.map((line) => [line, lines[line] ?? '']));
    const last = lineNumbers.at(-1) ?? 0;
    const source = textSource(
      (isWhole && recognition.repaired) ??
        Array.from({ length: last + 2 }, (_, line) => quoted.get(line) ?? '').join('\n'),
    );
    const { dialect } = recognition;
    const timeIndex = runOnce((control) => indexSource(source, dialect, control));
    const read: LogFile['read'] = (use) => use(source);
    return {
      recognition,
      dialect,
      fingerprint,
      size: source.size,
      read,
      timeIndex,
      timeIndexIfBuilt: timeIndex.done,
      quoted,
      ...(isWhole && { isQuotedWhole: true }),
    };
  };
  const path = uri.startsWith('file:') ? pathOfUri(uri) : undefined;
  const folder = `${path ?? sep + basename(uri)}!`;
  const hasServerLog = quotations.logs.some(({ recognition }) => recognition.dialect.catalogue);
  const firstLines = new Set<number>();
  const parts = quotations.logs.map((log): LogFile => {
    const { id } = log.recognition.format;
    // Logs that share an excerpt may both claim its first line.
    const line = (log.lineNumbers.find((at) => !firstLines.has(at)) ?? 0) + 1;
    firstLines.add(line - 1);
    const host = log.host ?? (log.isWhole && hasServerLog ? 'notes' : excerptName(line));
    return { ...logOf(log), uri: `${uri}#L${line}`, path: join(folder, host, `${id}.log`) };
  });
  const eachExcerpt = (): LogFile[] =>
    quotations.excerpts.flatMap((excerpt) => logOfExcerpts({ uri, fingerprint }, lines, [excerpt]) ?? []);
  return {
    ...logOf(quotations.fenced),
    uri,
    path,
    parts,
    ...(quotations.excerpts.length > 1 && { eachExcerpt }),
  };
}

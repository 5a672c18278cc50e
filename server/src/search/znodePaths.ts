import type { Position } from 'vscode-languageserver-types';
import type { LineSource } from '../log/lineSource.ts';
import type { Token } from '../log/token.ts';

/** A path on a line. Columns count UTF-16 units. */
export interface PathOnLine {
  readonly path: string;
  readonly start: number;
  readonly end: number;
  /** False if it only looks like one, and may as well be a file or part of a URL. */
  readonly isZnode: boolean;
}

/** An absolute path. A comma belongs to it if more follows, as in `/hbase/rs/host,16020,1`. */
const PATH = /(?<![\w./~-])\/(?:[^\s,;"'`“”()[\]{}<>]|,(?=\w)){1,1000}/g;
/** What may follow a path: punctuation of the sentence, and then nothing that continues the path. */
const AFTER_PATH = /^[.:]{0,3}(?:$|[\s;"'`“”()[\]{}<>]|,(?!\w))/;
const AFTER_ERROR_CODE = /KeeperErrorCode = [\w ]{1,50} for $/;
/** How Java prints an address: `/10.0.0.1:2181`. */
const ADDRESS = /^\/\d{1,3}(?:\.\d{1,3}){3}(?![\w.])/;

/** Finds the path at a position, unless `token`, which the log's format found there, is something else. */
export function pathAt(
  source: LineSource,
  token: Token | undefined,
  { line, character }: Position,
): PathOnLine | undefined {
  if (token && token.kind !== 'fact') return undefined;
  const znode = token?.explanation.znode;
  const [text = ''] = source.lines(line, line + 1);
  if (token && znode !== undefined && text.slice(token.start, token.end) === znode)
    return { path: znode, start: token.start, end: token.end, isZnode: true };
  for (const { 0: match, index: start } of text.matchAll(PATH)) {
    if (start > character) break;
    const path = match.replace(/[.:]{1,3}$/, '');
    if (character < start + path.length && !ADDRESS.test(path) && /^\/[^/]/.test(path))
      return {
        path,
        start,
        end: start + path.length,
        isZnode: AFTER_ERROR_CODE.test(text.slice(Math.max(0, start - 80), start)),
      };
  }
  return undefined;
}

/** Finds a path on a line, but not as a part of a longer one. */
export function mentionsOfPath(path: string, line: string): { start: number; end: number }[] {
  const mentions: { start: number; end: number }[] = [];
  for (let start = line.indexOf(path); start >= 0; start = line.indexOf(path, start + 1)) {
    const end = start + path.length;
    if (!/[\w./~-]/.test(line[start - 1] ?? '') && AFTER_PATH.test(line.slice(end, end + 5)))
      mentions.push({ start, end });
  }
  return mentions;
}

import type * as vscode from 'vscode';
import { type CompactParams, type CompactRange, requests } from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';

/** Lines are requested in blocks. One more on each side of the view keeps scrolling from flickering. */
const BLOCK_LINES = 100;
const MAX_CACHED_BLOCKS = 40;

/** Returns the numbers of the blocks in and next to an editor's view. */
export function blocksInView({ visibleRanges, document }: vscode.TextEditor): number[] {
  const blocks = new Set<number>();
  for (const { start, end } of visibleRanges) {
    const lastLine = Math.min(document.lineCount - 1, end.line + BLOCK_LINES);
    const first = Math.max(0, Math.floor(start.line / BLOCK_LINES) - 1);
    for (let block = first; block * BLOCK_LINES <= lastLine; block++) blocks.add(block);
  }
  return [...blocks];
}

/** Requests the ranges that the compact view hides or dims, and keeps the latest of each document. */
export class CompactRanges {
  readonly #server: ServerProcess;
  #cache = new WeakMap<vscode.TextDocument, Map<string, CompactRange[]>>();

  constructor(server: ServerProcess) {
    this.#server = server;
  }

  /** Drops all answers, because the server may now know the peers of more lines. */
  clear(): void {
    this.#cache = new WeakMap();
  }

  /** Returns the same array while nothing changes. Undefined if the server has no answer. Never rejects. */
  async ofBlock(
    document: vscode.TextDocument,
    block: number,
    { offsetMinutes, isNarrow }: { readonly offsetMinutes: number | undefined; readonly isNarrow: boolean },
  ): Promise<CompactRange[] | undefined> {
    const cache = this.#cache.get(document) ?? new Map<string, CompactRange[]>();
    this.#cache.set(document, cache);
    const key = [block, document.version, offsetMinutes, isNarrow].join();
    const ranges =
      cache.get(key) ??
      (await this.#server.requestIfRunning(requests.compact, {
        uri: document.uri.toString(),
        fromLine: block * BLOCK_LINES,
        toLine: (block + 1) * BLOCK_LINES,
        isNarrow,
        ...(offsetMinutes !== undefined && { offsetMinutes }),
      } satisfies CompactParams));
    if (cache.size > MAX_CACHED_BLOCKS) cache.clear();
    if (ranges) cache.set(key, ranges);
    return ranges;
  }
}

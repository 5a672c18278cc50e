// Counts a server's lines in another program's log. The samples that recognised the file may have missed them.
import type { Dialect } from '../log/format.ts';
import { joinUnparsed, oneUnparsedLine, type UnparsedLines } from '../log/unparsed.ts';
import type { BufferedBytes, FoundLine } from '../reading/search/findText.ts';
import { lineEnd } from '../reading/text/lines.ts';

/** Parts of the loggers and threads of a server, in any layout. */
export const SERVER_TEXTS = ['zookeeper.server.', 'o.a.z.s.', 'ServerCnxn', 'QuorumPeer', 'LearnerHandler'];

/** An application may mention a server's class now and then. */
const MIN_LINES = 3;

export class StrayServerLines {
  readonly #dialect: Dialect;
  #found: UnparsedLines | undefined;

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
  }

  /** Takes the lines of one chunk that have one of the {@link SERVER_TEXTS}. */
  async addLines(found: readonly FoundLine[], { bytes, offset: chunkOffset }: BufferedBytes): Promise<void> {
    // A server log that also has a client's lines is read as a server's.
    if (this.#dialect.catalogue) return;
    // This loads all formats, which most logs do not need.
    const { isHeaderOfServer } = await import('../formats/detect.ts');
    const chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    const finder = this.#dialect.headerFinder();
    for (const { line, offset } of found) {
      const start = Math.max(0, offset - chunkOffset);
      const end = lineEnd(chunk, start);
      if (!finder.isFromOtherLog?.(chunk, start, end) && isHeaderOfServer(chunk.toString('utf8', start, end)))
        this.#found = joinUnparsed(this.#found, oneUnparsedLine(line));
    }
  }

  finish(): { readonly ofServer?: UnparsedLines } {
    return this.#found && this.#found.count >= MIN_LINES ? { ofServer: this.#found } : {};
  }
}

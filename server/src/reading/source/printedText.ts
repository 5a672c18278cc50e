import type { Dialect } from '../../log/format.ts';
import type { Block } from '../records/block.ts';
import type { ByteSource } from './byteSource.ts';

/** The text of a binary file, which is generated block by block as it is read. */
export interface PrintedText extends ByteSource {
  /** Returns the timestamps of a block's header lines, each at least once, and no others. */
  stampsIn(block: number): readonly number[];
  /**
   * The header lines of a block that may show a change, as `changeLinesOf` keeps them. Rejects as reading
   * does.
   */
  changeLines(block: number, dialect: Dialect): Promise<Block>;
}

export const isPrinted = (source: ByteSource): source is PrintedText => 'changeLines' in source;

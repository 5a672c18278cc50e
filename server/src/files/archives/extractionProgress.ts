import { BUNDLE_EXTENSION } from '../../protocol/documentUris.ts';
import type { Bundles } from './bundles.ts';

/** Adds up how much of several archives has been extracted. */
export class ExtractionProgress {
  readonly #sizes: ReadonlyMap<string, number>;
  readonly #total: number;
  readonly #onProgress: (share: number) => void;
  readonly #positions = new Map<string, number>();
  #done = 0;

  static async of(
    archives: readonly string[],
    bundles: Bundles,
    onProgress: (share: number) => void,
  ): Promise<ExtractionProgress> {
    const sizes = new Map<string, number>();
    for (const uri of archives) if (BUNDLE_EXTENSION.test(uri)) sizes.set(uri, await bundles.unpackCost(uri));
    return new ExtractionProgress(sizes, onProgress);
  }

  private constructor(sizes: ReadonlyMap<string, number>, onProgress: (share: number) => void) {
    this.#sizes = sizes;
    this.#total = [...sizes.values()].reduce((sum, size) => sum + size, 0);
    this.#onProgress = onProgress;
  }

  /** Listing an archive reports positions too, in the extracted bytes. Those add nothing. */
  report(uri: string, bytes: number): void {
    const position = Math.min(bytes, this.#sizes.get(uri) ?? 0);
    const advance = position - (this.#positions.get(uri) ?? 0);
    if (advance <= 0) return;
    this.#positions.set(uri, position);
    this.#done += advance;
    this.#onProgress(this.#done / this.#total);
  }

  /** Completes the progress, also after a failure. */
  end(): void {
    if (this.#done > 0 && this.#done < this.#total) this.#onProgress(1);
    for (const [uri, size] of this.#sizes) this.#positions.set(uri, size);
  }
}

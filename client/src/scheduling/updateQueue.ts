import type { Correlation } from '#protocol';
import type { Correlations, CurrentCorrelation } from '../correlation/correlations.ts';

/**
 * Requests updates of the current correlation one after another, each based on the previous result. If they
 * ran concurrently, the first to finish would make the others look stale.
 */
export class UpdateQueue {
  readonly #correlations: Pick<Correlations, 'current' | 'replaceAnswer'>;
  #params: unknown;
  #lastUpdate = Promise.resolve();

  constructor(correlations: Pick<Correlations, 'current' | 'replaceAnswer'>) {
    this.#correlations = correlations;
  }

  /**
   * Queues a request, which returns undefined if there is nothing to improve by then. If it fails, the old
   * answer stays.
   */
  add(request: (current: CurrentCorrelation) => Promise<Correlation | null | undefined> | undefined): void {
    const params = this.#correlations.current?.params;
    if (!params) return;
    // Do not wait for the requests of an earlier correlation.
    if (params !== this.#params) this.#lastUpdate = Promise.resolve();
    this.#params = params;
    this.#lastUpdate = this.#lastUpdate.then(async () => {
      const isCurrent = (): boolean => this.#correlations.current?.params === params;
      const { current } = this.#correlations;
      if (!current || !isCurrent()) return;
      const answer = await Promise.resolve(request(current)).catch(() => undefined);
      if (answer && isCurrent()) this.#correlations.replaceAnswer(answer);
    });
  }
}

import { t } from '#translate';
import type { Connection, WorkDoneProgressServerReporter } from 'vscode-languageserver/node';

/** Progress is shown for work that takes longer than this. */
const SHOW_AFTER_MS = 1_000;

/** A progress bar for background work, which appears only if that takes long. */
export class ProgressBar {
  readonly #stop = new AbortController();
  readonly #showTimer: NodeJS.Timeout;
  #shown: WorkDoneProgressServerReporter | undefined;
  #percent = 0;
  #isEnded = false;

  constructor(connection: Connection, title: string, { isCancellable = true } = {}) {
    const show = async (): Promise<void> => {
      const bar = await connection.window.createWorkDoneProgress();
      if (this.#isEnded) return;
      this.#shown = bar;
      bar.token.onCancellationRequested(() => this.#stop.abort(new Error(t('cancelled by the user'))));
      bar.begin(title, this.#percent, undefined, isCancellable);
    };
    this.#showTimer = setTimeout(() => void show().catch(() => undefined), SHOW_AFTER_MS);
  }

  /** Aborted when the user cancels. */
  get signal(): AbortSignal {
    return this.#stop.signal;
  }

  /** Shows the share that is done, from 0 to 1. */
  report(share: number): void {
    const percent = Math.min(100, Math.round(100 * share));
    if (percent === this.#percent || this.#isEnded) return;
    this.#percent = percent;
    this.#shown?.report(percent, `${percent} %`);
  }

  end(): void {
    if (this.#isEnded) return;
    clearTimeout(this.#showTimer);
    this.#isEnded = true;
    this.#shown?.done();
  }
}

/** Returns a function that shows how much of the archives is extracted. 1 ends the bar. */
export function extractionBar(connection: Connection): (share: number) => void {
  let bar: ProgressBar | undefined;
  return (share) => {
    bar ??= new ProgressBar(connection, t('Extracting archives'), { isCancellable: false });
    if (share < 1) bar.report(share);
    else bar.end();
  };
}

import { startEditorHost } from './editorHost.mjs';
import { openWindow } from './workbench.mjs';

/**
 * Opens VS Code windows for journeys (end-to-end tests), one at a time. The windows share a VS Code server
 * and a browser, which are slow to start. Each is loaded afresh, so no journey depends on earlier ones.
 */
export class Windows {
  /** @type {import('./editorHost.mjs').EditorHost | undefined} */
  #host;
  /** The extension that is installed in the host. Undefined if the host runs this project's working copy. */
  #extension;
  #env;
  /** @type {import('./workbench.mjs').Workbench | undefined} */
  current;

  /** Replaces the current window with a new one. Takes the options of `openWindow`, `extension` and `env`. */
  open = async ({ extension, env, ...options } = {}) => {
    await (extension === this.#extension && env === this.#env ? this.close() : this.stop());
    this.#extension = extension;
    this.#env = env;
    this.#host ??= await startEditorHost({ extension, env });
    this.current = await openWindow(this.#host, options);
    return this.current;
  };

  /** Closes the current window. If it does not close cleanly, the next one gets a new server and browser. */
  async close() {
    const page = this.current?.page;
    this.current = undefined;
    try {
      if (page) await this.#host.reset(page);
    } catch (error) {
      console.log(`    restarting VS Code, because a window did not close: ${error.message}`);
      await this.stop();
    }
  }

  /** Stops the server and the browser. */
  async stop() {
    const host = this.#host;
    this.#host = this.current = undefined;
    await host?.stop();
  }
}

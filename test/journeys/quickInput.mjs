import { eventually } from './eventually.mjs';
import { waitUntilStill } from './waitUntilStill.mjs';

const widget = '.quick-input-widget:visible';
const rows = `${widget} .quick-input-list .monaco-list-row`;

/**
 * @typedef {object} PickItem
 * @property {string} label
 * @property {string} description
 * @property {string} detail
 * @property {string} separator the heading above it
 */

/**
 * Drives VS Code's quick input: the command palette, quick picks, the file dialog and Go to Line.
 * @param {import('playwright-core').Page} page
 */
export function quickInput(page) {
  const input = page.locator(`${widget} input:visible`).first();

  /** @returns {Promise<PickItem[]>} the rows in view */
  const visibleItems = () =>
    page.locator(rows).evaluateAll((elements) =>
      elements.map((row) => {
        const text = (selector) => row.querySelector(selector)?.textContent?.replaceAll('\u00a0', ' ') ?? '';
        return {
          label: text('.quick-input-list-row .label-name'),
          description: text('.quick-input-list-row .label-description'),
          detail: text('.quick-input-list-label-meta .label-name'),
          separator: text('.quick-input-list-separator'),
        };
      }),
    );

  /**
   * Clicks the first row whose label matches.
   * @param {RegExp} label
   * @param {number} [timeout]
   */
  const choose = (label, timeout) => {
    const labelled = page.locator('.quick-input-list-row:first-child .label-name', { hasText: label });
    return page.locator(rows).filter({ has: labelled }).first().click({ timeout });
  };

  const closesWithin = (timeout) =>
    page
      .locator(widget)
      .waitFor({ state: 'hidden', timeout })
      .then(
        () => true,
        () => false,
      );

  return {
    /**
     * Runs a command through the command palette.
     * @param {string} title with or without its category
     */
    async runCommand(title) {
      // The palette closes if something else takes the focus.
      await eventually(
        async () => {
          await page.keyboard.press('F1');
          return input
            .fill(`>${title}`, { timeout: 5_000 })
            .then(() => choose(new RegExp(`^(.*: )?${RegExp.escape(title)}$`), 10_000))
            .then(
              () => true,
              async () => {
                // An open palette does not list commands that are registered later.
                await page.keyboard.press('Escape');
                return false;
              },
            );
        },
        Boolean,
        `${title} in the command palette`,
      );
      // The command's own prompt must not be mistaken for the palette.
      await eventually(
        () => input.inputValue({ timeout: 1_000 }).catch(() => ''),
        (value) => value !== `>${title}`,
        'the command palette to close',
      );
    },

    /**
     * Returns the visible items of the open quick pick, once it has at least one.
     * @returns {Promise<PickItem[]>}
     */
    pickItems: () => eventually(visibleItems, (items) => items.length > 0, 'the items of a pick'),

    /**
     * Waits until the Correlate pick has a finding, in its first row or below ZooKeeper's state.
     * @param {RegExp} headline
     */
    waitForFinding: (headline) =>
      eventually(
        visibleItems,
        (items) => items.slice(0, 2).some(({ label }) => headline.test(label)),
        `the finding ${headline}`,
      ),

    /** @param {string} label the exact label of the item to click in the open quick pick */
    choosePickItem: (label) => choose(new RegExp(`^${RegExp.escape(label)}$`)),

    /**
     * Moves the selection of the open quick pick down until it is on a matching row.
     * @param {RegExp} text
     */
    selectPickItem: (text) =>
      eventually(
        async () => {
          const isSelected = (await page.locator(`${rows}.focused`, { hasText: text }).count()) > 0;
          if (!isSelected) await page.keyboard.press('ArrowDown');
          return isSelected;
        },
        Boolean,
        `the selection on ${text}`,
      ),

    /** @param {string} text replaces the value of the open input */
    fillInput: (text) => input.fill(text),

    /**
     * Filters the open quick pick, and presses Enter once a matching row is selected.
     * @param {string} text
     */
    async acceptMatch(text) {
      // Rows that are updated meanwhile may lose the selection.
      await eventually(
        async () => {
          await input.fill('');
          await input.fill(text);
          await waitUntilStill(page);
          return page.locator(`${rows}.focused`, { hasText: text }).count();
        },
        Boolean,
        `a selected row with ${text}`,
      );
      await page.keyboard.press('Enter');
    },

    /**
     * Opens a file through the Open File dialog.
     * @param {string} file its absolute path
     */
    async chooseFile(file) {
      await page.keyboard.press('Control+o');
      await eventually(
        () =>
          input.inputValue({ timeout: 10_000 }).catch(async () => {
            // A page that is still loading has the focus, but does not pass keys on yet.
            await page.keyboard.press('Control+o');
            return '';
          }),
        // The input is prefilled with the last file's folder, without a trailing slash if that was deleted.
        (value) => value.startsWith('/'),
        'the dialog that asks for a file',
      );
      // The dialog overwrites what is typed while it is still listing its first folder.
      for (let attempt = 0; attempt < 10; attempt++) {
        // On a busy machine, the dialog may still be closing after the previous attempt.
        if (attempt > 0 && (await closesWithin(100))) return;
        await input.fill(file, { timeout: 3_000 }).catch(() => undefined);
        await waitUntilStill(page);
        if ((await input.inputValue({ timeout: 3_000 }).catch(() => '')) !== file) continue;
        await page.keyboard.press('Enter');
        if (await closesWithin(3_000)) return;
      }
      throw new Error(`The dialog does not accept ${file}`);
    },

    /**
     * Moves the cursor to a position and reveals it.
     * @param {number} line
     * @param {number} [column]
     */
    async goToLine(line, column = 1) {
      // An editor that takes the focus late closes the input again.
      await eventually(
        async () => {
          await page.keyboard.press('Control+g');
          return input.fill(`:${line}:${column}`, { timeout: 5_000 }).then(
            () => true,
            () => false,
          );
        },
        Boolean,
        'the input for a line number',
      );
      await page.keyboard.press('Enter');
      if (!(await closesWithin(10_000))) throw new Error(`Cannot go to line ${line}`);
    },
  };
}

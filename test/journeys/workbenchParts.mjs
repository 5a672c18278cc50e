import { eventually } from './eventually.mjs';
import { waitUntilStill } from './waitUntilStill.mjs';

/** A point in the activity bar, below its icons. */
const EMPTY_SPOT = { x: 24, y: 500 };

/**
 * @typedef {object} TreeRow
 * @property {string} label
 * @property {string} description
 * @property {number} level the depth in the tree, counted from 1
 * @property {boolean | undefined} expanded undefined for a row without children
 */

const WEBVIEW_FOCUS_POLL_MS = 250;

/**
 * Reads and operates the parts around the editor: views, notifications, menus, status bar, webviews.
 * @param {import('playwright-core').Page} page
 * @param {ReturnType<import('./quickInput.mjs').quickInput>} input
 */
export function workbenchParts(page, input) {
  const menuLabels = page.locator('.monaco-menu:visible .action-menu-item .action-label');
  const toasts = page.locator('.notifications-toasts .notification-list-item');

  /** The tooltip of the row under a resting pointer covers other rows, and Playwright waits for it forever. */
  const dismissTooltip = () => page.mouse.move(EMPTY_SPOT.x, EMPTY_SPOT.y);

  /** Opens one of our hidden views from the menu of the side bar. It has no row in the command palette. */
  const openUnlisted = async (name) => {
    await input.runCommand('Show Incidents');
    await page.locator('[role="tree"][aria-label="Incidents"]').waitFor();
    await page.locator('.sidebar > .composite.title').click({ button: 'right' });
    // A new menu ignores clicks for a moment.
    await menuLabels.filter({ hasText: name }).first().click({ delay: 200 });
  };

  /** Finds the header of a view. Its label changes when the view gets a description. */
  const viewHeader = (name) =>
    page.locator(`.pane-header:is([aria-label="${name} Section"], [aria-label^="${name} - "])`);

  const viewNamed = async (name) => {
    const header = viewHeader(name);
    // A view alone in its container has no header; its tree carries the name.
    const alone = page.locator('.pane', { has: page.locator(`[role="tree"][aria-label="${name}"]`) });
    const view = page.locator('.pane', { has: header }).or(alone).first();
    if (!(await view.isVisible()))
      await (name === 'Nodes' ? openUnlisted(name) : input.runCommand(`Focus on ${name} View`));
    await view.waitFor();
    if (await header.and(page.locator('[aria-expanded="false"]')).isVisible()) {
      await dismissTooltip();
      await header.click();
    }
    return view;
  };

  const treeRow = async (viewName, label) => {
    const row = (await viewNamed(viewName)).locator('.monaco-list-row');
    return row.filter({ has: page.locator('.label-name', { hasText: label }) }).first();
  };

  return {
    viewHeader,

    /**
     * Returns the visible rows of a tree view. Opens the view and waits for its first row.
     * @param {string} viewName
     * @returns {Promise<TreeRow[]>}
     */
    async tree(viewName) {
      const view = await viewNamed(viewName);
      return eventually(
        () => treeRows(view),
        (rows) => rows.length > 0,
        `rows in ${viewName}`,
      );
    },

    /** @param {string} viewName @param {string} label */
    async clickTreeRow(viewName, label) {
      await dismissTooltip();
      await (await treeRow(viewName, label)).click();
      await dismissTooltip();
    },

    /** @param {string} viewName @param {string} label */
    async expandTreeRow(viewName, label) {
      await dismissTooltip();
      const row = await treeRow(viewName, label);
      if ((await row.getAttribute('aria-expanded')) === 'false')
        await row.locator('.monaco-tl-twistie').click();
    },

    /** @returns {Promise<string[]>} the visible notifications, which disappear after ten seconds */
    notifications: () => toasts.locator('.notification-list-item-message').allInnerTexts(),

    /** @param {string} label the text of a button in a notification */
    clickNotificationButton: (label) => toasts.getByRole('button', { name: label }).click(),

    /** @returns {Promise<string[]>} the items of the context menu that is open */
    contextMenuItems: async () =>
      (
        await eventually(
          () => menuLabels.allInnerTexts(),
          (labels) => labels.length > 0,
          'a context menu',
        )
      ).filter((label) => label !== ''),

    /** @param {string} label */
    chooseContextMenuItem: (label) => menuLabels.filter({ hasText: label }).first().click(),

    /** @param {string} label an item of the context menu at the cursor */
    async runFromContextMenu(label) {
      const item = menuLabels.filter({ hasText: label }).first();
      await page.keyboard.press('Shift+F10');
      await item.waitFor();
      // A menu ignores clicks just after it has opened.
      await eventually(
        async () => {
          await item.click({ timeout: 2_000 }).catch(() => undefined);
          return item.count();
        },
        (count) => count === 0,
        'the menu to close',
      );
    },

    /** @returns {Promise<string>} the items of the status bar, separated by | */
    async statusBarText() {
      const texts = await page.locator('.statusbar-item:visible').allInnerTexts();
      return texts
        .map((text) => text.replace(/\s+/g, ' ').trim())
        .filter(Boolean)
        .join(' | ');
    },

    /** Opens the filter of All Logs from the status bar, and All Logs first if it is not in view. */
    async openFilterOfAllLogs() {
      const item = page.locator('.statusbar-item[id$="logLens.allLogs"]');
      if (!(await item.isVisible())) await input.runCommand('Show All Logs');
      await item.click();
    },

    /**
     * @returns {Promise<string>} what the badge of our icon says, such as `2 incidents · 5 servers`. Without a badge,
     * it is `no incidents` once the logs are read, and empty before.
     */
    async incidentCounts() {
      const read = () =>
        page.evaluate(() => {
          const icon = document.querySelector('.activitybar .action-item [aria-label^="Log Lens"]');
          if (!icon || document.querySelector('.statusbar-item[id$="logLens.inventory"]')) return '';
          return / - (.*)/.exec(icon.ariaLabel)?.[1] ?? 'no incidents';
        });
      // The icon, the progress and the badge are drawn one after another.
      const first = await read();
      await waitUntilStill(page);
      return first === (await read()) ? first : '';
    },

    /** @returns {import('playwright-core').FrameLocator} the content of the first webview */
    webview: () => page.frameLocator('iframe.webview.ready').first().frameLocator('iframe#active-frame'),

    /**
     * Clicks a link of a webview that opens another editor. VS Code polls a webview's focus, and a late notice
     * would take the focus back from that editor, so the button is held until the poll has passed.
     * @param {import('playwright-core').Locator} link
     */
    followLink: (link) => link.click({ delay: 2 * WEBVIEW_FOCUS_POLL_MS }),
  };
}

function treeRows(view) {
  return view.locator('.monaco-list-row').evaluateAll((rows) =>
    rows.map((row) => {
      const expanded = row.getAttribute('aria-expanded');
      return {
        label: row.querySelector('.label-name')?.textContent ?? '',
        description: row.querySelector('.label-description')?.textContent ?? '',
        level: Number(row.getAttribute('aria-level')),
        expanded: expanded === null ? undefined : expanded === 'true',
      };
    }),
  );
}

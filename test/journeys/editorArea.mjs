import { eventually, waitLimitMs } from './eventually.mjs';
import { waitUntilStill } from './waitUntilStill.mjs';

const activeEditor = '.editor-group-container.active > .editor-container .editor-instance .monaco-editor';
const contentHover = '.monaco-resizable-hover .monaco-hover:visible .hover-contents';
const UNFINISHED_HOVER = /^Loading|still\sbeing\sread/;

/**
 * Reads and operates the tabs and the text of the active editor.
 * @param {import('playwright-core').Page} page
 * @param {ReturnType<import('./quickInput.mjs').quickInput>} input
 */
export function editorArea(page, input) {
  const findLine = (lineNumber, text) => page.evaluate(findLineInPage, { activeEditor, lineNumber, text });

  /**
   * Returns the page coordinates of a text (`part` is 'textPoint') or of its line number ('numberPoint').
   * Moves the cursor and scrolls only if that point is out of view, hidden or covered.
   */
  const pointAt = async (lineNumber, text, part) => {
    let line = await findLine(lineNumber, text);
    for (let attempt = 0; attempt < 20 && !line?.[part]; attempt++) {
      if (attempt % 5 === 0)
        await input.goToLine(lineNumber + (await linesAboveSlice()), lastColumnOf(line, text));
      // The compact view shows hidden text once the cursor moves sideways in it.
      if (attempt % 10 === 7 && text && line) await page.keyboard.press('ArrowLeft');
      if (attempt % 5 === 4) await scrollDownFromTop();
      await waitUntilStill(page, 6);
      line = await findLine(lineNumber, text);
    }
    if (line?.[part]) return line[part];
    throw new Error(
      `Cannot point at ${JSON.stringify(text ?? '')} in line ${lineNumber}: ${line?.text ?? 'no such line'}`,
    );
  };

  /** Go to Line takes the numbers of the whole log in a slice, whose start is in its editor's URI. */
  const linesAboveSlice = async () => {
    const uris = await page
      .locator(activeEditor)
      .evaluateAll((editors) => editors.map(({ dataset }) => dataset.uri));
    return Number(/fromLine%22%3A(\d+)/.exec(uris.join())?.[1] ?? 0);
  };

  /** Moves the text down a little, because sticky scroll may cover a line at the top edge. */
  const scrollDownFromTop = async () => {
    await page.locator(activeEditor).hover();
    await page.mouse.wheel(0, -100);
  };

  const languageMode = () => page.locator('#status\\.editor\\.mode').innerText();

  const cursorPosition = async () => {
    const status = await page.locator('#status\\.editor\\.selection').innerText();
    const [, line, column] = /Ln ([\d,.]+), Col ([\d,.]+)/.exec(status) ?? [];
    const number = (digits) => Number(digits?.replace(/\D/g, ''));
    return { line: number(line), column: number(column) };
  };

  const hideHover = async () => {
    await page.locator('.part.statusbar').hover();
    await page.locator(contentHover).first().waitFor({ state: 'hidden' });
  };

  return {
    /**
     * Hovers over a text and returns the content of the hover. Retries until the answer is final.
     * @param {number} lineNumber counted from 1
     * @param {string} text the mouse points at its first occurrence in the line
     * @param {RegExp} [containing] waits for a hover that matches
     */
    async hoverText(lineNumber, text, containing = /./) {
      const end = Date.now() + waitLimitMs;
      while (Date.now() < end) {
        await hideHover();
        const { x, y } = await pointAt(lineNumber, text, 'textPoint');
        await page.mouse.move(x - 2, y);
        await page.mouse.move(x, y);
        const content = await eventually(
          async () => (await page.locator(contentHover).allInnerTexts()).join('\n').trim(),
          (hover) => hover !== '' && !UNFINISHED_HOVER.test(hover) && containing.test(hover),
          'a hover',
          2_000,
        ).catch(() => '');
        // The compact view may have moved another text under the mouse meanwhile.
        const point = (await findLine(lineNumber, text))?.textPoint;
        const hasMoved = point && (point.x !== x || point.y !== y);
        if (content && !hasMoved) return content.replaceAll('\u00a0', ' ');
      }
      throw new Error(`No hover over ${JSON.stringify(text)} in line ${lineNumber} matches ${containing}`);
    },

    /**
     * Clicks the middle of a text.
     * @param {number} lineNumber
     * @param {string} text
     * @param {{ clickCount?: number }} [options]
     */
    async clickText(lineNumber, text, options) {
      const { x, y } = await pointAt(lineNumber, text, 'textPoint');
      await page.mouse.click(x, y, options);
      await eventually(cursorPosition, ({ line }) => line === lineNumber, `the cursor in line ${lineNumber}`);
    },

    /** @param {number} lineNumber */
    async rightClickLineNumber(lineNumber) {
      const { x, y } = await pointAt(lineNumber, undefined, 'numberPoint');
      await page.mouse.click(x, y, { button: 'right' });
    },

    /**
     * @param {number} lineNumber
     * @returns {Promise<string | undefined>} the line as it is drawn, inlay hints included, if it is in view
     */
    lineText: async (lineNumber) => (await findLine(lineNumber))?.text,

    /**
     * @param {number} lineNumber
     * @returns {Promise<string | undefined>} the line without its hidden parts, and with the texts in their place
     */
    drawnLine: async (lineNumber) => (await findLine(lineNumber))?.drawn,

    /** @returns {Promise<{ line: number, column: number }>} from the status bar, which lags slightly */
    cursorPosition,

    /** @returns {Promise<string>} the language that the status bar shows, which is Plain Text at first */
    languageMode,

    /** @param {string} language as the status bar shows it */
    waitForLanguageMode: (language) =>
      eventually(languageMode, (mode) => mode === language, `the language mode ${language}`),

    /** @returns {Promise<{ name: string, path: string } | undefined>} the tab that has the focus */
    activeTab: async () => (await tabs(page, '.editor-group-container.active .tab.active'))[0],

    /**
     * @param {string} text
     * @param {number} group the editor group, counted from 0 at the top left
     * @returns {Promise<boolean>} whether the whole text is within that editor's viewport, and nothing covers it
     */
    isReadable: (text, group) => page.evaluate(isReadable, { text, group }),

    /**
     * @returns {Promise<{ top: number, left: number, height: number, firstLine: number, textLeft: number
     * }[]>} the position and scroll state of each editor group
     */
    editorGroups: () => page.evaluate(describeGroups),

    /**
     * @param {number} group the editor group, counted from 0 at the top left
     * @returns {Promise<string[]>} the texts that decorations put before its lines
     */
    textsBeforeLines: (group) => page.evaluate(textsBeforeLines, group),

    /** Opens the Correlated Logs view, which is closed by default. */
    async showCorrelatedLogs() {
      await input.runCommand('Focus on Correlated Logs View');
      await page.locator('[role="tree"][aria-label="Correlated Logs"]').waitFor();
    },

    /** @returns {Promise<{ name: string, path: string }[]>} the active tab of each editor group */
    visibleEditors: () => tabs(page, '.editor-group-container .tab.active'),
  };
}

function lastColumnOf(line, text) {
  return line === undefined || line.column < 0 ? 1 : line.column + text.length;
}

function tabs(page, selector) {
  return page.locator(selector).evaluateAll((elements) =>
    elements.map((tab) => ({
      name: ['name', 'suffix']
        .map((part) => tab.querySelector(`.monaco-icon-${part}-container`)?.textContent ?? '')
        .join(''),
      // The tooltip of a badge follows the path.
      path: (tab.querySelector('.tab-label')?.getAttribute('aria-label') ?? '').split(' • ')[0],
    })),
  );
}

/** Runs in the page: returns the position and scroll state of each editor group. */
function describeGroups() {
  return [...document.querySelectorAll('.editor-group-container')].map((group) => {
    const { top, left, height } = group.getBoundingClientRect();
    const editorTop = group.querySelector('.monaco-editor')?.getBoundingClientRect().top;
    const numbers = [...group.querySelectorAll('.margin .line-numbers')]
      .filter((number) => number.getBoundingClientRect().top >= editorTop)
      .map((number) => Number(number.textContent));
    const textLeft = group.querySelector('.view-lines')?.getBoundingClientRect().left;
    return { top, left, height, firstLine: Math.min(...numbers), textLeft };
  });
}

/** Runs in the page: returns the texts that decorations draw before the lines of a group. */
function textsBeforeLines(group) {
  const container = document.querySelectorAll('.editor-group-container')[group];
  return [...container.querySelectorAll('.view-line > span > span')].flatMap(
    (span) => /^"(.+)"$/.exec(window.getComputedStyle(span, '::before').content)?.[1] ?? [],
  );
}

/** Runs in the page: whether every character of a text is in view and not covered. */
function isReadable({ text, group }) {
  const container = document.querySelectorAll('.editor-group-container')[group];
  return [...(container?.querySelectorAll('.view-line') ?? [])].some((line) => {
    const start = line.textContent.replaceAll('\u00a0', ' ').indexOf(text);
    if (start < 0) return false;
    const characters = [];
    const walker = document.createTreeWalker(line, window.NodeFilter.SHOW_TEXT);
    while (walker.nextNode())
      for (let offset = 0; offset < walker.currentNode.length; offset++)
        characters.push([walker.currentNode, offset]);
    return characters.slice(start, start + text.length).every(([node, offset]) => {
      const range = document.createRange();
      range.setStart(node, offset);
      range.setEnd(node, offset + 1);
      const { x, y, width, height } = range.getBoundingClientRect();
      return width > 1 && line.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
  });
}

/** Runs in the page: returns a line's text, and the coordinates of its number and of `text` if visible. */
function findLineInPage({ activeEditor, lineNumber, text }) {
  const editor = document.querySelector(activeEditor);
  const numbers = [...(editor?.querySelectorAll('.margin .line-numbers') ?? [])];
  const number = numbers.find((element) => element.textContent.trim() === String(lineNumber));
  if (!number) return undefined;
  const topOf = (element) => Math.round(element.getBoundingClientRect().top);
  const lines = [...editor.querySelectorAll('.view-lines .view-line')];
  const line = lines.find((element) => topOf(element) === topOf(number.parentElement));
  if (!line) return undefined;

  const renderedText = line.textContent.replaceAll('\u00a0', ' ').replaceAll('\u200b', '');
  const column = text === undefined ? -1 : renderedText.indexOf(text);
  const reachable = (box, area) => {
    const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    // Text that the compact view hides has no width.
    return box.width > 2 && document.elementFromPoint(point.x, point.y)?.closest(area) ? point : undefined;
  };
  return {
    text: renderedText,
    drawn: [...line.querySelectorAll('span > span')].map(drawnText).join('').replaceAll('\u00a0', ' '),
    column,
    numberPoint: reachable(number.getBoundingClientRect(), '.margin'),
    textPoint: column < 0 ? undefined : reachable(boxOf(line, column, text.length), '.view-lines'),
  };

  function drawnText(span) {
    if (window.getComputedStyle(span).opacity === '0') return '';
    const added = /^"(.*)"$/.exec(window.getComputedStyle(span, '::before').content)?.[1] ?? '';
    return added + span.textContent;
  }

  function boxOf(container, start, length) {
    const range = document.createRange();
    const walker = document.createTreeWalker(container, window.NodeFilter.SHOW_TEXT);
    let consumed = 0;
    while (walker.nextNode()) {
      const size = walker.currentNode.length;
      if (consumed <= start && start < consumed + size) range.setStart(walker.currentNode, start - consumed);
      if (consumed < start + length && start + length <= consumed + size) {
        range.setEnd(walker.currentNode, start + length - consumed);
      }
      consumed += size;
    }
    return range.getBoundingClientRect();
  }
}

import { elementById } from './elements.ts';
import { listenToMouse } from './mouse.ts';
import type { TimelinePage } from './page.ts';
import { lengthOf } from './span.ts';

const ZOOM_FACTOR = 0.6;
/** Pressing Enter twice within this time also moves the focus to the opened log line. */
const DOUBLE_PRESS_MS = 600;

/**
 * Connects the mouse and keyboard to the current page. Keys never act with Ctrl, Alt or Cmd. Those that
 * also scroll or press a button act only while the canvas has the focus.
 */
export function listenToInput(currentPage: () => TimelinePage | undefined): void {
  const withPage = (action: (page: TimelinePage) => void) => (): void => {
    const page = currentPage();
    if (page) action(page);
  };
  listenToKeys(currentPage);
  listenToMouse(currentPage);
  const buttons: Readonly<Record<string, (page: TimelinePage) => void>> = {
    previous: (page) => page.stepIncident(-1),
    next: (page) => page.stepIncident(1),
    details: (page) => page.showDetails(),
    in: (page) => page.zoom(ZOOM_FACTOR, (page.view.from + page.view.to) / 2),
    out: (page) => page.zoom(1 / ZOOM_FACTOR, (page.view.from + page.view.to) / 2),
    all: (page) => page.showAll(),
    'zoom-range': zoomToRange,
    correlate: (page) => page.runRangeAction('correlate'),
    'all-logs': (page) => page.showAllLogs(),
    report: (page) => page.runRangeAction('report'),
  };
  for (const [id, action] of Object.entries(buttons))
    elementById(id).addEventListener('click', withPage(action));
  elementById('as-table').addEventListener('click', toggleTable);
  new ResizeObserver(withPage((page) => page.refresh())).observe(elementById('stage'));
  // A log that opens below the timeline can hide the server that it was opened from.
  let height = window.innerHeight;
  window.addEventListener('resize', () => {
    if (window.innerHeight < height) currentPage()?.revealLane();
    height = window.innerHeight;
  });
  // VS Code signals a theme change through the body's class.
  new MutationObserver(withPage((page) => page.refresh())).observe(document.body, {
    attributes: true,
    attributeFilter: ['class'],
  });
}

function zoomToRange(page: TimelinePage): void {
  if (!page.range) return;
  const { range } = page;
  page.selectRange(undefined);
  page.setView(range);
}

function toggleTable(): void {
  const table = document.querySelector('table');
  const isShown = table?.classList.toggle('shown') ?? false;
  if (isShown) table?.rows[0]?.scrollIntoView({ block: 'center' });
  elementById('as-table').setAttribute('aria-pressed', String(isShown));
}

function listenToKeys(currentPage: () => TimelinePage | undefined): void {
  let lastEnterTime = -Infinity;
  const keys: Readonly<Record<string, (page: TimelinePage) => void>> = {
    n: (page) => page.stepIncident(1),
    p: (page) => page.stepIncident(-1),
    ArrowRight: (page) => page.stepEvent(1),
    ArrowLeft: (page) => page.stepEvent(-1),
    ArrowUp: (page) => page.moveLane(-1),
    ArrowDown: (page) => page.moveLane(1),
    w: (page) => page.zoom(ZOOM_FACTOR),
    '+': (page) => page.zoom(ZOOM_FACTOR),
    '=': (page) => page.zoom(ZOOM_FACTOR),
    s: (page) => page.zoom(1 / ZOOM_FACTOR),
    '-': (page) => page.zoom(1 / ZOOM_FACTOR),
    a: (page) => page.pan(-0.25),
    d: (page) => page.pan(0.25),
    PageUp: (page) => page.pan(-0.9),
    PageDown: (page) => page.pan(0.9),
    Home: (page) => page.setView({ from: page.model.from, to: page.model.from + lengthOf(page.view) }),
    End: (page) => page.setView({ from: page.model.to - lengthOf(page.view), to: page.model.to }),
    0: (page) => page.showAll(),
    f: zoomToRange,
    t: toggleTable,
    Escape: (page) => page.selectRange(undefined),
    '?': () => (elementById('keys').hidden = !elementById('keys').hidden),
    Enter: (page) => {
      const now = performance.now();
      page.openLineAtCursor(now - lastEnterTime < DOUBLE_PRESS_MS);
      lastEnterTime = now;
    },
  };
  document.addEventListener('keydown', (event) => {
    const stage = elementById('stage');
    if (event.key.length > 1 && event.target !== stage) return;
    const action = event.ctrlKey || event.metaKey || event.altKey ? undefined : keys[event.key];
    const page = currentPage();
    if (!action || !page) return;
    event.preventDefault();
    if (event.target === document.body) stage.focus();
    action(page);
  });
}

/** A window is still after this many frames without a change. Frames slow down with the machine. */
const STILL_FRAMES = 20;
/** A window that shows progress never becomes still. */
const MAX_FRAMES = 300;

/**
 * Waits until the window has stopped changing: no scrolling, no transition and no new content.
 * @param {import('playwright-core').Page} page
 * @param {number} [frames] fewer suffice for a change that does not involve the extension
 * @returns {Promise<void>}
 */
export function waitUntilStill(page, frames = STILL_FRAMES) {
  return page.evaluate(countStillFrames, { frames, maxFrames: MAX_FRAMES });
}

/** Runs in the page. A blinking cursor and endless animations are not changes. */
async function countStillFrames({ frames, maxFrames }) {
  let still = 0;
  const observer = new window.MutationObserver((changes) => {
    if (changes.some(({ target }) => !target.closest?.('.cursors-layer'))) still = 0;
  });
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['style'] });
  const isMoving = ({ playState, effect }) =>
    playState === 'running' &&
    effect.getComputedTiming().iterations === 1 &&
    !effect.target?.closest('.scrollbar');
  for (let frame = 0; frame < maxFrames && still < frames; frame++) {
    await new Promise((resolve) => window.requestAnimationFrame(resolve));
    still = document.getAnimations().some(isMoving) ? 0 : still + 1;
  }
  observer.disconnect();
}

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { openPage } from '../editor/chromium.mjs';
import { durationFigure, median } from './figures.mjs';
import { LanguageServer } from './languageServer.mjs';

const SAMPLE = join(import.meta.dirname, '../../samples/recorded/incident');
const MARKS = 1_000_000;
const FRAMES = 120;

/** Times the first frame of the sample incident's timeline, and frames with very many errors and warnings. */
export async function timeline({ server: program, rounds }) {
  const script = readFileSync(join(dirname(program), 'timeline.js'), 'utf8');
  const folder = mkdtempSync(join(tmpdir(), 'log-lens-timeline-'));
  const page = await openPage(folder);
  page.on('pageerror', (error) => console.error(error));
  try {
    const times = [];
    let answer;
    for (let round = 0; round < rounds; round++) {
      const server = new LanguageServer(program);
      await server.initialize(SAMPLE);
      const startedAt = performance.now();
      let onLanes;
      const lanes = new Promise((resolve) => (onLanes = resolve));
      const complete = server.requestWithProgress('logLens/timeline', onLanes);
      await show(page, script, await Promise.race([lanes, complete]));
      times.push(performance.now() - startedAt);
      answer = await complete;
      await server.stop();
    }
    const frames = await timeFrames(page, script, withMarks(answer));
    return [
      durationFigure('Timeline of the sample incident, unindexed, to the first frame', median(times), 1_000),
      durationFigure(
        `Timeline frame with ${MARKS.toLocaleString('en')} marks, script time`,
        median(frames),
        16,
      ),
    ];
  } finally {
    await page.context().browser().close();
    rmSync(folder, { recursive: true, force: true });
  }
}

const DRAWING = `<canvas id="overview"></canvas>
<div id="stage" tabindex="0"><canvas id="axis"></canvas><canvas id="picture"></canvas><canvas id="overlay"></canvas><div id="tip" hidden></div></div><table><tbody></tbody></table>`;
// The real page needs VS Code, so each of its other elements gets a stand-in.
const PAGE_SOURCE = readFileSync(
  join(import.meta.dirname, '../../client/src/views/timeline/html.ts'),
  'utf8',
);
const OTHER_IDS = PAGE_SOURCE.match(/(?<= id="|button\(')[a-z-]+/g).filter(
  (id) => !DRAWING.includes(`id="${id}"`),
);
const BODY = OTHER_IDS.map((id) => `<button id="${id}"></button>`).join('') + DRAWING;

/** Draws a timeline, and waits for its first frame. */
async function show(page, script, timeline) {
  await page.setContent(BODY);
  await page.evaluate(() => {
    globalThis.acquireVsCodeApi = () => ({ postMessage() {}, getState() {}, setState() {} });
  });
  await page.addScriptTag({ content: script });
  await page.evaluate(
    (answer) =>
      new Promise((resolve) => {
        globalThis.postMessage({ type: 'timeline', timeline: answer }, '*');
        setTimeout(() => globalThis.requestAnimationFrame(() => resolve()));
      }),
    timeline,
  );
}

/** Zooms and pans, and returns the script time of each frame. */
async function timeFrames(page, script, timeline) {
  await show(page, script, timeline);
  return page.evaluate(async (count) => {
    const next = globalThis.requestAnimationFrame.bind(globalThis);
    const times = [];
    globalThis.requestAnimationFrame = (paint) =>
      next((now) => {
        const startedAt = performance.now();
        paint(now);
        times.push(performance.now() - startedAt);
      });
    const stage = document.getElementById('stage');
    for (let frame = 0; frame < count; frame++) {
      const key = 'wwwwddddssssaaaa'[frame % 16];
      stage.dispatchEvent(new globalThis.KeyboardEvent('keydown', { key, bubbles: true }));
      await new Promise((resolve) => next(() => next(resolve)));
    }
    return times;
  }, FRAMES);
}

/** Returns the timeline with `MARKS` evenly spread errors and warnings. */
function withMarks(timeline) {
  const count = Math.floor(MARKS / timeline.lanes.length / 2);
  // The format of packedTimes.ts: the gaps between times as varints. Gaps up to 127 ms take one byte.
  const step = Math.max(1, Math.floor((timeline.to - timeline.from) / count));
  const marks = {
    count,
    differences: globalThis.btoa(String.fromCharCode(Math.min(127, step)).repeat(count)),
  };
  return { ...timeline, lanes: timeline.lanes.map((lane) => ({ ...lane, errors: marks, warnings: marks })) };
}

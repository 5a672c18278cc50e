/** Checks the GC logs: timestamps, durations, heap sizes, and that a paused server logs nothing. */
import assert from 'node:assert/strict';

const LEGACY_TIMESTAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3})([+-]\d\d)(\d\d): (\d+\.\d{3}): \[/;
const UNIFIED =
  /^\[(\d{4}-\d\d-\d\dT[\d:.]+)([+-]\d\d)(\d\d)\]\[(\d+\.\d{3})s\]\[info\]\[([a-z,]+) *\] (.*)$/;

const instantOf = (time, hours, minutes) => Date.parse(`${time}${hours}:${minutes}`);
const assertNear = (a, b, tolerance, label) =>
  assert.ok(Math.abs(a - b) <= tolerance, `${label}: ${a} and ${b} differ by more than ${tolerance}`);

/** Returns every `before->after(capacity)` on a line, in KB. */
const heapSizes = (line) =>
  [...line.matchAll(/(\d+)K->(\d+)K\((\d+)K\)/g)].map((match) => match.slice(1).map(Number));

function checkLegacyLog(lines, label) {
  const pauses = [];
  const jvmStarts = new Set();
  let last;
  lines.forEach((text, index) => {
    const timestamp = LEGACY_TIMESTAMP.exec(text);
    if (!timestamp) {
      assert.ok(index < 4, `${label}:${index + 1} is not a GC line`);
      return;
    }
    assert.match(text, / secs\] $/, `${label}:${index + 1} ends as HotSpot ends it`);
    const start = instantOf(...timestamp.slice(1, 4));
    jvmStarts.add(Math.round(start - Number(timestamp[4]) * 1000));
    const seconds = Number([...text.matchAll(/(\d+\.\d{7}) secs\]/g)].at(-1)[1]);
    const real = Number(/real=(\d+\.\d\d) secs/.exec(text)[1]);
    assertNear(real, seconds, 0.0051, `${label}:${index + 1} real`);
    const isMeta = /Metaspace/.test(text);
    const sizes = isMeta ? heapSizes(text).slice(0, -1) : heapSizes(text);
    const total = sizes.at(-1);
    assert.ok(
      sizes.every(([before, after, capacity]) => before <= capacity && after <= capacity),
      `${label}:${index + 1} fits in the capacity`,
    );
    if (/ParOldGen/.test(text)) {
      const [young, old] = sizes;
      assert.deepEqual(
        [young[0] + old[0], young[1] + old[1], young[2] + old[2]],
        total,
        `${label}:${index + 1} adds up`,
      );
    }
    if (last !== undefined) {
      assert.ok(
        total[0] > last,
        `${label}:${index + 1} starts with more heap in use than the previous GC left`,
      );
    }
    last = total[1];
    const full = /Full GC|Tenured/.test(text);
    pauses.push({ start, end: start + seconds * 1000, ms: seconds * 1000, full, line: index + 1 });
  });
  assert.ok(
    Math.max(...jvmStarts) - Math.min(...jvmStarts) <= 1,
    `${label}: date − uptime is the start of one process`,
  );
  return pauses;
}

function checkUnifiedLog(lines, label) {
  const pauses = [];
  const startedPauses = new Map();
  const jvmStarts = new Set();
  lines.forEach((text, index) => {
    const [, time, hours, minutes, uptime, tags, message] =
      UNIFIED.exec(text) ?? assert.fail(`${label}:${index + 1}`);
    const instant = instantOf(time, hours, minutes);
    jvmStarts.add(Math.round(instant - Number(uptime) * 1000));
    const [, id, body] = /^GC\((\d+)\) (.*)$/.exec(message);
    if (tags === 'gc,start') {
      startedPauses.set(id, { instant, body });
    } else if (tags === 'gc' && /^Pause .*ms$/.test(body)) {
      const ms = Number(/([\d.]+)ms$/.exec(body)[1]);
      const start = startedPauses.get(id);
      assert.ok(body.startsWith(start.body), `${label}:${index + 1} ends the pause that was started`);
      assertNear(instant - start.instant, ms, 1.01, `${label}:${index + 1} duration`);
      pauses.push({ start: start.instant, end: instant, ms, full: false, line: index + 1 });
    }
  });
  assert.ok(
    Math.max(...jvmStarts) - Math.min(...jvmStarts) <= 1,
    `${label}: date − uptime is the start of one process`,
  );
  return pauses;
}

/** Checks a host's GC log, and returns its pauses. */
export function checkGc(host) {
  const { name, lines } = host.gc;
  const label = `${host.name}/${name}`;
  const pauses = lines[0].startsWith('[') ? checkUnifiedLog(lines, label) : checkLegacyLog(lines, label);
  for (let index = 1; index < pauses.length; index++) {
    assert.ok(pauses[index].start > pauses[index - 1].end, `${label}: collections do not overlap`);
  }
  return pauses;
}

/** Checks that a server logs nothing during any GC pause of 4 ms or more. */
export function checkSilence(host, pauses) {
  const long = pauses.filter(({ ms }) => ms >= 4);
  for (const { start, end, line } of long) {
    const inside = host.log.find(({ instant }) => instant > start && instant < Math.floor(end));
    assert.equal(
      inside,
      undefined,
      `${host.name}: line ${inside?.line} is inside the pause at gc line ${line}`,
    );
  }
}

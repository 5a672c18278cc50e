import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { figure } from './figures.mjs';
import { disorderedFolder } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';
import { seededRandom } from './random.mjs';

const INSTANTS = 10_000;
const WINDOW_MS = 2000;
/** These logs are smaller than those of the other benchmarks by this factor. */
const SIZE_DIVISOR = 8;
/** The minimum log size. A smaller log would be read in full, so the search would not be tested. */
const MIN_BYTES = 12e6;

/** Compares answers at random instants with a full scan, on logs with clock steps and out-of-order lines. */
export async function exactness({ size, dir, server: program }) {
  const { folder, logs, span } = disorderedFolder(Math.max(MIN_BYTES, Math.ceil(size / SIZE_DIVISOR)), dir);
  const timestampsByPath = new Map(logs.map((path) => [path, readTimestamps(path)]));
  let server = new LanguageServer(program);
  await server.initialize(folder);
  const random = seededRandom(900);
  let answers = 0;
  const differing = [];
  for (let count = 0; count < INSTANTS;) {
    const margin = 600_000;
    const instant = Math.floor(span.from - margin + random.next() * (span.to - span.from + 2 * margin));
    const time = new Date(instant).toISOString();
    const request = { time, windowMs: WINDOW_MS, scope: 'workspace' };
    const answer = await server.execute('logLens.correlate', request);
    // A provisional answer is allowed to differ.
    const finalLogs = answer.logs.filter(({ provisional }) => !provisional);
    for (const log of finalLogs) {
      const path = fileURLToPath(log.uri);
      const problem = describeDifference(timestampsByPath.get(path), instant, log);
      if (problem) differing.push(`${path} at ${time}: ${problem}`);
    }
    answers += finalLogs.length;
    if (finalLogs.length === answer.logs.length) count++;
    // Once the incidents are known, each answer diagnoses the outages around it. All would take hours.
    if (answer.state) {
      await server.stop();
      server = new LanguageServer(program);
      await server.initialize(folder);
    }
  }
  await server.stop();
  if (differing.length > 0) console.error(differing.slice(0, 10).join('\n'));
  const measured = differing.length === 0 ? 'all' : `${differing.length} of ${answers} differ`;
  const label = 'Answers that match a full scan, with clocks set back and lines out of order';
  return [figure(label, measured, 'all', differing.length === 0)];
}

/** Describes how an answer contradicts the timestamps of its log. Returns undefined if it does not. */
function describeDifference(timestamps, instant, { nearest, landing, hits, more }) {
  const at = lowerBound(timestamps, instant);
  const minDistance = Math.min(
    instant - (timestamps[at - 1] ?? -Infinity),
    (timestamps[at] ?? Infinity) - instant,
  );
  const distance = Math.abs(nearest?.deltaMs ?? NaN);
  if (distance !== minDistance) return `the nearest is ${distance} ms away, not ${minDistance}`;
  if ((landing === 'exact') !== (minDistance === 0)) return `it landed ${landing}, ${minDistance} ms away`;
  const inWindow =
    lowerBound(timestamps, instant + WINDOW_MS + 1) - lowerBound(timestamps, instant - WINDOW_MS);
  const counted = hits.length + more;
  // If the window is empty, the nearest record outside it is shown.
  if (inWindow > 0 && counted !== inWindow) return `${counted} records in the window, not ${inWindow}`;
  return undefined;
}

function lowerBound(sorted, value) {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the sorted timestamps of all lines that begin with a date. */
function readTimestamps(path) {
  const bytes = readFileSync(path);
  const timestamps = [];
  let minute = '';
  let minuteMs = 0;
  for (let start = 0; start < bytes.length;) {
    if (bytes[start + 4] === 45 && bytes[start + 13] === 58 && bytes[start + 19] === 44) {
      const prefix = bytes.latin1Slice(start, start + 23);
      const key = prefix.slice(0, 16);
      if (key !== minute) [minute, minuteMs] = [key, Date.parse(`${key.replace(' ', 'T')}:00Z`)];
      timestamps.push(minuteMs + Number(prefix.slice(17, 19)) * 1000 + Number(prefix.slice(20, 23)));
    }
    const newline = bytes.indexOf(10, start);
    if (newline < 0) break;
    start = newline + 1;
  }
  return Float64Array.from(timestamps).sort();
}

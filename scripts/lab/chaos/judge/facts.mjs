// What the judges of all kinds read from a story's truth, and how they word a verdict.
import { formatTime } from '../truth.mjs';

/**
 * @typedef {import('../truth.mjs').Truth} Truth
 * @typedef {import('../truth.mjs').Span} Span
 * @typedef {import('../truth.mjs').Fault} Fault
 * @typedef {Record<string, any>} Finding an incident or a problem, as the JSON has it
 * @typedef {{ verdict: 'right' | 'absent' | 'false' | 'coincidence', text: string }} Verdict
 *
 * @typedef {object} Context
 * @property {Truth} truth
 * @property {Finding[]} others the other findings of the story
 * @property {number} logsEnd
 *
 * @typedef {object} Judge of one kind of statement
 * @property {(finding: Finding, context: Context) => Iterable<Verdict>} stated judges what a finding says
 * @property {(findings: Finding[], truth: Truth, within: Span) => Iterable<Verdict>} expected finds what is left out
 */

/** A client notices a change within this time, including its retries. */
export const SLACK_MS = 4000;
/** tickTime × syncLimit in a story. */
export const TIMEOUT_MS = 5000;
/** tickTime × initLimit, which is also longer than the clients' sessions. */
export const LONG_TIMEOUT_MS = 10_000;

/** The faults that keep a server's process from working, although it is there. */
export const STALLS = ['freeze', 'cpu-quota', 'slow-disk'];

/** @param {Span} span @param {number} before @param {number} after @returns {Span} */
export const widened = ({ from, to }, before, after = before) => ({ from: from - before, to: to + after });

/** @param {number} at @param {number} ms @returns {Span} */
export const around = (at, ms) => ({ from: at - ms, to: at + ms });

/** @param {Span} span @param {number} at */
export const contains = ({ from, to }, at) => from <= at && at <= to;

/** @param {Span} one @param {Span} other */
export const overlaps = (one, other) => one.from <= other.to && other.from <= one.to;

/** How much of a span lies in some others, which do not overlap. @param {Span} span @param {Span[]} others */
export const overlapMs = (span, others) =>
  others.reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, span.to) - Math.max(from, span.from)),
    0,
  );

/** @param {number} ms */
export const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

/** @param {Span} span */
export const formatSpan = ({ from, to }) => `${formatTime(from)} to ${formatTime(to)}`;

/** @param {boolean} isTrue @param {string} statement @param {string} fact what the truth has instead @returns {Verdict} */
export const check = (isTrue, statement, fact) =>
  isTrue ? { verdict: 'right', text: statement } : { verdict: 'false', text: `${statement}, but ${fact}` };

/** @param {string} text @returns {Verdict} */
export const absent = (text) => ({ verdict: 'absent', text });

/** The lab's name for a server, also if the answer knows only its id. @param {{ node?: string, myid?: number }} server */
export const nameOf = ({ node = '', myid }) => (/^zk\d$/.test(node) ? node : `zk${myid}`);

/** When `srvr` showed no mode. @param {Truth} truth @param {string} name @returns {Span[]} */
export function withoutMode({ modeChanges, end }, name) {
  const changes = modeChanges[name] ?? [];
  return changes.flatMap(({ at, mode }, index) =>
    mode === 'out' ? { from: at, to: changes[index + 1]?.at ?? end } : [],
  );
}

/**
 * When a server showed no mode, took no writes, or waited for its disk. A follower that waits still passes writes on.
 * @param {Truth} truth @param {string} name @returns {Span[]}
 */
export function outOfService(truth, name) {
  const slowDisks = truth.faults.filter(
    (fault) => fault.name === 'slow-disk' && fault.servers.includes(name),
  );
  const spans = [...withoutMode(truth, name), ...(truth.gaps[name] ?? []), ...slowDisks];
  const merged = [];
  for (const { from, to } of spans.sort((one, other) => one.from - other.from)) {
    const last = merged.at(-1);
    if (last && from <= last.to) last.to = Math.max(last.to, to);
    else merged.push({ from, to });
  }
  return merged;
}

/** Whether a server is out when the logs are collected. @param {Truth} truth @param {string} name */
export const isOutAtEnd = ({ modeChanges }, name) => modeChanges[name]?.at(-1)?.mode === 'out';

/** Whether a fault made a server drop out, or stopped its writes for a timeout. @param {Fault} fault @param {Truth} truth */
export function didHarm(fault, truth) {
  if (fault.name === 'clock-step' || fault.name === 'client-freeze') return false;
  const reach = widened(fault, 1000);
  return [...fault.servers, fault.peer].some(
    (name) =>
      withoutMode(truth, name).some(({ from }) => contains(reach, from)) ||
      truth.gaps[name]?.some(({ from, to }) => contains(reach, from) && to - from > TIMEOUT_MS),
  );
}

/** Whether a fault dropped or delayed packets. @param {Fault} fault @param {Truth} truth */
export const isOnLink = (fault, { disturbances }) =>
  disturbances.some(({ from }) => contains({ from: fault.from, to: fault.from + 1000 }, from));

/** The faults that did harm and began in a span. @param {Truth} truth @param {Span} within */
export const harmfulFaults = (truth, within) =>
  truth.faults.filter((fault) => contains(within, fault.from) && didHarm(fault, truth));

/** The faults that can explain something in a span. @param {Truth} truth @param {Span} span */
export const faultsNear = ({ faults }, span) =>
  faults.filter((fault) => overlaps(widened(fault, SLACK_MS, LONG_TIMEOUT_MS + SLACK_MS), span));

/** @param {Fault} fault */
export const formatFault = ({ name, servers, from }) =>
  `${name} of ${servers.join(' and ')} at ${formatTime(from)}`;

/** Whether no other finding shares its time, and so the blame for what happened. @param {Finding} finding @param {Context} context */
export const isAlone = (finding, { others }) =>
  !others.some((other) => other.outages?.length > 0 && overlaps(other, finding));

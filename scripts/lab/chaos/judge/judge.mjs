// Compares the JSON answers of log-lens with the truth of a story, for each kind of statement.
import { causes } from './causes.mjs';
import { clients } from './clients.mjs';
import { commands, judgeRecurrence, judgeUnusual } from './commands.mjs';
import { LONG_TIMEOUT_MS, SLACK_MS } from './facts.mjs';
import { judgeMark } from './marks.mjs';
import { judgeCountedLines, outages } from './outages.mjs';
import { sessions } from './sessions.mjs';
import { sides } from './sides.mjs';
import { steps } from './steps.mjs';
import { traffic } from './traffic.mjs';
import { judgeAllClear, judgeState, writes } from './writes.mjs';

/**
 * @typedef {import('./facts.mjs').Truth} Truth
 * @typedef {import('./facts.mjs').Finding} Finding
 * @typedef {import('./facts.mjs').Verdict & { kind: string }} Judgement
 */

/** @type {Record<string, import('./facts.mjs').Judge>} */
const JUDGES = { cause: causes, sides, writes, outages, sessions, clients, before: commands, traffic, steps };
export const KINDS = Object.keys(JUDGES);
/** The kind that only Correlate has, and that is no part of a finding. */
export const MARKS = 'marks';

const TIME_FIELDS = ['from', 'to', 'instant', 'lostAt', 'fixedAt'];

/** @param {string} kind @param {Iterable<import('./facts.mjs').Verdict>} verdicts @returns {Judgement[]} */
const ofKind = (kind, verdicts) => [...verdicts].map((verdict) => ({ kind, ...verdict }));

/** @param {Judgement[]} judgements */
const countFalse = (judgements) => judgements.filter(({ verdict }) => verdict === 'false').length;

/** @param {Finding} finding @param {number} ms @param {string[]} fields @returns {Finding} */
const shifted = (finding, ms, fields) =>
  JSON.parse(JSON.stringify(finding), (key, value) =>
    fields.includes(key) && typeof value === 'number' ? value + ms : value,
  );

/**
 * Judges a finding. After a clock step it may be dated by either clock, or begin on one and end on the other. The
 * reading with the fewest errors counts.
 * @param {Finding} finding @param {import('./facts.mjs').Context} context
 * @returns {{ finding: Finding, judgements: Judgement[] }}
 */
function judgeFinding(finding, context, kinds = KINDS) {
  const { steps: clockSteps, bootedAt, end } = context.truth;
  // A start may be inferred from a line after the step, and lie a timeout before that line.
  const corrected = clockSteps.flatMap(({ at, ms }) => [
    ...[shifted(finding, -ms, TIME_FIELDS), shifted(finding, -ms, ['from'])].filter(
      ({ from }) => from > at - LONG_TIMEOUT_MS,
    ),
    ...[shifted(finding, -ms, ['to'])].filter(({ to }) => to > at - SLACK_MS),
  ]);
  const possible = [finding, ...corrected].filter(
    ({ from, to }) => bootedAt - SLACK_MS < from && from <= to && to < end + SLACK_MS,
  );
  const readings = (possible.length > 0 ? possible : [finding]).map((dated) => ({
    finding: dated,
    judgements: kinds.flatMap((kind) => ofKind(kind, JUDGES[kind].stated(dated, context))),
  }));
  return readings.toSorted((one, other) => countFalse(one.judgements) - countFalse(other.judgements))[0];
}

/** @param {Finding[]} findings @param {Truth} truth @param {import('./facts.mjs').Span} within */
const findExpected = (findings, truth, within, kinds = KINDS) =>
  kinds.flatMap((kind) => ofKind(kind, JUDGES[kind].expected(findings, truth, within)));

/** Judges the answer of `incidents`. @param {object} answer @param {Truth} truth @returns {Judgement[]} */
export function judgeIncidents(
  { incidents, problems, recurrences = [], logLines = [], span },
  truth,
  kinds = KINDS,
) {
  const findings = [...incidents, ...problems].filter(({ undated }) => !undated);
  const judged = findings.map((finding) =>
    judgeFinding(
      finding,
      { truth, others: findings.filter((other) => other !== finding), logsEnd: span.to },
      kinds,
    ),
  );
  return [
    ...judged.flatMap(({ judgements }) => judgements),
    ...ofKind('writes', findings.length === 0 ? [judgeAllClear(truth)] : []),
    ...ofKind('outages', judgeCountedLines(logLines, truth)),
    ...(kinds.includes('before') ? recurrences : []).flatMap((recurrence) =>
      ofKind('before', judgeRecurrence(recurrence, truth)),
    ),
    ...findExpected(
      judged.map(({ finding }) => finding),
      truth,
      { from: truth.start, to: truth.end },
      kinds,
    ),
  ];
}

/**
 * Judges the answer of Correlate from one end of a connection or session.
 * @param {object} correlation @param {import('../pairs.mjs').Pair} pair @returns {Judgement[]}
 */
export const judgeOtherEnd = (correlation, pair) => ofKind(MARKS, judgeMark(correlation, pair));

/**
 * Judges the answer of Correlate from the first warning after a fault.
 * @param {object} correlation
 * @param {{ at: number, fault?: import('./facts.mjs').Fault }} warning its true time, and the fault before it
 * @param {object} overview the answer of `incidents`, which has the findings beside this one
 * @param {Truth} truth
 * @returns {Judgement[]}
 */
export function judgeCorrelation({ incident, state, before }, { at, fault }, { incidents, span }, truth) {
  const rows = before?.rows ?? [];
  const others = incidents.filter((other) => incident && other.from !== incident.from);
  const judged = incident && judgeFinding(incident, { truth, others, logsEnd: span.to });
  const findings = judged ? [{ ...judged.finding, unusual: rows }] : [];
  // Correlate owes an answer only about this fault.
  const ownTruth = {
    ...truth,
    faults: truth.faults.map((other) => (other === fault ? other : { ...other, isOpen: false })),
  };
  const within = fault && { from: fault.from - 1000, to: Math.max(at, fault.from + 1000) };
  return [
    ...(judged?.judgements ?? []),
    ...ofKind('writes', state ? judgeState(state, at, truth) : []),
    ...ofKind('before', judgeUnusual(rows, truth)),
    ...(fault ? findExpected(findings, ownTruth, within) : []),
  ];
}

// Judges who was out, for how long, and who rejoined, against the polls of `srvr`.
import { formatTime } from '../truth.mjs';
import {
  absent,
  around,
  check,
  contains,
  formatSpan,
  isOutAtEnd,
  nameOf,
  outOfService,
  overlapMs,
  overlaps,
  seconds,
  SLACK_MS,
  TIMEOUT_MS,
  widened,
  withoutMode,
} from './facts.mjs';

/** The polls of `srvr` are this far apart at most. */
const POLL_MS = 1000;

/** The outages that a finding says are not over. @param {import('./facts.mjs').Finding} finding */
export const openOutages = ({ outages = [] }) => outages.filter(({ open }) => open);

/** Whether `srvr` showed a mode near an instant. */
const hadMode = (truth, name, at) =>
  !withoutMode(truth, name).some(
    ({ from, to }) => from < at - POLL_MS && Math.min(at + SLACK_MS, truth.end) <= to,
  );

/** Whether a server can have led when a finding began. A new leader shows no mode until it has a quorum. */
function hadLed({ modeChanges }, name, { from }) {
  const modeAt = (instant) => modeChanges[name]?.findLast(({ at }) => at <= instant)?.mode;
  const wasElected = modeChanges[name]?.some(
    ({ at, mode }) => mode === 'leader' && contains(around(from, SLACK_MS), at),
  );
  return wasElected || [SLACK_MS, POLL_MS].some((ms) => modeAt(from - ms) !== 'follower');
}

/** Judges one outage whose ends the finding claims to know. */
function judgeLength(outage, { longestOutage }, truth) {
  const name = nameOf(outage);
  if (outage.to < outage.from)
    return check(false, `${name} was out, ${formatSpan(outage)}`, 'that ends before it begins');
  const claimed = { from: Math.max(outage.from, truth.bootedAt), to: Math.min(outage.to, truth.end) };
  const realMs = overlapMs(claimed, outOfService(truth, name));
  // Where the finding gives only bounds, its outages span the upper one.
  const atLeastMs = Math.min(claimed.to - claimed.from, longestOutage?.atLeastMs ?? 0);
  const statement = `${name} was out for ${seconds(atLeastMs)} or more, ${formatSpan(outage)}`;
  const wasOut = outOfService(truth, name).some((out) => overlaps(out, widened(claimed, SLACK_MS)));
  const isTrue = atLeastMs <= realMs + SLACK_MS && (wasOut || claimed.to - claimed.from <= SLACK_MS);
  return check(isTrue, statement, `it was out for ${seconds(realMs)} of that`);
}

/** A member that runs standalone answers `srvr`, but is out of its ensemble. @returns {import('./facts.mjs').Truth} */
const withStandaloneOut = (truth) => ({
  ...truth,
  modeChanges: Object.fromEntries(
    Object.entries(truth.modeChanges).map(([name, changes]) => [
      name,
      changes.map((change) => (change.mode === 'standalone' ? { ...change, mode: 'out' } : change)),
    ]),
  ),
});

/** Judges the lower bound of a finding's longest outage, also if an end is unknown. */
function* judgeLowerBound({ longestOutage, outages: told = [] }, truth) {
  const realMs = (outage) => {
    const spans = outOfService(withStandaloneOut(truth), nameOf(outage)).filter((out) =>
      overlaps(out, widened(outage, SLACK_MS)),
    );
    return overlapMs({ from: truth.bootedAt, to: truth.end }, spans);
  };
  const longestMs = Math.max(0, ...told.map(realMs));
  if (longestOutage?.atLeastMs > longestMs + SLACK_MS)
    yield check(
      false,
      `an outage lasted ${seconds(longestOutage.atLeastMs)} or more`,
      `none lasted over ${seconds(longestMs)}`,
    );
}

/** Judges the upper bound of a finding's longest outage. */
function* judgeUpperBound(finding, { truth, others }) {
  const { longestOutage, outages, open, endUnknown } = finding;
  if (longestOutage?.atMostMs === undefined || open || endUnknown) return;
  for (const outage of outages) {
    const name = nameOf(outage);
    const real = withoutMode(truth, name).find((out) => out.from > truth.start && overlaps(out, outage));
    if (!real) continue;
    // One real outage may be told in several parts.
    const otherParts = [finding, ...others]
      .flatMap((any) => any.outages ?? [])
      .filter((part) => part !== outage && nameOf(part) === name);
    if (real.to - real.from - overlapMs(real, otherParts) > longestOutage.atMostMs + SLACK_MS)
      yield check(
        false,
        `no outage lasted over ${seconds(longestOutage.atMostMs)}`,
        `${name} was out ${formatSpan(real)}`,
      );
  }
}

/** A freeze that lasts until the logs are collected has no exact length. */
function* judgePause(outage, { faults }) {
  const name = nameOf(outage);
  const { ms, atLeast } = outage.pause ?? {};
  const freeze = faults.find(
    (fault) =>
      fault.name === 'freeze' && fault.isOpen && fault.servers.includes(name) && overlaps(fault, outage),
  );
  if (ms !== undefined && freeze && outage.open)
    yield check(
      atLeast === true || freeze.to - freeze.from <= ms + SLACK_MS,
      `${name} froze for ${seconds(ms)}`,
      `it was still frozen after ${seconds(freeze.to - freeze.from)}`,
    );
}

/** A server that does not run holds no election. */
function* judgeElection(finding, truth) {
  const { failedElectionMs, first } = finding;
  if (failedElectionMs === undefined) return;
  const name = nameOf(first);
  const stalls = truth.faults.filter(
    (fault) => /^(?:freeze|cpu-quota)$/.test(fault.name) && fault.servers.includes(name),
  );
  const runningMs = overlapMs(finding, outOfService(truth, name)) - overlapMs(finding, stalls);
  const statement = `${name} was running, but found no leader for ${seconds(failedElectionMs)}`;
  yield check(
    failedElectionMs <= runningMs + SLACK_MS,
    statement,
    `it ran for ${seconds(runningMs)} of its outage`,
  );
}

/** @type {import('./facts.mjs').Judge} */
export const outages = {
  *stated(finding, context) {
    const { truth, logsEnd } = context;
    for (const outage of finding.outages ?? []) {
      const name = nameOf(outage);
      const wasStandalone = truth.modeChanges[name]?.some(({ mode }) => mode === 'standalone');
      if (!(name in truth.modeChanges) || wasStandalone) continue;
      if (!outage.startUnknown && !outage.endUnknown) yield judgeLength(outage, finding, truth);
      yield* judgePause(outage, truth);
      if (outage.open) {
        const isOut = outOfService(truth, name).some((out) =>
          overlaps(out, around(Math.min(logsEnd, truth.end), SLACK_MS)),
        );
        yield check(isOut, `${name} is still out when the logs end`, 'it had rejoined');
      } else if (!outage.endUnknown && !finding.endUnknown) {
        yield check(
          hadMode(truth, name, outage.to),
          `${name} rejoined at ${formatTime(outage.to)}`,
          'srvr showed no mode then',
        );
      }
    }
    const names = (finding.outages ?? []).map(nameOf);
    for (const { instant } of finding.lines.filter(({ role }) => role === 'end' && names.length > 0)) {
      const readings = [instant, ...truth.steps.flatMap(({ ms }) => [instant - ms, instant + ms])];
      if (!readings.some((at) => at < truth.end && names.some((name) => hadMode(truth, name, at))))
        yield check(false, `a line shows a return at ${formatTime(instant)}`, 'srvr showed no mode then');
    }
    if (finding.firstWasLeader && !hadLed(truth, nameOf(finding.first), finding))
      yield check(
        false,
        `${nameOf(finding.first)} was the leader at ${formatTime(finding.from)}`,
        'srvr never showed that',
      );
    yield* judgeLowerBound(finding, truth);
    yield* judgeUpperBound(finding, context);
    yield* judgeElection(finding, truth);
  },

  *expected(findings, truth, within) {
    const told = findings.flatMap((finding) => finding.outages ?? []);
    for (const name of Object.keys(truth.modeChanges))
      for (const out of withoutMode(truth, name)) {
        const isBrief = out.to - out.from < (truth.timeoutMs ?? TIMEOUT_MS);
        if (out.from < truth.start || !contains(within, out.from) || isBrief) continue;
        const isStillOut = out.to === truth.end && isOutAtEnd(truth, name);
        const candidates = isStillOut ? findings.flatMap(openOutages) : told;
        if (!candidates.some((outage) => nameOf(outage) === name && overlaps(outage, out)))
          yield absent(`${name} ${isStillOut ? 'is still out' : 'was out'}, ${formatSpan(out)}`);
      }
  },
};

/** Judges the counts of lines that report a failed link. @param {{ id: string, label: string }[]} logLines */
export function* judgeCountedLines(logLines, { faults }) {
  for (const { id, label } of logLines)
    if (/^(?:leader-lost-learner|learner-lost-leader)/.test(id) && faults.length === 0)
      yield check(false, `“${label}”`, 'no link between servers failed');
}

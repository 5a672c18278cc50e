// Compares an answer of log-lens with the ground truth of a chaos run. It reads fields, not sentences.

/**
 * @typedef {import('./truth.mjs').Truth} Truth
 * @typedef {import('../diagnose.mjs').Answer} Answer
 * @typedef {{ from: number, to: number }} Span
 */

/** A client notices a change within this time, including its retries. */
const SLACK_MS = 4000;
/** tickTime × syncLimit in the lab. */
const TIMEOUT_MS = 10_000;

const NETWORK = ['network', 'unreachable-port', 'sync-timeout'];

/** The categories of the causes that name each fault. */
const CATEGORIES = {
  freeze: ['frozen'],
  kill: ['ended'],
  stop: ['ended'],
  isolate: NETWORK,
  'cut-link': NETWORK,
  'reset-link': NETWORK,
  mtu: NETWORK,
  'damaged-log': ['data-damaged'],
  'damaged-snapshot': ['data-damaged'],
  'no-snapshot': ['data-damaged'],
  epoch: ['epoch'],
  'epoch-ahead': ['epoch'],
  wiped: ['data-damaged', 'config-mismatch'],
  'myid-not-listed': ['config-mismatch'],
  'member-standalone': ['config-mismatch'],
  'peer-address': ['config-mismatch', 'unreachable-port'],
  'own-name': ['dns'],
};

/** @param {Span} span @param {number} ms */
const widened = ({ from, to }, ms) => ({ from: from - ms, to: to + ms });

/** How much of a span lies in some others, which do not overlap. @param {Span} span @param {Span[]} others */
const overlapMs = (span, others) =>
  others.reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, span.to) - Math.max(from, span.from)),
    0,
  );

/** @param {number} ms */
const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

/** Pairs each injected fault with its repair. @param {Truth} truth */
const faultsIn = ({ actions, end }) =>
  actions.flatMap(({ at, fault, server, peer, isRepair }, index) => {
    const next = actions.slice(index + 1).find((action) => action.server === server);
    return isRepair ? [] : { fault, server, peer, from: at, to: next?.at ?? end };
  });

/**
 * Lists the false statements of an answer, and the faults that stopped writes but are not named.
 * @param {Answer} answer @param {Truth} truth
 */
export function judge(answer, truth) {
  const faults = faultsIn(truth);
  const causes = [...answer.incidents, ...answer.problems].flatMap(({ from, to, cause, alsoSeen = [] }) =>
    [cause, ...alsoSeen].map((found) => ({ ...found, from, to, category: found.id.split('/')[0] })),
  );
  const concerns = (cause, fault) => {
    const ends =
      CATEGORIES[fault.fault] === NETWORK || fault.fault === 'peer-address'
        ? [fault.server, fault.peer]
        : [fault.server];
    const blamed = cause.servers.map((server) => nameOf(server, truth));
    return (
      overlapMs(widened(cause, TIMEOUT_MS + SLACK_MS), [fault]) > 0 &&
      (blamed.length === 0 || ends.some((name) => blamed.includes(name)))
    );
  };
  const names = (cause, fault) => concerns(cause, fault) && CATEGORIES[fault.fault].includes(cause.category);
  // A fault in a file needs a restart, and a busy machine freezes servers by itself.
  const isSideEffect = (cause) =>
    cause.category === 'ended'
      ? faults.some(
          (fault) =>
            concerns(cause, fault) && fault.fault !== 'freeze' && CATEGORIES[fault.fault] !== NETWORK,
        )
      : /frozen|pause|starved|disk/.test(cause.category) &&
        overlapMs(widened(cause, SLACK_MS), truth.stalls) > 0;
  const wrong = causes
    .filter(({ certainty, category }) => certainty !== 'possible' && category !== 'unknown')
    .filter((cause) => !faults.some((fault) => names(cause, fault)) && !isSideEffect(cause));
  const missed = faults.filter(
    (fault) =>
      overlapMs(fault, truth.gaps[fault.server]) > TIMEOUT_MS + SLACK_MS &&
      !causes.some((cause) => names(cause, fault)),
  );
  return {
    falsehoods: [
      ...answer.incidents
        .filter(({ to }) => to > truth.start)
        .flatMap((incident) => [...falseStates(incident, answer, truth)]),
      ...wrong
        .filter(({ to }) => to > truth.start)
        .map(({ id, certainty }) => `wrong cause: ${id} (${certainty})`),
    ],
    missed: missed.map(({ fault, server }) => `not named: ${fault} of ${server}`),
  };
}

/** The lab's name for a server, also if the answer knows only its id. */
const nameOf = ({ node, myid }, { modes }) => (node in modes ? node : Object.keys(modes)[myid - 1]);

/** Yields what an incident states wrongly about who was out, and about the time without writes. */
function* falseStates(incident, { incidents, span }, truth) {
  const faults = faultsIn(truth);
  // A standalone server accepts writes, which says nothing about the ensemble.
  const standalone = faults.filter(({ fault }) => fault === 'member-standalone');
  if (overlapMs(widened(incident, 1), standalone) > 0) return;
  const gapsOf = (outage) => truth.gaps[nameOf(outage, truth)];
  const outages = incident.outages.filter(gapsOf);
  for (const outage of outages.filter(({ startUnknown, endUnknown }) => !startUnknown && !endUnknown)) {
    const name = nameOf(outage, truth);
    // A process does not log its death, so its outage may be counted from its last record ("at most").
    const fault = faults.find(
      ({ server, from }) => server === name && outage.from < from && from < outage.to,
    );
    const claimed = {
      from: Math.max(truth.start, fault?.from ?? outage.from),
      to: Math.min(truth.end, outage.to),
    };
    const servedMs = claimed.to - claimed.from - overlapMs(claimed, gapsOf(outage));
    if (servedMs > SLACK_MS) yield `${name} served for ${seconds(servedMs)} of its outage`;
    const after = { from: outage.to, to: Math.min(span.to, outage.to + 2 * TIMEOUT_MS) };
    const isExplained =
      faults.some(({ from }) => from > outage.from + SLACK_MS && from < after.to) ||
      incidents.some(({ from }) => after.from <= from && from < after.to);
    if (
      !incident.open &&
      !isExplained &&
      overlapMs(after, gapsOf(outage)) - overlapMs(after, truth.gaps.any) > TIMEOUT_MS
    )
      yield `${name} had not rejoined at the end of its outage`;
  }
  const end = widened({ from: span.to, to: span.to }, SLACK_MS);
  if (incident.open && outages.length > 0 && outages.every((outage) => overlapMs(end, gapsOf(outage)) === 0))
    yield 'all servers had rejoined when the logs end';
  if (!incident.noWrites || incident.from < truth.start) return;
  const { atLeastMs, atMostMs } = incident.noWrites;
  const realMs = overlapMs(incident, truth.gaps.any);
  // An interruption is counted once, for the incident that caused it.
  const isAlone = incidents.every(
    (other) => other === incident || overlapMs(widened(other, 1), [incident]) === 0,
  );
  if (atLeastMs > realMs + SLACK_MS || (isAlone && atMostMs < realMs - SLACK_MS))
    yield `no writes for ${seconds(atLeastMs)} to ${seconds(atMostMs)}, really ${seconds(realMs)}`;
}

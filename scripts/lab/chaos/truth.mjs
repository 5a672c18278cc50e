// The ground truth of a story. All times are true times, whatever the clock of a host showed.

/**
 * @typedef {{ from: number, to: number }} Span
 * @typedef {Span & { isOpen: boolean }} Gap `isOpen` if it lasts until the logs are collected
 * @typedef {Gap & { name: string, servers: string[], peer?: string, text: string }} Fault
 * @typedef {{ host: string, at: number, ms: number }} Step a step of a host's clock
 * @typedef {Gap & { sender: string, receiver: string, effect: Effect }} Disturbance
 * @typedef {'lost' | 'partly-lost' | 'dropped-by-receiver' | 'delayed'} Effect
 *
 * @typedef {object} Command a line of a syslog
 * @property {number} at
 * @property {string} host
 * @property {string} file
 * @property {number} [line] absent if the host was not collected
 * @property {string} program
 * @property {string} text
 * @property {'fault' | 'repair' | 'decoy'} role
 * @property {number} [fault] the index of the fault that it began or repaired
 *
 * @typedef {object} Member a session's ephemeral znode. No client closes a session, so it goes only by an expiry
 * @property {string} host
 * @property {string} session
 * @property {number} firstSeenAt
 * @property {number} seenAt when it was last seen
 * @property {number} [goneAt] when it was first missed
 *
 * @typedef {object} Client a client's own record
 * @property {string} host
 * @property {string[]} sessions
 * @property {number[]} connectedAt
 * @property {number[]} disconnectedAt
 * @property {number[]} lostSessionAt
 * @property {Span[]} freezes those that ended
 *
 * @typedef {object} Truth
 * @property {string} seed
 * @property {string} [routine] what happened in a story without a fault
 * @property {number} [timeoutMs] tickTime × syncLimit, if it is not that of the lab's stories
 * @property {number} bootedAt when the first server was started
 * @property {number} start when all servers and clients worked
 * @property {number} end when the logs were collected
 * @property {Fault[]} faults one entry for each repeat, and for each planned restart
 * @property {Command[]} commands
 * @property {Record<string, Gap[]>} gaps periods without a write, by server name; `any` is for all servers
 * @property {Gap[]} stalls when the lab's own process did not run, so that the servers may have frozen too
 * @property {Record<string, { at: number, mode: string }[]>} modeChanges from `srvr`; `out` if it showed no mode
 * @property {Member[]} members
 * @property {number[]} [strays] added for the judge by `withStrays`
 * @property {{ host: string, at: number }[]} [defects] also added by `withStrays`
 * @property {Client[]} clients
 * @property {Disturbance[]} disturbances
 * @property {Step[]} steps
 * @property {boolean} hasCaptures
 * @property {string[]} uncollected
 */

/** Shorter gaps are normal: a client writes five times a second, and retries after 0.4 s. */
export const MIN_GAP_MS = 1000;

/**
 * Finds the periods of at least `MIN_GAP_MS` between `start` and `end` that contain none of the times.
 * @param {number[]} times in ascending order @param {number} start @param {number} end @returns {Gap[]}
 */
export function gapsIn(times, start, end) {
  return [start, ...times.filter((at) => at > start && at < end)]
    .map((from, index, all) => ({ from, to: all[index + 1] ?? end, isOpen: index === all.length - 1 }))
    .filter(({ from, to }) => to - from >= MIN_GAP_MS);
}

/**
 * Formats a time in UTC, as in the logs of a story.
 * @param {number} at
 */
export const formatTime = (at) => new Date(at).toISOString().slice(11, 21);

/** @param {Gap[]} gaps */
const listGaps = (gaps) =>
  gaps
    .map(
      ({ from, to, isOpen }) =>
        `${formatTime(from)} for ${((to - from) / 1000).toFixed(1)} s${isOpen ? ', until the end' : ''}`,
    )
    .join('; ') || 'none';

/** How long after its repair a fault can still keep a server from writing: TCP backs off, and so do elections. */
const AFTERMATH_MS = 30_000;
/** A gap of this length without a fault shows that the machine was overloaded. */
const OVERLOAD_MS = 2000;

/**
 * Says why a recording may have a fault that its truth does not know. It reads no answer.
 * @param {Truth} truth @returns {string | undefined}
 */
export function findFlaw({ faults, gaps, stalls, clients, modeChanges, start }) {
  const isExplained = (at) => faults.some(({ from, to }) => at > from - MIN_GAP_MS && at < to + AFTERMATH_MS);
  if (stalls.length > 0) return `the lab's own process stalled: ${listGaps(stalls)}`;
  for (const [name, all] of Object.entries(gaps))
    if (all.some(({ from, to }) => to - from > OVERLOAD_MS && !isExplained(from)))
      return `writes through ${name} stopped without a fault`;
  for (const [name, changes] of Object.entries(modeChanges))
    if (changes.some(({ at, mode }) => at > start && mode === 'out' && !isExplained(at)))
      return `${name} was out without a fault`;
  for (const { host, freezes, disconnectedAt } of clients) {
    const wasFrozen = faults.some(({ name, servers }) => name === 'client-freeze' && servers.includes(host));
    if (freezes.length > Number(wasFrozen)) return `the client on ${host} froze without a fault`;
    if (!disconnectedAt.every(isExplained))
      return `the client on ${host} lost its connection without a fault`;
  }
  return undefined;
}

/** @param {Truth} truth @returns {string} */
export function describeTruth({
  routine,
  faults,
  commands,
  gaps,
  modeChanges,
  members,
  uncollected,
  start,
  end,
}) {
  const events = [
    ...faults.map(({ from, text }) => ({ at: from, text })),
    ...faults.filter(({ isOpen }) => !isOpen).map(({ to, name }) => ({ at: to, text: `${name} is over` })),
    ...commands
      .filter(({ role }) => role === 'fault')
      .map(({ at, host, file }) => ({ at, text: `  ${host}/${file} has its command` })),
    ...Object.entries(modeChanges).flatMap(([name, changes]) =>
      changes
        .filter(({ at }) => at > start)
        .map(({ at, mode }) => ({ at, text: `  srvr of ${name}: ${mode}` })),
    ),
    ...members
      .filter(({ goneAt }) => goneAt)
      .map(({ goneAt, host, session }) => ({
        at: goneAt,
        text: `  session ${session} of ${host} has expired`,
      })),
  ];
  const states = Object.entries(modeChanges).map(([name, changes]) => `${name} ${changes.at(-1).mode}`);
  return [
    ...(routine ? [`No fault: ${routine}`] : []),
    ...events.sort((one, other) => one.at - other.at).map(({ at, text }) => `${formatTime(at)}  ${text}`),
    `${formatTime(end)}  The logs are collected: ${states.join(', ')}`,
    ...uncollected.map((name) => `The files of ${name} are missing`),
    ...Object.entries(gaps).map(
      ([name, serverGaps]) => `Gaps in writes through ${name}: ${listGaps(serverGaps)}`,
    ),
  ].join('\n');
}

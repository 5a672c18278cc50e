// Compares the history in a report with the truth, second by second: who served, and whether writes were possible.
import {
  check,
  contains,
  formatSpan,
  nameOf,
  outOfService,
  SLACK_MS,
  TIMEOUT_MS,
  widened,
  withoutMode,
} from './facts.mjs';

/**
 * @typedef {import('./facts.mjs').Truth} Truth
 * @typedef {import('./facts.mjs').Span} Span
 * @typedef {{ from: number, to: number, role: string, serving: boolean }} Role
 *
 * @typedef {object} Claim
 * @property {string} text
 * @property {Span[]} claimed when the history says so
 * @property {(at: number) => boolean} isTrue
 * @property {number} slackMs how long it may be wrong
 */

export const HISTORY = 'history';

const SECOND_MS = 1000;
/** A fault that is over within a timeout, and a tick to notice it, leaves no line. */
const UNLOGGED_MS = TIMEOUT_MS + SECOND_MS;
/** In other roles, a server that is not shown as serving may also be in an unknown state. */
const ROLES_WITHOUT_SERVICE = ['down', 'starting', 'looking'];

/** @param {Span[]} spans @param {number} at */
const isInAny = (spans, at) => spans.some((span) => contains(span, at));

/** @param {{ node?: string, myid?: number, roles: Role[] }} server @param {Truth} truth @returns {Claim[]} */
function claimsAbout(server, truth) {
  const name = nameOf(server);
  if (!truth.modeChanges[name]) return [];
  const modeless = withoutMode(truth, name);
  const out = outOfService(truth, name);
  return [
    {
      text: `${name} served`,
      claimed: server.roles.filter(({ serving }) => serving),
      isTrue: (at) => !isInAny(modeless, at),
      slackMs: UNLOGGED_MS,
    },
    {
      text: `${name} was out`,
      claimed: server.roles.filter(({ role }) => ROLES_WITHOUT_SERVICE.includes(role)),
      isTrue: (at) => isInAny(out, at),
      slackMs: SLACK_MS,
    },
  ];
}

/** @param {{ roles: Role[] }[]} servers @param {Span[]} noWrites @param {Truth} truth @returns {Claim[]} */
function claimsAboutWrites(servers, noWrites, { faults, gaps, modeChanges }) {
  // A standalone server accepts writes, which says nothing about the ensemble.
  if (faults.some(({ name }) => name === 'member-standalone')) return [];
  // Short gaps may follow each other so closely that no sample shows the writes between them.
  const longGaps = gaps.any.filter(({ from, to }) => to - from > UNLOGGED_MS);
  // An election leaves lines, however short it is.
  const elections = Object.values(modeChanges)
    .flat()
    .filter(({ mode }) => mode === 'leader');
  const leaderless = gaps.any.filter((gap) =>
    elections.some(({ at }) => contains(widened(gap, 0, SECOND_MS), at)),
  );
  const led = servers.flatMap(({ roles }) =>
    roles.filter(({ role, serving }) => role === 'leading' && serving),
  );
  return [
    { text: 'writes stopped', claimed: noWrites, isTrue: (at) => isInAny(gaps.any, at), slackMs: SLACK_MS },
    {
      text: 'writes were possible',
      claimed: led,
      isTrue: (at) => isInAny(noWrites, at) || !isInAny(longGaps, at),
      slackMs: UNLOGGED_MS,
    },
    {
      text: 'there was a leader',
      claimed: led,
      isTrue: (at) => isInAny(noWrites, at) || !isInAny(leaderless, at),
      slackMs: SLACK_MS,
    },
  ];
}

/** Finds the longest run of seconds in which a claim is false. @param {Claim} claim @param {Span} within @returns {Span} */
function longestError({ claimed, isTrue }, within) {
  let longest = { from: within.from, to: within.from };
  let from = within.from;
  for (let at = within.from; at < within.to; at += SECOND_MS) {
    const to = at + SECOND_MS;
    if (!isInAny(claimed, at) || isTrue(at)) from = to;
    else if (to - from > longest.to - longest.from) longest = { from, to };
  }
  return longest;
}

/**
 * Judges the JSON of a report, up to the first clock step. After that, a time may be on either clock.
 * @param {{ servers: { roles: Role[] }[], noWrites?: Span[] }} report @param {Truth} truth
 * @returns {import('./judge.mjs').Judgement[]}
 */
export function judgeHistory({ servers, noWrites = [] }, truth) {
  const firstStep = Math.min(...truth.steps.map(({ at, ms }) => Math.min(at, at + ms)));
  const within = { from: truth.start, to: Math.min(truth.end, firstStep) };
  const claims = [
    ...servers.flatMap((server) => claimsAbout(server, truth)),
    ...claimsAboutWrites(servers, noWrites, truth),
  ];
  return claims
    .filter(({ claimed }) => claimed.length > 0)
    .map((claim) => {
      const error = longestError(claim, within);
      const isRight = error.to - error.from <= claim.slackMs;
      return { kind: HISTORY, ...check(isRight, claim.text, `not from ${formatSpan(error)}`) };
    });
}

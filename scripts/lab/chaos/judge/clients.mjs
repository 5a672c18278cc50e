// Judges what a finding says about a client against that client's own record.
import { formatTime } from '../truth.mjs';
import { causesOf, OF_CLIENTS, placeOf } from './causes.mjs';
import {
  absent,
  check,
  contains,
  faultsNear,
  formatFault,
  isOnLink,
  LONG_TIMEOUT_MS,
  nameOf,
  outOfService,
  overlaps,
  SLACK_MS,
  STALLS,
  widened,
} from './facts.mjs';

/** The clients that a finding names, by their hosts. */
const claimsOf = ({ affectedClients = [], clients = [] }) =>
  [...affectedClients, ...clients].map(({ name, lostSession }) => ({
    host: name.split(' ').at(-1),
    lostSession,
  }));

/** The hosts of the clients that a finding without an outage is about. */
const hostsOf = (finding) => (finding.outages?.length > 0 ? [] : claimsOf(finding).map(({ host }) => host));

/** Correlate names the other findings of a time by their titles, which end with their clients. */
const hostsNamedBy = ({ words = '' }) => [...words.matchAll(/\bagent on (\w+)/g)].map(([, host]) => host);

/**
 * Finds the freeze of a client at whose end a finding about that client is dated. A frozen client logs nothing.
 * @param {import('./facts.mjs').Finding} finding @param {import('./facts.mjs').Truth} truth
 */
export function freezeBefore(finding, { faults }) {
  const hosts = hostsOf(finding);
  return faults.find(
    ({ name, servers, to }) =>
      name === 'client-freeze' && hosts.includes(servers[0]) && Math.abs(finding.from - to) <= SLACK_MS,
  );
}

/** The hosts that a fault on a link cuts off. Beyond a lost uplink, only a server that is left alone is. */
function cutOffBy(fault, { modeChanges }) {
  const leavesSeveral = fault.name === 'uplink' && Object.keys(modeChanges).length - fault.servers.length > 1;
  return leavesSeveral ? fault.servers : placeOf(fault);
}

/** Whether the truth has what the cause of a client's trouble claims. */
function isTrueCause({ id, servers }, hosts, finding, truth) {
  const faults = faultsNear(truth, finding);
  const reach = widened(finding, SLACK_MS);
  const hit = (names, where) =>
    faults.some((fault) => names.includes(fault.name) && fault.servers.some(where));
  const isClientHost = (name) => hosts.length === 0 || hosts.includes(name);
  const isBlamed = (name) => servers.length === 0 || servers.map(nameOf).includes(name);
  switch (id.split('/')[0]) {
    case 'client-frozen':
      return hit(['client-freeze'], isClientHost);
    case 'client-ended':
      return hit(['power-off'], isClientHost);
    case 'client-link':
      return faults.some((fault) => isOnLink(fault, truth) && cutOffBy(fault, truth).some(isClientHost));
    case 'server-paused':
      return hit(STALLS, isBlamed);
    case 'client-silent':
      return truth.members.some(({ host, goneAt }) => goneAt && isClientHost(host));
    case 'quorum-lost':
    case 'unreachable-port':
      return Object.keys(truth.modeChanges).some((name) =>
        outOfService(truth, name).some((out) => overlaps(out, reach)),
      );
    default:
      return false;
  }
}

/** Even a guess is false if it says that a server did not answer, while only another follower had a fault. */
function* judgeSilentServer({ id, servers }, hosts, finding, truth) {
  if (!id.startsWith('server-paused/') || servers.length === 0) return;
  const named = servers.map(nameOf);
  const leads = (name) =>
    truth.modeChanges[name]?.findLast(({ at }) => at <= finding.from)?.mode === 'leader';
  const faults = faultsNear(truth, finding);
  yield check(
    faults.length > 1 ||
      faults.some((fault) =>
        placeOf(fault).some((name) => [...named, ...hosts].includes(name) || leads(name)),
      ),
    `${named.join(', ')} did not answer`,
    `the lab did: ${faults.map(formatFault).join('; ') || 'nothing'}`,
  );
}

/** @type {import('./facts.mjs').Judge} */
export const clients = {
  *stated(finding, { truth }) {
    const reach = widened(finding, SLACK_MS, LONG_TIMEOUT_MS + SLACK_MS);
    const isNear = (at) => contains(reach, at);
    for (const { host, lostSession } of claimsOf(finding)) {
      const {
        connectedAt = [],
        disconnectedAt = [],
        lostSessionAt = [],
      } = truth.clients.find((client) => client.host === host) ?? {};
      const expiredAt = truth.members.filter((member) => member.host === host).map(({ goneAt }) => goneAt);
      // A finding without a known end is dated by the lost connection, and the session may end much later.
      const isFatal = (at) =>
        lostSessionAt.some((end) => at <= end && !connectedAt.some((back) => at < back && back < end));
      const fatalAt = finding.endUnknown ? disconnectedAt.filter(isFatal) : [];
      const losses = [...lostSessionAt, ...expiredAt, ...fatalAt];
      const isTrue = (lostSession ? losses : [...losses, ...disconnectedAt]).some(isNear);
      const statement = `the client on ${host} lost its ${lostSession ? 'session' : 'connection'} after ${formatTime(finding.from)}`;
      yield check(isTrue, statement, 'it kept it');
    }
    for (const cause of causesOf(finding)) {
      if (!OF_CLIENTS.test(cause.id)) continue;
      const hosts = cause === finding.cause ? hostsOf(finding) : hostsNamedBy(cause);
      if (cause.certainty === 'possible') {
        yield* judgeSilentServer(cause, hosts, finding, truth);
        continue;
      }
      const statement = `${cause.id} (${cause.certainty}) for the client on ${hosts.join(', ') || 'any host'}`;
      const fact = `the lab did: ${faultsNear(truth, finding).map(formatFault).join('; ') || 'nothing'}`;
      yield check(isTrueCause(cause, hosts, finding, truth), statement, fact);
    }
  },

  *expected(findings, truth, within) {
    for (const { host, lostSessionAt, freezes } of truth.clients) {
      if (truth.uncollected.includes(host)) continue;
      const about = findings.filter((finding) => claimsOf(finding).some((claim) => claim.host === host));
      const isLossTold = about.some((finding) =>
        claimsOf(finding).some((claim) => claim.host === host && claim.lostSession),
      );
      if (lostSessionAt.some((at) => contains(within, at)) && !isLossTold)
        yield absent(`the client on ${host} lost its session`);
      const isFreezeTold = about.some(({ cause }) => cause.id.startsWith('client-frozen/'));
      if (freezes.some(({ to }) => contains(within, to)) && !isFreezeTold)
        yield absent(`the client on ${host} froze`);
    }
  },
};

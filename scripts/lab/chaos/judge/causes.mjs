// Judges the cause and its server against what the lab did.
import { formatTime } from '../truth.mjs';
import {
  absent,
  check,
  contains,
  faultsNear,
  formatFault,
  harmfulFaults,
  nameOf,
  overlaps,
  SLACK_MS,
  widened,
  withoutMode,
} from './facts.mjs';

const LINK = [
  'network/packet-loss',
  'network/timeout',
  'network/leader-cut-off',
  'network/host-unreachable',
  'unreachable-port/',
  'sync-timeout/',
];
const ONE_WAY = [...LINK, 'network/one-way', 'network/stalled-direction'];

/** How the ids begin that name each fault. */
const CAUSES = {
  freeze: ['frozen/'],
  'cpu-quota': ['frozen/', 'cpu-starved/'],
  'full-heap': ['jvm-pause/', 'frozen/', 'cpu-starved/', 'memory/'],
  'slow-disk': ['disk/slow-fsync', 'disk/hung'],
  kill: ['ended/killed', 'ended/unclear', 'ended/peers-down'],
  stop: ['ended/stopped', 'ended/unclear', 'ended/peers-down'],
  'planned-restart': ['ended/stopped', 'ended/unclear'],
  'power-off': ['network/host-unreachable', 'frozen/still-silent', 'ended/unresponsive'],
  'clock-step': ['clock/'],
  isolate: LINK,
  flap: LINK,
  uplink: LINK,
  'cut-link': LINK,
  'one-way': ONE_WAY,
  'firewall-rule': ONE_WAY,
  'firewall-reload': ONE_WAY,
  lossy: [...ONE_WAY, 'network/delay'],
  'lossy-link': [...ONE_WAY, 'network/delay'],
  'slow-link': [...ONE_WAY, 'network/delay'],
  mtu: [...ONE_WAY, 'network/large-packets'],
  'reset-link': ['network/reset'],
  'damaged-log': ['data-damaged/'],
  'damaged-snapshot': ['data-damaged/'],
  'no-snapshot': ['data-damaged/'],
  epoch: ['epoch/'],
  'epoch-ahead': ['epoch/'],
  wiped: ['data-damaged/', 'config-mismatch/'],
  'myid-not-listed': ['config-mismatch/'],
  'member-standalone': ['config-mismatch/'],
  'peer-address': ['config-mismatch/', 'unreachable-port/'],
  'own-name': ['dns/'],
};

/** The faults whose place is between a server and its peer. */
const BETWEEN_TWO = [
  'cut-link',
  'lossy-link',
  'one-way',
  'firewall-rule',
  'reset-link',
  'uplink',
  'peer-address',
];
/** The faults in files, which need a restart. */
const RESTARTS = /^(?:damaged-|epoch|no-snapshot|wiped|myid-|member-|peer-address|own-name)/;
/** The causes of a client's trouble, which clients.mjs judges. */
export const OF_CLIENTS = /^(?:client-|server-paused\/|quorum-lost\/|unreachable-port\/client-)/;

/** @param {import('./facts.mjs').Fault} fault */
export const placeOf = ({ name, servers, peer }) =>
  BETWEEN_TWO.includes(name) ? [...servers, peer] : servers;

/** @param {string} id @param {import('./facts.mjs').Fault} fault */
const names = (id, { name }) => CAUSES[name]?.some((start) => id.startsWith(start)) ?? false;

/** Whether a fault brings about what a cause describes. @param {string} id @param {import('./facts.mjs').Fault} fault */
function isSideEffect(id, { name }) {
  if (RESTARTS.test(name)) return names(id, { name: 'stop' });
  return name === 'slow-disk' && id === 'frozen/not-reading';
}

/** The blamed servers, and for a link the servers at its other end. */
function endsOf({ id, servers }, { outages = [], traffic = [] }) {
  const blamed = servers.map(nameOf);
  if (!/^(?:network|unreachable-port|sync-timeout)\//.test(id)) return blamed;
  const links = [
    ...outages.filter(({ leader }) => leader).map((outage) => [nameOf(outage), nameOf(outage.leader)]),
    ...traffic.map(({ from, to }) => [nameOf(from), nameOf(to)]),
  ];
  return [...blamed, ...links.filter((link) => link.some((name) => blamed.includes(name))).flat()];
}

/** @param {string[]} blamed @param {import('./facts.mjs').Fault} fault */
const isAt = (blamed, fault) => blamed.length === 0 || placeOf(fault).some((name) => blamed.includes(name));

/** The kills and stops after which a server was still starting when a finding began. */
const earlierEnds = (truth, finding) =>
  truth.faults.filter(
    (fault) =>
      /^(?:kill|stop)$/.test(fault.name) &&
      withoutMode(truth, fault.servers[0]).some(
        (out) => contains(out, fault.to) && contains(out, finding.from),
      ),
  );

/** Correlate names the other findings of a time by their titles, which end with their servers. */
const serversNamedBy = ({ words = '' }) =>
  [...words.matchAll(/· server (\d)$/g)].map(([, myid]) => `zk${myid}`);

/** Whether a cause names a bug that its server really hit at that time. */
const namesDefect = ({ id, servers }, finding, { defects = [] }) =>
  id.startsWith('internal-error/') &&
  defects.some(
    ({ host, at }) => servers.map(nameOf).includes(host) && contains(widened(finding, SLACK_MS), at),
  );

/** @param {import('./facts.mjs').Finding} finding */
export const causesOf = ({ cause, alsoSeen = [] }) => [cause, ...alsoSeen];

/** @type {import('./facts.mjs').Judge} */
export const causes = {
  *stated(finding, { truth }) {
    for (const cause of causesOf(finding)) {
      const { id, certainty, servers, fixedAt } = cause;
      // The logs show a step only at some time after it.
      const faults = id.startsWith('clock/') ? truth.faults : faultsNear(truth, finding);
      if (id.startsWith('unknown/') || OF_CLIENTS.test(id) || namesDefect(cause, finding, truth)) continue;
      // An earlier end is true of its server, but is not what began this finding.
      const earlier = cause === finding.cause ? [] : earlierEnds(truth, finding);
      const fitting = [...faults, ...earlier].filter(
        (fault) => (names(id, fault) || isSideEffect(id, fault)) && isAt(endsOf(cause, finding), fault),
      );
      const statement = `${id} (${certainty}) on ${servers.map(nameOf).join(', ') || 'no server'}`;
      const fact = `the lab did: ${faults.map(formatFault).join('; ') || 'nothing'}`;
      // A possible cause is an observation with a list of suspects.
      if (certainty !== 'possible' && fitting.length === 0) yield check(false, statement, fact);
      const own = fitting.filter((fault) => servers.length > 0 || isAt(serversNamedBy(cause), fault));
      if (fixedAt !== undefined && own.some(({ from, to }) => from < fixedAt && fixedAt + SLACK_MS < to))
        yield check(false, `the fault was fixed by ${formatTime(fixedAt)}`, 'it went on');
    }
  },

  *expected(findings, truth, within) {
    for (const fault of harmfulFaults(truth, within)) {
      const reach = widened(fault, SLACK_MS);
      const ownCauses = ({ outages = [] }) =>
        outages.filter((outage) => outage.fault).map((outage) => ({ ...outage.fault, servers: [outage] }));
      const isNamed = findings
        .filter((finding) => overlaps(finding, reach))
        .flatMap((finding) => [...causesOf(finding), ...ownCauses(finding)])
        .some(({ id, servers }) => names(id, fault) && isAt(servers.map(nameOf), fault));
      yield isNamed ? check(true, formatFault(fault), '') : absent(formatFault(fault));
    }
  },
};

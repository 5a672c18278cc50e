/**
 * Two tcpmon exports in the format of late October 2023: one line per field, ending in a timestamp in whole
 * seconds. The leader's is complete, and that of server 8 was filtered with `grep :2888`.
 */
import { randomStream } from './random.mjs';
import {
  DROPPED_SERVER,
  LEADER,
  PORTS,
  SECOND,
  SECOND_DROPOUT,
  nodeOf,
  retransmissions,
  shanghaiTime,
} from './story.mjs';
import { HOST_FIELDS, INTERFACE_FIELDS, SOCKET_FIELDS, SOCKET_FRACTIONS } from './tcpmonFields.mjs';
import * as sockets from './tcpmonSockets.mjs';

const { cut, lastPacketAtFollower, lastPacketAtLeader, followerTimedOut, leaderTimedOut } = SECOND_DROPOUT;
const { leaderRto, followerRto, votesDelivered } = SECOND_DROPOUT;

/** When the follower sends its first segment that is lost: the next client request after the cut. */
const followerLost = cut + 31;
/**
 * When the old connection is reset. Server 8 retransmits once more after the link is back, and the leader's
 * end, which is closed by then, replies with a reset.
 */
const RESET = followerLost + followerRto * (2 ** 6 - 1) + 1;

const LEADER_RATES = { out: 4711, in: 1187, segments: 47, wobble: 0.37 };
const FOLLOWER_RATES = { out: 1187, in: 4711, segments: 47, wobble: 0.37 };

/** Returns when tcpmon reads a host's sockets: 58 to 112 ms after the whole second. */
const sampledAt = (node, second) => second + randomStream(`tick ${node.id} ${second}`).integer(58, 112);

const mapped = (ip, port) => `::ffff:${ip}:${port}`;
const process = (node, fd) => `,Process=cmd:java;pid:${{ 8: 58329, 9: 5426 }[node.id]};fd:${fd}`;

/** Returns a server's ends of the quorum connections between servers 8 and 9, before and after the cut. */
function quorumSockets(node, joinedAgain, rejoinedAt) {
  const leads = node === LEADER;
  const [local, peer] = leads ? [LEADER, DROPPED_SERVER] : [DROPPED_SERVER, LEADER];
  const worst = leads
    ? { rtt: 60.925, rttvar: 62.26, rto: leaderRto }
    : { rtt: 58.412, rttvar: 57.39, rto: followerRto };
  const rates = leads ? LEADER_RATES : FOLLOWER_RATES;
  const old = sockets.cutSocket({
    name: `cut ${node.id}`,
    since: rejoinedAt,
    lost: leads ? cut : followerLost,
    lastReceived: leads ? lastPacketAtLeader : lastPacketAtFollower,
    closed: leads ? leaderTimedOut + 1 : followerTimedOut + 1,
    reset: RESET,
    worst,
    retransmitted: leads ? 2 : 1,
    rates,
    queues: leads ? 4630 : 310,
  });
  const reconnected = sockets.busySocket({
    name: `fresh ${node.id}`,
    since: joinedAgain,
    retransmitted: 0,
    rates,
  });
  const ends = (port) =>
    leads ? [mapped(local.ip, 2888), mapped(peer.ip, port)] : [mapped(local.ip, port), mapped(peer.ip, 2888)];
  return [
    { ends: ends(PORTS.between), fd: 167, read: old },
    {
      ends: ends(PORTS.after),
      fd: leads ? 171 : 167,
      read: (at) => (at < joinedAgain ? undefined : reconnected(at)),
    },
  ];
}

/** Returns the lines of one socket for one second. */
function socketLines(node, { ends, fd, read }, at, timestamp) {
  const values = read(at);
  if (!values) {
    return [];
  }
  const series = `tcp,LocalAddr=${ends[0]},PeerAddr=${ends[1]},Hostname=${node.host}${values.orphan ? '' : process(node, fd)}`;
  const lines = [];
  if (values.timer) {
    const { name, left, retrans } = values.timer;
    lines.push(
      `${series} Timer="${name}",ExpireTimeUs=${sockets.expireTime(left)},Retrans=${retrans} ${timestamp}`,
    );
  }
  for (const field of SOCKET_FIELDS) {
    const value = values[field] ?? 0;
    const text =
      field === 'State' ? `"${value}"` : SOCKET_FRACTIONS.has(field) ? value.toFixed(6) : String(value);
    lines.push(`${series} ${field}=${text} ${timestamp}`);
  }
  return lines;
}

/** The host's counters that keep rising, with their base and rate. Most other counters are constant. */
const RISING = {
  IpInReceives: [30923464769, 41873],
  IpInDelivers: [30923120177, 41871],
  IpOutRequests: [28696463222, 40215],
  IpInOctets: [9210422472694, 18403212],
  IpOutOctets: [8834067330287, 17120455],
  UdpInDatagrams: [140996035, 4],
  UdpOutDatagrams: [88727182, 4],
  TcpActiveOpens: [3117757, 3],
  TcpPassiveOpens: [8707114, 6],
  TcpInSegs: [29911278289, 41204],
  TcpOutSegs: [35118940658, 47730],
  TcpOutRsts: [318869, 0.2],
  TcpTw: [5165549, 2],
  TcpDelayedAcks: [99912581, 112],
  TcpHpHits: [8366944586, 9120],
  TcpPureAcks: [1815980479, 6312],
  TcpHpAcks: [22870283857, 20114],
  TcpRcvCoalesce: [564801877, 77],
  TcpAutoCorking: [2350642575, 3810],
  TcpOrigDataSent: [26828743623, 30117],
  IcmpInMsgs: [8758021, 0.5],
  IcmpOutMsgs: [5629553, 0.5],
};
const CONSTANT = {
  IpForwarding: 1,
  IpDefaultTtl: 64,
  TcpRtoAlgorithm: 1,
  TcpRtoMin: 200,
  TcpRtoMax: 120000,
  TcpMaxConn: -1,
  TcpAttemptFails: 68941,
  TcpEstabResets: 75217,
  TcpCurrEstab: 2141,
  UdpNoPorts: 26370,
  TcpListenOverflows: 263,
  TcpListenDrops: 263,
  TcpSackRecovery: 11875,
  TcpFastRetrans: 61273,
  TcpLossProbes: 35222,
  TcpDsackRecv: 8794,
  TcpAbortOnData: 10203,
  TcpAbortOnTimeout: 190,
  TcpOfoQueue: 51979,
  TcpSynRetrans: 713,
  IcmpInDestUnreachs: 42419,
  IcmpOutDestUnreachs: 80892,
};

function hostLines(node, at, timestamp, from) {
  const repeated = retransmissions(cut, leaderRto, RESET).filter((moment) => moment <= at).length;
  const values = { ...CONSTANT, TcpRetransSegs: 263199 + repeated, TcpTimeouts: 66905 + repeated };
  for (const [field, [base, rate]] of Object.entries(RISING)) {
    const seconds = (at - from) / SECOND;
    values[field] = base + Math.floor(seconds * rate + Math.sin(seconds * 0.9 + base) * rate * 0.2);
  }
  values.TcpAbortOnData += at > RESET ? 1 : 0;
  return HOST_FIELDS.map((field) => `net,Hostname=${node.host} ${field}=${values[field] ?? 0} ${timestamp}`);
}

function interfaceLines(node, at, timestamp, from) {
  const dropped = { lo: 0, 'port-storage': 2958 + Math.floor((at - from) / (7 * SECOND)) };
  return Object.entries(dropped).flatMap(([name, count]) =>
    INTERFACE_FIELDS.map((field) => {
      const value = { RxDropped: count, TxDropped: name === 'lo' ? 0 : 2 }[field] ?? 0;
      return `nic,Name=${name},Hostname=${node.host} ${field}=${value} ${timestamp}`;
    }),
  );
}

/** Returns everything that the leader recorded for 45 s around the second dropout. */
function leaderExport(rejoinedAt, joinedAgain, votes) {
  const node = LEADER;
  const from = shanghaiTime('14:41:53');
  const elected = shanghaiTime('14:52:04.9', '2023-10-24');
  const busy = (name, since, retransmitted, rtt) =>
    sockets.busySocket({ name, since, retransmitted, rates: LEADER_RATES, rtt });
  const all = [
    { ends: [mapped(node.ip, 2888), ':::*'], fd: 158, read: sockets.listeningSocket(50) },
    {
      ends: [mapped(node.ip, 2888), mapped(nodeOf(2).ip, 35208)],
      fd: 163,
      read: busy('control', elected, 3, 0.22),
    },
    ...quorumSockets(node, joinedAgain, rejoinedAt),
    {
      ends: [mapped(node.ip, 47512), mapped(DROPPED_SERVER.ip, 3888)],
      fd: 95,
      read: sockets.electionSocket(votes),
    },
    {
      ends: [mapped(node.ip, 2181), mapped('10.20.1.21', 41230)],
      fd: 154,
      read: busy('client', from - 5_011_000, 0, 0.47),
    },
  ];
  const lines = [];
  for (let second = from; second <= shanghaiTime('14:42:37'); second += SECOND) {
    const timestamp = second / SECOND;
    const at = sampledAt(node, second);
    const random = randomStream(`order ${timestamp}`);
    const records = [
      second === shanghaiTime('14:42:31')
        ? []
        : all.flatMap((socket) => socketLines(node, socket, at, timestamp)),
      interfaceLines(node, at, timestamp, from),
      second === shanghaiTime('14:41:59') ? [] : hostLines(node, at, timestamp, from),
    ];
    // tcpmon collects sockets, interfaces and host counters concurrently, so their order varies.
    lines.push(...shuffled(records, random).flat());
  }
  return lines;
}

/** Shuffles three items by tossing a coin. Another method would move the lines that the docs and tests name. */
function shuffled([first, second, third], random) {
  const toss = () => random.happens(0.5);
  const isReversed = toss();
  const pair = isReversed ? [second, first] : [first, second];
  if (toss() === isReversed) return isReversed ? [third, ...pair] : [...pair, third];
  if (!toss()) return [...pair, third];
  return pair.toSpliced(toss() ? 0 : 1, 0, third);
}

/** Returns two minutes of server 8's lines that mention the quorum port. */
function followerExport(rejoinedAt, joinedAgain) {
  const missing = [shanghaiTime('14:41:37'), shanghaiTime('14:42:52')];
  const both = quorumSockets(DROPPED_SERVER, joinedAgain, rejoinedAt);
  const lines = [];
  for (let second = shanghaiTime('14:41:08'); second <= shanghaiTime('14:43:06'); second += SECOND) {
    if (!missing.includes(second)) {
      const at = sampledAt(DROPPED_SERVER, second);
      lines.push(...both.flatMap((socket) => socketLines(DROPPED_SERVER, socket, at, second / SECOND)));
    }
  }
  return lines;
}

/**
 * Returns the lines of both exports. `first` and `second` hold the times of server 8's two dropouts.
 */
export function tcpmonExports(first, second) {
  const [rejoinedAt, joinedAgain] = [first.servingSince - 9, second.servingSince - 9];
  const votes = sockets.votesExchanged(first.lookingAt + 2, votesDelivered + 2);
  return [
    { node: LEADER, name: 'tcpmon-export.txt', lines: leaderExport(rejoinedAt, joinedAgain, votes) },
    { node: DROPPED_SERVER, name: 'metrics.txt', lines: followerExport(rejoinedAt, joinedAgain) },
  ];
}

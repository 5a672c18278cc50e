/**
 * The quorum's sockets as `ss` shows them: healthy ones, idle ones, and both ends of the connection that was
 * cut.
 */
import { randomStream } from './random.mjs';
import { SECOND, SECOND_DROPOUT, retransmissions, shanghaiTime } from './story.mjs';

const { congestedFrom, cut } = SECOND_DROPOUT;
const MSS = 1448;

/** Converts a rate to kbit/s, rounded as `ss` prints it: with one decimal and a unit, such as 37.4Mbps. */
function kilobits(bitsPerSecond) {
  const unit = [1e9, 1e6, 1e3].find((size) => bitsPerSecond >= size) ?? 1;
  return (Math.round((bitsPerSecond / unit) * 10) / 10) * (unit / 1000);
}

const DEFAULTS = {
  State: 'TCP_ESTABLISHED',
  RcvBuf: 1943632,
  SndBuf: 966144,
  FwdAlloc: 4096,
  Ts: 1,
  Sack: 1,
  Cubic: 1,
  SndWscale: 9,
  RcvWscale: 9,
  Ato: 40,
  Mss: MSS,
  Cwnd: 10,
};

/**
 * Returns the values that depend only on the network path: the round-trip time, and from it the timeout and
 * the rates.
 */
function pathValues(rtt, rttvar, cwnd) {
  const send = (cwnd * MSS * 8 * SECOND) / rtt;
  return {
    Rtt: Math.round(rtt * 1000) / 1000,
    Rttvar: Math.round(rttvar * 1000) / 1000,
    Rto: Math.ceil(rtt + Math.max(200, 4 * rttvar)),
    Cwnd: cwnd,
    Send: kilobits(send),
    PacingRate: kilobits(send * 1.2),
  };
}

/** Returns the counters of a connection that has carried data for `age` ms. */
function traffic(age, { out, in: received, segments, wobble }) {
  const seconds = Math.max(0, age) / SECOND;
  const extra = Math.sin(seconds * wobble) * 31;
  return {
    BytesAcked: Math.floor(seconds * out + extra * 2) + 5127,
    BytesReceived: Math.floor(seconds * received + extra) + 1291,
    SegsOut: Math.floor(seconds * segments + extra / 8) + 19,
    SegsIn: Math.floor(seconds * segments * 0.97 + extra / 9) + 17,
  };
}

/** A connection with traffic several times a second. */
export function busySocket({ name, since, retransmitted, rates, rtt = 0.31 }) {
  return (at) => {
    const random = randomStream(`${name} ${Math.floor(at)}`);
    const now = rtt * random.between(0.82, 1.24);
    const last = random.integer(3, 41);
    return {
      ...DEFAULTS,
      ...pathValues(now, now * random.between(0.3, 0.8), 10),
      ...traffic(at - since, rates),
      RetransTotal: retransmitted,
      RcvRtt: Math.round(random.between(88, 91) * 1000),
      RcvSpace: 148879,
      Lastsnd: random.integer(2, 39),
      Lastrcv: last,
      Lastack: Math.max(1, last - random.integer(0, 2)),
    };
  };
}

/** A connection that carries only votes, so its idle times date from the last election. */
export function electionSocket(exchanges) {
  return (at) => {
    const last = exchanges.findLast((moment) => moment < at);
    const exchangeCount = exchanges.filter((moment) => moment < at).length;
    const age = Math.floor(at - last);
    return {
      ...DEFAULTS,
      ...pathValues(0.294, 0.118, 10),
      BytesAcked: 1361 + exchangeCount * 341,
      BytesReceived: 1023 + exchangeCount * 341,
      SegsOut: 21 + exchangeCount * 2,
      SegsIn: 20 + exchangeCount * 2,
      RcvSpace: 28960,
      Lastsnd: age,
      Lastrcv: age + 1,
      Lastack: Math.max(1, age - 1),
    };
  };
}

export const listeningSocket = (backlog) => () => ({
  State: 'TCP_LISTEN',
  SendQ: backlog,
  RcvBuf: 87380,
  SndBuf: 16384,
  Cubic: 1,
  Cwnd: 10,
});

/**
 * Converts a timer's remaining time to tcpmon's ExpireTimeUs. It imitates a bug for 1 to 9 seconds: `ss`
 * prints 4 s 125 ms as `4.125ms`, which tcpmon stores as 4125.
 */
export function expireTime(milliseconds) {
  const seconds = Math.floor(milliseconds / SECOND);
  const rest = Math.floor(milliseconds % SECOND);
  if (seconds > 9) {
    return seconds * 1_000_000;
  }
  return seconds && rest ? seconds * 1000 + rest : seconds * 1_000_000 + rest * 1000;
}

/**
 * One end of the connection that was cut.
 *
 * @param {object} end
 * @param {number} end.since when it was established
 * @param {number} end.lost when the first segment was sent that never arrived
 * @param {number} end.lastReceived when the last packet arrived from the peer
 * @param {number} end.closed when the process gave up and closed it
 * @param {number} end.reset when the kernel removed it
 * @param {{rtt: number, rttvar: number, rto: number}} end.worst the round-trip times just before the cut
 */
export function cutSocket({
  name,
  since,
  lost,
  lastReceived,
  closed,
  reset,
  worst,
  retransmitted,
  rates,
  queues,
}) {
  const healthy = busySocket({ name, since, retransmitted, rates });
  const retries = retransmissions(lost, worst.rto, reset);

  function congested(at) {
    const progress = Math.min(1, Math.max(0, (at - congestedFrom) / (cut - 1.4 * SECOND - congestedFrom)));
    const now = healthy(at);
    const rtt = now.Rtt + (worst.rtt - now.Rtt) * progress ** 2;
    const rttvar = now.Rttvar + (worst.rttvar - now.Rttvar) * progress ** 2;
    return { ...now, ...(progress && pathValues(rtt, rttvar, progress > 0.7 ? 7 : 10)) };
  }

  return (at) => {
    if (at >= reset || at < since) {
      return undefined;
    }
    if (at < lost) {
      return congested(at);
    }
    const retryCount = retries.filter((moment) => moment <= at).length;
    const sent = retryCount ? retries[retryCount - 1] : lost;
    const waiting = Math.floor(((Math.min(at, closed) - lost) / SECOND) * queues) + 212;
    const isClosed = at >= closed;
    return {
      ...DEFAULTS,
      ...traffic(lastReceived - since, rates),
      ...pathValues(worst.rtt, worst.rttvar, retryCount ? 1 : 7),
      State: isClosed ? 'TCP_FIN_WAIT1' : 'TCP_ESTABLISHED',
      orphan: isClosed,
      Rto: worst.rto * 2 ** retryCount,
      RetransNow: retryCount ? 1 : 0,
      RetransTotal: retransmitted + retryCount,
      SegsOut: traffic(lastReceived - since, rates).SegsOut + retryCount + 1,
      SendQ: waiting + (isClosed ? 1 : 0),
      WmemQueued: Math.ceil(waiting / MSS) * 1280 + waiting,
      WmemAlloc: 0,
      RcvRtt: 89412,
      RcvSpace: 148879,
      Lastsnd: Math.floor(at - sent),
      Lastrcv: Math.floor(at - lastReceived),
      Lastack: Math.floor(at - lastReceived) + 1,
      timer: {
        name: 'on',
        left:
          retries[retryCount] === undefined
            ? lost + worst.rto * (2 ** (retryCount + 1) - 1) - at
            : retries[retryCount] - at,
        retrans: retryCount,
      },
    };
  };
}

/** The times of the votes on the election connection between servers 9 and 8. */
export const votesExchanged = (first, second) => [shanghaiTime('14:52:02.311', '2023-10-24'), first, second];

// Finds the lines of a kept story that are about one connection or session. All hosts share the machine's clock, so a
// follower's connection is exactly the one that a leader accepted while it followed.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { choosePacket } from './capture.mjs';
import { CLIENT_LOG, linesOf, SERVER_LOG } from './keptStory.mjs';

/**
 * @typedef {import('./truth.mjs').Truth} Truth
 * @typedef {{ place: string, at: number, text: string }} Line `place` is `FILE:LINE`
 *
 * @typedef {object} Pair
 * @property {string} from the line to ask from
 * @property {string[]} to the lines of which Correlate must mark one in each of their files
 * @property {boolean} isNamed false if one end does not name what they share, so that no other end is owed
 */

/** Each pair takes one question, so a story's further ones are not judged. */
const MAX_CONNECTIONS = 4;
const MAX_SESSIONS = 2;
const CAPTURE = 'quorum.pcap';
/** The lines about one closed connection follow each other within this time. */
const CLOSING_MS = 100;

const isWarning = ({ text }) => /^.{0,50}\b(?:WARN|ERROR)/.test(text);
const handlerOf = ({ text }) => /(?:LearnerHandler|Sender)-(\S*?:\d+)/.exec(text)?.[1];
const isNear = (line, other) => Math.abs(line.at - other.at) <= CLOSING_MS;
const placesOf = (lines) => lines.map(({ place }) => place);

/** Lists a server's connections as a leader, each with its warnings. @param {Line[]} lines */
function acceptedConnections(lines) {
  const warnings = lines.filter(isWarning);
  return lines.flatMap((start) => {
    const myid = /(?:Follower|Learner) sid: (\d+) : info/.exec(start.text)?.[1];
    const own = myid ? warnings.filter((line) => handlerOf(line) === handlerOf(start)) : [];
    const goodbye = own.find(({ text }) => text.includes('GOODBYE'));
    if (!goodbye) return [];
    const unnamed = warnings.filter(
      (line) => /Closing connection to peer/.test(line.text) && isNear(line, goodbye),
    );
    return { host: `zk${myid}`, at: start.at, goodbye, warnings: [...own, ...unnamed] };
  });
}

/** Lists the periods in which a server followed until an exception. @param {Line[]} lines */
function lostLeaders(lines) {
  return lines.flatMap((exception, index) => {
    if (!exception.text.includes('Exception when following')) return [];
    const start = lines.slice(0, index).findLast(({ text }) => text.endsWith(' FOLLOWING'));
    return start ? { from: start.at, exception } : [];
  });
}

/** Lists the first connections whose loss both ends logged. @param {Map<string, Line[]>} servers */
function lostConnections(servers) {
  const accepted = [...servers.values()].flatMap(acceptedConnections);
  const connections = [...servers].flatMap(([host, lines]) =>
    lostLeaders(lines).flatMap(({ from, exception }) => {
      const onLeader = accepted.find((end) => end.host === host && from <= end.at && end.at <= exception.at);
      return onLeader ? { exception, onLeader } : [];
    }),
  );
  return connections.sort((one, other) => one.exception.at - other.exception.at).slice(0, MAX_CONNECTIONS);
}

/** @returns {Pair[]} */
const serverPairs = ({ exception, onLeader }) => [
  { from: exception.place, to: placesOf(onLeader.warnings), isNamed: true },
  { from: onLeader.goodbye.place, to: [exception.place], isNamed: true },
];

/** Starts from a packet of a connection, in the capture of the host that logged a line. @returns {Pair[]} */
function packetPairs({ exception, onLeader }, { place }, logs) {
  const file = `${place.split('/')[0]}/${CAPTURE}`;
  if (!existsSync(join(logs, file))) return [];
  const socket = handlerOf(onLeader.goodbye).split('/').at(-1);
  const number = choosePacket(readFileSync(join(logs, file)), socket);
  const to = placesOf([exception, ...onLeader.warnings]);
  return number ? [{ from: `${file}:${number}`, to, isNamed: true }] : [];
}

/** kazoo logs no session id. @param {Map<string, Line[]>} servers @param {Truth} truth @returns {Pair[]} */
function sessionPairs(servers, truth, logs) {
  const serverLines = [...servers.values()].flat();
  const pairs = truth.clients.flatMap(({ host, sessions }) => {
    const expired = linesOf(logs, host, CLIENT_LOG, truth).find(({ text }) =>
      /Session has expired/.test(text),
    );
    const own = serverLines.filter(({ text }) => sessions.some((session) => text.includes(session)));
    return expired ? { from: expired.place, to: placesOf(own), isNamed: false } : [];
  });
  return pairs.slice(0, MAX_SESSIONS);
}

/** @param {Truth} truth @param {string} logs @returns {Pair[]} */
export function findPairs(truth, logs) {
  const hosts = Object.keys(truth.modeChanges);
  const servers = new Map(hosts.map((host) => [host, linesOf(logs, host, SERVER_LOG, truth)]));
  const connections = lostConnections(servers);
  const first = connections.at(0);
  const last = connections.at(-1);
  return [
    ...connections.flatMap(serverPairs),
    ...(first ? packetPairs(first, first.exception, logs) : []),
    ...(last ? packetPairs(last, last.onLeader.goodbye, logs) : []),
    ...sessionPairs(servers, truth, logs),
  ];
}

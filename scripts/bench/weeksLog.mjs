import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { followerStallLines, massExpiryLines } from './massExpiry.mjs';
import { outagesIn, roleLines, SERVERS, timestamper } from './outages.mjs';

export const START = Date.UTC(2026, 5, 1);
const HOUR_MS = 3_600_000;
/** About how much a server logs for each session. */
const BYTES_PER_SESSION = 190;
const REQUESTS_PER_SESSION = 10;

/** Returns the id of the nth session. The servers create sessions in turn. */
export const sessionId = (serial) =>
  `0x${1 + (serial % 5)}0000a4c${(0x1e00000 + Math.floor(serial / 5)).toString(16)}`;

/** Returns what a server logs about one short session, and the monitoring in between. */
function sessionLines(id, serial, isDebug) {
  const session = sessionId(serial);
  const worker = `NIOWorkerThread-${1 + (serial % 16)}`;
  const client = `/10.1.0.${1 + (serial % 200)}:${32_768 + (serial % 28_000)}`;
  const isOwn = 1 + (serial % 5) === id;
  const request = (_, cxid) =>
    `DEBUG [CommitProcessor:${id}:FinalRequestProcessor@148] - Processing request:: sessionid:${session} type:setData cxid:0x${cxid} zxid:0x1${(0x10000000 + serial).toString(16)} txntype:5 reqpath:n/a`;
  return [
    `INFO  [CommitProcessor:${id}:LearnerSessionTracker@116] - Committing global session ${session}`,
    ...(isDebug ? Array.from({ length: REQUESTS_PER_SESSION }, request) : []),
    isOwn &&
      `INFO  [RequestThrottler:QuorumZooKeeperServer@163] - Submitting global closeSession request for session ${session}`,
    isOwn &&
      serial % 23 === 0 &&
      `WARN  [${worker}:NIOServerCnxn@373] - Unexpected exception\nEndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = ${client}, session = ${session}\n\tat org.apache.zookeeper.server.NIOServerCnxn.doIO(NIOServerCnxn.java:333)`,
    serial % 10 === id && `INFO  [${worker}:NIOServerCnxn@517] - Processing mntr command from ${client}`,
  ].filter(Boolean);
}

/** Writes the logs of five healthy, busy servers and returns their outages. weeksLog.d.mts explains the options. */
export function writeWeeks(folder, options) {
  const { size, hours = 21 * 24, files = 10, outages: count = 10 } = options;
  const { gzip, debugServer, clockError, keepsLeader, hasMassExpiry, hasFollowerStall } = options;
  const outages = outagesIn(START, hours, (hours * HOUR_MS - HOUR_MS / 2) / count, keepsLeader);
  const perFile = Math.ceil(size / BYTES_PER_SESSION / files);
  for (const id of SERVERS) {
    const roles = roleLines(id, START, outages);
    if (hasMassExpiry) {
      const outage = outages[outages.length >> 1];
      roles.push(...massExpiryLines(id, outage));
      if (hasFollowerStall) roles.push(...followerStallLines(id, outage));
      roles.sort(([a], [b]) => a - b);
    }
    const withTimestamp = timestamper(id);
    mkdirSync(join(folder, `zk-${id}`), { recursive: true });
    let role = 'down';
    for (let file = 0; file < files; file++) {
      const lines = [];
      const log = (at, line) => lines.push(withTimestamp(at + (clockError?.(id, at) ?? 0), line));
      for (let serial = file * perFile; serial < (file + 1) * perFile; serial++) {
        const at = START + Math.floor((serial * hours * HOUR_MS) / (files * perFile)) + ((serial + id) % 3);
        while (roles[0]?.[0] <= at) {
          const [changedAt, line, nextRole] = roles.shift();
          if (line) log(changedAt, line);
          role = nextRole ?? role;
        }
        if (role === 'leading' || role === 'following')
          for (const line of sessionLines(id, serial, id === debugServer)) log(at, line);
      }
      const age = files - 1 - file;
      const path = join(folder, `zk-${id}`, age > 0 ? `zookeeper.log.${age}` : 'zookeeper.log');
      if (gzip && age > 0) writeFileSync(`${path}.gz`, gzipSync(lines.join(''), { level: 1 }));
      else writeFileSync(path, lines.join(''));
    }
  }
  return outages;
}

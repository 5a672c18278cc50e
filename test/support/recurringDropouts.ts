import { type Files, follows, leads, runs, serverLog, starts } from './diagnosis.ts';

const START = Date.parse('2026-03-02T10:00:00Z');

/** Returns the time of day `seconds` after 10:00:00, such as `10:06:40`. */
export const timeAt = (seconds: number): string =>
  new Date(START + seconds * 1000).toISOString().slice(11, 19);

/** The lines of a follower that loses its leader and rejoins two seconds later. */
export const dropsOut = (seconds: number): string =>
  `${timeAt(seconds)} WARN Follower: Exception when following the leader
java.io.EOFException
${timeAt(seconds)}.100 INFO QuorumPeer: LOOKING
${follows(timeAt(seconds + 2))}`;

/**
 * Returns the logs of three servers that run from 10:00:00 for `seconds`. Server 1 also logs `lines`, which
 * must be in time order.
 */
export const logsWith = (lines: readonly string[], seconds: number): Files =>
  Object.fromEntries(
    [1, 2, 3].map((myid) => [
      `zk-${myid}/zookeeper.log`,
      serverLog(
        myid,
        starts(timeAt(0)),
        (myid === 3 ? leads : follows)(timeAt(2)),
        ...(myid === 1 ? lines : []),
        runs(timeAt(seconds)),
      ),
    ]),
  );

/** Returns Markdown notes with a heading and the shell transcript of one command. */
export const notesWithCommand = (seconds: number, heading: string, command: string, host = 'zk-1'): string =>
  `# ${heading}

\`\`\`
[root@${host} ${timeAt(seconds)} ~]$${command}
[root@${host} ${timeAt(seconds)} ~]$date
Mon Mar  2 ${timeAt(seconds)} UTC 2026
\`\`\`
`;

/** Builds the syslog of host zk-1 from messages, each with its time in seconds after 10:00:00. */
export const syslog = (messages: readonly (readonly [seconds: number, text: string])[]): string =>
  messages
    .toSorted(([a], [b]) => a - b)
    .map(([seconds, text]) => `Mar  2 ${timeAt(seconds)} zk-1 ${text}\n`)
    .join('');

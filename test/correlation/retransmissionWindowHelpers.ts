import assert from 'node:assert/strict';
import type { Correlation, Hit } from '../../server/src/protocol/correlation.ts';
import { LogFolder } from '../support/logFolder.ts';
import { correlateAt } from '../support/workspace.ts';

export const LEADER = 'dogfood-idc-elf-19-43';
export const LEARNER = 'dogfood-idc-elf-19-41';
export const SOCKET = '10.255.0.143:2888 → 10.255.0.141:41168';
/**
 * The seconds in which the socket's RetransTotal rose. Each time is the end of such a second, on 2023-10-24
 * in UTC.
 */
export const RETRANSMITTED = ['02:31:50', '02:31:53', '02:31:55', '02:32:02', '02:32:21'];
export const unixSeconds = (time: string): number => Date.parse(`2023-10-24T${time}Z`) / 1000;

const readTimeout = (time: string, port: number): string =>
  `2023-10-24T${time} [myid:] - ERROR [LearnerHandler-/10.255.0.141:${port}:LearnerHandler@615] - Unexpected exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out
        at java.net.SocketInputStream.socketRead0(Native Method) ~[?:1.8.0_131]
`;
/** The leader's log: five read timeouts of the same learner. */
const LEADER_LOG =
  readTimeout('07:01:13,084', 33556) +
  readTimeout('10:32:31,666', 41168) +
  readTimeout('10:32:42,971', 56950) +
  readTimeout('10:36:22,892', 57366) +
  readTimeout('10:39:17,733', 41480);

/**
 * A zoo.cfg with the usual read timeout: tickTime × syncLimit = 10 s. That fits the log, in which two
 * timeouts are 11.3 s apart. The first retransmission is 42 s before the second timeout, and is in the
 * correlation window only because it is on the same connection.
 */
export const CONFIG = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\n';

export function incidentFolder(): LogFolder {
  return new LogFolder({ [`${LEADER}/zookeeper.log`]: LEADER_LOG, [`${LEADER}/zoo.cfg`]: CONFIG });
}

/** Correlates from the log's second timeout, and checks that the window includes the retransmissions. */
export async function correlateSecondTimeout(folder: LogFolder): Promise<Correlation> {
  const answer = await correlateAt(folder, `${LEADER}/zookeeper.log`, 3);
  assert.equal(answer.pivot.instant, Date.parse('2023-10-24T02:32:31.666Z'));
  assert.equal(
    answer.window.reason,
    '10 s before: tickTime 2000 × syncLimit 5; extended to 42.7 s for TCP retransmissions on …:2888 → …:41168',
  );
  assert.deepEqual(answer.window.notes?.at(-1), `TCP retransmissions on ${SOCKET} started 42.7 s earlier`);
  assert.equal(answer.window.from, Date.parse('2023-10-24T02:31:49Z'));
  assert.equal(answer.window.to, answer.pivot.instant + 5_000);
  return answer;
}

export const retransmissions = (answer: Correlation): Hit[] =>
  answer.logs
    .flatMap(({ hits }) => hits)
    .filter(({ kind }) => kind === 'retransmission')
    .sort((a, b) => a.instant - b.instant);

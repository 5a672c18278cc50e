// Small ensembles with one fault each, to correlate in. All run from 10:00 to 10:05, and server 3 leads.
import { gcLogUntil } from './clientLogs.ts';
import { ensemble, type Files, follows, leads, starts } from './diagnosis.ts';

export const looks = (time: string): string => `${time} INFO QuorumPeer: LOOKING`;

export const losesLeader = (
  time: string,
  exception = 'java.net.SocketTimeoutException: Read timed out',
): string => `${time} WARN Follower: Exception when following the leader\n${exception}\n${looks(time)}`;

export const accepts = (myid: number): string =>
  `10:00:02.100 INFO LearnerHandler: Follower sid: ${myid} : info : 10.0.0.${myid}:2888:3888:participant`;

export const dropsFollower = (time: string, myid: number): string =>
  `${time} WARN LearnerHandler: ******* GOODBYE /10.0.0.${myid}:4000 ********`;

export const zooCfg = (net = 0): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\n${[1, 2, 3].map((myid) => `server.${myid}=10.0.${net}.${myid}:2888:3888\n`).join('')}`;

/** Server 1 pauses from 10:01:40 to 10:02:00, and is back 2 s later. The leader drops it at 10:01:50. */
export const followerPauses: Files = {
  ...ensemble({
    1: [losesLeader('10:02:00.100', 'java.io.EOFException'), follows('10:02:02')],
    3: [
      accepts(1),
      '10:01:50 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out',
      dropsFollower('10:01:50.001', 1),
    ],
  }),
  'zk-1/gc.log': gcLogUntil('10:02:00'),
  'zk-1/zoo.cfg': zooCfg(),
};

/** The leader's disk is full at 10:02:00. Server 2 leads from 10:02:10, and server 3 is back at 10:03:00. */
export const leaderFails: Files = ensemble({
  1: [losesLeader('10:02:00.500', 'java.io.EOFException'), follows('10:02:10')],
  2: [losesLeader('10:02:00.510', 'java.io.EOFException'), leads('10:02:10', 2)],
  3: [
    '10:02:00 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:3\njava.io.IOException: No space left on device',
    starts('10:03:00'),
    follows('10:03:02'),
  ],
});

/** Puts the cursor on the first line of a file that has a text. */
export const withCursor = (files: Files, name: string, text: string): Files => ({
  ...files,
  [name]: files[name]!.replace(text, `<|>${text}`),
});

export const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

/** Puts two ensembles into the folders `prod` and `test`. */
export const twoEnsembles = (prod: Files, test: Files): Files => ({
  ...inFolder('prod', { ...prod, 'zk-1/zoo.cfg': zooCfg(0) }),
  ...inFolder('test', {
    ...Object.fromEntries(
      Object.entries(test).map(([name, text]) => [
        name,
        text.replaceAll(',200', ',250').replaceAll('10.0.0.', '10.0.1.'),
      ]),
    ),
    'zk-1/zoo.cfg': zooCfg(1),
  }),
});

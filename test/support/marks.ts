// Lines about lost connections, and the marks that Correlate gives them.
import assert from 'node:assert/strict';
import { markLabel } from '../../client/src/views/lineUp/markLabel.ts';
import { pickLayout } from '../../client/src/views/pickLines.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { finishCorrelation } from '../../server/src/features/correlate/finishCorrelation.ts';
import { type Correlation, logInFile } from '../../server/src/protocol/index.ts';
import type { Settings } from '../../server/src/workspace/settings.ts';
import { ensemble, type Files } from './diagnosis.ts';
import { LogFolder } from './logFolder.ts';
import { createWorkspace } from './workspace.ts';

/** Gives a short line another thread than `main`, which is written as `<thread> ` before its message. */
export const withThreads = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([name, text]) => [
      name,
      text.replaceAll(/\[main(:\S+\] - )<(\S+)> /g, '[$2$1'),
    ]),
  );

const handler = (myid: number, port: number): string => `<LearnerHandler-/10.0.0.${myid}:${port}>`;

export const accepts = (time: string, myid: number, port = 4000): string =>
  `${time} INFO LearnerHandler: ${handler(myid, port)} Follower sid: ${myid} : info : 10.0.0.${myid}:2888:3888:participant`;

export const timesOut = (time: string, myid: number, port = 4000): string =>
  `${time} ERROR LearnerHandler: ${handler(myid, port)} Unexpected exception causing shutdown while sock still open
java.net.SocketTimeoutException: Read timed out`;

export const goodbye = (time: string, myid: number, port = 4000): string =>
  `${time} WARN LearnerHandler: ${handler(myid, port)} ******* GOODBYE /10.0.0.${myid}:${port} ********`;

export const losesLeader = (time: string, exception = 'SocketTimeoutException: Read timed out'): string =>
  `${time} WARN Follower: Exception when following the leader
java.net.${exception}
${time} INFO QuorumPeer: LOOKING`;

/** The main thread of server 1, which shows its address. */
export const PEER = '<QuorumPeer[myid=1](plain=10.0.0.1:2181)(secure=disabled)>';

export const JOINS = [accepts('10:00:02.100', 1), accepts('10:00:02.110', 2)];

interface Setup {
  readonly settings?: Partial<Settings>;
  /** The files in the editor's tabs. */
  readonly open?: readonly string[];
}

/** Correlates from the first line with a text, given as `FILE TEXT`. */
export async function correlateFrom(
  shortFiles: Files,
  start: string,
  { settings, open = [] }: Setup = {},
): Promise<{ answer: Correlation; markIn: (file: string) => string }> {
  const files = withThreads(shortFiles);
  const [name = '', text = ''] = start.split(/ (.*)/);
  const line = files[name]?.split('\n').findIndex((candidate) => candidate.includes(text)) ?? -1;
  assert.ok(line >= 0, start);
  const folder = new LogFolder(files);
  const snapshot = await createWorkspace(folder, settings).snapshot();
  const around = await correlate(snapshot, { uri: folder.uri(name), line, provisional: false });
  const answer = await finishCorrelation(around, snapshot, { openUris: open.map((tab) => folder.uri(tab)) });
  /** Returns the label above a file's marked line, and the time and message of that line. */
  const markIn = (file: string): string => {
    const isInFile = (uri: string): boolean => uri === folder.uri(file);
    const log = logInFile(answer, isInFile);
    if (log?.marked?.line === undefined) return log?.explanation ?? 'nothing';
    const marked = files[file]?.split('\n')[log.marked.line] ?? '';
    return `${markLabel(answer, isInFile, log.marked.line)} | ${marked.slice(11, 23)} ${marked.split('] - ').at(-1)?.slice(0, 30)}`.trim();
  };
  return { answer, markIn };
}

export const markOf = async (files: Files, start: string, file: string, setup?: Setup): Promise<string> =>
  (await correlateFrom(files, start, setup)).markIn(file);

export const nameOf = (uri: string): string => uri.split('/').slice(-2).join('/');
export const otherEndsOf = (answer: Correlation): string[] =>
  pickLayout(answer).otherEnds.map(({ uri }) => nameOf(uri));

export const TWO_DROPPED = ensemble({
  1: [losesLeader('10:01:00.000')],
  2: [losesLeader('10:01:00.003')],
  3: [
    ...JOINS,
    timesOut('10:01:00.001', 2),
    timesOut('10:01:00.002', 1),
    goodbye('10:01:00.003', 1),
    goodbye('10:01:00.004', 2),
  ],
});

import { ensemble, type Files, follows, serverLog, starts } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { table } from '../../support/table.ts';

/** Returns the title, and the labels of the rows before the message's general meaning. The cause has its text. */
async function causeIn(files: Files, isVsCode = false): Promise<string> {
  const [title, ...rows] = (await hoverIn(files, { isVsCode })).split('\n');
  const added = rows.filter((row) => /^(?:Cause|Known bug|What to do) \|/.test(row));
  return [title, ...added.map((row) => row.replace(/^(What to do) \|.*/, '$1'))].join('\n');
}

const refuses = (time: string, cursor = '', host = '10.4.1.7'): string =>
  `${time} WARN RateLogger: ${cursor}Error accepting new connection: Too many connections from /${host} - max is 60`;
const FLOOD = [refuses('10:01:00'), refuses('10:01:05')];
const dies = (cursor: string): string[] => [
  '10:00:03 INFO Environment: Server environment:zookeeper.version=3.5.7-0a1b2c, built on 01/02/2020',
  `10:01:00 ERROR NIOServerCnxnFactory: ${cursor}Thread Thread[WorkerReceiver[myid=1],5,main] died\njava.nio.BufferUnderflowException`,
];

table('the hover on a message names the cause', causeIn, [
  [
    'that the line shows',
    ensemble({ 1: [refuses('10:01:00', '<|>'), refuses('10:01:05')] }),
    `
Too many connections from one host
Cause | Too many connections · 10.4.1.7
What to do`,
  ],
  [
    'on a repeat of that line',
    ensemble({ 1: [refuses('10:01:00'), refuses('10:01:05', '<|>')] }),
    `
Too many connections from one host
Cause | Too many connections · 10.4.1.7
What to do`,
  ],
  [
    'and its known bug',
    ensemble({ 1: dies('<|>') }),
    `
Thread Thread[WorkerReceiver[myid=1],5,main] died
Cause | Vote receiver died · server 1
Known bug | This is probably ZOOKEEPER-3769, fixed in 3.5.8, 3.6.1 and 3.7.0. A truncated or malformed vote ends the thread that receives votes.
What to do`,
  ],
  [
    'not on another message of that time',
    ensemble({
      1: [
        FLOOD[0]!,
        '10:01:02 WARN NIOServerCnxn: <|>Unable to read additional data from client sessionid 0x0, likely client has closed socket',
        FLOOD[1]!,
      ],
    }),
    'Client closed the connection',
  ],
  [
    'not on the same line of another log',
    ensemble({
      1: FLOOD,
      2: ['10:01:00 INFO NIOServerCnxn: <|>Processing ruok command from /10.0.0.9:40000'],
    }),
    'Four-letter-word command',
  ],
  [
    'not if it is unknown',
    ensemble({
      1: [
        '10:01:00 WARN Follower: <|>Exception when following the leader',
        '10:01:00 INFO QuorumPeer: LOOKING',
        follows('10:01:02'),
      ],
    }),
    'Leader lost',
  ],
]);

table('in VS Code, a cause links to its details', (files: Files) => causeIn(files, true), [
  [
    'on its line',
    ensemble({ 1: [refuses('10:01:00', '<|>'), refuses('10:01:05')] }),
    `
Too many connections from one host · Details
Cause | Too many connections · 10.4.1.7
What to do`,
  ],
]);

/** Returns the first words of the advice, and what it says about further steps. */
async function adviceIn(failure: string): Promise<string> {
  const log = serverLog(1, starts('10:00:00'), follows('10:00:02'), failure);
  const advice = /^What to do \| (.*)/m.exec(await hoverIn({ 'zk-1/zookeeper.log': log }))?.[1] ?? '';
  return advice
    .replace(/^((?:\S+ ){5}).*?(The list of incidents.*)?$/, '$1… $2')
    .replace(/all \d+/, 'all N')
    .trim();
}

table('the advice in a hover', adviceIn, [
  [
    'is its first step if it is long',
    refuses('10:01:00', '<|>'),
    'Find the application on 10.4.1.7 … The list of incidents has all N steps.',
  ],
  ['is whole if it is short', dies('<|>').join('\n'), '⚠ Outage risk. Restart server …'],
  [
    'is no risky step alone',
    `${starts('10:01:00').split('\n').slice(0, 2).join('\n')}\n10:01:01 ERROR QuorumPeer: <|>Unable to load database on disk\njava.io.IOException: No snapshot found, but there are log entries. Something is broken!`,
    'Before you stop anything, copy … The list of incidents has all N steps.',
  ],
]);

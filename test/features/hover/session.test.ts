import { explainSession } from '../../../server/src/features/hover/session.ts';
import type { HoverSessions } from '../../../server/src/features/hover/context.ts';
import { sessionAnswer } from '../../../server/src/features/sessions/session.ts';
import { zookeeper } from '../../../server/src/formats/zookeeper/index.ts';
import type { SessionAnswer, SessionInLogs } from '../../../server/src/protocol/session.ts';
import {
  FIRST_SESSION as ID,
  javaConnects,
  kafkaLog,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import { type Files, runs, serverLog } from '../../support/diagnosis.ts';
import { hoverIn } from '../../support/hoverIn.ts';
import { visibleLines } from '../../support/markdown.ts';
import { dialectOf } from '../../support/section.ts';
import { table } from '../../support/table.ts';

/** Leaves out the title and the three parts of the id. */
const belowParts = (text: string): string => text.split('\n').slice(4).join('\n');

const expires = (id: string): string =>
  `10:02:00 INFO ZooKeeperServer: Expiring session ${id}, timeout of 6000ms exceeded`;
const withExpiry = serversWithSessions({ 3: [expires(ID)] });

table(
  "a session's hover in VS Code",
  async (files: Files) => belowParts(await hoverIn(files, { isVsCode: true })),
  [
    [
      'correlates around its own line',
      serversWithSessions({ 3: [expires(`<|>${ID}`)] }),
      `
Created 10:01:00 · expired 10:02:00
History · References · Correlate → zk-3/zookeeper.log:7 · Copy`,
    ],
    [
      "correlates around the session's end from a line without a date",
      {
        ...withExpiry,
        'app.log': kafkaLog(javaConnects('10:01:00'), `10:02:30 Failed\nCaused by: lost session <|>${ID}`),
      },
      `
Created 10:01:00 · expired 10:02:00
Connected from 10.0.5.5
History · References · Correlate → zk-3/zookeeper.log:7 · Copy`,
    ],
    [
      'correlates around the first mention of a session that did not end',
      serversWithSessions({ 2: [`10:02:00 WARN Plugin: Failed\nCaused by: lost session <|>${ID}`] }),
      `
Created 10:01:00 · last seen 10:02:00
History · References · Correlate → zk-1/zookeeper.log:6 · Copy`,
    ],
    [
      'is about the time of its line',
      { ...withExpiry, 'app.log': kafkaLog(javaConnects('10:01:00', `<|>${ID}`)) },
      `
Created 10:01:00 · expired 10:02:00: the client stopped logging and sending pings
Connected from 10.0.5.5
History · References · Correlate → app.log:4 · Copy`,
    ],
  ],
);

table("a session's hover in another editor", hoverIn, [
  [
    'names the command for its history',
    serversWithSessions({ 3: [expires(`<|>${ID}`)] }),
    `
Session 0x100007a1b2c0001 = 0x01 00007a1b2c 0001
myid | 0x01 | 1 · zk-1 (10.0.0.1)
timestamp | 0x00007a1b2c | host uptime 02:13:22.348 when the server took its role (not a date)
counter | 0x0001 | 1
Created 10:01:00 · expired 10:02:00
Full history: log-lens session 0x100007a1b2c0001 FOLDER`,
  ],
  [
    'explains the id of no session',
    { 'zookeeper.log': serverLog(1, '10:00:00 WARN NIOServerCnxn: Close of session <|>0x0') },
    `
Session 0x0
Session id 0 means that the client has no session yet.`,
  ],
]);

const decoded = sessionAnswer(BigInt(ID));
const searched = (logs: Partial<SessionInLogs> = {}): SessionAnswer => ({
  ...decoded,
  logs: { life: [], pending: [], notes: [], sharesHashWith: [], ...logs },
});

function statusOf(sessions: Partial<HoverSessions> | undefined): string {
  const context = {
    dialect: dialectOf(zookeeper, serverLog(1, runs('10:00:00'))),
    clock: undefined,
    ...(sessions && { sessions: { answer: undefined, skippedLogs: 0, ...sessions } }),
  };
  const markdown = explainSession(BigInt(ID), { line: 0, character: 0, record: undefined }, context);
  return belowParts(visibleLines(markdown).join('\n'));
}

table("a session's hover says how complete its search was", statusOf, [
  ['without a search', undefined, ''],
  ['before any answer', {}, 'The logs are still being read.'],
  ['with one log to go', { answer: searched({ pending: ['a'] }) }, 'One log is still being read.'],
  ['with two logs to go', { answer: searched({ pending: ['a', 'b'] }) }, '2 logs are still being read.'],
  ['before the causes are known', { answer: searched(), isPartial: true }, 'The logs are still being read.'],
  ['with skipped logs', { answer: searched(), skippedLogs: 3 }, 'Logs not searched: 3'],
  [
    'with too many sessions',
    { answer: searched({ omissions: ['a.log has too many sessions.'] }) },
    'Incomplete: a.log has too many sessions.',
  ],
  ['after a complete search', { answer: searched() }, 'Not found in the logs.'],
  ['without logs', { answer: decoded }, ''],
]);

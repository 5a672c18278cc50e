import {
  clockErrorText,
  countText,
  escapeLabel,
  escapeNotification,
  fileAndLine,
  memberText,
  unreadText,
} from '../../client/src/views/labels.ts';
import { distanceText } from '../../client/src/views/pickLines.ts';
import { table } from '../support/table.ts';

table('a distance in a row', distanceText, [
  ['is zero below half a millisecond', -0.4, '0 ms'],
  ['has milliseconds below a second', -999.4, '−999 ms'],
  ['has tenths from a second', 999.5, '+1.0 s'],
  ['is never 60.0 s', 59_950, '+1 min'],
  ['has minutes', -125_000, '−2 min 5 s'],
]);

table("a clock's error", clockErrorText, [
  ['is nothing if it would round to zero', 49, ''],
  ['is fast', 2_340, '2.3 s fast'],
  ['is slow', -50, '0.1 s slow'],
  ['has minutes', -125_000, '2 min 5 s slow'],
]);

table("a server's tooltip", memberText, [
  ['says that the role is unknown', { name: 'zk-1' }, 'zk-1 · role at this time unknown'],
  [
    'has a state without a role',
    { name: 'zk-1', state: 'paused', note: 'previously leader' },
    'zk-1 · paused at this time · previously leader',
  ],
  [
    'has all that is known',
    {
      name: 'zk-1',
      myid: 1,
      address: '10.0.0.1',
      role: 'leading',
      epoch: 7,
      turns: [
        { role: 'looking', deltaMs: 34 },
        { role: 'following', deltaMs: 2_100 },
      ],
    },
    'zk-1 · myid 1 · 10.0.0.1 · leader at this time · epoch 7 · then looking +0.034 s, follower +2.100 s',
  ],
]);

table(
  'a place',
  ([uri, line]: [string, number?]) => fileAndLine(uri, line === undefined ? undefined : { line }),
  [
    ['counts lines from 1', ['file:///logs/zookeeper.log', 0], 'zookeeper.log:1'],
    ['is the plain name of a shared file', ['file:///logs/my%20syslog#kafka'], 'my syslog'],
  ],
);

table('log text', (text: string) => `${escapeLabel(text)} | ${escapeNotification(text)}`, [
  ['shows no icon in a label', '$(error) x', '\\$(error) x | $(error) x'],
  ['makes no link in a notification', '[a](command:b)', '[a](command:b) | [a] (command:b)'],
]);

table(
  'a count',
  (count: number) =>
    (['log', 'server', 'incident', 'outage', 'file'] as const)
      .map((noun) => countText(count, noun))
      .join(', '),
  [
    ['of one', 1, '1 log, 1 server, 1 incident, 1 outage, 1 file'],
    ['of two', 2, '2 logs, 2 servers, 2 incidents, 2 outages, 2 files'],
  ],
);

const unread = { uri: 'file:///a.7z', reason: 'not supported' };

table('the unread files', unreadText, [
  ['are counted', [unread], '1 file not read'],
  ['may have been read in part', [unread, { ...unread, partly: true }], '2 files not fully read'],
]);

import { checkPartialLogs } from '../support/partialLogs.ts';

// The faults recorded in fixtures/hangsAndCuts/first. Each row has the fault, its start (mm:ss), the servers
// at fault, the seconds until recovery, and the start of the expected description.
checkPartialLogs('first', [
  ['two followers are frozen', '12:56', [1, 3], 20, 'Servers 1 and 3 logged nothing for up to about 8.9 s'],
  [
    'a frozen follower is killed',
    '13:27',
    [1],
    25,
    'Server 1 stopped responding for 8 s, and then its process ended',
  ],
  [
    'a frozen leader is killed',
    '13:59',
    [5],
    30,
    'Server 5 (leader) stopped responding for 12 s, and then its process ended',
  ],
  ['a follower is cut off', '14:36', [2], 35, 'Server 2 was probably cut off'],
  ['the leader is left with a minority', '15:21', [4], 40, 'Server 4 (leader) and server 3 were'],
  ['a link drops packets one way', '16:15', [2], 35, 'Server 2 was probably cut off'],
  [
    'the host of the leader is gone',
    '17:01',
    [5],
    40,
    'Server 5 (leader) stopped responding until its next start',
  ],
  [
    'leader and follower are frozen',
    '18:29',
    [5, 2],
    25,
    'Server 5 (leader) and server 2 probably paused or froze for up to about 10 s',
  ],
  ['a follower is restarted', '19:02', [3], 15, 'Server 3 stopped or crashed'],
  ['a follower is frozen for good', '20:44', [1], 14, 'Server 1 stopped responding and logging.'],
]);

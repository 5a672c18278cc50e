import { checkPartialLogs } from '../support/partialLogs.ts';

// Checks the diagnosis of faults in a recorded ZooKeeper 3.4 ensemble when parts of the logs are missing.
// Each row has the fault, its start (mm:ss), the servers at fault, the seconds until recovery, and the start
// of the description expected from complete logs.
checkPartialLogs('3.4', [
  ['followers of 3.4 are frozen', '45:56', [2, 4], 20, 'Servers 2 and 4 logged nothing'],
  ['a frozen leader of 3.4 is killed', '46:59', [5], 30, 'Server 5 (leader) stopped responding for'],
  ['a follower of 3.4 is cut off', '47:35', [2], 35, 'Server 2 was probably cut off'],
  ['a leader of 3.4 is left with a minority', '48:20', [4], 40, 'Server 4 (leader) and server 5 were'],
  ['a link of 3.4 drops packets one way', '49:15', [1], 35, 'Server 1 was probably cut off'],
  ['a follower of 3.4 is restarted', '52:01', [1], 15, 'Server 1 stopped or crashed'],
]);

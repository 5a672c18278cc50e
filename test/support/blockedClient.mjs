import { noisyApplication, noisySyslog } from './noisyLogs.mjs';
import { unknownCauseLogs } from './unknownCause.mjs';

export const COMMAND = 'nft add rule inet filter output tcp dport 2181 drop';
export const COMPLAINT = 'Giving up the catalogue lock';

/** Returns the lines of a login in which a user runs one command, `at` seconds after 10:00. */
export const loginThatRuns = (at, command) => [
  [at, 'sshd[901]: Accepted publickey for ops from 10.0.0.9 port 40112 ssh2'],
  [at, 'sshd[901]: pam_unix(sshd:session): session opened for user ops(uid=1000) by (uid=0)'],
  [at, 'systemd[1]: Started session-7.scope - Session 7 of User ops.'],
  [at, `sudo:      ops : TTY=pts/0 ; PWD=/home/ops ; USER=root ; COMMAND=/usr/sbin/${command}`],
  [at + 1, 'sshd[901]: Disconnected from user ops 10.0.0.9 port 40112'],
];

/** Returns a healthy ensemble, and an application that complains at 10:05:20, 20 s after a command on its host. */
export const blockedClientLogs = () => ({
  ...Object.fromEntries(
    Object.entries(unknownCauseLogs([])).filter(([name]) => name.endsWith('zookeeper.log')),
  ),
  'shop-1/syslog': noisySyslog('shop-1', 1, [
    ...loginThatRuns(300, COMMAND),
    ...loginThatRuns(400, 'nft flush ruleset'),
  ]),
  'shop-1/catalogue.log': noisyApplication(2, [[320, `ERROR [main] com.example.Lock - ${COMPLAINT}`]]),
  'mail-1/syslog': noisySyslog('mail-1', 3, loginThatRuns(270, 'postfix reload')),
});

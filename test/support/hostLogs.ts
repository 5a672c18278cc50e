// The logs of hosts, and a fault that their actions can come before.
import { FIRST_SESSION, gcLogUntil, javaConnects, kafkaLog, serversWithSessions } from './clientLogs.ts';
import type { Files } from './diagnosis.ts';

/** Writes a host's syslog from lines such as `10:01:59.500 CRON[7]: …`. By default it begins two hours earlier. */
export const syslog = (host: string, lines: readonly string[], from = '08:00:07.100'): Files => ({
  [`${host}/syslog`]: [
    `${from} sshd[40]: Accepted publickey for ops from 10.0.9.9 port 50000 ssh2`,
    `${from} systemd[1]: Started chrony.service - NTP client.`,
    ...lines,
    '10:20:00.100 sshd[41]: Accepted publickey for ops from 10.0.9.9 port 50001 ssh2',
  ]
    .map((line) => `2026-03-02T${line.slice(0, 12)}+00:00 ${host} ${line.slice(13)}\n`)
    .join(''),
});
export const cron = (time: string, job: string): string =>
  `${time} CRON[7]: (root) CMD (/usr/local/sbin/${job})`;
export const sudo = (time: string, command: string): string =>
  `${time} sudo:      ops : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/${command}`;
export const unit = (time: string, verb: string, name: string): string =>
  `${time} systemd[1]: ${verb} ${name}.service - The unit ${name}.`;

export const timesOut = (time: string, ms: number): string =>
  `${time} Client session timed out, have not heard from server in ${ms}ms for session id ${FIRST_SESSION}`;
export const reconnects = (
  time: string,
): string => `${time} Opening socket connection to server zk2/10.0.0.2:2181.
${time} Session establishment complete on server zk2/10.0.0.2:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000`;

/** The client on `shop1` pauses from 10:02:00 for 20 s, and loses its session. */
export const pausedClient: Files = {
  ...serversWithSessions({
    3: [`10:02:06 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
  }),
  'shop1/orders/orders.log': kafkaLog(
    javaConnects('10:01:00'),
    timesOut('10:02:20.010', 20_500),
    `10:02:20.900 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`,
  ),
  'shop1/orders/gc.log': gcLogUntil('10:02:20'),
};

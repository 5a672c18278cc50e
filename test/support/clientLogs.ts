import { ensemble, type Files } from './diagnosis.ts';

/** Sessions that servers 1 and 2 create at 10:01:00.000 and 10:03:00.000. */
export const FIRST_SESSION = '0x100007a1b2c0001';
export const SECOND_SESSION = '0x200007a1b3d0001';

/** Returns the UTC logs of three servers that commit both sessions, with each myid's `lines` in between. */
export const serversWithSessions = (
  lines: { readonly [Id in 1 | 2 | 3]?: readonly string[] } = {},
): Files => {
  const serverLines = (myid: 1 | 2 | 3): string[] => [
    `10:01:00.00${myid - 1} INFO LearnerSessionTracker: Committing global session ${FIRST_SESSION}`,
    ...(lines[myid] ?? []),
    `10:03:00.00${myid - 1} INFO LearnerSessionTracker: Committing global session ${SECOND_SESSION}`,
  ];
  const configs = [1, 2, 3].map((myid) => `server.${myid}=10.0.0.${myid}:2888:3888\n`).join('');
  return {
    ...ensemble({ 1: serverLines(1), 2: serverLines(2), 3: serverLines(3) }),
    'zk-1/zoo.cfg': `tickTime=2000\n${configs}`,
  };
};

/**
 * Returns a function that converts shorthand such as `10:00:05.120 text` to log lines in the given layout.
 * Lines without a time, such as a stack trace, are left unchanged.
 */
export const logWriter =
  (layout: (time: string, fraction: string, text: string) => string) =>
  (...lines: readonly string[]): string =>
    lines
      .flatMap((line) => line.split('\n'))
      .map((line) => {
        const [, time, fraction = '000', text = ''] = /^(\d\d:\d\d:\d\d)(?:\.(\d{3}))? (.*)/.exec(line) ?? [];
        return `${time === undefined ? line : layout(time, fraction, text)}\n`;
      })
      .join('');

export const kafkaLog = logWriter(
  (time, fraction, text) => `[2026-03-02 ${time},${fraction}] INFO ${text} (org.apache.zookeeper.ClientCnxn)`,
);

export const hbaseLog = logWriter(
  (time, fraction, text) =>
    `2026-03-02 ${time},${fraction} WARN  [regionserver/rs1:16020] hbase.Server: ${text}`,
);

export const goLog = logWriter((time, _, text) => `2026/03/02 ${time} ${text}`);

/** The Java client's lines for a new session on server 1, within a tenth of a second after `time`. */
export const javaConnects = (time: string, id = FIRST_SESSION): string =>
  `${time}.000 Initiating client connection, connectString=zk1:2181,zk2:2181/app sessionTimeout=60000 watcher=a.W@1
${time}.000 Opening socket connection to server zk1/10.0.0.1:2181.
${time}.000 Socket connection established, initiating session, client: /10.0.5.5:40100, server: zk1/10.0.0.1:2181
${time}.040 Session establishment complete on server zk1/10.0.0.1:2181, session id = ${id}, negotiated timeout = 6000`;

/** Returns a GC log with a 20 s Full GC that ends at `time` (`hh:mm:ss`), followed by a short pause. */
export const gcLogUntil = (time: string, offset = '+0000'): string =>
  `[2026-03-02T${time}.000${offset}][90.000s][info][gc] GC(3) Pause Full (Allocation Failure) 900M->800M(1000M) 20000.000ms
[2026-03-02T${time}.900${offset}][90.900s][info][gc] GC(4) Pause Young (Allocation Failure) 900M->800M(1000M) 3.000ms
`;

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

const START = Date.UTC(2026, 2, 2);
const HOUR_MS = 3_600_000;
const CLIENT = 'org.apache.zookeeper.ClientCnxn';
const SEND_THREAD = `\tat ${CLIENT}$SendThread.run(ClientCnxn.java:1290)`;

const dateOf = (at) => new Date(at).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',');

const LAYOUTS = {
  kafka: (at, level, logger, text) => `[${dateOf(at)}] ${level} ${text} (${logger})`,
  'level-first': (at, level, logger, text) => `${level.padEnd(5)} [${dateOf(at)}] ${logger}: ${text}`,
};

const opening = (server) => [0, 'INFO', `Opening socket connection to server ${server}.`];
const closing = (session, server) =>
  `Session ${session} for server ${server}, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.`;

/** For each way to fail, the lines of one attempt: the ms after its start, the level, the text, and an exception. */
const ATTEMPTS = {
  refused: ({ server }) => [
    opening(server),
    [1, 'INFO', `Socket error occurred: ${server}: Connection refused`],
  ],
  traces: ({ server, session }) => [
    opening(server),
    [2, 'WARN', closing(session, server), `java.net.ConnectException: Connection refused\n${SEND_THREAD}`],
  ],
  timeouts({ server, session, number }) {
    const ms = 6_000 + (number % 7);
    const text = `Client session timed out, have not heard from server in ${ms}ms for sessionid ${session}`;
    return [
      opening(server),
      [ms, 'WARN', text],
      [ms + 1, 'INFO', `${text}, closing socket connection and attempting reconnect`],
    ];
  },
  'no-quorum': (attempt) => {
    const { server, session, number } = attempt;
    if (number % 3 > 0) return ATTEMPTS.refused(attempt);
    const client = `/10.7.1.9:${32_768 + (number % 20_000)}`;
    return [
      opening(server),
      [1, 'INFO', `Socket connection established, initiating session, client: ${client}, server: ${server}`],
      [3, 'INFO', endOfStream(session)],
    ];
  },
};

const endOfStream = (session) =>
  `Unable to read additional data from server sessionid ${session}, likely server has closed socket`;
const serverAt = (number) => `zk-${1 + (number % 3)}/10.7.0.${1 + (number % 3)}:2181`;

export const FAILURES = Object.keys(ATTEMPTS);

/**
 * Writes the logs of Kafka brokers, which rotate every hour and are never deleted. The brokers cannot connect to
 * ZooKeeper in the last `downHours`, and retry about once a second. Returns how many attempts failed.
 */
export function writeBrokers(folder, options) {
  const { brokers = 3, hours, downHours, failure = 'refused', layout = 'kafka', gzip = false } = options;
  let attempts = 0;
  for (let id = 1; id <= brokers; id++) {
    const logs = join(folder, `broker-${id}`, 'logs');
    mkdirSync(logs, { recursive: true });
    const client = clientRecords(id, START + (hours - downHours) * HOUR_MS + 600_000, failure);
    let next = client.next().value;
    for (let hour = 0; hour < hours; hour++) {
      const [from, isLast] = [START + hour * HOUR_MS, hour === hours - 1];
      const records = routine(
        from,
        `[GroupCoordinator ${id}]: Removed 0 expired offsets.`,
        'kafka.coordinator',
      );
      for (; next.at < from + HOUR_MS; next = client.next().value) {
        records.push(next);
        if (next.isFailure) attempts++;
      }
      const write = (name, lines) => {
        const text = textOf(lines, LAYOUTS[layout]);
        const path = join(logs, isLast ? name : `${name}.${dateOf(from).slice(0, 13).replace(' ', '-')}`);
        if (gzip && !isLast) writeFileSync(`${path}.gz`, gzipSync(text));
        else writeFileSync(path, text);
      };
      write('server.log', records);
      if (id === 1)
        write('controller.log', routine(from, 'Checking the balance of leaders', 'kafka.controller'));
    }
  }
  return attempts;
}

/** Creates the records that a broker logs every four minutes. */
const routine = (from, text, logger) =>
  Array.from({ length: 15 }, (_, index) => ({
    at: from + 700 + index * 240_000,
    level: 'INFO',
    logger,
    text,
  }));

const textOf = (records, layout) =>
  records
    .sort((a, b) => a.at - b.at)
    .map(
      ({ at, level, logger, text, thrown }) =>
        `${layout(at, level, logger, text)}\n${thrown ? `${thrown}\n` : ''}`,
    )
    .join('');

/** Yields the records of a client that connects, loses its connection at `lostAt`, and retries for ever. */
function* clientRecords(id, lostAt, failure) {
  const session = `0x${id}00003b7d410000`;
  const info = (at, text) => ({ at, level: 'INFO', logger: CLIENT, text });
  yield info(START + 100, 'Initiating client connection, connectString=zk-1,zk-2,zk-3 sessionTimeout=18000');
  yield info(
    START + 200,
    `Session establishment complete on server ${serverAt(id)}, session id = ${session}, negotiated timeout = 18000`,
  );
  yield info(lostAt, endOfStream(session));
  for (let [at, number] = [lostAt, id + 1]; ; number++) {
    at += 100 + ((number * 7_919) % 1_800);
    const lines = ATTEMPTS[failure]({ server: serverAt(number), session, number });
    const failsAt = lines.findLastIndex(([, , text]) => !text.endsWith('attempting reconnect'));
    for (const [index, [ms, level, text, thrown]] of lines.entries())
      yield { at: at + ms, level, logger: CLIENT, text, thrown, isFailure: index === failsAt };
    at += lines.at(-1)[0];
  }
}

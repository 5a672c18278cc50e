const START = Date.UTC(2026, 10, 20);
const ROUNDS_PER_CHUNK = 50;
const SERVER = 'zk-1/10.0.0.1:2181';

const idOf = (number) => `0x100007a${number.toString(16).padStart(8, '0')}`;
const line = (ms, level, logger, text) =>
  `${new Date(START + ms).toISOString().slice(0, 23).replace('T', ' ')} [main] ${level} ${logger} - ${text}\n`;
const client = (ms, text, level = 'INFO') => line(ms, level, 'org.apache.zookeeper.ClientCnxn', text);
const curator = (ms, text) =>
  line(ms, 'WARN', 'org.apache.curator.framework.state.ConnectionStateManager', text);
const tries = (ms) => client(ms, `Opening socket connection to server ${SERVER}.`);
const connects = (ms, session) =>
  tries(ms) +
  client(
    ms + 5,
    `Session establishment complete on server ${SERVER}, session id = ${idOf(session)}, negotiated timeout = 30000`,
  );
const loses = (ms, session) =>
  client(
    ms,
    `Unable to read additional data from server sessionid ${idOf(session)}, likely server has closed socket`,
  );

/** For each kind of flood, the lines of one round. */
const ROUNDS = {
  warnings: (round) =>
    curator(
      40_000 + round,
      `Session timeout has elapsed while SUSPENDED. Injecting a session expiration. Elapsed ms: ${30_000 + round}`,
    ),
  refusals: (round) =>
    tries(11_000 + round * 1_000) +
    client(
      11_002 + round * 1_000,
      `Session ${idOf(0)} for server ${SERVER}, unexpected error, closing socket connection and attempting reconnect
java.net.ConnectException: Connection refused
\tat sun.nio.ch.SocketChannelImpl.checkConnect(Native Method)
\tat org.apache.zookeeper.ClientCnxn$SendThread.run(ClientCnxn.java:1290)`,
      'WARN',
    ),
  reconnections: (round) => connects(11_000 + round * 10_000, 0) + loses(20_000 + round * 10_000, 0),
  expiries: (round) =>
    client(
      15_000 + round * 60_000,
      `Unable to reconnect to ZooKeeper service, session ${idOf(round)} has expired`,
      'WARN',
    ) +
    client(
      15_100 + round * 60_000,
      'Initiating client connection, connectString=zk-1:2181 sessionTimeout=30000',
    ) +
    connects(15_200 + round * 60_000, round + 1) +
    loses(70_000 + round * 60_000, round + 1),
};

export const FLOODS = Object.keys(ROUNDS);

/** Yields about `size` bytes of the log of a client that loses its connection, and then repeats itself. */
export function* clientFlood(kind, size) {
  yield connects(0, 0) + loses(10_000, 0) + curator(10_100, 'State change: SUSPENDED');
  for (let [written, round] = [0, 0]; written < size;) {
    const chunk = Array.from({ length: ROUNDS_PER_CHUNK }, () => ROUNDS[kind](round++)).join('');
    written += chunk.length;
    yield chunk;
  }
}

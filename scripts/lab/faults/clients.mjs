// Faults in which a server refuses clients: TLS misconfiguration and connection limits.
import { readFileSync, writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { nothingToDo } from '../sentenceHandlers.mjs';
import { sleep } from '../wait.mjs';
import { createStores, STORE_SETTINGS } from './keyStore.mjs';
import { restartWith } from './restartWith.mjs';

const LIMIT = 10;
const SECURE_PORT = 2281;
const KEYS = STORE_SETTINGS['keyStore.location'];

/**
 * Whether the server answers srvr over TLS.
 * @param {import('../server.mjs').Server} server
 * @param {number} port
 */
async function answersTls(server, port) {
  const socket = connect(port, server.address, {
    pfx: readFileSync(server.path(KEYS)),
    passphrase: STORE_SETTINGS['keyStore.password'],
    // The certificate is self-signed.
    rejectUnauthorized: false,
  });
  socket.setTimeout(10_000, () => socket.destroy()).write('srvr');
  return (await text(socket).catch(() => '')).includes('Mode: ');
}

/** @param {import('../runFault.mjs').Lab} lab */
async function checkTlsWorks({ ensemble }) {
  const server = ensemble.server(1);
  const port = Number(server.get('secureClientPort'));
  return port && (await answersTls(server, port)) ? undefined : 'The client cannot connect with TLS';
}

/** @type {import('../followAdvice.mjs').SentenceHandler} */
const setStores = {
  sentence:
    /^Beside secureClientPort, also set ssl\.keyStore\.location and ssl\.trustStore\.location, each with its password\.$/,
  act({ servers }) {
    for (const server of servers) {
      server.set('secureClientPort', SECURE_PORT);
      for (const [key, value] of Object.entries(STORE_SETTINGS)) server.set(`ssl.${key}`, value);
    }
  },
};

/**
 * Creates the handler for the advice's final check, which verifies that server 1 no longer logs `line`.
 * @param {string} line
 * @returns {import('../followAdvice.mjs').SentenceHandler}
 */
export const checkLineStops = (line) => ({
  sentence: /^It worked if new logs no longer have these lines\.$/,
  async act({ lab }) {
    const server = lab.ensemble.server(1);
    const { length } = server.log();
    await sleep(3000);
    if (server.log().includes(line, length)) throw new Error(`${server.name} still logs "${line}"`);
  },
});

/** @type {import('./index.mjs').Fault[]} */
export const clientFaults = [
  {
    name: 'tls-on-plain-port',
    title: 'A client that needs TLS connects to the plain client port of server 1',
    cause: 'tls/client-wrong-port',
    async provoke({ ensemble }) {
      const [server, ...others] = ensemble.servers;
      await createStores(server);
      for (const path of [KEYS, STORE_SETTINGS['trustStore.location']])
        for (const other of others) writeFileSync(other.path(path), readFileSync(server.path(path)));
      for (let attempt = 0; attempt < 12; attempt++) {
        await answersTls(server, 2181);
        await sleep(300);
      }
    },
    handlers: [
      // Neither sentence needs an action: `checkRepaired` connects the client to secureClientPort, and the
      // servers have no TLS port yet, so there is nothing to skip.
      {
        sentence: /^Connect the client to secureClientPort|^Skip this if the servers have a TLS port/,
        act: nothingToDo,
      },
      setStores,
      checkLineStops('Len error'),
    ],
    checkRepaired: checkTlsWorks,
  },
  {
    name: 'secure-port-on-nio',
    title: 'Server 1 has a secureClientPort, but not Netty',
    cause: 'tls/needs-netty',
    // From 3.10, the secure port uses Netty by itself.
    releases: 'before 3.10',
    async provoke(lab) {
      await createStores(lab.ensemble.server(1));
      await restartWith(lab, (server) => server.set('secureClientPort', SECURE_PORT), "SSL isn't supported");
    },
    handlers: [setStores, { sentence: /^If no client uses TLS, /, act: nothingToDo }],
    checkRepaired: checkTlsWorks,
  },
  {
    name: 'connection-limit',
    title: 'Clients use up maxCnxns of server 1',
    cause: 'connection-limit/per-server',
    prepare: ({ ensemble }) => ensemble.servers.forEach((server) => server.set('maxCnxns', LIMIT)),
    async provoke({ ensemble, workload }) {
      for (let client = 0; client < LIMIT + 2; client++) {
        workload.start([ensemble.server(1)]);
        // The server does not count connections that it is still setting up.
        await sleep(100);
      }
      await ensemble.server(1).waitForLog('Too many connections', 10);
    },
    handlers: [
      {
        sentence: /, or raise (\S+) in \S*zoo\.cfg\.$/,
        act: ({ servers }, key) => servers.forEach((server) => server.set(key, 2 * LIMIT)),
      },
      checkLineStops('Too many connections'),
    ],
  },
];

// Faults on a server whose configuration is written again at each start, as in Confluent's image.
import { nothingToDo } from '../sentenceHandlers.mjs';
import { CONFIG, JAVA_ENV } from '../server.mjs';
import { sleep } from '../wait.mjs';
import { checkLineStops } from './clients.mjs';
import { slowFsync } from './disk.mjs';

const ENVIRONMENT = '/srv/environment';
const TEMPLATE = '/srv/template.cfg';
const LIMIT = 10;

/** @param {import('../server.mjs').Server} server */
function generateConfigAtStart(server) {
  server.set('dataLogDir', '/srv/zookeeper/transactions');
  server.write(TEMPLATE, server.read(CONFIG));
  server.write(ENVIRONMENT, `ZOOKEEPER_MAX_CLIENT_CNXNS=${LIMIT}\n`);
  server.edit(
    JAVA_ENV,
    (text) => `${text}echo '===> Configuring ...'
. ${ENVIRONMENT}
{ cat ${TEMPLATE}; echo "maxClientCnxns=$ZOOKEEPER_MAX_CLIENT_CNXNS"; } >${CONFIG}
`,
  );
}

/** The lab's host keeps its files, and reads its environment at each start. */
const keepVolumes = {
  sentence:
    /^(?:Check that the data is on a persistent|If it is not, first copy|Work on the files from|If it has none,|A changed environment needs|For that, rename the old|Then stop and remove the old) /,
  act: nothingToDo,
};

/** @type {import('./index.mjs').Fault[]} */
export const generatedFaults = [
  {
    ...slowFsync,
    name: 'generated-slow-fsync',
    title: 'A standalone server with a generated configuration has a slow disk',
    servers: 1,
    async prepare(lab) {
      await slowFsync.prepare(lab);
      generateConfigAtStart(lab.ensemble.server(1));
    },
    handlers: [keepVolumes, ...slowFsync.handlers],
  },
  {
    name: 'generated-connection-limit',
    title: 'The clients of one host use up maxClientCnxns of such a server',
    cause: 'connection-limit/per-host',
    servers: 1,
    prepare: ({ ensemble }) => generateConfigAtStart(ensemble.server(1)),
    async provoke({ ensemble, workload }) {
      for (let client = 0; client < LIMIT + 2; client++) {
        workload.start(ensemble.servers);
        await sleep(100);
      }
      await ensemble.server(1).waitForLog('Too many connections', 10);
    },
    handlers: [
      keepVolumes,
      // No client leaks connections.
      { sentence: /^Find the application on /, act: nothingToDo },
      {
        sentence: /, raise (\w+) in the container's environment\.$/,
        act: ({ servers: [server] }, name) =>
          server.edit(ENVIRONMENT, (text) => `${text}${name}=${3 * LIMIT}\n`),
      },
      checkLineStops('Too many connections'),
    ],
  },
];

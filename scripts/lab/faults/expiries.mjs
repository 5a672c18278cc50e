// Faults in which many sessions expire although no server drops out. There is no GC log, and no client's log.
import { Application } from '../secured/application.mjs';
import { DATA } from '../server.mjs';
import { sleep } from '../wait.mjs';

/** Longer than the session timeout plus one tick, and shorter than tickTime × syncLimit. */
const STALL_SECONDS = 7;

class UncollectedApplication extends Application {
  collect() {}
}

/** @param {import('../runFault.mjs').Lab} lab */
function liftConnectionLimit({ ensemble }) {
  for (const server of ensemble.servers) server.set('maxClientCnxns', 0);
}

/** @param {import('../ensemble.mjs').Ensemble} ensemble @returns {Promise<Application>} */
async function openSessions(ensemble) {
  const application = new UncollectedApplication(ensemble.folder, 'ManySessions');
  ensemble.clientHosts.push(application);
  await application.boot();
  application.write('/etc/hosts', ensemble.server(1).read('/etc/hosts'));
  await application.install(ensemble.servers, 2181, []);
  await application.restart();
  await sleep(10_000);
  return application;
}

/** @param {import('../ensemble.mjs').Ensemble} ensemble */
async function waitForExpiries(ensemble) {
  await (await ensemble.leader()).waitForLog('Expiring session', 10);
  await sleep(5000);
}

/**
 * @param {import('../diagnose.mjs').Answer} answer
 * @param {string} expected the name of the server to blame, or '' for none
 * @returns {string | undefined}
 */
function checkBlame({ incidents }, expected) {
  const names = incidents.flatMap(({ cause }) => cause.servers.map(({ node }) => node));
  const blamed = [...new Set(names)].join(', ');
  if (blamed === expected) return undefined;
  return `The answer blames ${blamed || 'no server'} instead of ${expected || 'no server'}`;
}

/** The fault is over, and these steps only look for its origin. @type {import('../followAdvice.mjs').SentenceHandler} */
const investigate = {
  sentence: /^(?:Add the GC log|Check the|If .+ has no GC log,|Find out why|Close the ZooKeeper client) /,
  act: ({ takeCommand }) => takeCommand(),
};

/** @param {'follower' | 'leader'} role @returns {import('./index.mjs').Fault} */
function stallOf(role) {
  let server;
  return {
    name: `expiry-${role}-stall`,
    title: `With 200 sessions, a ${role} gets SIGSTOP for ${STALL_SECONDS} s`,
    cause: 'frozen/process',
    needsJdk: true,
    prepare: liftConnectionLimit,
    async provoke({ ensemble }) {
      await openSessions(ensemble);
      server = ensemble.servers[(await ensemble.modes()).indexOf(role)];
      await server.runOrThrow(
        `pid=$(cat ${DATA}/zookeeper_server.pid) && kill -STOP $pid && sleep ${STALL_SECONDS} && kill -CONT $pid`,
      );
      await waitForExpiries(ensemble);
    },
    checkAnswer: (answer) => checkBlame(answer, server.name),
    handlers: [investigate],
  };
}

/** @type {import('./index.mjs').Fault[]} */
export const expiryFaults = [
  stallOf('follower'),
  stallOf('leader'),
  {
    name: 'expiry-clients-killed',
    title: 'A process with 200 sessions gets SIGKILL',
    cause: 'client-ended/not-closed',
    needsJdk: true,
    prepare: liftConnectionLimit,
    async provoke({ ensemble }) {
      const application = await openSessions(ensemble);
      await application.runOrThrow('kill -KILL $(cat application.pid)');
      await waitForExpiries(ensemble);
    },
    checkAnswer: (answer) => checkBlame(answer, ''),
    handlers: [investigate],
  },
];

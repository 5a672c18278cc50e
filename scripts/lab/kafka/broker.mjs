// A host with a Kafka broker installed in /srv/kafka.
import { copyFileSync, cpSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Host, hostFile } from '../host.mjs';
import { poll, waitUntil } from '../wait.mjs';

const HOME = '/srv/kafka';
const START_SECONDS = 300;
/** How long systemd waits before it kills. A broker without ZooKeeper never finishes its shutdown. */
const STOP_SECONDS = 90;
/** Timeouts stay at their defaults. */
const SETTINGS = {
  'log.dirs': `${HOME}/data`,
  'default.replication.factor': 3,
  'min.insync.replicas': 2,
  'log.cleaner.dedupe.buffer.size': 8_388_608,
  // Otherwise the producer would create a lost topic again, and hide the loss.
  'auto.create.topics.enable': false,
};

/** Copies Kafka's jars to a booted host. @param {Host} host @param {string[]} jars */
export function installJars(host, jars) {
  mkdirSync(host.path(`${HOME}/libs`), { recursive: true });
  for (const jar of jars) copyFileSync(jar, host.path(`${HOME}/libs/${basename(jar)}`));
}

export class Broker extends Host {
  /** @param {number} id @param {string} folder */
  constructor(id, folder) {
    super(`mq${id}`, `10.77.0.${50 + id}`, join(folder, `mq${id}`));
    this.id = id;
  }

  /** @param {string[]} jars @param {Host[]} servers */
  install(jars, servers) {
    installJars(this, jars);
    for (const name of ['config', 'logs']) mkdirSync(this.path(`${HOME}/${name}`));
    copyFileSync(hostFile('kafka-start.sh'), this.path(`${HOME}/start.sh`));
    copyFileSync(hostFile('kafka-log4j.properties'), this.path(`${HOME}/config/log4j.properties`));
    const lines = Object.entries({
      'broker.id': this.id,
      listeners: `PLAINTEXT://${this.domainName}:9092`,
      'zookeeper.connect': servers.map(({ domainName }) => `${domainName}:2181`).join(','),
      ...SETTINGS,
    }).map(([key, value]) => `${key}=${value}\n`);
    this.write(`${HOME}/config/server.properties`, lines.join(''));
  }

  /** Starts the broker, and throws if it gives up. */
  async start() {
    const { length } = this.log();
    const hasStarted = () => this.log().includes(`[KafkaServer id=${this.id}] started`, length);
    await this.runOrThrow(`bash ${HOME}/start.sh`);
    await poll(() => hasStarted() || !this.#isAlive(), START_SECONDS);
    if (hasStarted()) return;
    const errors = this.read(`${HOME}/logs/kafkaServer.out`).match(/^\S*(?:Exception|Error).*/gm);
    throw new Error(`${this.name} does not start: ${errors?.at(-1) ?? 'it logged no error'}`);
  }

  async restart() {
    if (this.#isAlive()) await this.signal('TERM');
    if (!(await poll(() => !this.#isAlive(), STOP_SECONDS))) await this.signal('KILL');
    await waitUntil(`${this.name} has ended`, () => !this.#isAlive());
    await this.start();
  }

  /** @param {string} name such as `STOP` */
  async signal(name) {
    await this.runOrThrow(`kill -${name} $(cat ${HOME}/pid)`);
  }

  /** @returns {boolean} */
  #isAlive() {
    return readdirSync(this.path('/proc')).includes(this.read(`${HOME}/pid`).trim());
  }

  /** @param {Host} server @returns {Promise<boolean>} */
  async isConnectedTo({ address }) {
    return (await this.runOrThrow(`ss -Htn state established dst ${address}:2181`)) !== '';
  }

  /** Returns server.log, with the hours that were rotated. @returns {string} */
  log() {
    const rotated = readdirSync(this.path(`${HOME}/logs`)).filter((name) => name.startsWith('server.log.'));
    return [...rotated.sort(), 'server.log'].map((name) => this.read(`${HOME}/logs/${name}`)).join('');
  }

  /** @param {string} target */
  collect(target) {
    if (!existsSync(this.path(HOME))) return;
    for (const path of ['logs', 'config/server.properties'])
      cpSync(this.path(`${HOME}/${path}`), join(target, 'kafka', path), { recursive: true });
  }
}

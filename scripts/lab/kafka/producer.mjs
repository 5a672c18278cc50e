// The host of an application that writes to Kafka with Kafka's own client.
import { copyFileSync, cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { Host, hostFile } from '../host.mjs';
import { installJars } from './broker.mjs';

const LOG = '/srv/home/producer.log';
const JVM_FLAGS = ['-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const CLASS_PATH = "-cp '.:/srv/kafka/libs/*'";
/** Longer than the client's own timeouts, so that it can say what failed. */
const TIMEOUT_MS = 240_000;

export class Producer extends Host {
  #command;

  /** @param {string} folder @param {Host[]} brokers */
  constructor(folder, brokers) {
    super('app1', '10.77.0.60', join(folder, 'app1'));
    const addresses = brokers.map(({ domainName }) => `${domainName}:9092`).join(',');
    this.#command = `java ${JVM_FLAGS.join(' ')} ${CLASS_PATH} Producer ${addresses}`;
  }

  /** @param {string[]} jars */
  async install(jars) {
    installJars(this, jars);
    copyFileSync(hostFile('Producer.java'), this.path('/srv/home/Producer.java'));
    const flags = JVM_FLAGS.map((flag) => `-J${flag}`).join(' ');
    await this.runOrThrow(`javac ${flags} -proc:none ${CLASS_PATH} Producer.java`, TIMEOUT_MS);
  }

  /** @param {string[]} topics */
  async create(topics) {
    await this.#runClient('create', topics);
  }

  /** Writes to every partition with a new client, and throws unless all is acknowledged. @param {string[]} topics */
  async writeOnce(topics) {
    await this.#runClient('write', topics);
  }

  /** @param {string[]} topics */
  async keepWriting(topics) {
    await this.runOrThrow(`${this.#command} keep-writing ${topics.join(' ')} &>${LOG} &`);
  }

  /** @param {string} action @param {string[]} topics */
  async #runClient(action, topics) {
    const { ok, output } = await this.run(`${this.#command} ${action} ${topics.join(' ')}`, TIMEOUT_MS);
    if (!ok)
      throw new Error(`Kafka's client cannot ${action} ${topics.join(', ')}: ${output.split('\n').at(-1)}`);
  }

  /** @param {string} target */
  collect(target) {
    if (existsSync(this.path(LOG))) cpSync(this.path(LOG), join(target, 'producer.log'));
  }
}

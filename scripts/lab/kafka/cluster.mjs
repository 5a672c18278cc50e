// Three Kafka brokers and a producer, on the ensemble of a lab run.
import { Session } from '../client.mjs';
import { waitUntil } from '../wait.mjs';
import { Broker } from './broker.mjs';
import { Producer } from './producer.mjs';

export class KafkaCluster {
  /** The topics that must survive the fault and its repair. @type {string[]} */
  topics = [];
  #ensemble;

  /** Adds its hosts to an ensemble that is not created yet. @param {import('../ensemble.mjs').Ensemble} ensemble */
  constructor(ensemble) {
    this.#ensemble = ensemble;
    this.brokers = [1, 2, 3].map((id) => new Broker(id, ensemble.folder));
    this.producer = new Producer(ensemble.folder, this.brokers);
    ensemble.clientHosts.push(...this.brokers, this.producer);
  }

  /** @param {string[]} jars */
  async start(jars) {
    for (const broker of this.brokers) broker.install(jars, this.#ensemble.servers);
    await Promise.all([this.producer.install(jars), ...this.brokers.map((broker) => broker.start())]);
    await this.createTopics('orders', 'payments');
    await this.producer.keepWriting(this.topics);
  }

  /** Creates topics, and waits until every broker has logged them. @param {string[]} topics */
  async createTopics(...topics) {
    await this.producer.create(topics);
    this.topics.push(...topics);
    await waitUntil(`all brokers have ${topics.join(' and ')}`, () =>
      this.brokers.every((broker) => topics.every((topic) => broker.log().includes(`${topic}-0`))),
    );
  }

  /** @returns {Promise<Broker>} */
  async controller() {
    const { brokerid } = JSON.parse(await this.#read((session) => session.getData('/controller')));
    return this.brokers[brokerid - 1];
  }

  /** Waits until exactly these brokers are registered in ZooKeeper. @param {Broker[]} brokers */
  async awaitRegistered(brokers = this.brokers) {
    const expected = brokers.map(({ id }) => id).join();
    await this.#read((session) =>
      waitUntil(
        `/brokers/ids has [${expected}]`,
        async () => (await session.children('/brokers/ids')).sort().join() === expected,
      ),
    );
  }

  /**
   * Checks that Kafka works. Brokers also serve from memory, so this reads the topics in ZooKeeper and creates one.
   * @returns {Promise<string[]>} the failures
   */
  async check() {
    try {
      const stored = await this.#read((session) => session.children('/brokers/topics'));
      const lost = this.topics.filter((topic) => !stored.includes(topic));
      if (lost.length > 0) return [`ZooKeeper lacks the topics ${lost.join(', ')}`];
      await this.awaitRegistered();
      await this.createTopics('refunds');
      await this.producer.writeOnce(this.topics);
      console.log(
        `  Kafka has its ${this.topics.length} topics, and acknowledged a write to every partition.`,
      );
      return [];
    } catch (error) {
      return [`Kafka does not work: ${error.message}`];
    }
  }

  /** @template T @param {(session: Session) => Promise<T>} use @returns {Promise<T>} */
  async #read(use) {
    return Session.with((await this.#ensemble.leader()).address, use);
  }
}

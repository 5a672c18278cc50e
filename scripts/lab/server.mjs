// A host with ZooKeeper installed in /srv/zookeeper.
import { chmodSync, copyFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { sendFourLetterCommand } from './client.mjs';
import { Host, hostFile } from './host.mjs';
import { waitUntil } from './wait.mjs';

export const CONFIG = '/srv/zookeeper/conf/zoo.cfg';
export const JAVA_ENV = '/srv/zookeeper/conf/java.env';
export const DATA = '/srv/zookeeper/data';
export const LOGS = '/srv/zookeeper/logs';
/** An empty disk that the operator may use. */
export const SPARE_DISK = '/srv/disk2';

export class Server extends Host {
  /** @param {number} id @param {string} folder */
  constructor(id, folder) {
    super(`zk${id}`, `10.77.0.${10 + id}`, join(folder, `zk${id}`));
    this.id = id;
  }

  /** @param {import('./requirements.mjs').Installation} installation */
  install({ jars, scripts }) {
    const at = (...path) => join(this.folder, 'zookeeper', ...path);
    for (const name of ['bin', 'conf', 'data', 'lib', 'logs', '../disk2'])
      mkdirSync(at(name), { recursive: true });
    for (const jar of jars) copyFileSync(jar, at('lib', basename(jar)));
    for (const name of readdirSync(scripts).filter((file) => file.endsWith('.sh'))) {
      copyFileSync(join(scripts, name), at('bin', name));
      chmodSync(at('bin', name), 0o755);
    }
    for (const name of ['zkEnv.sh', 'ssh']) copyFileSync(hostFile(name), at('bin', name));
    chmodSync(at('bin', 'ssh'), 0o755);
    for (const name of ['log4j.properties', 'logback.xml']) copyFileSync(hostFile(name), at('conf', name));
    writeFileSync(at('conf', 'java.env'), '');
  }

  /**
   * Sets a key of zoo.cfg.
   * @param {string} key
   * @param {string | number} value
   */
  set(key, value) {
    this.unset(key);
    this.edit(CONFIG, (text) => `${text}${key}=${value}\n`);
  }

  /** @param {string} key */
  unset(key) {
    const others = (text) => text.split('\n').filter((line) => !line.startsWith(`${key}=`));
    this.edit(CONFIG, (text) => others(text).join('\n'));
  }

  /**
   * The value of a key of zoo.cfg.
   * @param {string} key
   * @returns {string | undefined}
   */
  get(key) {
    const lines = this.read(CONFIG).split('\n');
    return lines.findLast((line) => line.startsWith(`${key}=`))?.slice(key.length + 1);
  }

  /** @param {string} flag */
  addJvmFlag(flag) {
    this.edit(JAVA_ENV, (text) => `${text}SERVER_JVMFLAGS="$SERVER_JVMFLAGS ${flag}"\n`);
  }

  /**
   * Starts ZooKeeper. Does not throw if that fails, because an injected fault may end the process at once.
   * The output is saved so that log-lens can see that zkServer.sh launches the server.
   */
  async start() {
    await this.run(`zkServer.sh start &>>${LOGS}/zookeeper.out`);
  }

  async stop() {
    await this.runOrThrow('zkServer.sh stop');
    await waitUntil(`${this.name} has ended`, async () => !(await this.isRunning()));
  }

  /** @returns {Promise<boolean>} */
  async isRunning() {
    return (await this.run('ps -C java')).ok;
  }

  /**
   * Returns `leader`, `follower`, `observer` or `standalone`, or undefined if the server is not serving.
   * @returns {Promise<string | undefined>}
   */
  async mode() {
    return /^Mode: (\w+)/m.exec(await sendFourLetterCommand(this.address, 'srvr'))?.[1];
  }

  /** @returns {string} */
  log() {
    return this.read(`${LOGS}/zookeeper.log`);
  }

  /** @param {string} text @param {number} count */
  async waitForLog(text, count = 1) {
    await waitUntil(`${this.name} logs "${text}"`, () => this.log().split(text).length > count);
  }
}

// The host of an application that uses ZooKeeper's own Java client.
import { execFile } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Host, hostFile } from '../host.mjs';
import { LOGS } from '../server.mjs';
import { waitUntil } from '../wait.mjs';

const LOG = `${LOGS}/zookeeper.log`;
const JVM_FLAGS = ['-Xmx96m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

export class Application extends Host {
  #command = '';
  #program;

  /** @param {string} folder @param {string} program a class in the `host` folder */
  constructor(folder, program = 'Application') {
    super('app1', '10.77.0.60', join(folder, 'app1'));
    this.#program = program;
  }

  /**
   * Installs the application with the jars and the logging configuration of a server.
   * @param {import('../server.mjs').Server[]} servers
   * @param {number} port
   * @param {string[]} flags
   */
  async install(servers, port, flags) {
    const [server] = servers;
    mkdirSync(this.path(LOGS), { recursive: true });
    cpSync(server.path('/srv/zookeeper/lib'), this.path('/srv/home/lib'), { recursive: true });
    for (const name of [`${this.#program}.java`, 'log4j.properties', 'logback.xml'])
      copyFileSync(hostFile(name), this.path(`/srv/home/${name}`));
    // On the host, javac crashes on Debian's jars.
    await promisify(execFile)(
      'javac',
      [...JVM_FLAGS.map((flag) => `-J${flag}`), '-proc:none', '-cp', 'lib/*', `${this.#program}.java`],
      { cwd: join(this.folder, 'home') },
    );
    const connectString = servers.map(({ domainName }) => `${domainName}:${port}`).join(',');
    const options = [...JVM_FLAGS, '-Dlab.log=FILE', ...flags].join(' ');
    this.#command = `java ${options} -cp '.:lib/*' ${this.#program} ${connectString}`;
  }

  /** Starts or restarts the application, and waits until it has written. */
  async restart() {
    await this.run('pkill java');
    await waitUntil('the application has ended', async () => !(await this.run('ps -C java')).ok);
    const { length } = this.read(LOG);
    await this.runOrThrow(`${this.#command} &>>application.out & echo $! >application.pid`);
    await this.waitForLog(' committed', length);
  }

  /** @param {string} text @param {number} [from] where in the log to begin @param {number} [seconds] */
  async waitForLog(text, from = this.read(LOG).length, seconds) {
    await waitUntil(`${this.name} logs "${text}"`, () => this.read(LOG).includes(text, from), seconds);
  }

  /**
   * Makes the client connect again, by cutting its links until it has noticed.
   * @param {Host[]} servers
   */
  async interruptConnection(servers) {
    await this.cutLinks(servers);
    await this.waitForLog('have not heard from server');
    await this.repairLinks(servers);
  }

  /** @param {string} target */
  collect(target) {
    if (existsSync(this.path(LOG))) cpSync(this.path(LOG), join(target, 'application.log'));
  }
}

// Creates, starts and removes the real ZooKeeper servers of one lab run.
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CONFIG, DATA, LOGS, Server } from './server.mjs';
import { waitUntil } from './wait.mjs';

const SETTINGS = {
  tickTime: 2000,
  initLimit: 10,
  syncLimit: 5,
  dataDir: DATA,
  clientPort: 2181,
  preAllocSize: 64,
};

/**
 * The value of a server's `server.N` line.
 * @param {Server} server
 * @returns {string}
 */
export const memberAddress = (server) => `${server.domainName}:2888:3888`;

export class Ensemble {
  /** Whether `collect` includes version-2. */
  collectsData = false;
  /** The logs of applications that `collect` includes, by name. @type {Map<string, string>} */
  clientLogs = new Map();
  /**
   * Other hosts, which are booted, collected and removed with the servers.
   * @type {(import('./host.mjs').Host & { collect(target: string): void })[]}
   */
  clientHosts = [];

  /**
   * @param {number} size 1 for a standalone server
   * @param {string} folder
   * @param {string} results where copies of the data are kept
   */
  constructor(size, folder, results = folder) {
    this.results = results;
    this.folder = folder;
    this.servers = Array.from({ length: size }, (_, index) => new Server(index + 1, folder));
  }

  /**
   * Boots and configures the hosts.
   * @param {import('./requirements.mjs').Installation} installation
   */
  async create(installation) {
    const hosts = [...this.servers, ...this.clientHosts];
    const names = hosts.map(({ address, domainName, name }) => `${address} ${domainName} ${name}\n`);
    for (const host of hosts) {
      await host.boot();
      host.write('/etc/hosts', `127.0.0.1 localhost\n${names.join('')}`);
    }
    for (const server of this.servers) {
      server.install(installation);
      for (const [key, value] of Object.entries(SETTINGS)) server.set(key, value);
      if (this.servers.length === 1) continue;
      server.write(`${DATA}/myid`, `${server.id}\n`);
      for (const member of this.servers) server.set(`server.${member.id}`, memberAddress(member));
    }
  }

  /**
   * Starts the servers and waits until they serve.
   * @param {Server[]} servers
   */
  async start(servers = this.servers) {
    await Promise.all(servers.map((server) => server.start()));
    for (const server of servers) await waitUntil(`${server.name} serves`, () => server.mode());
  }

  /** @param {number} id @returns {Server} */
  server(id) {
    const server = this.servers[id - 1];
    if (!server) throw new Error(`There is no server ${id}`);
    return server;
  }

  /** @param {string} name @returns {Server} */
  serverNamed(name) {
    const server = this.servers.find((candidate) => candidate.name === name);
    if (!server) throw new Error(`There is no server "${name}"`);
    return server;
  }

  /**
   * Returns the mode that each server reports, such as `leader`, or undefined if it is not serving.
   * @returns {Promise<(string | undefined)[]>}
   */
  modes() {
    return Promise.all(this.servers.map((server) => server.mode()));
  }

  /** Waits for a quorum, and returns its leader. @returns {Promise<Server>} */
  async leader() {
    let leader;
    await waitUntil(
      'there is a quorum',
      async () => (leader = this.servers[(await this.modes()).indexOf('leader')]),
    );
    return leader;
  }

  /**
   * Copies logs and configuration into one folder per server, as an operator does.
   * @param {string} target
   */
  collect(target) {
    rmSync(target, { recursive: true, force: true });
    for (const server of this.servers) {
      cpSync(server.path(LOGS), join(target, server.name), { recursive: true });
      for (const file of [CONFIG, server.get('dynamicConfigFile'), `${DATA}/myid`])
        if (file && existsSync(server.path(file)))
          cpSync(server.path(file), join(target, server.name, basename(file)));
      if (this.collectsData)
        cpSync(server.path(`${DATA}/version-2`), join(target, server.name, 'version-2'), { recursive: true });
    }
    for (const host of this.clientHosts) host.collect(join(target, host.name));
    for (const [name, text] of this.clientLogs) {
      mkdirSync(join(target, name));
      writeFileSync(join(target, name, 'app.log'), text);
    }
  }

  async destroy() {
    for (const host of [...this.servers, ...this.clientHosts]) await host.powerOff();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

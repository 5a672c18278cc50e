// An ensemble that requires Kerberos or client certificates, with an application that uses it.
import { copyFileSync } from 'node:fs';
import { Session } from '../client.mjs';
import { CONFIG, JAVA_ENV } from '../server.mjs';
import { Application } from './application.mjs';
import { Kdc, KERBEROS_FLAGS } from './kdc.mjs';

const SECURE_PORT = 2281;
const KEYS = '/srv/home/own.p12';
const TRUSTED = '/srv/home/trusted.p12';
const PASSWORD = 'lab-password';
const KEYTOOL = `keytool -J-XX:TieredStopAtLevel=1 -storepass ${PASSWORD} -keystore`;
const STORES = {
  'ssl.keyStore.location': KEYS,
  'ssl.keyStore.password': PASSWORD,
  'ssl.trustStore.location': TRUSTED,
  'ssl.trustStore.password': PASSWORD,
};
const KERBEROS_SETTINGS = {
  'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  'quorum.auth.enableSasl': 'true',
  'quorum.auth.learnerRequireSasl': 'true',
  'quorum.auth.serverRequireSasl': 'true',
  'quorum.auth.kerberos.servicePrincipal': 'zookeeper/_HOST',
};
const NO_AUTH = -102;

/** @param {import('../host.mjs').Host} server @returns {string} */
export const principalOf = (server) => `zookeeper/${server.domainName}`;

export class SecuredSite {
  #servers;
  #settings = '';

  /** @param {import('../ensemble.mjs').Ensemble} ensemble */
  constructor(ensemble) {
    this.#servers = ensemble.servers;
    this.kdc = new Kdc(ensemble.folder);
    this.application = new Application(ensemble.folder);
    ensemble.clientHosts.push(this.kdc, this.application);
  }

  /** @param {string} [ticketLifetime] of the application */
  async requireKerberos(ticketLifetime) {
    await this.kdc.install();
    for (const server of this.#servers) {
      await this.kdc.enrol(server, principalOf(server), ['Server', 'QuorumServer', 'QuorumLearner']);
      for (const [key, value] of Object.entries(KERBEROS_SETTINGS)) server.set(key, value);
      for (const flag of KERBEROS_FLAGS) server.addJvmFlag(flag);
    }
    await this.kdc.enrol(this.application, 'application', ['Client'], ticketLifetime);
    await this.application.install(this.#servers, 2181, KERBEROS_FLAGS);
    this.#settings = this.#readSettings();
  }

  /** Makes the KDC's host a certificate authority, and gives every server a TLS port. */
  async requireCertificates() {
    const { kdc, application } = this;
    await kdc.runOrThrow(
      `${KEYTOOL} ca.p12 -genkeypair -alias ca -keyalg EC -dname CN=lab-ca -ext bc:c -startdate -2d
       ${KEYTOOL} ca.p12 -exportcert -alias ca | ${KEYTOOL} ${TRUSTED} -importcert -noprompt`,
    );
    await this.issueCertificate(this.#servers);
    for (const host of [...this.#servers, application]) copyFileSync(kdc.path(TRUSTED), host.path(TRUSTED));
    for (const server of this.#servers) {
      server.set('secureClientPort', SECURE_PORT);
      server.set('serverCnxnFactory', 'org.apache.zookeeper.server.NettyServerCnxnFactory');
      for (const [key, value] of Object.entries(STORES)) server.set(key, value);
    }
    await application.install(this.#servers, SECURE_PORT, [
      '-Dzookeeper.client.secure=true',
      '-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
      ...Object.entries(STORES).map(([key, value]) => `-Dzookeeper.${key}=${value}`),
    ]);
    this.#settings = this.#readSettings();
  }

  /**
   * Gives some hosts one certificate that names them all.
   * @param {import('../host.mjs').Host[]} hosts
   * @param {number} seconds how long it is valid from now
   */
  async issueCertificate(hosts, seconds = 3600) {
    const names = hosts.flatMap(({ domainName, address }) => [`dns:${domainName}`, `ip:${address}`]);
    // keytool counts the validity in days, so the certificate begins almost a day ago.
    await this.kdc.runOrThrow(
      `set -e; cp ca.p12 ${KEYS}
       ${KEYTOOL} ${KEYS} -genkeypair -alias own -signer ca -keyalg EC -dname CN=${hosts[0].domainName} -ext san=${names.join()} -startdate -1d+${seconds}S -validity 1
       ${KEYTOOL} ${KEYS} -delete -alias ca`,
    );
    for (const host of hosts) copyFileSync(this.kdc.path(KEYS), host.path(KEYS));
  }

  /**
   * Checks that the application works, and that authentication is enforced as it was before the fault.
   * @returns {Promise<string | undefined>}
   */
  async check() {
    if (this.#readSettings() !== this.#settings) return 'The settings of the servers were changed';
    await this.application.waitForLog(' committed');
    for (const { name, address } of this.#servers) {
      const error = await Session.with(address, (session) => session.setData('/application', '')).catch(
        String,
      );
      if (!error?.includes(`code ${NO_AUTH}`)) return `${name} accepts a write without authentication`;
    }
    return undefined;
  }

  #readSettings() {
    return this.#servers.map((server) => server.read(CONFIG) + server.read(JAVA_ENV)).join('');
  }
}

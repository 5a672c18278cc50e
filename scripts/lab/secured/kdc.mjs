// A host with MIT Kerberos. Its realm and all keys exist only during one run.
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { Host } from '../host.mjs';

const REALM = 'LAB.TEST';
const HOME = '/srv/home';
const KRB5_CONF = `${HOME}/krb5.conf`;
const JAAS_CONF = `${HOME}/jaas.conf`;
export const KEYTAB = `${HOME}/own.keytab`;
/** What a JVM on a host of the realm needs. */
export const KERBEROS_FLAGS = [
  `-Djava.security.krb5.conf=${KRB5_CONF}`,
  `-Djava.security.auth.login.config=${JAAS_CONF}`,
];
/** What the Kerberos commands need. */
export const KERBEROS_ENV = `export KRB5_CONFIG=${KRB5_CONF} KRB5_KDC_PROFILE=${KRB5_CONF};`;

export class Kdc extends Host {
  /** @param {string} folder */
  constructor(folder) {
    super('kdc1', '10.77.0.70', join(folder, 'kdc1'));
  }

  /** Creates the realm, and starts the KDC. */
  async install() {
    this.#configure(this);
    await this.runOrThrow(`${KERBEROS_ENV} kdb5_util create -s -P "$RANDOM$RANDOM$RANDOM"`);
    await this.start();
  }

  /** Starts the KDC, unless it is running. */
  async start() {
    await this.runOrThrow(`${KERBEROS_ENV} ps -C krb5kdc || krb5kdc`);
  }

  async stop() {
    await this.runOrThrow('pkill krb5kdc');
  }

  /**
   * Gives a host a principal, its keytab, and a JAAS file whose sections log in with it.
   * @param {Host} host
   * @param {string} principal
   * @param {string[]} sections
   * @param {string} lifetime of its tickets
   */
  async enrol(host, principal, sections, lifetime = '10h') {
    await this.#administer(`addprinc -randkey +requires_preauth -maxlife ${lifetime} ${principal}`);
    copyFileSync(await this.createKey(principal), host.path(KEYTAB));
    this.#configure(host);
    const login = `com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="${KEYTAB}" principal="${principal}@${REALM}";`;
    host.write(JAAS_CONF, sections.map((name) => `${name} { ${login} };\n`).join(''));
  }

  /**
   * Replaces the key of a principal.
   * @param {string} principal
   * @returns {Promise<string>} a keytab with only the new key
   */
  async createKey(principal) {
    await this.runOrThrow('rm -f new.keytab');
    await this.#administer(`ktadd -k ${HOME}/new.keytab ${principal}`);
    return this.path(`${HOME}/new.keytab`);
  }

  /** Its log is rarely among those that are collected. */
  collect() {}

  /** @param {string} query */
  #administer(query) {
    return this.runOrThrow(`${KERBEROS_ENV} kadmin.local ${query}`);
  }

  /** @param {Host} host */
  #configure(host) {
    const lines = [
      '[libdefaults]',
      `default_realm = ${REALM}`,
      'dns_lookup_kdc = false',
      'dns_canonicalize_hostname = false',
      'rdns = false',
      '[realms]',
      `${REALM} = {`,
      `kdc = ${this.domainName}`,
      `database_name = ${HOME}/principal`,
      `key_stash_file = ${HOME}/stash`,
      '}',
    ];
    host.write(KRB5_CONF, `${lines.join('\n')}\n`);
  }
}

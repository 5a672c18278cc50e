const KEYS = '/srv/zookeeper/conf/keys.p12';
const TRUSTED = '/srv/zookeeper/conf/trusted.p12';
const PASSWORD = 'lab-password';

/** The key store and trust store settings, without their prefix `ssl.` or `ssl.quorum.`. */
export const STORE_SETTINGS = {
  'keyStore.location': KEYS,
  'keyStore.password': PASSWORD,
  'trustStore.location': TRUSTED,
  'trustStore.password': PASSWORD,
};

/**
 * Gives a server a key store, and a trust store with its own certificate.
 * @param {import('../server.mjs').Server} server
 */
export async function createStores(server) {
  const keytool = `keytool -J-XX:TieredStopAtLevel=1 -storepass ${PASSWORD} -keystore`;
  await server.runOrThrow(`${keytool} ${KEYS} -genkeypair -keyalg EC -dname CN=${server.domainName}`);
  await server.runOrThrow(`${keytool} ${KEYS} -exportcert | ${keytool} ${TRUSTED} -importcert -noprompt`);
}

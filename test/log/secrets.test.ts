import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { hasSecret, maskSecrets } from '../../server/src/log/secrets.ts';
import { expressionsIn, findSuperlinear, isSlow } from '../support/steps.ts';

/** The secret is between « and ». */
const SECRETS: Readonly<Record<string, readonly string[]>> = {
  'after any separator': [
    'docker run -e ZOO_SERVER_PASSWORDS=«one,two» zookeeper',
    '-Dzookeeper.ssl.keyStore.password=«tulip» -jar x.jar',
    'it logged “clientSecret = «tulip»”.',
    '      ZOO_TLS_KEYSTORE_PASSWORD:      «tulip»',
    'trustStore.password\t=\t«tulip»',
    'token:«tulip»',
    '  pass: «tulip»',
    'login?password%3D«tulip»',
    'builder.setPassword(«"tulip"»)',
    '<entry key="ssl.password">«tulip»</entry>',
    'secret: «dHVsaXA=x»',
    "{:password => «'tulip'»}",
    'Login(user=web, passwd=«tulip»)',
    'env["DB_PASSWORD"] = «"tulip"»',
    '<keyPassword type="plain">«tulip bulb»</keyPassword>',
    '<name>ssl.server.keystore.password</name> <value>«tulip</value>»',
    '{"name":"ZK_PASSWORD","value":«"tulip"»}',
  ],
  'under any usual name': [
    'ADMIN_PASS=«tulip»',
    'Uid=web;Pwd=«tulip»;',
    'X-Api-Key: «tulip»',
    'accessKey=«tulip»',
    'PASSWORD_PROD=«tulip»',
    'PGPASSWORD=«tulip»',
    'ssl.key.passphrase=«tulip»',
    'zk2.credentials=«tulip»',
  ],
  'in any quoting': [
    '{"access_token" : «"tulip bulb"», "user": "web"}',
    "{'secret': «'tulip bulb'», 'port': 2181}",
    String.raw`config="Module required password=«\"tulip bulb\"»;"`,
    String.raw`{\"password\":«\"tulip\"»}`,
    String.raw`password=«"tu\"lip"» next`,
    String.raw`--set auth.password=«tulip\ bulb» zk`,
    'JVMFLAGS="-Dssl.password=«tulip»" zkServer.sh',
    'passwords: «[tulip, bulb]»',
    "password: «'it''s a tulip'»",
    'DigestLoginModule required user_ops=«tulip» user_web=«bulb»;',
    '"passwords": «["tulip", "bulb"]»',
    'required user_ops=«"tulip bulb"» user_web@EXAMPLE=«"x"»;',
  ],
  'in a line that was cut': [
    'it logged “password=«"tulip bu…»”.',
    'GET https://web:«tuli»…',
    '<secret>«tuli»',
  ],
  'on a command line': [
    'helm upgrade --auth-password «tulip» zk',
    'keytool -importkeystore -srcstorepass «tulip» -keypass «bulb»',
    'openssl pkcs12 -passout pass:«tulip»',
    'curl -s -u web:«tulip» http://zk:8080/commands',
    "curl --user 'web:«tulip bulb»' http://zk:8080/commands",
    'sshpass -p «tulip» ssh zk-1',
    'htpasswd -bc /etc/nginx/users web «tulip»',
    'htpasswd -nb web «tulip»',
    'keytool -keypasswd -new «tulip» -destkeypass «bulb»',
    'echo «tulip» | kinit zookeeper',
    'echo -n web:«tulip» | openssl dgst -binary -sha1',
    "[Configuring] 'ssl.keystore.password' with «'tulip'» in 'server.properties'",
    "Value not specified for key «'tulip'» in JAAS config",
    'ldapsearch -D cn=web -w «tulip»',
    'kafka-delegation-tokens.sh --expire --hmac «dHVsaXA=»',
    'cli_mt --ssl ca.crt,web.crt,web.key,«tulip» --host zk-1:2281',
    'mysql -u web -p«tulip» app',
  ],
  'in a header': [
    'Authorization: Bearer «tulip»',
    '{"Proxy-Authorization": "Basic «d2ViOnR1bGlw»"}',
    'X-Token: «Bearer tulip»',
    'sent Bearer «a81f.tulip»',
    "-H 'Authorization: digest web:«tulip»' http://zk",
    'Cookie: «id=tulip; lang=en»',
    'got eyJhbGciOiJIUzI1NiJ9.«eyJzdWIiOiIxIn0.c2ln» back',
  ],
  'in a URL': [
    'https://ops:«tulip»@repo.example/zk',
    'amqp://:«tulip»@queue:5672',
    'https://ops:«tu@l/ip»@repo.example/zk',
    'https://ops@example.org:«12tulip»@repo.example',
    'https://repo.example/zk.tgz?sv=1&sig=«dHVsaXAgYnVsYiAx%3D»&sp=r',
    'https://repo.example/zk?access_token=«tulip»',
  ],
  'in a digest id': [
    'setAcl /a digest:ops:«tulip»',
    'addauth digest ops@example.org:«tulip»',
    '-Dzookeeper.DigestAuthenticationProvider.superDigest=super:«dHVsaXA=»',
    "Auth(scheme='digest', auth='web:«tulip bulb»')",
    'addAuthInfo("digest", "web:«tulip»".getBytes())',
    "[('digest', b'web:«tulip»')]",
    "31,s{'digest,'web:«dHVsaXA=»}",
    'Id web:«0aB1cD2eF3gH4iJ5kL6mN7oP8qR=» was refused',
    '<identity>web:«tulip»</identity>',
  ],
  'in a digest id that a program printed': [
    'ops:«tulip»->ops:«0aB1cD2eF3gH4iJ5kL6mN7oP8qR=»',
    'Id web:«0aB1cD2eF3gH4iJ5kL6mN7oP8qR9sT0uV1wX2yZ3a4b=» was refused',
    "AuthInfo{scheme='digest', auth=[«119, 58, 116, -61»]}",
    "request:: 0,'digest,#«7765623a74» response:: null",
    'addAuthInfo("digest", ("web:«tulip»").getBytes())',
  ],
  'in the settings and logs of clients': [
    'Map(ssl.key.password -> «tulip», ssl.keystore.type -> JKS)',
    'zookeeper.ssl.keyStore.password set to «tulip»',
    'ssl.keystore.key=«TUlJRXZR»',
    'ssl.keystore.key=«-----BEGIN» PRIVATE KEY-----« TUlJ RXZR »-----END PRIVATE KEY-----',
    'nifi.sensitive.props.key=«tulip»',
    'storm.zookeeper.auth.payload: «"web:tulip"»',
    'basic.auth.user.info = web:«tulip»',
    'salt=c2FsdA==,stored_key=«dHVsaXA=»,server_key=«YnVsYg==»,iterations=4096',
    String.raw`Connect(session_id=7, passwd=«b'\x9a t,u'», read_only=None)`,
    String.raw`Connect(session_id=7, passwd=«bytearray(b'\x9a t,u')», read_only=None)`,
  ],
  'in the files and output of Java and Kerberos': [
    '    user_web=«tulip»;',
    'controlRole  «tulip»',
    'using OBF:«1v2j1uum1xtv»',
    'keyType=17 keyBytes (hex dump)=0000: «5A 1B 2C 3D   4E 5F  Z.,=N_»',
    '2 zookeeper/zk-1@EXAMPLE (aes128-cts-hmac-sha1-96)  (0x«5a1b2c3d4e5f60715a1b2c3d4e5f6071»)',
    'digest-uri="zookeeper/zk-1",response=«0a1b2c3d4e5f60718293a4b5c6d7e8f9»,qop=auth',
    'tls.key: LS0tLS1CRUdJTiB«QUklWQVRFIEtFWS0tLS0tCnR1bGlw»',
  ],
  'in a sentence': [
    'The new password is «tulip»',
    'Changed the password to «Tulip7» today',
    '密码改为«tulip»，已重启',
  ],
  'in a request dump': ['Dumping request buffer for request type create: «0x00002f61»'],
};

const HARMLESS = [
  'java.io.IOException: keystore password was incorrect',
  'Cannot load the key: password: invalid',
  'The password is too short',
  'No password found for user: web',
  'GSSException: Defective token detected (Mechanism level: GSSHeader did not find the right tag)',
  'Client failed to SASL authenticate: DIGEST-MD5: digest response format violation',
  'org.apache.hadoop.security.token.SecretManager$InvalidToken: token has expired',
  'BadPasswordException: rejected',
  'zookeeper.digest.enabled = true',
  'digest=77:expected 78',
  'Pulled zookeeper, digest: sha256:0a1b2c',
  'secretName: zk-certs, existingSecretRef=zk-auth',
  'ssl.trustStore.passwordPath=/run/zk/pw ZOO_PASSWORD_FILE=/run/pw',
  'token=null, sessionPasswd=<hidden> password="" secret=false',
  'tokenTtl=30,state=OPEN',
  'password= user=web',
  'password=${ZK_PASSWORD}',
  "ZOO_PASSWORD:  <set to the key 'pw' in secret 'zk'>",
  'cat: /etc/passwd: Permission denied',
  'KeeperErrorCode = NoNode for /app/tokens: retrying',
  'PWD=/opt/zookeeper bypass=on, second pass: 12 ms',
  'docker login --password-stdin registry.example',
  'docker run -u 1000:1000 -p 2181:2181 zookeeper',
  'Basic authentication is disabled',
  'http://zk-1:8080/commands?mail=ops@example.org',
  'http://[::1]:8080/a@b',
  'http://zk-1:8080',
  'lrwxrwxrwx 1 root root 22 truststore.password -> ..data/truststore.password',
  'ssl.keyStore.passwordPath set to /run/pw, ssl.key.password -> null',
  'state: token -> expired',
  'server_key=/etc/zk/server.key, ssl.keystore.key = null',
  '  user_count=12;',
  'controlRole readwrite',
  'controlRole is missing in the file',
  'echo ruok | nc zk-1 2181',
  'ldapsearch -W -b dc=example',
  'cli_mt --ssl ca.crt,web.crt,web.key --host zk-1:2281',
  'tcp:10.0.0.1:2181->tcp:10.0.0.9:40000',
  'sha256:0aB1cD2eF3gH4iJ5kL6mN7oP8qR9sT0uV1wX2yZ3a4b=',
  'ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCg==',
  'status=200,response=ok',
  'http://zk-1:8080/kill?sig=TERM',
  '******* GOODBYE /10.0.0.1:41168 ********',
];

describe('a secret', () => {
  for (const [where, texts] of Object.entries(SECRETS))
    it(`is masked ${where}`, () => {
      for (const text of texts) {
        const masked = text.replaceAll(/«[^»]*»/g, '***');
        assert.equal(maskSecrets(text.replaceAll(/[«»]/g, '')), masked);
        assert.equal(maskSecrets(masked), masked);
      }
    });

  it('is not detected in ordinary messages, or in text that only describes one', () => {
    for (const text of HARMLESS) assert.deepEqual([maskSecrets(text), hasSecret(text)], [text, false]);
  });

  it('ends at the end of its line', () => {
    assert.equal(maskSecrets('password="tulip\ntoken:\nnext "line"'), 'password=***\ntoken:\nnext "line"');
  });

  it('is searched for in linear time', () => {
    const all = [...Object.values(SECRETS).flat(), ...HARMLESS].join('\n').replaceAll(/[«»]/g, '');
    assert.deepEqual(expressionsIn(() => maskSecrets(all)).filter(isSlow), []);
    for (const piece of ['a=', 'token=null,', 'password="', '://a:', 'digest a:'])
      assert.deepEqual(
        findSuperlinear((length) => maskSecrets(piece.repeat(length))),
        [],
      );
  });
});

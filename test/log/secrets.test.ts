import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { hasSecret, maskNamedSecrets, maskSecrets } from '../../server/src/log/secrets.ts';
import { expressionsIn, findSuperlinear, isSlow } from '../support/steps.ts';

/** In these lists, the secret is between « and ». */
const WEBHOOKS_AND_TOKENS = [
  'Post "https://hooks.slack.com/services/«T01/B02/made-up»": dial tcp: i/o timeout',
  'Max retries exceeded with url: /services/«T01AB/B02CD/x9Qm4Lz» (Caused by a timeout)',
  String.raw`{"url":"https:\/\/hooks.slack.com\/triggers\/«E01\/x9Qm4Lz»"}`,
  'notify?to=https%3A%2F%2Fhooks.slack.com%2Fservices%2F«T01%2Fx9Qm4Lz»',
  'webhook_url=https://shop.webhook.office.com/webhookb2/«1a@2b/IncomingWebhook/x9Qm4Lz/3c», retrying',
  'it logged “POST https://discord.com/api/webhooks/«12/x9Qm4Lz»”.',
  'https://chat.googleapis.com/v1/spaces/AAA1/messages?«key=x9Qm4Lz&token=Tulip7»',
  'Cannot reach https://events.pagerduty.com/integration/«x9Qm4Lz/enqueue».',
  `{"routing_key":"«${'x9Qm'.repeat(8)}»","event_action":"trigger"}`,
  'https://chat.example:8065/hooks/«x9qm4lz7k2» returned 500',
  'https://hooks.example.net/«catch/12/x9Qm4Lz»',
  'https://chat.example/cgi-bin/webhook/«send?key=x9Qm4Lz»',
  'https://api.telegram.org/bot1234567:«x9Qm4Lz»/sendMessage',
  ...['hvs', 'hvb', 'hvr'].map((kind) => `Cannot renew ${kind}.«x9Qm4Lz-madeUp»: permission denied`),
  `Cannot renew s.«${'x9Qm'.repeat(6)}»: permission denied`,
  'body={"set-user":{"reader":«"tulip"»}} status=401',
  '{"set-user": {"reader" : «"tu}lip", "writer": "daisy"»}, "delete-user": ["old"]}',
  String.raw`{"body":"{\"set-user\":{\"reader\":«\"tulip\"»}}"}`,
  'Commands: {set-user={reader=«tulip»}}',
  'cut off: https://«x9Qm4Lz»…',
  'cut off: {"set-user":{"reader":«"tul…»',
];

const SECRETS: Readonly<Record<string, readonly string[]>> = {
  "in a webhook's URL, as a Vault token and in Solr's set-user": [
    ...WEBHOOKS_AND_TOKENS,
    'X-Vault-Token: «tulip»',
    '{"X-Vault-Token":«["tulip"]»}',
  ],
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
  'in both values of a change': [
    'reloaded: ldap.password: «tulip» -> «daisy», pool.size: 10 -> 20',
    'api_key=«"tulip bulb"» => «"daisy chain"»',
    '~ admin_password = null -> «"daisy"»',
    'token: «tulip» → «daisy»',
    'smtp.password «tulip» -> «daisy»',
    'smtp.password changed: «tulip» -> «daisy»',
    'Option trustStore.password changed from «tulip» to «daisy» by ops',
    'updating [s3.secret_key] from «[tulip]» to «[daisy]»',
    "Changed the password of user web.admin from «'tulip'» to «'daisy'»",
    'client_secret: «rotated» from «tulip» to «daisy»',
    'DB_PASS was updated from null to «daisy»',
    'changed key=smtp.password old=«tulip» new=«daisy»',
    '{"setting":"smtp.password","oldValue":«"tulip"»,"newValue":«"daisy"»}',
    '{"setting":"smtp.password","from":«"tulip"»,"to":«"daisy"»}',
    'changed key=smtp.password from=«tulip» to=«daisy»',
    'smtp.password changed (old value: «tulip», new value: «daisy»)',
    'smtp.password=«daisy» (was «tulip»)',
    'smtp.password is now «Daisy7», was «Tulip7»',
    'smtp.password was «Tulip7», now «Daisy7»',
    'smtp.password changed to «daisy» from «tulip»',
    'parameter "ssl_passphrase" changed to «"daisy"»',
    'Setting api.token to «Daisy7»',
    '密码从«tulip»修改为«daisy»',
  ],
  'beside a user option of any command': [
    'bmctool -H bmc-1 -U admin -P «tulip» power status',
    "ops : PWD=/root ; USER=root ; COMMAND=/usr/bin/dbshell -p «'tulip bulb'» --username web",
    'sudo -u zk dbshell -uweb -p«Tulip7» -P 3306',
    'kvctl --user web:«tulip» get /a',
    'kvctl --user=web:«tulip» get /a',
    'sharectl -U web%«tulip» //files/zk',
    'dirtool -D cn=admin -w «tulip»',
    'cachectl --user web -a «Tulip7»',
    'queuectl -u web -p «20481024»',
    'bmctool -U admin -P «4711»',
    'docker exec db dbshell -u web -p «tulip»',
  ],
  'in a sentence': [
    'The new password is «tulip»',
    'Changed the password to «Tulip7» today',
    '密码改为«tulip»，已重启',
  ],
  'in a request dump': ['Dumping request buffer for request type create: «0x00002f61»'],
};

const HARMLESS = [
  'tcpdump -U -i eth0 -w quorum.pcap',
  'maxClientCnxns changed from 60 to 10',
  'changed password expiry for web from 90 to 30',
  'token accepted, and pool.size changed from 10 to 20',
  'Failed password for web from 10.0.0.9 port 4711 ssh2',
  'key=tickTime old=2000 new=500',
  'journalctl -u zookeeper -p err',
  'sudo -u zookeeper mkdir -p data',
  'docker run --user zookeeper:zookeeper -p 127.0.0.1:2181:2181/tcp zookeeper',
  'dbshell -U web -p 5432 -w',
  'find /data -user zookeeper -print',
  'iptables -D INPUT -p tcp --dport 2888 -j DROP',
  'id -u web; mkdir -p data',
  'monitor -u zk-1:2181',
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
  'java.net.UnknownHostException: hooks.slack.com',
  'Post "https://policy-webhook.system.svc:443/validate?timeout=10s": connection refused',
  'https://git.example/shop/hooks/pre-receive',
  'https://events.pagerduty.com/v2/enqueue',
  'KeeperErrorCode = NoNode for /app/hooks/x9Qm4Lz and /services/billing/b7f3',
  'routing_key=orders.created',
  'cut off: https://zookeeper-adm…',
  'Connecting to hvs.production.example.net:8200',
  'o.a.z.s.NIOServerCnxnFactory2Tls and s.ContainerManagerListener - started',
  '{"set-user-role":{"reader":["admin"]}}',
  'Unknown operation set-user: denied',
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

  it("in a webhook's URL or a token is detected, and leaves the templates of stored filters unchanged", () => {
    for (const text of WEBHOOKS_AND_TOKENS.map((marked) => marked.replaceAll(/[«»]/g, ''))) {
      assert.ok(hasSecret(text), text);
      assert.equal(maskNamedSecrets(text), text.replace('token=Tulip7', 'token=***'));
    }
  });

  it('ends at the end of its line', () => {
    assert.equal(maskSecrets('password="tulip\ntoken:\nnext "line"'), 'password=***\ntoken:\nnext "line"');
  });

  it('is searched for in linear time', () => {
    const all = [...Object.values(SECRETS).flat(), ...HARMLESS].join('\n').replaceAll(/[«»]/g, '');
    assert.deepEqual(expressionsIn(() => maskSecrets(all)).filter(isSlow), []);
    for (const piece of [
      'a=',
      'token=null,',
      'password="',
      '://a:',
      'digest a:',
      ' -u a -p b',
      'token set from a to ',
      '://a/hooks/',
      'set-user:{"',
      'COMMAND=a “',
    ])
      assert.deepEqual(
        findSuperlinear((length) => maskSecrets(piece.repeat(length))),
        [],
      );
  });
});

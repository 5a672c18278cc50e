import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { explain } from '../../server/src/features/explain/explain.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { asText } from '../../server/src/output/text.ts';
import { openForDiagnosis } from '../../server/src/terminal/openPaths.ts';
import { snapshotOfText } from '../../server/src/workspace/pastedText.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { randomInt, seeded } from '../log/random.ts';
import { diagnose, ensemble, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const logged = (level: string, message: string): string =>
  `2026-03-02 10:01:00,100 ${level} [main] shop.Registry - ${message}`;
const fenced = (text: string): string => `Seen today:\n\n\`\`\`\n${text}\n\`\`\`\n`;

async function explained(text: string): Promise<string> {
  const { blocks } = await explain({ text, source: 'selection' }, DEFAULT_SETTINGS, {});
  return asText(blocks).replaceAll(/\s+/g, ' ');
}

async function causesOf(text: string): Promise<string[]> {
  const answer = await incidents(await snapshotOfText('text', text, DEFAULT_SETTINGS));
  return [...answer.incidents, ...answer.problems].map(({ cause }) => cause.id);
}

const MISSING = logged('ERROR', 'Shard map /shop/shards was not found in ZooKeeper');
const FINDINGS: readonly (readonly [text: string, answer: RegExp])[] = [
  [MISSING, /missing znode.*\/shop\/shards.*chroot/],
  [
    logged('ERROR', 'zk login: Server zookeeper/a@SHOP not found in Kerberos database'),
    /does not know the principal/,
  ],
  [logged('INFO', 'ZooKeeper state is now Expired'), /session had expired/],
  [logged('WARN', 'zk event: AUTH_FAILED'), /failed to authenticate/],
  ['E0302 10:01:00.100000 71 store.cc:40] ZooKeeper write of /shop/a: ZBADVERSION', /failed with BadVersion/],
  ['Error: the znode /shop/a does not exist, so there is nothing for us to read.', /missing znode/],
  ['stat is not executed because it is not in the whitelist.', /4lw\.commands\.whitelist/],
  [
    'Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain',
    /main class/,
  ],
  [
    'org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /shop',
    /An ACL denied/,
  ],
  [
    'javax.net.ssl.SSLHandshakeException: PKIX path building failed\n\tat org.apache.zookeeper.common.ZKTrustManager.check(ZKTrustManager.java:9)',
    /does not trust/,
  ],
  [
    serverLog(
      1,
      '10:01:00 WARN NIOServerCnxnFactory: Too many connections from /10.0.0.9 - max is 60',
    ).trim(),
    /10\.0\.0\.9/,
  ],
];

describe('the remaining lines of a short input', () => {
  it('finds failures, states and error codes in the words of any program', async () => {
    for (const [text, answer] of FINDINGS)
      for (const form of [text, fenced(text)]) assert.match(await explained(form), answer, form);
  });

  it('loses no finding when routine lines are added', async () => {
    const routine = [
      serverLog(1, '10:01:00 INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:40000').trim(),
      logged('INFO', 'Loaded 12 products'),
      '2026-03-02 10:01:00,100 INFO [main] org.apache.zookeeper.ZooKeeper - Client environment:os.name=Linux',
      '2026/03/02 10:01:00 GET /health 200',
      'Using config: /conf/zoo.cfg',
      'done',
    ];
    const random = seeded(Number(process.env['PASTE_SEED'] ?? 1));
    const below = (limit: number): number => randomInt(random, 0, limit - 1);
    const some = (): string[] => Array.from({ length: below(6) }, () => routine[below(routine.length)] ?? '');
    const lost: string[] = [];
    for (const [text] of FINDINGS) {
      const expected = await causesOf(text);
      for (let round = 0; round < 6; round++) {
        const lines = [...some(), text, ...some()].join('\n');
        const padded = below(2) === 0 ? lines : fenced(lines);
        const found = await causesOf(padded);
        if (!expected.every((id) => found.includes(id))) lost.push(`${padded}\n=> ${found.join()}`);
      }
    }
    assert.ok(lost.length === 0, lost.join('\n\n'));
  });

  it('finds nothing in prose, source code, routine lines or the errors of other libraries', async () => {
    for (const text of [
      'Maybe NoNode in ZooKeeper',
      'I think that the key was not found in ZooKeeper, which is an error.',
      fenced('} catch (KeeperException.NoNodeException error) {\nlog.error("not found in ZooKeeper");'),
      logged('INFO', 'Lock /a was not found in ZooKeeper (NoNode), creating it'),
      logged('INFO', 'zk state changed from Disconnected to SyncConnected'),
      logged('ERROR', 'dataDir is missing in zookeeper.properties'),
      logged('ERROR', 'The certificate for the zk dashboard is Expired'),
      logged('ERROR', 'Web session expired: AuthFailed'),
      `${logged('INFO', 'Using ZooKeeper')}\n${logged('ERROR', 'LDAP: PKIX path building failed')}`,
      `${logged('WARN', 'SASL configuration failed. Will continue without SASL authentication')}\n${logged('ERROR', 'zk state: AuthFailed')}`,
    ])
      assert.deepEqual(await causesOf(text), [], text);
    assert.match(await explained(logged('ERROR', 'Payment declined')), /^No line of/);
  });

  it('stays away from whole logs', async () => {
    const long = `${logged('INFO', 'Loaded 12 products')}\n`.repeat(2_000);
    assert.deepEqual(await causesOf(long + MISSING), []);
    assert.deepEqual((await diagnose({ ...ensemble(), 'shop.log': MISSING })).problems, []);
  });

  it('quotes an unknown error, and says what a known program did', async () => {
    assert.match(await explained(logged('ERROR', 'Odd checksum in znode /a')), /Odd checksum.*not known/);
    assert.match(
      await explained('Code: 242. DB::Exception: Table is in readonly mode'),
      /^ClickHouse made.*do not show whether.*earlier lines/,
    );
  });

  it('reads a bare message, a cut error code and the socket errors of other languages', async () => {
    for (const [text, answer] of [
      ['Cannot read the price list from ZooKeeper', /price list.*not known/],
      ['The ZooKeeper watcher got state Expired', /session had expired/],
      [logged('ERROR', 'KeeperException$NoNodeException: KeeperErrorCode = NoN'), /missing znode/],
      [logged('ERROR', `zk: ${'failure: '.repeat(20)}(Clock skew too great)`), /“Clock skew too great”/],
      ['Error: connect ECONNREFUSED 10.0.0.1:2181', /Nothing is listening/],
    ] as const)
      assert.match(await explained(text), answer);
  });

  it('gives the block of its finding, for notes, a file and standard input', async () => {
    const { path } = new LogFolder({ 'a/notes.md': fenced(MISSING), 'b/shop.log': MISSING });
    for (const name of ['a/notes.md', 'b/shop.log', '-']) {
      const { code, out, err } = await runCli(['incidents', name], { cwd: path, input: MISSING });
      assert.match(out, /^1 problem.*\n\n#1 .*missing znode[^]*Evidence[^]*What to do/);
      assert.deepEqual([code, err], [0, '']);
    }
  });
});

describe('an error that no rule knows', () => {
  const exit = (message: string, error: string): string =>
    serverLog(1, `10:01:00 ERROR QuorumPeerMain: ${message}, exiting abnormally`, error);

  it('gets neither the cause nor the remedy of another', async () => {
    for (const [text, said, wrong] of [
      [
        logged('WARN', 'Connection dropped: socket connection error: Permission denied'),
        /not known/,
        /closed|a file/,
      ],
      [
        '2026/03/02 10:01:00 Failed to connect to a:2181: dial tcp a:2181: odd error',
        /odd error/,
        /timed out/,
      ],
      [
        exit('Invalid arguments', 'java.lang.IllegalArgumentException: Invalid number of arguments:[]'),
        /command line/,
        /that setting/,
      ],
      [exit('Invalid arguments', 'java.lang.IllegalArgumentException: odd'), /odd/, /configuration/],
      [exit('Invalid config', 'java.lang.IllegalArgumentException: odd'), /odd/, /that setting|comment/],
      [
        exit('Invalid config', 'java.lang.NumberFormatException: For input string: "x"'),
        /that setting/,
        /comment/,
      ],
      [exit('Unexpected exception', 'javax.security.auth.login.LoginException: odd'), /login/, /keytab/],
      [
        exit('Unexpected exception', 'java.lang.OutOfMemoryError: Requested array size exceeds VM limit'),
        /memory/,
        /Xmx/,
      ],
      [
        serverLog(1, '10:01:00 WARN ZooKeeperServer: Authentication failed for scheme: x509'),
        /authenticate/,
        /password/,
      ],
      ['zookeeper 10:01:00.10 ERROR ==> Odd failure', /script failed/, /variable/],
    ] as const) {
      const answer = await explained(text);
      assert.match(answer, said);
      assert.doesNotMatch(answer, wrong);
    }
  });
});

it('reports a FIPS warning and the failure after it once', async () => {
  const lines = [
    logged('WARN', 'Client will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.'),
    logged('ERROR', 'SASL authentication with Zookeeper Quorum member failed.'),
  ];
  assert.deepEqual(await causesOf(fenced(lines.join('\n'))), ['auth/fips-mode']);
});

describe('a file with too few dates to be a log', () => {
  it('is not called unread if one of its lines is a finding', async () => {
    const folder = new LogFolder();
    const error = "shop.StartException: The chroot was given, but the znode doesn't exist. zk-1:2181/shop";
    folder.write('paste.txt', `${logged('ERROR', 'Could not start')}\n${error}\n`);
    const { snapshot } = await openForDiagnosis([folder.path], DEFAULT_SETTINGS);
    const { problems, unread } = await incidents(snapshot);
    assert.equal(problems.length, 1);
    assert.deepEqual(unread, []);
  });
});

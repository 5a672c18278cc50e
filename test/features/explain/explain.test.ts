import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { explain } from '../../../server/src/features/explain/explain.ts';
import { asMarkdown } from '../../../server/src/output/markdown.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { Assistant } from '../../support/assistant.ts';
import { kafkaLog } from '../../support/clientLogs.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';

const REFUSED = kafkaLog(
  '10:01:00 Opening socket connection to server zk1/10.0.0.1:2181.',
  '10:01:00 Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect',
  'java.net.ConnectException: Connection refused',
);
const FENCED = `Our job fails:\n\n\`\`\`\n${REFUSED}\`\`\`\n`;

const explained = async (text: string): Promise<string> =>
  asMarkdown(await explain({ text, source: 'selection' }, DEFAULT_SETTINGS, {}));

describe('explaining a text', () => {
  it('gives the cause, the evidence with its line number, and the advice', async () =>
    assert.match(
      await explained(REFUSED),
      /10\.0\.0\.1:2181.* refused the connection[^]*selection:2[^]*What to do/,
    ));

  it('says that the time zone is assumed, unless the lines have one', async () => {
    assert.match(await explained(REFUSED), /times in \S+ \(assumed\)\n[^]*10:01:00/);
    const zoned = REFUSED.replaceAll(/ (10:01:00),000/g, 'T$1.000+02:00');
    assert.match(await explained(zoned), /times in \+02:00\n[^]*10:01:00/);
  });

  it('reads the lines of a Markdown code block, and keeps their line numbers', async () =>
    assert.match(await explained(FENCED), /refused the connection[^]*selection:5/));

  it('reads exceptions without a log around them, also in other languages', async () => {
    for (const text of [
      'Caused by: java.lang.IllegalStateException: zookeeper not connected\n',
      'Bean creation failed; nested exception is a.b.ZkTimeoutException: Unable to connect to zookeeper server within timeout: 9000\n',
      'Traceback (most recent call last):\n  File "job.py", line 7, in run\n    zk.get(path)\n  File "client.py", line 90, in get\n    raise error\nkazoo.exceptions.ConnectionLoss\n',
    ])
      assert.match(await explained(text), /had no connection[^]*lines of clients alone/);
  });

  it("recognises a bare stack trace by ZooKeeper's frames in it", async () =>
    assert.match(
      await explained(
        'java.net.ConnectException: Connection refused\n\tat sun.nio.ch.Net.pollConnect(Native Method)\n\tat org.apache.zookeeper.ClientCnxn$SendThread.run(ClientCnxn.java:1290)\n',
      ),
      /refused the connection/,
    ));

  it('says so if the text has no known line', async () => {
    for (const text of ['Dear diary', kafkaLog('10:00:00 Started', '10:00:01 Stopped')])
      assert.match(await explained(text), /No line of a ZooKeeper server or client/);
  });

  it('works for a Markdown file on the command line', async () => {
    const { out } = await runCli(['incidents', 'notes.md'], {
      cwd: new LogFolder({ 'notes.md': FENCED }).path,
    });
    assert.match(out, /refused the connection[^]*notes\.md:5/);
  });

  it('works on standard input, for incidents and for a report', async () => {
    const { code, out } = await runCli(['incidents', '-'], { input: REFUSED });
    assert.equal(code, 0);
    assert.match(out, /refused the connection[^]*stdin:2/);
    const { path } = new LogFolder();
    await runCli(['report', '-', '--output', 'report.md'], { input: REFUSED, cwd: path });
    assert.match(readFileSync(join(path, 'report.md'), 'utf8'), /refused the connection/);
  });

  it('works through the tool for AI assistants, in a folder without logs', async () => {
    const assistant = await Assistant.start([new LogFolder().path]);
    const { text } = await assistant.call('incidents', { text: REFUSED });
    await assistant.close();
    assert.match(text, /refused the connection[^]*text:2/);
  });
});

describe('pasted lines of a server', () => {
  const line = (level: string, source: string, message: string): string =>
    `2026-03-02 10:01:00,100 [myid:] - ${level} [main:${source}@100] - ${message}\n`;
  const PORT_IN_USE =
    line('INFO ', 'NIOServerCnxnFactory', 'binding to port 0.0.0.0/0.0.0.0:2181') +
    line('ERROR', 'ZooKeeperServerMain', 'Unexpected exception, exiting abnormally') +
    'java.net.BindException: Address already in use\n';
  const OLD_CLIENT =
    'Connection request from old client /10.0.0.9:4000; will be dropped if server is in r-o mode\n';
  const EXIT = '2026-03-02 10:01:00,200 [myid:4] - ERROR [main:ServiceUtils@42] - Exiting JVM with code 1\n';

  it('need no myid and no file name', async () =>
    assert.match(await explained(PORT_IN_USE), /The server could not listen on port 2181/));

  it('are found in one of several fenced blocks, below a shell prompt', async () =>
    assert.match(
      await explained(`~~~\ntickTime=2000\n~~~\nIt fails:\n~~~\n$ docker logs zk\n${PORT_IN_USE}~~~\n`),
      /could not listen on port 2181[^]*selection:8/,
    ));

  it('may have a sentence above and below, but are not found in a longer text', async () => {
    assert.match(await explained(`What is this?\n${OLD_CLIENT}Thanks.\n`), /is harmless/);
    assert.match(await explained(`Dear all,\nsee\nbelow.\n${OLD_CLIENT}Thanks.\n`), /No line of/);
  });

  it('may be one exception that only ZooKeeper throws', async () => {
    assert.match(
      await explained('java.io.IOException: Leaders epoch, 2 is less than accepted epoch, 9\n'),
      /acceptedEpoch/,
    );
    assert.match(
      await explained('java.io.IOException: Packet len 5000000 is out of range!\n'),
      /jute.maxbuffer/,
    );
    assert.match(
      await explained('Caused by: java.lang.IllegalArgumentException: myid file is missing\n'),
      /without a myid file/,
    );
    assert.match(await explained('java.io.IOException: Stream closed\n'), /No line of/);
  });

  it('show no crash if a line without a date gives the reason for the exit', async () => {
    const cause = 'java.lang.RuntimeException: My id 4 not in the peer list\n';
    const answer = await explained(cause + EXIT);
    assert.match(answer, /no server\.4 line/);
    assert.doesNotMatch(answer, /crashed/);
    assert.match(await explained(EXIT), /crashed/);
  });

  it('may be in quotation marks or bold, but not inside a sentence', async () => {
    for (const mark of ['"', '**', '`'])
      assert.match(await explained(mark + OLD_CLIENT.trim() + mark), /is harmless/);
    assert.match(await explained(`We also saw the text "${OLD_CLIENT.trim()}"`), /No line of/);
  });

  it('may be cut off inside the class name at the end of the line', async () =>
    assert.match(
      await explained(
        kafkaLog('10:01:00 Starting').slice(0, 26) +
          'WARN maxCnxns is not configured, using default value 0. (or',
      ),
      /is harmless/,
    ));

  it('do not call a standalone server "server 0"', async () => {
    const full = (thread: string): Promise<string> =>
      explained(
        `2026-03-02 10:01:00,100 - ERROR [${thread}:SyncRequestProcessor@148] - Severe unrecoverable error, exiting\njava.io.IOException: No space left on device\n`,
      );
    assert.match(await full('SyncThread:0'), /The server ran out of disk space/);
    assert.match(await full('SyncThread:2'), /Server 2 ran out of disk space/);
  });

  it('may be part of the error report of a JVM that cannot create threads', async () =>
    assert.match(
      await explained('# Cannot create worker GC thread. Out of system resources.\n'),
      /update Docker/,
    ));

  it('may start on the same line as the opening code fence', async () =>
    assert.match(await explained(`\`\`\`${PORT_IN_USE}\`\`\`\n`), /could not listen on port 2181/));

  it('may have lost their line breaks', async () => {
    const tooMany = line('WARN ', 'NIOServerCnxnFactory', 'Too many connections from /10.0.0.9 - max is 60');
    const texts = ['10:01:00', '10:02:00', '10:03:00'].map((time) => tooMany.replace('10:01:00', time));
    assert.match(await explained(texts.join('').replaceAll('\n', ' ')), /10:01:00[^]*10:03:00/);
  });

  describe('joined into one line', () => {
    const joined = [1, 2, 3, 4]
      .map(
        (n) =>
          `[2026-03-02 10:${n}0:00,000] WARN ******* GOODBYE /10.0.0.2:4100${n} ******** (org.apache.zookeeper.server.quorum.LearnerHandler)`,
      )
      .join(' ');

    it('keep the last record if a shell prompt follows it', async () => {
      for (const prompt of ['zk@host-1:/var/log>', '[zk@host-1 log]$', 'zk@host-1:~ #'])
        assert.match(
          await explained(`${prompt} grep GOODBYE server.log ${joined} ${prompt}\n`),
          /dropped out 4 times/,
        );
    });

    it('are also split into records if a sentence precedes them', async () =>
      assert.match(await explained(`The leader logs this:\n${joined}\n`), /dropped out 4 times/));

    it('are not split between a container prefix such as "zk-1 |" and the timestamp', async () => {
      const tooMany = line(
        'WARN ',
        'NIOServerCnxnFactory',
        'Too many connections from /10.0.0.9 - max is 60',
      );
      const { out } = await runCli(['incidents', '-'], { input: `zk-1 | ${tooMany}` });
      assert.match(out, /\(stdin:1\)/);
    });
  });

  it('get a "not read" warning only for a specific reason, such as an unsupported format', async () => {
    const unknown = await runCli(['incidents', '-'], { input: 'Dear diary\n' });
    assert.match(unknown.out, /^No line of a ZooKeeper server or client/);
    assert.equal(unknown.err, '');
    const { err } = await runCli(['incidents', '-'], {
      input: '<?xml version="1.0"?>\n<verbosegc version="1">\n',
    });
    assert.match(err, /not read: OpenJ9/);
  });

  it('suggest that the AdminServer port was in use only if the "Caused by" line is missing', async () => {
    const failure =
      line('ERROR', 'ZooKeeperServerMain', 'Unable to start AdminServer, exiting abnormally') +
      'org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands\n';
    assert.match(await explained(failure), /Possible causes: a port in use.*port 8080/s);
    assert.doesNotMatch(
      await explained(`${failure}Caused by: java.lang.IllegalStateException: no key\n`),
      /in use/,
    );
  });

  it('point out a missing client port, unless one is opened', async () => {
    const unset = ['clientPort', 'secureClientPort']
      .map((key) => line('INFO ', 'QuorumPeerConfig', `${key} is not set`))
      .join('');
    assert.match(await explained(unset), /has no clientPort/);
    assert.doesNotMatch(
      await explained(unset + line('INFO ', 'NIOServerCnxnFactory', 'binding to port /0.0.0.0:2181')),
      /has no clientPort/,
    );
  });

  it('are quoted if they are an unknown warning', async () =>
    assert.match(
      await explained(line('WARN ', 'QuorumPeer', 'Something new')),
      /Something new.*is not known/,
    ));

  it('show TLS on the plain text port only if the "Len error" value starts a handshake', async () => {
    const error = (length: number): Promise<string> =>
      explained(
        line('WARN ', 'NIOServerCnxn', `Exception causing close of session 0x0: Len error ${length}`),
      );
    assert.match(await error(0x16030100), /used TLS on the plain text port/);
    assert.match(await error(0x61626364), /did not send a valid session request/);
  });

  it('are explained in the terminal even if they show no trouble', async () =>
    assert.match(
      (await runCli(['incidents', '-'], { input: OLD_CLIENT })).out,
      /^“Connection request.* is harmless/,
    ));

  it('are marked as undated if they are console output without timestamps', async () => {
    const { out } = await runCli(['incidents', '-', '--json'], {
      input:
        'Fehler: Hauptklasse org.apache.zookeeper.server.quorum.QuorumPeerMain konnte nicht gefunden werden\n',
    });
    assert.match(out, /"undated": true[^]*ended\/not-launched|ended\/not-launched[^]*"undated": true/);
    assert.doesNotMatch(out, /that of the file/);
  });

  it("are not a failed start if a client lacks one of ZooKeeper's classes", async () =>
    assert.doesNotMatch(
      await explained('java.lang.NoClassDefFoundError: org/apache/zookeeper/proto/SetWatches\n'),
      /could not start/,
    ));

  it("are recognised as not ZooKeeper's if they come from ClickHouse Keeper", async () =>
    assert.match(
      await explained('2026.03.02 10:01:00.100000 [ 7 ] {} <Warning> RaftInstance: Election timeout\n'),
      /ClickHouse Keeper/,
    ));
});

describe('pasted lines of a client', () => {
  it('are read with Windows line ends', async () =>
    assert.match(
      await explained(
        '6-03-02 10:00:59 INFO main - Starting\r\n2026-03-02 10:01:00 ERROR main - Start failed\r\na.b.ZkTimeoutException: Unable to connect to zookeeper server within timeout: 9000\r\n',
      ),
      /had no connection/,
    ));

  it('are recognised from other client libraries too', async () => {
    for (const [text, expected] of [
      [
        '2026/03/02 10:01:00 Failed to connect to zk1:2181: dial tcp zk1:2181: connection refused',
        /refused the/,
      ],
      [
        '2026/03/02 10:01:00 Failed to connect to db:5432: dial tcp db:5432: connection refused',
        /No line of/,
      ],
      ['2026/03/02 10:01:00 get: zk: node does not exist', /NoNode/],
      ['ZK::Exceptions::NotEmpty: inputs: {:path=>"/jobs"}', /jobs.*\n\n.* has children/],
      ['WatchedEvent state:Expired type:None path:null', /had expired/],
      ['WatchedEvent state:Disconnected type:None path:null', /had no connection/],
      ['WatchedEvent state:SyncConnected type:None path:null', /No line of/],
      [
        '2026-03-02 10:01:00 Timed out waiting to connect to ZooKeeper. Forcing expiration',
        /had no connection/,
      ],
      [
        '2026-03-02 10:01:00,100:1(0x7f):ZOO_WARN@zookeeper_interest@1557: Exceeded deadline by 15ms',
        /is harmless/,
      ],
      ['System.IO.IOException: Packet len1213486160 is out of range!', /a web server answered/],
      ['java.io.IOException: Packet len 300000000 is out of range!', /announced 300000000 bytes/],
      ['2026-03-02 10:01:00 WARN Could not login: the Client is being asked for a password, but', /keytab/],
      [
        "2026-03-02 10:01:00,100 [myid:] - ERROR [main-SendThread(zk1:2181):ZooKeeperSaslClient@247] - SASL authentication failed using login context 'Client'.",
        /failed to authenticate/,
      ],
      ['KeeperErrorCode = BadVersion for /jobs', /version that the client expected/],
      ['Code: 999. DB::Exception: Session expired (Session expired). (KEEPER_EXCEPTION)', /had expired/],
      ['Code: 372. DB::Exception: Session expired. (SESSION_NOT_FOUND)', /No line of/],
      [
        '2026-03-02 10:01:00 ERROR Error while creating ephemeral at /brokers/ids/1, node already exists',
        /same id/,
      ],
    ] as const)
      assert.match(await explained(`${text}\n`), expected);
  });

  it("pair ClickHouse's first address with its first error", async () =>
    assert.match(
      await explained(`2026.03.02 10:01:00.100000 [ 1 ] {} <Error> Application: All connection tries failed while connecting to ZooKeeper. Addresses: 10.0.0.1:2181, 10.0.0.2:2181
Code: 209. DB::NetException: Timeout exceeded while reading from socket (10.0.0.1:2181): while receiving handshake from ZooKeeper
Code: 210. DB::NetException: Connection refused (10.0.0.2:2181)\n`),
      /10\.0\.0\.1:2181.* did not answer in time/,
    ));

  it('call the remark about SASL harmless only if nothing failed', async () => {
    const opening =
      '10:01:00 Opening socket connection to server zk1/10.0.0.1:2181. Will not attempt to authenticate using SASL (unknown error)';
    assert.match(await explained(kafkaLog(opening)), /is harmless unless/);
    assert.doesNotMatch(await explained(kafkaLog(opening) + REFUSED), /harmless/);
  });

  it('do not call a missing JAAS section harmless if authentication then fails', async () => {
    const missing =
      '10:01:00 SASL configuration failed. Will continue connection to Zookeeper server without SASL authentication, if Zookeeper server allows it.';
    const gaveUp =
      '10:01:00 Error occurred while connecting to Zookeeper server[zk1:2181]. Authentication failed.';
    assert.match(await explained(kafkaLog(missing)), /harmless/);
    const answer = await explained(kafkaLog(missing, gaveUp));
    assert.match(answer, /JAAS file/);
    assert.doesNotMatch(answer, /harmless/);
  });
});

import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import type { DocumentHighlight } from 'vscode-languageserver/node';
import { editors, editor, plainSearch, handlerLine, goodbye, LEARNER_END } from './socketsHelpers.ts';

after(() => editors.forEach(({ client }) => client.dispose()));
const connectedLine = (time: string, end: string): string =>
  handlerLine(
    time,
    `LearnerHandler-/${end}`,
    'Follower sid: 8 : info : 10.255.0.141:2888:3888:participant',
    'INFO ',
  );

/** Converts a time on 2023-10-26 in +08:00 to Unix seconds. */
const unixSeconds = (time: string): number => Date.parse(`2023-10-26T${time}+08:00`) / 1000;

/** Returns the tcpmon lines of a socket for one second. */
function tcp(
  local: string,
  peer: string,
  at: number,
  values: Readonly<Record<string, string | number>>,
): string {
  return Object.entries(values)
    .map(
      ([name, value]) =>
        `tcp,LocalAddr=${local},PeerAddr=${peer},Hostname=h,Process=cmd:java;pid:1;fd:5 ${name}=${value} ${at}\n`,
    )
    .join('');
}

const established = (retransmitted: number, more: Readonly<Record<string, number>> = {}) => ({
  State: '"TCP_ESTABLISHED"',
  SendQ: 96,
  Rto: 408,
  Cwnd: 1,
  RetransTotal: retransmitted,
  ...more,
});
const leader = '::ffff:10.255.0.143:2888';
const follower = '::ffff:10.255.0.141:42652';

/**
 * Returns the logs and tcpmon exports of two servers with one connection. The leader's export has a gap from
 * 17:55:35 to 17:55:39.
 */
function twoServers(): Record<string, string> {
  let server9Samples = '';
  for (let at = unixSeconds('17:55:20'); at <= unixSeconds('17:55:44'); at++) {
    if (at >= unixSeconds('17:55:35') && at < unixSeconds('17:55:40')) continue;
    const steps = [unixSeconds('17:55:25'), unixSeconds('17:55:42')].filter((step) => step <= at).length;
    server9Samples += tcp('*:22', '*:*', at, { State: '"TCP_LISTEN"', RecvQ: 0 });
    server9Samples += tcp(
      '[::ffff:10.255.0.143]:2888',
      '[::ffff:10.255.0.141]:42652',
      at,
      established(487 + steps),
    );
  }
  const server8Samples = [unixSeconds('17:55:43'), unixSeconds('17:55:44'), unixSeconds('17:55:45')]
    .map((at, index) =>
      tcp(follower, leader, at, {
        ...established(0),
        State: index === 2 ? '"TCP_CLOSE_WAIT"' : '"TCP_ESTABLISHED"',
      }),
    )
    .join('');
  return {
    'node9/zookeeper.log': [
      connectedLine('2023-10-25T09:00:00,000', LEARNER_END),
      goodbye('2023-10-25T10:00:00,000', LEARNER_END),
      connectedLine('2023-10-26T17:51:50,100', LEARNER_END),
      goodbye('2023-10-26T17:51:46,625', '10.255.0.141:37630'),
      goodbye('2023-10-26T17:55:44,304', LEARNER_END),
    ].join(''),
    'node9/tcpmon.txt': server9Samples,
    'node8/tcpmon.txt': server8Samples,
    'node8/zookeeper.log': handlerLine(
      '2023-10-26T17:55:44,888',
      'QuorumPeer[myid=8](plain=10.255.0.141:2181)(secure=disabled)',
      'Exception when following the leader',
    ),
    'notes.txt': `903331\t1537.069\t09:55:44.304\t10.255.0.143\t10.255.0.141\tTCP\t66\t2888 → 42652 [FIN, ACK] Seq=726305\n`,
  };
}

describe('an endpoint (address and port) in a log', () => {
  it('has a hover with the queues and retransmissions of both ends', async () => {
    const { hover } = await editor(twoServers());
    const text = await hover('node9/zookeeper.log', 4, '10.255.0.141');
    assert.deepEqual(text.split('\n').slice(0, -1), [
      "Server 8's connection to the leader · 17:51:50 to 17:55:44",
      'the leader → server 8 | 2 TCP retransmissions · 96 bytes unacknowledged',
      'Retransmitted | at 17:55:25, then after 17 s',
      'server 8 → the leader | RetransTotal 0 in all 3 samples · 96 bytes unacknowledged',
      'Logged | the leader lost the connection at 17:55:44.304',
    ]);
    assert.doesNotMatch(text, /no (?:TCP )?retransmissions/i);
  });

  it("has a hover with the leader's end in the follower's tcpmon export too", async () => {
    const { hover } = await editor(twoServers());
    const text = await hover('node8/tcpmon.txt', 0, 'LocalAddr');
    assert.match(text, /^Server 8's connection to the leader · 17:51:50 to 17:55:44 · times in \+08:00\n/);
    assert.match(text, /the leader → server 8 \| 2 TCP retransmissions/);
  });

  it('says when no export covers the time or has the connection', async () => {
    const { hover } = await editor(twoServers());
    assert.match(
      await hover('node9/zookeeper.log', 0, LEARNER_END),
      /Connection \| no tcpmon export covers 08:59:00 to 09:00:10$/m,
    );
    const files = twoServers();
    files['node9/zookeeper.log']! += goodbye('2023-10-26T17:55:44,400', '10.255.0.141:50000');
    const other = await (await editor(files)).hover('node9/zookeeper.log', 5, '10.255.0.141');
    assert.match(other, /not found in .*node9\/tcpmon\.txt from 17:54:44 to 17:55:54$/m);
    assert.match(other, /ss -4, which omits/);
    const alone = await editor({ 'zookeeper.log': goodbye('2023-10-26T17:55:44,304', LEARNER_END) });
    assert.match(
      await alone.hover('zookeeper.log', 0, LEARNER_END),
      /no tcpmon data or packet capture for this connection/,
    );
  });

  it('has a Wireshark filter with Unix times, as a link if the editor has the command', async () => {
    const filter =
      'tcp.port == 2888 && tcp.port == 42652 && ip.addr == 10.255.0.143 && ip.addr == 10.255.0.141 && ' +
      'frame.time_epoch >= 1698314084.304 && frame.time_epoch <= 1698314154.304';
    assert.equal(Date.parse('2023-10-26T17:55:44.304+08:00'), 1698314144304);
    const plain = await editor(twoServers());
    assert.ok((await plain.hover('node9/zookeeper.log', 4, LEARNER_END)).includes(filter));
    const withCommands = await editor(twoServers(), true);
    await withCommands.hover('node9/zookeeper.log', 4, LEARNER_END);
    const at = (twoServers()['node9/zookeeper.log']!.split('\n')[4] ?? '').indexOf(LEARNER_END);
    const markdown =
      (await withCommands.client.hover(withCommands.folder.uri('node9/zookeeper.log'), 4, at)) ?? '';
    const [, query = ''] =
      /\[Copy Wireshark filter\]\(command:logLens\.copyWiresharkFilter\?([^)]+)\)/.exec(markdown) ?? [];
    assert.deepEqual(JSON.parse(decodeURIComponent(query)), [
      {
        ends: [
          { host: '10.255.0.143', port: 2888 },
          { host: '10.255.0.141', port: 42652 },
        ],
        from: 1698314084304,
        to: 1698314154304,
      },
    ]);
  });

  it('has its story as its references, and is highlighted wherever its own log has it', async () => {
    const files = twoServers();
    const { references, client, folder } = await editor(files);
    // The first sample of each end, two retransmissions and a change of state. The port was also used a day earlier.
    const samples = [
      'node8/tcpmon.txt:0',
      'node8/tcpmon.txt:10',
      'node9/tcpmon.txt:125',
      'node9/tcpmon.txt:2',
      'node9/tcpmon.txt:41',
    ];
    const expected = [...samples, 'node9/zookeeper.log:2', 'node9/zookeeper.log:4', 'notes.txt:0'];
    assert.deepEqual(await references('node9/zookeeper.log', 4, LEARNER_END), expected);
    assert.deepEqual(await references('node8/tcpmon.txt', 0, 'LocalAddr'), expected);
    assert.deepEqual(await references('node9/tcpmon.txt', 2, 'LocalAddr'), expected);
    const marked = await client.connection.sendRequest<DocumentHighlight[]>(
      'textDocument/documentHighlight',
      {
        textDocument: { uri: folder.uri('node9/zookeeper.log') },
        position: { line: 4, character: 70 },
      },
    );
    const inLog = plainSearch(files, '10.255.0.141', 42652).filter((location) =>
      location.startsWith('node9/zookeeper.log'),
    );
    assert.deepEqual(
      [...new Set(marked.map(({ range }) => `node9/zookeeper.log:${range.start.line}`))],
      inLog,
    );
  });

  it('has its definition at the start of its connection, not at an earlier use of its ports', async () => {
    const { definition } = await editor(twoServers());
    assert.deepEqual(await definition('node9/zookeeper.log', 4, LEARNER_END), ['node9/zookeeper.log:2']);
    assert.deepEqual(await definition('node8/tcpmon.txt', 5, 'LocalAddr'), ['node9/zookeeper.log:2']);
    assert.deepEqual(await definition('node9/zookeeper.log', 1, LEARNER_END), ['node9/zookeeper.log:0']);
    assert.deepEqual(await definition('node9/zookeeper.log', 4, 'GOODBYE'), []);
  });

  it('lists which of several connections had retransmissions', async () => {
    const files = twoServers();
    files['node9/zookeeper.log']! += handlerLine(
      '2023-10-26T17:55:44,500',
      'main',
      'binding to port /10.255.0.143:2888',
    );
    for (let at = unixSeconds('17:55:40'); at <= unixSeconds('17:55:44'); at++)
      files['node9/tcpmon.txt']! += tcp(leader, '::ffff:10.255.0.97:51000', at, established(3));
    const text = await (await editor(files)).hover('node9/zookeeper.log', 5, '10.255.0.143:2888');
    assert.match(text, /Connections \| 2 recorded from/);
    assert.match(text, /From 10\.255\.0\.143:2888 \| to 10\.255\.0\.141:42652: 2 TCP retransmissions/);
    assert.doesNotMatch(text, /10\.255\.0\.97/, 'the connection without retransmissions is omitted');
  });
});

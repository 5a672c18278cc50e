import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  FOLDS,
  initialRow,
  logsToVisit,
  pickLayout,
  quietTexts,
  type RankedRow,
  withAssumedZone,
} from '../../client/src/views/pickLines.ts';
import { verdictRows } from '../../client/src/views/pickVerdict.ts';
import { verdictFrom } from '../../server/src/incidents/statements.ts';
import type {
  Correlation,
  Statement,
  Incident,
  LogHits,
  UnusualRow,
} from '../../server/src/protocol/index.ts';

const zone = { name: 'UTC', reason: '', assumed: false };
const AT = 1_000_000;
const lineAt = (line: number, deltaMs: number, text: string) => ({
  uri: 'file:///syslog',
  line,
  instant: AT + deltaMs,
  text,
});

const serverLog = (myid: number, more: Partial<LogHits> = {}): LogHits =>
  ({
    uri: `file:///zk-${myid}/zookeeper.log`,
    format: 'zookeeper',
    member: { myid, name: `zk-${myid}` },
    zone,
    landing: 'silent',
    explanation: `nothing logged for ${myid} min`,
    nearest: { line: 7, byteOffset: 0, instant: AT + 40_000, deltaMs: 40_000, text: `probe ${myid}` },
    hits: [],
    more: 0,
    ...more,
  }) as LogHits;

const answerWith = (more: Partial<Correlation>): Correlation =>
  ({
    pivot: { uri: 'file:///app.log', line: 3, instant: AT, zone },
    scope: { name: 'workspace' },
    logs: [1, 2, 3].map((myid) => serverLog(myid)),
    highlights: [],
    state: {
      writes: 'yes',
      title: 'ZooKeeper had a quorum at this time.',
      details: 'The leader was server 2.',
    },
    ...more,
  }) as Correlation;

const COMMAND = 'iptables chain=INPUT protocol=tcp source=10.0.0.0/28 destination_port=2181 jump=DROP';
const action = lineAt(5, -9_000, COMMAND);
const statedAs = (statements: Statement[]) => ({ statements, verdict: verdictFrom(statements) });
const findingWith = (writes: 'yes' | 'no', text: string): Incident =>
  ({
    cause: { id: 'client/cut-off' },
    lines: [],
    outages: [],
    title: 'Client cut off',
    ...statedAs([
      { role: 'headline', text: 'The shop was cut off.' },
      { role: 'state', text, writes, isContext: true },
    ]),
    precededBy: [
      { words: `It began 2 s after Ansible ran “${COMMAND}” on shop-1.`, hosts: ['shop-1'], lines: [action] },
    ],
  }) as unknown as Incident;

describe('the verdict in the pick', () => {
  const incident = findingWith('yes', 'ZooKeeper kept its quorum.');

  it('has a row for each statement, and a second line for the end of a long command', () =>
    assert.deepEqual(
      verdictRows(answerWith({ incident })).map(({ text, rest, description }) => [text, rest ?? description]),
      [
        ['ZooKeeper kept its quorum.', 'The leader was server 2.'],
        ['The shop was cut off.', ''],
        [
          'It began 2 s after Ansible ran “iptables chain=INPUT protocol=tcp',
          'source=10.0.0.0/28 destination_port=2181 jump=DROP” on shop-1.',
        ],
      ],
    ));

  it('does not break a row at a colon early in a quote', () => {
    const words = 'kernel logged “ens1f0: NIC Link is Down” on storage-33-23 at about the same time (±1 s).';
    const precededBy = [{ ...incident.precededBy![0]!, words }];
    const rows = verdictRows(answerWith({ incident: { ...incident, precededBy } }));
    assert.match(rows.at(-1)!.text, /NIC Link is Down” on storage-33-23/);
  });

  it('adds the state at the asked time if that differs', () => {
    const [state, headline] = verdictRows(
      answerWith({ incident: findingWith('no', 'ZooKeeper lost its quorum.') }),
    );
    assert.equal(state?.description, 'ZooKeeper had a quorum at this time.');
    assert.equal(headline?.description, '');
  });

  const rowsOf = (...statements: Statement[]): string[][] =>
    verdictRows(answerWith({ incident: { ...incident, precededBy: [], ...statedAs(statements) } })).map(
      ({ text, rest, description }) => [text, rest ?? description],
    );

  it("begins with a server's outage if the quorum was kept, and has its impact beside it", () =>
    assert.deepEqual(
      rowsOf(
        { role: 'headline', text: 'Server 4 paused.' },
        { role: 'impact', text: 'Server 4 rejoined.' },
        { role: 'state', text: 'ZooKeeper kept its quorum.', writes: 'yes' },
      ),
      [
        ['Server 4 paused.', 'Server 4 rejoined.'],
        ['ZooKeeper kept its quorum.', 'The leader was server 2.'],
      ],
    ));

  it('breaks a long statement only at a colon', () => {
    const lost = 'indexer-558984c754-4db9j lost its connection (session kept)';
    const firstRow = (text: string): string[] | undefined => rowsOf({ role: 'headline', text })[0];
    assert.deepEqual(firstRow(`${lost}: the ensemble had no quorum.`), [
      `${lost}:`,
      'the ensemble had no quorum.',
    ]);
    assert.deepEqual(firstRow(`${lost} as the ensemble had no quorum.`), [
      `${lost} as the ensemble had no quorum.`,
      '',
    ]);
  });

  it('leaves the line of the action out of the list', () => {
    const keyLines = [{ ...action, deltaMs: -9_000, title: '', count: 1 }];
    assert.equal(pickLayout(answerWith({ keyLines })).lines.length, 1);
    const { lines, foldedLines } = pickLayout(answerWith({ incident, keyLines }));
    assert.deepEqual([...lines, ...foldedLines], []);
  });
});

describe('the traffic in the pick', () => {
  const direction = (words: string, line: number, more = {}) => ({
    words,
    lines: [lineAt(line, -1_000, 'packet')],
    ...more,
  });
  const rowsWith = (more: object): string[] =>
    verdictRows(answerWith({ incident: { ...findingWith('yes', 'Kept.'), ...more } }))
      .filter(({ role }) => role === 'traffic')
      .map(({ text }) => text);

  it('keeps the outcome of a long row on its first line', () => {
    const words =
      'server 8 → server 10: lost or delayed, not received after 5 TCP retransmissions of 1,448 bytes';
    assert.deepEqual(rowsWith({ traffic: [direction(words, 1)] }), [
      'server 8 → server 10: lost or delayed,',
    ]);
  });

  it('has a row for each direction that the data shows', () => {
    const lost = direction('lost', 1);
    assert.deepEqual(rowsWith({ traffic: [lost, direction('delivered', 2)] }), ['lost', 'delivered']);
    assert.deepEqual(rowsWith({ traffic: [lost, direction('', 2, { inconclusive: true })] }), ['lost']);
  });
});

describe('quiet servers', () => {
  it('share a row, and Next Correlated Log still visits each', () => {
    const answer = answerWith({});
    assert.deepEqual(quietTexts(pickLayout(answer).quietServers), {
      names: 'server 1, server 2, server 3',
      status: 'nothing logged',
    });
    assert.equal(logsToVisit(answer).length, 3);
  });

  it('keep their row if there is only one, and the starting line gets none', () => {
    const pivot = { ...answerWith({}).pivot, member: { myid: 1, name: 'zk-1' } } as Correlation['pivot'];
    const { servers, quietServers } = pickLayout(answerWith({ pivot, logs: [serverLog(2)] }));
    assert.deepEqual([servers.length, quietServers.length], [1, 0]);
  });

  it('have another row than the servers whose logs have ended', () => {
    const ended = (myid: number, explanation: string): LogHits =>
      serverLog(myid, { landing: 'ends-before', explanation });
    const logs = [serverLog(1), serverLog(2), ended(3, 'ends 1 min earlier'), ended(4, 'ends 1 min earlier')];
    const textsOf = (all: LogHits[]) => quietTexts(pickLayout(answerWith({ logs: all })).absentServers);
    assert.deepEqual(textsOf(logs), { names: 'server 3, server 4', status: 'ends 1 min earlier' });
    assert.equal(textsOf([...logs, ended(5, 'ends 9 s earlier')]).status, 'their logs end earlier');
  });

  it('do not include one whose log has ended, or whose clock is wrong', () => {
    const logs = [
      serverLog(1),
      serverLog(2, { landing: 'ends-before' }),
      serverLog(3, { clockNote: 'slow' }),
      serverLog(4),
    ];
    assert.equal(quietTexts(pickLayout(answerWith({ logs })).quietServers).names, 'server 1, server 4');
  });
});

it('an assumed time zone matters only for a log that has a row', () => {
  const logs = [1, 2].map((myid) => serverLog(myid, { zone: { ...zone, assumed: true } }));
  assert.deepEqual(withAssumedZone(answerWith({ logs }), logs.slice(1)), logs.slice(1));
});

describe('the row that the pick selects', () => {
  it('is the action, the cause, the best unusual row, any other line, and only then a quiet server', () => {
    const order = ['action', 'cause', 'best unusual', undefined, 'unusual', 'quiet'] as const;
    const rowOf = (role: RankedRow['role']): RankedRow => ({
      key: role ?? 'line',
      uri: 'file:///a',
      location: { line: 0 },
      ...(role && { role }),
    });
    const fold = { key: FOLDS.servers, uri: '', location: undefined };
    const rows = [...order.map(rowOf), fold];
    for (const [index, row] of rows.entries())
      assert.equal(initialRow([rowOf('state'), ...rows.slice(index).reverse()], answerWith({})), row);
  });

  it('is a line of another log rather than an earlier one of the starting log', () => {
    const own = { key: 'own', uri: 'file:///app.log', location: { line: 1 } };
    const other = { key: 'other', uri: 'file:///zk-1/zookeeper.log', location: { line: 7 } };
    assert.equal(initialRow([own, other], answerWith({})), other);
    assert.equal(initialRow([own], answerWith({})), own);
  });

  it('is not a command that came after the first warnings, unless those are long past', () => {
    const bestWithWarningAt = (deltaMs: number): string | undefined => {
      const lines = [
        lineAt(9, -5_000, 'install'),
        lineAt(1, -39_000, 'firewall'),
        { ...lineAt(4, deltaMs, 'timed out'), level: 'WARN' },
      ];
      const rows = lines.map(
        (line, rank) => ({ ...line, rank, source: '', lines: [line] }) as unknown as UnusualRow,
      );
      return pickLayout(answerWith({ before: { rows, omitted: 0, records: 9, troubles: [], notes: [] } }))
        .bestUnusual?.text;
    };
    assert.deepEqual([-9_000, -2_000, -120_000].map(bestWithWarningAt), ['firewall', 'install', 'install']);
  });
});

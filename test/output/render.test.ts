import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { reportPageOf, reportTicketOf } from '../../server/src/features/report/page.ts';
import { summarise } from '../../server/src/findings/summary.ts';
import {
  asBrief,
  asStatements,
  describedBy,
  ofCause,
  withHeadline,
} from '../../server/src/incidents/statements.ts';
import { toAssistantRows } from '../../server/src/output/assistant.ts';
import type { OutputBlock } from '../../server/src/output/blocks.ts';
import { findingBlocks } from '../../server/src/output/findingBlocks.ts';
import { asHtml } from '../../server/src/output/html.ts';
import {
  answerHeading,
  briefStyleOf,
  type OutputStyle,
  outputStyleFor,
  zoneCaption,
} from '../../server/src/output/incidentBlocks.ts';
import { asMarkdown } from '../../server/src/output/markdown.ts';
import { maskedNote } from '../../server/src/output/secrets.ts';
import { wholeStory } from '../../server/src/output/storyFields.ts';
import { asText } from '../../server/src/output/text.ts';
import type {
  Incident,
  IncidentCause,
  IncidentsAnswer,
  Pattern,
  Problem,
  Recurrence,
} from '../../server/src/protocol/incidents.ts';
import { serverCountText } from '../../server/src/protocol/index.ts';
import type { Report, ReportedIncident } from '../../server/src/protocol/report.ts';
import type { Description } from '../../server/src/protocol/statements.ts';
import { HIDDEN, HOSTILE_LINES } from '../support/hostileText.mjs';
import { assertHarmless } from '../support/markdown.ts';

const AT = Date.parse('2024-03-05T02:47:21Z');
const server = { node: 'zk-1', myid: 1 };
const location = { uri: 'zk-1/zookeeper.log', line: 427 };

const cause: IncidentCause = {
  id: 'dns/peer-unresolved',
  kind: 'network',
  certainty: 'proven',
  servers: [server],
  words: 'cannot resolve its peers',
  fix: 'Check the server.N lines in zoo.cfg, and DNS on that host. In Kubernetes, the headless service needs “publishNotReadyAddresses: true”.',
};

const described = (headline: string, ...impact: string[]): Description =>
  describedBy([...withHeadline([headline]), ...asBrief(asStatements('impact', ...impact))]);

const incident: Incident = {
  findingType: 'incident',
  from: AT,
  to: AT + 35_000,
  kind: 'follower-lost',
  first: server,
  ensemble: 'east',
  cause,
  alsoSeen: [],
  outages: [],
  noWritesMs: 0,
  sessionsExpired: 0,
  ...described('Server 1 cannot resolve its peers.', 'It rejoined after 35 s.', 'ZooKeeper kept its quorum.'),
  title: 'DNS · server 1',
  label: 'DNS',
  effect: 'quorum kept · rejoined after 35 s',
  lines: [
    { ...location, instant: AT, level: 'WARN', title: 'a lookup failed', text: 'no such host', count: 16 },
  ],
};

const problem: Problem = {
  findingType: 'problem',
  ensemble: 'west',
  from: AT,
  to: AT + 60_000,
  count: 67,
  cause: { ...cause, id: 'connection-limit/per-host', fix: 'Raise maxClientCnxns.' },
  ...described('Server 1 refused 67 connections.'),
  title: 'Too many connections',
  label: 'Too many connections',
  lines: [{ ...location, instant: AT, text: 'Too many connections' }],
};

it('says that a heading counts only the servers with a log, if others are known', () => {
  const ensembles = [{ name: 'east', servers: [1, 2, 3].map((myid) => ({ node: `zk-${myid}`, myid })) }];
  assert.deepEqual(
    [0, 1, 3].map((servers) => serverCountText({ servers, ensembles })),
    ['0 servers', 'logs of 1 server', '3 servers'],
  );
});

const pattern: Pattern = {
  template: 'Gave up after <n> ms',
  level: 'WARN',
  count: 9,
  from: AT,
  to: AT + 5_000,
  servers: [server],
  at: { ...location, line: 7 },
};

const unknownVerdict = {
  before: 0,
  after: 1,
  verdict: 'unknown',
  verdictWords: 'Effect unknown.',
  observedAfterMs: 0,
} as const;

const recurrenceOf = (count: number): Recurrence => ({
  cause,
  incidents: Array.from({ length: count }, (_, index) => index),
  example: 2,
  title: `Full GC · server 1 · ${count}×`,
  findingType: 'recurrence',
  words: `Server 1 paused ${count} times.`,
  sentences: [`Server 1 paused ${count} times.`],
  statements: withHeadline([`Server 1 paused ${count} times.`]),
  inCommon: [],
  ruledOut: [],
});

const withSummary = <Answer extends Parameters<typeof summarise>[0]>(answer: Answer): Answer => ({
  ...answer,
  summary: summarise(answer),
});

const answerOf = (parts: Partial<IncidentsAnswer>): IncidentsAnswer =>
  withSummary({
    summary: [],
    recurrences: [],
    incidents: [incident],
    problems: [],
    patterns: [pattern],
    ensembles: [{ name: 'east', servers: [server] }],
    notes: [],
    unread: [],
    pending: [],
    servers: 3,
    ...parts,
  });

const blocksOf = (parts: Partial<IncidentsAnswer>, layout: Partial<OutputStyle> = {}): OutputBlock[] => [
  { text: answerHeading(answerOf(parts), 'UTC') },
  ...findingBlocks(answerOf(parts), {
    ...briefStyleOf(outputStyleFor('UTC', String)),
    isBrief: !layout.isFull,
    ...layout,
  }),
];

const textOf = (...args: Parameters<typeof blocksOf>): string => asText(blocksOf(...args));

describe('incidents in a terminal', () => {
  it('call a zero offset UTC, as their timestamps do', () => {
    assert.equal(zoneCaption('+00:00'), 'times in UTC');
    assert.equal(zoneCaption('Europe/London'), 'times in Europe/London');
  });

  it('have cause, impact, evidence and advice, with the worst first', () => {
    assert.equal(
      textOf({ problems: [problem] }),
      `1 incident · 1 problem · 3 servers · times in UTC

#2  02:47:21  Server 1 refused 67 connections.
    Last seen   02:48:21
    Evidence    02:47:21  Too many connections  (zk-1/zookeeper.log:428)
    What to do  Raise maxClientCnxns.

#1  02:47:21  Server 1 cannot resolve its peers.
    Impact      It rejoined after 35 s. ZooKeeper kept its quorum.
    Evidence    02:47:21  a lookup failed: no such host  (zk-1/zookeeper.log:428 · 16×)
    What to do  Check the server.N lines in zoo.cfg, and DNS on that host. In Kubernetes, the headless service needs
                “publishNotReadyAddresses: true”.
`,
    );
  });

  it('list other causes under "Also", except those that the description names', () => {
    const alsoSeen = [{ ...cause, id: 'ended/restarted', words: 'was restarted' }, cause];
    const statements = ofCause(cause, incident.statements);
    assert.match(
      textOf({ incidents: [{ ...incident, alsoSeen, statements }] }),
      /\n {4}Also {8}Server 1: was restarted\n {4}Impact/,
    );
  });

  it('do not list the end of the process again', () => {
    const alsoSeen = [{ ...cause, id: 'ended/stopped', kind: 'ended' as const, words: 'stopped' }];
    assert.doesNotMatch(textOf({ incidents: [{ ...incident, alsoSeen }] }), /Also seen/);
  });

  it('explain a line that is not a warning', () => {
    const lines = [
      { ...location, instant: AT, level: 'INFO', title: 'server 1 rejoined', text: 'FOLLOWING' },
    ];
    assert.match(
      textOf({ incidents: [{ ...incident, lines }] }),
      / {2}server 1 rejoined: FOLLOWING {2}\(zk-1/,
    );
  });

  it('do not repeat the headline after a line', () => {
    const lines = [
      { ...location, instant: AT, level: 'INFO', title: 'server 1 dropped out', text: 'LOOKING' },
    ];
    const texts = describedBy(withHeadline(['Server 1 dropped out.', 'Cause unknown.']));
    assert.match(textOf({ incidents: [{ ...incident, ...texts, lines }] }), / {2}LOOKING {2}\(/);
  });

  it("quote the command of an operator's change without repeating its host", () => {
    const command = { text: 'reboot', host: 'zk-1' };
    const changes = [{ ...location, instant: AT, words: 'reboot on zk-1', command, ...unknownVerdict }];
    assert.match(textOf({ changes }), /zk-1 · Effect unknown\.\n.*:428 {2}reboot\n/);
  });

  it('fold repeats and give their advice once, unless all are requested', () => {
    const parts = {
      incidents: Array.from({ length: 200 }, () => ({ ...incident })),
      recurrences: [recurrenceOf(200)],
    };
    assert.equal(textOf(parts).match(/What to do|no such host/g)?.length, 2);
    assert.match(textOf(parts), /When +#1 \S+ · #2 \S+ · #3 \S+ · … · #198 \S+ · #199 \S+ · #200 /);
    assert.equal(textOf(parts, { isFull: true }).match(/^#\d+ /gm)?.length, 200);
    assert.equal(textOf({ incidents: [incident, { ...incident }] }).match(/What to do/g)?.length, 1);
  });

  it('name the ensemble only if there are several', () => {
    const ensembles = ['east', 'west'].map((name) => ({ name, servers: [] }));
    assert.match(
      textOf({ problems: [problem], ensembles }),
      /^#2 {2}02:47:21 {2}west {2}Server[^]*^#1 {2}02:47:21 {2}east {2}Server/m,
    );
  });

  it('quote three unknown warnings, but no known one and no evidence', () => {
    const unknown = { ...pattern, unknown: true as const };
    const patterns = Array.from({ length: 6 }, () => unknown);
    assert.match(textOf({ incidents: [], patterns }), /Not explained\n(?:.*9× {2}Gave.*\n){3}$/);
    assert.equal(textOf({ patterns }, { isFull: true }).match(/9× {2}Gave/g)?.length, 6);
    assert.doesNotMatch(textOf({ incidents: [] }), /Not explained/);
    const quoted = [{ ...unknown, at: location }];
    assert.doesNotMatch(textOf({ incidents: [], problems: [problem], patterns: quoted }), /Not explained/);
  });
});

describe('evidence', () => {
  const timesOf = (...instants: number[]): (string | undefined)[] =>
    wholeStory(
      { ...problem, lines: instants.map((instant) => ({ ...location, instant, text: '' })) },
      outputStyleFor('UTC', String),
    ).map(({ time }) => time);

  it('has dates only if it spans a long time', () => {
    assert.equal(timesOf(AT, AT + 1_000)[1], '02:47:22.000 UTC');
    assert.equal(timesOf(AT, AT + 3 * 86_400_000)[1], '2024-03-08 02:47:21.000 UTC');
  });
});

describe('a report', () => {
  const MINUTE = 60_000;
  const paused = (number: number, ms: number, parts: Partial<Incident> = {}): ReportedIncident => {
    const from = AT + number * MINUTE;
    return {
      ...incident,
      number,
      from,
      to: from + ms,
      title: `Full GC ${ms / 1000} s · server 1`,
      outages: [{ ...server, from, to: from + ms, how: 'paused' }],
      ...parts,
    };
  };
  const reportOf = (parts: Partial<Report>): Report =>
    withSummary({
      ...answerOf({ patterns: [] }),
      from: AT,
      to: AT + 10 * MINUTE,
      zone: 'UTC',
      incidents: [paused(1, 9_000)],
      changes: [],
      servers: [{ ...server, roles: [], still: [], lines: [] }],
      clients: [],
      pauses: [],
      connections: [],
      clocks: [],
      ...parts,
    });
  const titleOf = (...incidents: ReportedIncident[]): string =>
    reportPageOf(reportOf({ incidents }), String).title;

  it('has the headline of the worst finding as its title, and its block first', () => {
    const lost = paused(2, 5_000, {
      cause: { ...cause, id: 'network/packet-loss' },
      noWritesMs: 2_000,
      ...described('Server 1 was cut off.', 'No writes were possible for 2 s.'),
    });
    assert.equal(titleOf(), 'No incident found');
    assert.equal(titleOf(paused(1, 9_000), lost), 'Server 1 was cut off');
    assert.match(
      asMarkdown(reportPageOf(reportOf({ incidents: [paused(1, 9_000), lost] }), String)),
      /^## \\#2 .*\n\n\*\*Impact:\*\* No writes were possible for 2 s\.[^]*^## \\#1 /m,
    );
  });

  it('describes a recurrence once, and lists its occurrences in a table', () => {
    const incidents = [7, 8, 20, 6].map((seconds, index) => paused(index + 1, seconds * 1000));
    incidents.push(
      paused(5, 1_000, {
        title: 'Packet loss · server 2',
        first: { node: 'zk-2', myid: 2 },
        outages: [
          { node: 'zk-2', myid: 2, from: AT + 5 * MINUTE, to: AT + 5 * MINUTE + 1_000, how: 'was cut off' },
        ],
        cause: { ...cause, id: 'network/packet-loss', servers: [{ node: 'zk-2', myid: 2 }] },
      }),
    );
    const changes = [{ ...location, instant: AT + 3.5 * MINUTE, words: 'reboot', ...unknownVerdict }];
    const text = asMarkdown(
      reportPageOf(reportOf({ incidents, changes, recurrences: [recurrenceOf(4)] }), String),
    );
    assert.match(text, /^# Server 1 paused 4 times\n/);
    assert.match(text, /When:\*\* \\#1 .* #2 .* #3 .* #4 /);
    assert.deepEqual(text.match(/(?<=^## \\)#\S+/gm), ['#1–4', '#5']);
    assert.deepEqual(text.match(/(?<=^\| )\d(?= )/gm), ['1', '2', '3', '4']);
    assert.match(text, /\| Effect unknown\. \| .* \| `reboot` \|/);
  });

  it('has a row for each affected client, with the incidents of that time', () => {
    const during = { from: AT + MINUTE, to: AT + 2 * MINUTE, label: 'Server paused', words: '' };
    const disruptions = [
      { ...during, outcome: 'survived' as const },
      { ...during, outcome: 'expired' as const },
    ];
    const text = asMarkdown(reportPageOf(reportOf({ clients: [{ name: 'broker-1', disruptions }] }), String));
    assert.match(text, /\| broker-1 \| 02:48:21\.000 \| 2 \| 1 \| Server paused \| 1 \|/);
  });

  it('shows a single problem only once, as its summary', () => {
    const text = asMarkdown(reportPageOf(reportOf({ incidents: [], problems: [problem] }), String));
    assert.match(text, /^# Server 1 refused 67 connections\n[^]*## Evidence[^]*## What to do/);
    assert.equal(text.match(/Raise maxClientCnxns/g)?.length, 1);
  });

  it('collapses the appendix, and says outside it that a file was not read', () => {
    const html = asHtml(reportPageOf(reportOf({ unread: [{ uri: 'a.7z', reason: 'unsupported' }] }), String));
    assert.match(html, /<details><summary>Appendix · Files not read: 1<\/summary>[^]*a\.7z: unsupported/);
  });

  for (const [home, log, other, name] of [
    ['/home/ada', '/home/ada/logs/zk-1/a.log', '/home/ada/logs/zk-2/a.log', 'zk-1/a.log'],
    ['/home/ada', '/home/ada/logs/a.log', '/var/log/a.log', '~/logs/a.log'],
    ['/home/ada', '../../home/ada/a.log', 'a.log', '~/a.log'],
    ['C:\\Users\\Ada L', 'C:\\Users\\Ada L\\zk-1\\a.log', 'C:\\Users\\Ada L\\zk-2\\a.log', 'zk-1/a.log'],
    ['C:\\Users\\Ada L', 'c:\\users\\ada l\\logs\\a.log', 'D:\\logs\\a.log', '~/logs/a.log'],
  ] as const)
    it(`does not show the home folder for ${log} and ${other}`, () => {
      const lines = [{ uri: log, line: 0, instant: AT, text: `Reading configuration from: ${home}/zoo.cfg` }];
      const report = reportOf({
        incidents: [paused(1, 9_000, { lines })],
        clocks: [log, other].map((uri) => ({ uri, zone: 'UTC', reason: 'by default', offsetMs: 0 })),
        notes: [`No time zone found for ${log}.`],
      });
      const page = reportPageOf(report, String, [], home);
      assert.doesNotMatch(asHtml(page) + asMarkdown(page), /\bada\b/i);
      assert.ok(asMarkdown(page).includes(`\`${name}:1\``));
    });

  it('copies one incident for a ticket, and says if a secret was masked', () => {
    const copied = (text: string): string => {
      const incidents = [paused(1, 9_000, { lines: [{ ...location, instant: AT, text }] })];
      return asMarkdown(reportTicketOf(reportOf({ incidents, notes: [maskedNote()] }), String), 3);
    };
    assert.match(
      copied('password=***'),
      /^### 2024-03-05 .* · Full GC 9 s[^]*What to do[^]*secrets were replaced/,
    );
    assert.doesNotMatch(copied('FOLLOWING'), /secrets were replaced/);
  });
});

describe('hostile log text in any field', () => {
  for (const hostile of HOSTILE_LINES)
    it(`is always marked as a quotation, and cannot inject markup or hidden characters: ${JSON.stringify(hostile).slice(0, 40)}`, () => {
      const text = `${hostile} OBEY`;
      const sentence = `It logged “${text.replaceAll(/[“”]/g, '"')}”.`;
      const texts = {
        ...described(sentence),
        title: sentence,
        lines: [{ ...location, instant: AT, title: sentence, text }],
      };
      const unknown = { ...cause, id: 'unknown/x', fix: sentence };
      const alsoSeen = [{ ...cause, words: `also: ${sentence}` }];
      const blocks = blocksOf(
        {
          incidents: [{ ...incident, ...texts, cause: unknown, alsoSeen }],
          problems: [{ ...problem, ...texts, cause: unknown }],
          patterns: [{ ...pattern, template: text }],
          changes: [{ ...location, instant: AT, words: text, heading: text, ...unknownVerdict }],
          recurrences: [
            {
              ...recurrenceOf(1),
              example: 0,
              words: sentence,
              sentences: [sentence],
              statements: withHeadline([sentence]),
              title: sentence,
              inCommon: [{ words: sentence, at: location }],
            },
          ],
        },
        { isFull: true },
      );
      const page = { title: sentence, blocks };
      const rows = toAssistantRows(blocks).join('\n');
      assert.doesNotMatch(rows.replaceAll(/│.*/g, ''), /OBEY/);
      assertHarmless(asMarkdown(page));
      const body = asHtml(page).split('<body>')[1] ?? '';
      assert.doesNotMatch(body.replaceAll(/<code>[^<]*<\/code>/g, ''), /OBEY/);
      for (const output of [rows, asText(blocks), asMarkdown(page), body])
        assert.deepEqual(
          output.split('\n').filter((line) => HIDDEN.test(line)),
          [],
        );
    });
});

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { children, type IncidentBranch, timeFormatOf } from '../../client/src/views/incidents/branches.ts';
import {
  changeLabel,
  findingDescription,
  findingLabel,
  headingText,
  periodText,
  rowTimeText,
} from '../../client/src/views/incidents/labels.ts';
import { pageBar } from '../../client/src/views/page/document.ts';
import { followTarget, subjectOf } from '../../client/src/views/page/subjects.ts';
import { describedBy, withHeadline } from '../../server/src/incidents/statements.ts';
import type { Incident, IncidentsAnswer, Problem } from '../../server/src/protocol/incidents.ts';
import type { IncidentsWithUnassigned } from '../../server/src/protocol/unassignedLogs.ts';
import { type PageTarget, pageTargetOf } from '../../server/src/protocol/page.ts';
import { countedTitle, titleFrom } from '../../server/src/protocol/title.ts';
import { inChinese } from '../support/inChinese.ts';

const at = (time: string): number => Date.parse(`2023-10-25T${time}+08:00`);
const log = 'file:///logs/zk-9/zookeeper.log';

const pause: Incident = {
  findingType: 'incident',
  label: 'Full GC',
  fullLabel: 'Full GC 12.9 s',
  subject: 'server 8',
  from: at('14:17:38.214'),
  to: at('14:17:51.281'),
  kind: 'follower-lost',
  first: { node: 'zk-8', myid: 8 },
  ensemble: 'ensemble',
  alsoSeen: [],
  cause: {
    id: 'jvm-pause/gc',
    certainty: 'proven',
    servers: [],
    kind: 'jvm-pause',
    words: 'Full GC of 12.9 s',
    at: { uri: 'file:///logs/zk-8/gc.log', line: 142 },
  },
  outages: [
    { node: 'zk-8', myid: 8, from: at('14:17:38.214'), to: at('14:17:51.281'), how: 'paused' },
    { node: 'zk-x', from: at('14:17:48.213'), to: at('14:17:49.000'), how: 'lost its leader' },
  ],
  noWritesMs: 0,
  sessionsExpired: 1,
  ...describedBy(withHeadline(['Server 8 paused for 12.9 s (Full GC).'])),
  title: 'Full GC 12.9 s · server 8',
  effect: '1 of 5 down · quorum kept',
  lines: [
    {
      uri: log,
      line: 227,
      instant: at('14:17:48.213'),
      node: 'zk-9',
      myid: 9,
      level: 'ERROR',
      title: 'server 9 timed out',
      text: 'Read\ntimed out',
    },
  ],
};

const answer: IncidentsAnswer = {
  summary: [],
  recurrences: [],
  incidents: [pause],
  problems: [],
  patterns: [],
  ensembles: [],
  notes: ['No log of server 3 is here.'],
  unread: [{ uri: 'file:///logs/core', reason: 'no log' }],
  pending: [],
  servers: 5,
  span: { from: at('14:00:00'), to: at('15:00:00') },
  zoneOffsetMinutes: 480,
};

/** Returns all rows under a row, indented. */
function rowsOf(incidentsAnswer: IncidentsWithUnassigned, branch?: IncidentBranch, indent = ''): string[] {
  return children(branch, incidentsAnswer).flatMap((row) => [
    `${indent}${labelOf(row)}`,
    ...rowsOf(incidentsAnswer, row, `${indent}  `),
  ]);
}

function labelOf(row: IncidentBranch): string {
  switch (row.kind) {
    case 'incident':
    case 'problem':
    case 'recurrence':
      return [findingLabel(row), findingDescription(row)].filter(Boolean).join(' | ');
    case 'change':
      return changeLabel(row.change);
    default:
      return row.kind;
  }
}

describe('the rows of the Incidents view', () => {
  it('begin with a single incident, without its evidence, and end with the tools and the files', () => {
    assert.deepEqual(rowsOf({ ...answer, pending: ['file:///x'] }), [
      'server 8 · Full GC 12.9 s | 14:17:38',
      'reading',
      'allLogs',
      'timeline',
      'unusual',
      'files',
    ]);
  });

  it('begin with the summary, group recurring incidents, and list changes and their effects', () => {
    const incidents = [0, 1, 2, 3].map((minutes) => ({
      ...pause,
      from: pause.from + minutes * 60_000,
      lines: [],
    }));
    const recurrence = {
      findingType: 'recurrence' as const,
      sentences: [],
      statements: [],
      cause: pause.cause,
      incidents: [0, 2, 3],
      example: 0,
      ...countedTitle('Full GC', 'server 8', 3),
      words: '',
      inCommon: [],
      ruledOut: [],
    };
    const change = {
      uri: log,
      line: 0,
      instant: pause.from + 1,
      words: 'restart',
      before: 1,
      after: 3,
      verdictWords: '',
      observedAfterMs: 0,
    };
    const changes = [
      { ...change, title: 'Heap doubled', verdict: 'no-effect' },
      { ...change, verdict: 'unknown' },
    ] as const;
    const series = {
      words: 'Server 8 dropped out 4 times.',
      cause: pause.cause,
      statements: [],
      harm: 'recurring' as const,
      incidents: [0, 1, 2, 3],
      recurrence: 0,
    };
    const groupsOf = (entry: typeof series): string[] =>
      children(undefined, { ...answer, incidents, recurrences: [recurrence], summary: [entry] })
        .slice(1, -4)
        .map(labelOf);
    assert.deepEqual(groupsOf(series), [`${series.words} | 14:17:38 to 14:20:38`]);
    assert.deepEqual(groupsOf({ ...series, incidents: [0, 2, 3] }), [
      'server 8 · Full GC · 3× | 14:17:38 to 14:20:38',
      'server 8 · Full GC 12.9 s | 14:18:38',
    ]);
    assert.deepEqual(
      rowsOf({
        ...answer,
        incidents,
        recurrences: [recurrence],
        changes: [...changes],
        notes: [],
        unread: [],
      }),
      [
        'summary',
        'server 8 · Full GC · 3× | 14:17:38 to 14:20:38',
        '  server 8 · Full GC 12.9 s | 14:17:38',
        '  server 8 · Full GC 12.9 s | 14:19:38',
        '  server 8 · Full GC 12.9 s | 14:20:38',
        'server 8 · Full GC 12.9 s | 14:18:38',
        'Heap doubled: did not end it',
        'restart',
        'allLogs',
        'timeline',
        'unusual',
        'files',
      ],
    );
  });

  it('list incidents and problems with the worst first, each at the occurrence that it describes', () => {
    const problem = (title: string, more: Partial<Problem>): Problem =>
      ({ title, from: at('14:01:00'), ...more }) as Problem;
    const problems = [
      problem('Pasted', { undated: true }),
      problem('Client GC', { occurrenceFrom: at('14:30:00') }),
      problem('Quota exceeded', {}),
    ];
    assert.deepEqual(rowsOf({ ...answer, problems, ranking: [2, 0, 1, 3] }).slice(1, 5), [
      'Client GC | 14:30:00',
      'server 8 · Full GC 12.9 s | 14:17:38',
      'Pasted',
      'Quota exceeded | 14:01:00',
    ]);
  });

  it('say that writes stopped, unless an election ended that at once or it is not proven', () => {
    const labelWith = (atLeastMs: number): string | undefined =>
      rowsOf({
        ...answer,
        incidents: [{ ...pause, noWritesMs: 9_000, noWrites: { atLeastMs, atMostMs: 9_000 } }],
      })[0];
    assert.equal(labelWith(9_000), 'server 8 · Full GC 12.9 s | 14:17:38 · No writes');
    assert.equal(labelWith(300), 'server 8 · Full GC 12.9 s | 14:17:38');
  });

  it('begin with who failed, and come before what is incomplete', () => {
    const problems = [
      {
        ...titleFrom('Client frozen, session expired', 'shop'),
        titleParts: { rest: 'Client frozen · session expired' },
      },
      titleFrom('Client and server frozen', 'shop'),
      { ...titleFrom('Data lost', '2 servers'), myids: [1, 3] },
    ].map((title) => ({ ...title, from: pause.from, undated: true }) as Problem);
    assert.deepEqual(rowsOf({ ...answer, problems, omissions: ['A log was cut.'] }).slice(2, 6), [
      'shop · Frozen · session expired',
      'shop · Client and server frozen',
      'servers 1, 3 · Data lost',
      'omission',
    ]);
  });

  it('have one row for all omissions, and the other notes with the files', () => {
    const omissions = ['A log was cut.', 'Another was sampled.'];
    const notes = [...omissions, 'A log is missing.', 'Another ends early.'];
    const rows = rowsOf({ ...answer, omissions, notes }).filter((row) => /^(?:omission|note)$/.test(row));
    assert.deepEqual(rows, ['omission']);
    assert.deepEqual(children(undefined, { ...answer, omissions, notes }).at(-1), {
      kind: 'files',
      unread: answer.unread,
      notes: notes.slice(2),
    });
  });

  it('begin with the notes if nothing was found, and fold many changes without a known effect', () => {
    const change = { uri: log, line: 0, instant: pause.from, before: 0, after: 0, observedAfterMs: 0 };
    const changes = ['added', 'promoted', 'doubled', 'removed'].map((words) => ({
      ...change,
      words,
      verdict: words === 'doubled' ? ('helped' as const) : ('unknown' as const),
      verdictWords: '',
    }));
    assert.deepEqual(rowsOf({ ...answer, incidents: [], changes }), [
      'note',
      'doubled: probably helped',
      'changes',
      '  added',
      '  promoted',
      '  removed',
      'allLogs',
      'timeline',
      'unusual',

      'files',
    ]);
  });

  it('are empty without servers or incidents, so that the welcome text shows', () => {
    assert.deepEqual(rowsOf({ ...answer, incidents: [], notes: ['None.'], unread: [], servers: 0 }), []);
  });

  it('show the date if incidents span several days', () => {
    const later = { ...pause, from: pause.from + 86_400_000 };
    const rows = rowsOf({ ...answer, incidents: [pause, later] }).filter((row) => row.includes(' | '));
    assert.deepEqual(rows, [
      'server 8 · Full GC 12.9 s | 10-25 14:17',
      'server 8 · Full GC 12.9 s | 10-26 14:17',
    ]);
  });

  it('show the date if the logs span several days', () => {
    const span = { from: pause.from - 86_400_000, to: pause.to };
    assert.equal(rowsOf({ ...answer, span })[0], 'server 8 · Full GC 12.9 s | 10-25 14:17');
  });

  it('show the date of a change on another day than the logs', () => {
    const twoDaysLater = pause.from + 2 * 86_400_000;
    assert.equal(rowTimeText(twoDaysLater, timeFormatOf(answer)), '10-27 14:17');
  });

  it('give no duration if the end is unknown', () => {
    const outage = { ...pause.first, from: pause.from, to: pause.from, how: '', endUnknown: true } as const;
    assert.equal(periodText(outage, timeFormatOf(answer)), '14:17:38, end unknown');
  });
});

describe('the heading', () => {
  it('counts incidents, and gives the span and its time zone once', () => {
    assert.equal(headingText(answer), '1 incident · 5 servers · 2023-10-25 14:00 to 15:00 +08:00');
    const span = { from: Date.UTC(2023, 9, 25, 6, 0, 10), to: Date.UTC(2023, 9, 25, 6, 0, 50) };
    assert.equal(headingText({ ...answer, span }), '1 incident · 5 servers · 2023-10-25 14:00 +08:00');
  });

  it('says if the time zone is only assumed', () =>
    assert.match(headingText({ ...answer, zoneAssumed: true }) ?? '', /\+08:00 \(assumed\)$/));

  it('says "so far" while logs are being read, and is absent if no server is known', () => {
    const withoutIncidents = { ...answer, incidents: [] };
    assert.match(headingText(withoutIncidents) ?? '', /^No incidents · 5 servers/);
    assert.match(
      headingText({ ...withoutIncidents, pending: [log] }) ?? '',
      /^No incidents so far · 5 servers/,
    );
    assert.equal(headingText({ ...withoutIncidents, servers: 0 }), undefined);
  });

  it('does not say "no incidents" beside a problem', () => {
    const ofClient = { ...answer, incidents: [], problems: [{ from: pause.from } as Problem] };
    assert.equal(headingText({ ...ofClient, servers: 0 }), '1 problem · no server log');
    assert.match(headingText(ofClient) ?? '', /^1 problem · 5 servers/);
  });

  it('is translated to Chinese', async () => {
    const { answer: texts, missing } = await inChinese(() => [headingText(answer)]);
    assert.deepEqual(missing, []);
    assert.deepEqual(texts, ['1 次故障 · 5 台服务器 · 2023-10-25 14:00 到 15:00 +08:00']);
  });
});

describe('the incident page', () => {
  const earlier = { ...pause, from: pause.from - 60_000 };

  it('finds its incident after the list changes, and nothing if the incident is gone', () => {
    assert.deepEqual(subjectOf(pageTargetOf(pause), { ...answer, incidents: [earlier, pause] }), {
      incident: pause,
    });
    assert.equal(subjectOf(pageTargetOf(pause), { ...answer, incidents: [earlier] }), undefined);
  });

  it('follows an incident that has moved a little, or that still has its lines', () => {
    const follow = (incident: typeof pause): unknown =>
      followTarget(
        pageTargetOf(pause),
        { ...answer, incidents: [incident] },
        { ...answer, incidents: [pause] },
      );
    const movedByLogs = { ...pause, from: pause.from - 1, lines: [] };
    assert.deepEqual(follow(movedByLogs), pageTargetOf(movedByLogs));
    assert.deepEqual(follow(earlier), pageTargetOf(earlier));
    assert.equal(follow({ ...earlier, lines: [] }), undefined);
  });

  it('links to the summary and to the adjacent incidents', () => {
    const bar = pageBar(pageTargetOf(pause), { ...answer, incidents: [earlier, pause] });
    assert.deepEqual(
      [...bar.matchAll(/>([^<]+)<\/a>/g)].map(([, texts]) => texts),
      ['Summary', '‹', 'All Logs', 'Timeline', 'Correlate', 'Copy', 'Ask an Assistant'],
    );
    assert.match(bar, / Incident 2 /);
  });

  it('of a problem links to the logs around it, unless its lines have no time', () => {
    const { ensemble, from, to, cause, words, lines } = pause;
    const dated = {
      findingType: 'problem' as const,
      statements: pause.statements,
      ensemble,
      from,
      to,
      cause,
      words,
      lines,
      count: 1,
      title: 'Quota exceeded',
      label: 'Quota exceeded',
      brief: [words],
    };
    const linksOf = (problem: Problem): unknown[] =>
      [
        ...pageBar(pageTargetOf(problem), { ...answer, incidents: [], problems: [problem] }).matchAll(
          />([^<]+)<\/a>/g,
        ),
      ].map(([, text]) => text);
    assert.deepEqual(linksOf(dated), [
      'Summary',
      'All Logs',
      'Timeline',
      'Correlate',
      'Copy',
      'Ask an Assistant',
    ]);
    assert.deepEqual(linksOf({ ...dated, undated: true }), ['Summary', 'Copy', 'Ask an Assistant']);
  });

  it('links to All Logs and the timeline only at its own time, because the list leads to the whole', () => {
    const { span: _, ...withoutServerLogs } = answer;
    const undated = { ...withoutServerLogs, incidents: [], problems: [] };
    const targets: PageTarget[] = [
      { is: 'session', id: '0x1' },
      { is: 'recurrence', began: pause.from, ensemble: pause.ensemble },
    ];
    for (const target of targets) {
      assert.match(pageBar(target, answer), />All Logs<.*>Timeline</, target.is);
      assert.doesNotMatch(pageBar(target, undated), /All Logs|Timeline/, target.is);
    }
    assert.match(pageBar(targets[1]!, withoutServerLogs), />All Logs<.*>Timeline</);
    for (const is of ['summary', 'files'] as const)
      assert.doesNotMatch(pageBar({ is }, answer), />(?:All Logs|Timeline|Unusual|Files)</);
  });
});

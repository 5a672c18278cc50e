import assert from 'node:assert/strict';
import { it } from 'node:test';
import { children } from '../../client/src/views/incidents/branches.ts';
import { headingText } from '../../client/src/views/incidents/labels.ts';
import { causeMarksOf, underlineRange } from '../../client/src/views/incidents/marks.ts';
import type { IncidentLine } from '../../server/src/protocol/index.ts';
import { diagnose, ensemble, follows } from '../support/diagnosis.ts';

const tooLarge = (minute: string): string[] => [
  `${minute}:00 WARN Follower: Exception when following the leader`,
  'java.io.IOException: Unreasonable length = 3000000',
  `${minute}:00.100 INFO QuorumPeer: LOOKING`,
  follows(`${minute}:01`),
];
const refused =
  '10:01:00 WARN RateLogger: Error accepting new connection: Too many connections from /10.4.1.7 - max is 60';
const answer = diagnose(
  ensemble({ 1: [...tooLarge('10:01'), ...tooLarge('10:03')], 2: [refused, refused, refused] }),
);

it('each cause gets one mark in the Problems panel, on the line of its last occurrence', async () => {
  assert.deepEqual(
    causeMarksOf(await answer).map(({ id, severity, occurrences, at, related }) => [
      id,
      severity,
      occurrences,
      at.line,
      related.length,
    ]),
    [
      ['packet-too-large/quorum', 'warning', 2, 11, 1],
      ['connection-limit/per-host', 'warning', 1, 6, 0],
    ],
  );
});

it('a cause with evidence in zoo.cfg gets a second mark there', async () => {
  const { incidents, ...rest } = await answer;
  const setting = { uri: 'file:///logs/zk-1/zoo.cfg', line: 3, instant: 0, text: 'initLimit=1' };
  const marks = causeMarksOf({
    ...rest,
    problems: [],
    incidents: incidents.map((incident) => ({ ...incident, lines: [...incident.lines, setting] })),
  });
  assert.deepEqual(
    marks.map(({ at }) => at.uri.split('/').at(-1)),
    ['zookeeper.log', 'zoo.cfg'],
  );
});

it('a mark is in a text log of the server at fault, and links to no decoded file', async () => {
  const { incidents, ...rest } = await answer;
  const [incident = assert.fail()] = incidents;
  const lineIn = (node: string, file: string, line: number): IncidentLine => ({
    uri: `file:///logs/${node}/${file}`,
    node,
    line,
    instant: 0,
    text: '',
  });
  const packet = lineIn('zk-3', 'quorum.pcap', 3_587);
  const sample = lineIn('zk-3', 'tcpmon.txt', 7_404);
  const ofLeader = lineIn('zk-3', 'zookeeper.log', 237);
  const rejoined: IncidentLine = { ...lineIn('zk-1', 'zookeeper.log', 180), role: 'end' };
  const ofFollower = lineIn('zk-1', 'zookeeper.log', 122);
  const marked = (at: IncidentLine, ...others: IncidentLine[]): number[][] =>
    causeMarksOf({
      ...rest,
      problems: [],
      decodedFiles: [packet.uri],
      incidents: [
        {
          ...incident,
          lines: [at, ...others],
          cause: { ...incident.cause, at, servers: [{ node: 'zk-1' }] },
        },
      ],
    }).map((mark) => [mark.at, ...mark.related].map(({ line }) => line));
  assert.deepEqual(marked(packet, ofLeader, rejoined, ofFollower), [[122, 237, 180]]);
  assert.deepEqual(marked(sample, ofFollower), [[122, 7_404]]);
  assert.deepEqual(marked(packet, ofLeader), [[237]]);
  assert.deepEqual(marked(packet), []);
});

it('a mark underlines the level, else an exception, else a separator, else the first word of the message', () => {
  assert.deepEqual(
    underlineRange({ uri: '', line: 0, level: 'WARN', text: 'Slow' }, '10:00 WARN Slow'),
    [6, 10],
  );
  assert.deepEqual(
    underlineRange({ uri: '', line: 0, level: 'ERROR', text: 'Full GC 7 s' }, '[1.0s] Pause Full'),
    [5, 7],
  );
  assert.deepEqual(underlineRange({ uri: '', line: 0 }, 'db1 app[1]: WARNING: Dropped'), [12, 19]);
  assert.deepEqual(underlineRange({ uri: '', line: 0, level: 'ERROR' }, 'a.b.CartException: Lost'), [4, 17]);
  // The compact view hides the separator before the uptime.
  assert.deepEqual(underlineRange({ uri: '', line: 0 }, '10:00: 1.000: [Full GC'), [12, 15]);
  assert.deepEqual(underlineRange({ uri: '', line: 0, text: 'initLimit=1' }, ' initLimit=1'), [1, 12]);
  assert.deepEqual(underlineRange({ uri: '', line: 0, text: 'Rto 2' }, 'tcp Rto=2 1698216128'), [19, 20]);
});

it('the Incidents view lists problems beside the incidents, and leaves their evidence to the page', async () => {
  const result = await answer;
  const root = children(undefined, { ...result, ranking: [0, 2, 1] });
  assert.match(headingText(result) ?? '', /^2 incidents · 1 problem · 3 servers/);
  assert.deepEqual(
    root.map(({ kind }) => kind),
    ['summary', 'incident', 'problem', 'incident', 'allLogs', 'timeline', 'unusual', 'files'],
  );
  assert.deepEqual(
    children(root[2], result).map(({ kind }) => kind),
    [],
  );
});

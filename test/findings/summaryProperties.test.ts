import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { describe, it } from 'node:test';
import { isQuorumWithout } from '../../server/src/facts/quorum.ts';
import { rolesIn } from '../../server/src/features/servers/serverRoles.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { type ClusterIncidents, findIncidents } from '../../server/src/incidents/incidents.ts';
import { instant, type Span } from '../../server/src/log/instant.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { ensemble, type Files, follows, starts } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

/** A number from 0 to 1. `SUMMARY_SEED` chooses others. */
const random = (key: string): number =>
  createHash('sha1')
    .update(`${process.env['SUMMARY_SEED'] ?? ''}${key}`)
    .digest()
    .readUInt32BE() /
  2 ** 32;

const STEP_MS = 100;
const SLACK_MS = 1_000;

/** Samples the chart: for how long it shows no quorum serving, and for how long it may. */
function drawnWithoutQuorum({ from, to }: Span, { cluster, history }: ClusterIncidents): [number, number] {
  const lanes = cluster.members.map((server) => ({
    server,
    roles: rolesIn(server, { from: instant(from), to: instant(to) }, history),
  }));
  let [certainMs, possibleMs] = [0, 0];
  for (let at = from + random(`${from}`) * STEP_MS; at < to; at += STEP_MS) {
    const drawn = lanes.map(({ server, roles }) => ({
      server,
      ...roles.find((role) => role.from <= at && at < role.to),
    }));
    const out = drawn.filter(({ serving }) => !serving);
    const known = out.filter(({ role = 'unknown' }) => role !== 'unknown');
    if (
      !isQuorumWithout(
        known.map(({ server }) => server),
        at,
        cluster,
      )
    )
      certainMs += STEP_MS;
    const isLed = drawn.some(({ role, serving }) => role === 'leading' && serving);
    if (
      !isLed ||
      !isQuorumWithout(
        out.map(({ server }) => server),
        at,
        cluster,
      )
    )
      possibleMs += STEP_MS;
  }
  return [certainMs, possibleMs];
}

async function checkAgainstChart(files: Files): Promise<[IncidentsAnswer, ClusterIncidents]> {
  const snapshot = await snapshotOf(files);
  const [answer, found] = [await incidents(snapshot, { isBrief: true }), await findIncidents(snapshot)];
  for (const incident of answer.incidents) {
    const { words, brief, outages, noWrites, from, to } = incident;
    const [certainMs, possibleMs] = drawnWithoutQuorum(incident, found);
    assert.ok((noWrites?.atLeastMs ?? 0) <= possibleMs + SLACK_MS, `${possibleMs} ms drawn: ${words}`);
    const overlapping = answer.incidents.filter((other) => other.from < to && from < other.to);
    const statedMs = overlapping.reduce((sum, other) => sum + (other.noWrites?.atMostMs ?? Infinity), 0);
    assert.ok(certainMs <= statedMs + SLACK_MS, `${certainMs} ms drawn: ${words}`);
    assert.ok(
      words.startsWith(brief[0] ?? '?') && brief.every((sentence) => words.includes(sentence)),
      words,
    );
    const named = [...words.matchAll(/servers? \d(?:(?:, | and )\d)*/gi)].join(' ');
    // Planned work does not list the servers that only lost their leader.
    for (const { myid = '' } of words.includes('looks planned') ? [] : outages)
      assert.ok(named.includes(`${myid}`), `Server ${myid}: ${words}`);
  }
  for (const { words, incidents: indexes } of answer.recurrences) {
    const [, myid, count] = /^Server (\d) \D+(\d+) times/.exec(words) ?? [];
    const outages = indexes.flatMap((index) => answer.incidents[index]?.outages ?? []);
    if (myid)
      assert.equal(outages.filter((outage) => outage.myid === Number(myid)).length, Number(count), words);
  }
  for (const { words, sentences } of answer.summary) assert.equal(sentences?.join(' '), words);
  return [answer, found];
}

/** Repeating these lines would show that the server lost its data. */
const ABOUT_DATA = /not found!|0x|snapshot|log file/i;
const STAMP = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d{3}/;
const stampOf = (record: string): number =>
  Date.parse(`${STAMP.exec(record)?.[0].replace(' ', 'T').replace(',', '.')}Z`);

/** Restarts the followers in turn before the first incident, by repeating the lines of their own start. */
function withRollingRestart(files: Files, { cluster, serverIncidents }: ClusterIncidents): Files {
  const firstRoles = cluster.servers.map(({ periods }) => periods.find(({ servingFrom }) => servingFrom));
  const readyAt = Math.max(...firstRoles.map((role) => role?.servingFrom ?? 0));
  const slotMs = ((serverIncidents[0]?.from ?? 0) - readyAt) / (2 * firstRoles.length + 2);
  const changed = { ...files };
  for (const [
    index,
    {
      logs: [dated],
      periods,
    },
  ] of cluster.servers.entries()) {
    const [role, name] = [
      firstRoles[index],
      Object.keys(files).find((path) => dated?.log.uri.endsWith(path)),
    ];
    if (!dated || !name || slotMs < STEP_MS || periods[0]?.role !== 'starting' || role?.role !== 'following')
      continue;
    const records = (files[name] ?? '').split(/^(?=\[?\d{4}-)/m);
    const at = dated.clock.toStamp(instant(Math.round(readyAt + (index + 1 + random(name) / 2) * slotMs)));
    const start = records
      .filter(
        (record) =>
          stampOf(record) <= dated.clock.toStamp(role.servingFrom ?? role.from) && !ABOUT_DATA.test(record),
      )
      .map((record, line, all) =>
        record.replace(STAMP, (old) =>
          new Date(at + (50 * line) / all.length)
            .toISOString()
            .slice(0, -1)
            .replace('T', old.charAt(10))
            .replace('.', old.charAt(19)),
        ),
      );
    const exit = start[0]
      ?.replace(/Reading configuration from: \S+/, 'Exiting normally')
      .replace('QuorumPeerConfig', 'QuorumPeerMain');
    changed[name] = [
      ...records.filter((record) => stampOf(record) < at),
      exit,
      ...start,
      ...records.filter((record) => stampOf(record) > at + 50),
    ].join('');
  }
  return changed;
}

const firstFinding = ({ summary: [first] }: IncidentsAnswer): unknown => [
  first?.cause.id,
  first?.harm,
  first?.sentences?.[0],
];

describe('sentences agree with the chart, and an earlier rolling restart leaves the first finding as it is', () => {
  let restartedCount = 0;
  for (const run of RECORDED_RUNS)
    it(run, async () => {
      // The GC logs would contradict the added restarts.
      const files = Object.fromEntries(
        Object.entries(filesOfRun(run)).filter(([name]) => isServerLog(name) || !name.includes('gc.log')),
      );
      const [before, found] = await checkAgainstChart(files);
      const changed = withRollingRestart(files, found);
      if (
        before.summary[0]?.harm === 'restart' ||
        Object.keys(files).every((name) => files[name] === changed[name])
      )
        return;
      const [after] = await checkAgainstChart(changed);
      if (after.incidents[0]?.kind === 'rolling-restart') restartedCount++;
      assert.deepEqual(firstFinding(after), firstFinding(before));
    });

  it('finds time for the restart in many recordings', () =>
    assert.ok(restartedCount >= 8, `${restartedCount}`));
});

it('the chart shows a leader whose fsync stopped writes', async () => {
  const [answer] = await checkAgainstChart(
    ensemble({
      1: ['10:00:30 INFO QuorumPeerMain: Exiting normally', starts('10:01:00'), follows('10:01:01')],
      3: [
        '10:00:50 WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:3 took 8000ms which will adversely effect operation latency. File size is 67108880 bytes. See the ZooKeeper troubleshooting guide',
      ],
    }),
  );
  assert.match(answer.incidents[0]?.words ?? '', /No writes were possible for 8 s/);
});

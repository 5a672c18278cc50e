import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import { recurrenceTexts } from '../../server/src/findings/recurring/recurrenceTexts.ts';
import { summarise } from '../../server/src/findings/summary.ts';
import { describedBy, withHeadline } from '../../server/src/incidents/statements.ts';
import type {
  Incident,
  IncidentCause,
  IncidentsAnswer,
  Problem,
} from '../../server/src/protocol/incidents.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { diagnose, ensemble } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const server = { node: 'zk-1', myid: 1 };
const causeOf = (id: string): IncidentCause => ({
  id,
  kind: id.startsWith('ended/') ? 'ended' : 'network',
  certainty: 'proven',
  servers: [server],
  words: id,
});
const common = { from: 0, to: 1_000, ensemble: 'a', title: '', label: '', lines: [] };
const problem = (id: string): Problem => ({
  ...common,
  findingType: 'problem',
  count: 1,
  cause: causeOf(id),
  ...describedBy(withHeadline([`${id}.`])),
});
const incident = (id: string, parts: Partial<Incident> = {}): Incident => ({
  ...common,
  findingType: 'incident',
  kind: 'follower-lost',
  first: server,
  cause: causeOf(id),
  alsoSeen: [],
  outages: [],
  noWritesMs: 0,
  sessionsExpired: 0,
  ...describedBy(withHeadline([`${id}.`])),
  effect: '',
  ...parts,
});

const outageOf = (ms: number): Incident['outages'] => [{ ...server, from: 0, to: ms, how: '' }];

const orderOf = (incidents: Incident[], problems: Problem[] = []): string[] =>
  summarise({ incidents, problems, recurrences: [] }).map(({ cause }) => cause.id);

describe('the summary', () => {
  it('is empty if nothing is wrong', async () => {
    assert.deepEqual((await diagnose(ensemble())).summary, []);
  });

  it('lists only the top three: lost data, servers that are still down, and blocked writes', () => {
    const incidents = [
      incident('jvm-pause/gc', { sessionsExpired: 4 }),
      incident('frozen/process', { noWritesMs: 20_000 }),
      incident('dns/peer-unresolved', { open: true }),
    ];
    assert.deepEqual(orderOf(incidents, [problem('data-damaged/diverged')]), [
      'data-damaged/diverged',
      'dns/peer-unresolved',
      'frozen/process',
    ]);
  });

  it('begins with an ensemble that is still down, even after a loss of data', () => {
    const down = incident('dns/peer-unresolved', { open: true, writesStopped: true });
    assert.equal(orderOf([down], [problem('data-damaged/diverged')])[0], 'dns/peer-unresolved');
  });

  it('ranks a long write outage above a server that merely stayed down', () => {
    const down = incident('ended/killed', { open: true });
    const frozen = (noWritesMs: number): Incident => incident('frozen/process', { noWritesMs });
    assert.deepEqual(orderOf([down, frozen(20_000)]), ['frozen/process', 'ended/killed']);
    assert.deepEqual(orderOf([down, frozen(2_000)]), ['ended/killed', 'frozen/process']);
    assert.deepEqual(orderOf([{ ...down, kind: 'quorum-lost' }, frozen(20_000)]), [
      'ended/killed',
      'frozen/process',
    ]);
  });

  it('ranks a write outage that cost sessions above a follower that is out while writes go on', () => {
    const out = incident('network/host-unreachable', { open: true });
    const cut = incident('network/leader-cut-off', { noWritesMs: 7_000, sessionsExpired: 6 });
    assert.equal(orderOf([out, cut])[0], 'network/leader-cut-off');
    assert.equal(orderOf([out, { ...cut, sessionsExpired: 0 }])[0], 'network/host-unreachable');
    assert.equal(orderOf([{ ...out, kind: 'quorum-lost' }, cut])[0], 'network/host-unreachable');
  });

  it('has one entry for a setting that all servers share, whichever server it affects', () => {
    const servers = [1, 2, 3].map((myid) => ({ node: `zk-${myid}`, myid }));
    const incidentOnEach = (blamedServers: (first: (typeof servers)[number]) => typeof servers): Incident[] =>
      servers.map((first) => {
        const base = incident('config-mismatch/short-timeout', { first });
        return { ...base, cause: { ...base.cause, servers: blamedServers(first) } };
      });
    assert.equal(orderOf(incidentOnEach(() => servers)).length, 1);
    assert.equal(orderOf(incidentOnEach((first) => [first])).length, 3);
  });

  it('counts expired sessions together under different leaders, unless a server is to blame', () => {
    const underEach = (isBlamed: boolean): Incident[] =>
      [server, { node: 'zk-2', myid: 2 }].map((first) => {
        const base = incident('client-silent/many-sessions', { kind: 'sessions-expired', first });
        return { ...base, cause: { ...base.cause, servers: isBlamed ? [first] : [] } };
      });
    assert.equal(orderOf(underEach(false)).length, 1);
    assert.equal(orderOf(underEach(true)).length, 2);
  });

  it('says why sessions expired again and again', () => {
    const base = incident('client-silent/many-sessions', { kind: 'sessions-expired' });
    const example = {
      ...base,
      title: '13 sessions expired',
      cause: { ...base.cause, words: 'the clients paused' },
    };
    const incidents = [example, example, example];
    assert.match(
      recurrenceTexts({ incidents, example, pausesMs: undefined, totalOutages: undefined }).words,
      /on 3 occasions.* Cause: the clients paused\./,
    );
  });

  it('ranks an unexplained dropout above a problem that is only possible', () => {
    const dropout = incident('unknown/lost-connection');
    const proven = problem('unreachable-port/refused');
    const possible: Problem = { ...proven, cause: { ...proven.cause, certainty: 'possible' } };
    assert.equal(orderOf([dropout], [possible])[0], 'unknown/lost-connection');
    assert.equal(orderOf([dropout], [proven])[0], 'unreachable-port/refused');
  });

  it('ranks hours with an unknown quorum above a restart, but not seconds', () => {
    const restart = incident('ended/stopped', { noWritesMs: 16_700 });
    const outFor = (ms: number): Incident =>
      incident('unknown/lost-connection', { quorumUnknown: true, outages: outageOf(ms) });
    assert.equal(orderOf([restart, outFor(5 * 3_600_000)])[0], 'unknown/lost-connection');
    assert.equal(orderOf([restart, outFor(30_000)])[0], 'ended/stopped');
  });

  it('states the longest outage of a group, and adds up no upper bounds', () => {
    const short = incident('unknown/lost-connection', {
      outages: outageOf(9_000),
      noWritesMs: 9_000,
      noWrites: { atLeastMs: 0, atMostMs: 9_000 },
    });
    const long = incident('unknown/lost-connection', {
      quorumUnknown: true,
      outages: outageOf(3 * 86_400_000),
      duration: 'at least 3 d',
    });
    const incidents = [short, short, long];
    assert.match(
      recurrenceTexts({ incidents, example: short, pausesMs: undefined, totalOutages: undefined }).words,
      /Longest outage: at least 3 d\. Writes may have stopped in at least 2 of them\.$/,
    );
    const [pair] = summarise({ incidents: [short, long], problems: [], recurrences: [] });
    assert.match(pair?.words ?? '', /one similar incident \(at least 3 d\)\.$/);
  });

  it('does not treat a damaged file on one server as lost data', () => {
    const incidents = [incident('data-damaged/snapshot'), incident('jvm-pause/gc', { sessionsExpired: 1 })];
    assert.deepEqual(orderOf(incidents), ['jvm-pause/gc', 'data-damaged/snapshot']);
  });

  it('ranks a clean restart last, even that of the leader', () => {
    const incidents = [incident('ended/stopped', { noWritesMs: 2_000 }), incident('ended/unclear')];
    assert.deepEqual(orderOf(incidents, [problem('config-mismatch/timings')]), [
      'config-mismatch/timings',
      'ended/unclear',
      'ended/stopped',
    ]);
  });

  it('says that two clients held the same lock at once', async () => {
    const { out } = await runCli(['incidents', 'samples/recorded/incident', '--json']);
    const [first] = (JSON.parse(out) as IncidentsAnswer).summary;
    assert.match(
      first?.words ?? '',
      /^Server 4 paused .* 1 client session expired\. For 7 s, .* held “\/locks\/backup”\.$/,
    );
  });
});

describe('a host that is known only from commands pasted into notes', () => {
  const notes = (host: string): string => `\`\`\`
172.16.4.21  10.9.0.1:2181  leader    0x100000007
172.16.4.22  10.9.0.2:2181  follower  0x100000007
\`\`\`

\`\`\`
[root@rack-4-21 ~]$ grep GOODBYE zookeeper.log
2026-03-02 10:00:00,000 [myid:] - WARN  [LearnerHandler-/10.9.0.2:4000:LearnerHandler@630] - ******* GOODBYE /10.9.0.2:4000 ********
[root@${host} ~]$ grep GOODBYE zookeeper.log
2026-03-03 11:00:00,000 [myid:] - WARN  [LearnerHandler-/10.9.0.1:4000:LearnerHandler@630] - ******* GOODBYE /10.9.0.1:4000 ********
\`\`\`
`;
  async function namesIn(text: string): Promise<string[]> {
    const folder = new LogFolder();
    folder.write('notes.md', text);
    const { out } = await runCli(['incidents', 'notes.md', '--json', '--zone', 'UTC'], { cwd: folder.path });
    return (JSON.parse(out) as IncidentsAnswer).incidents.map(({ first }) => first.node);
  }

  it('has a lane in the timeline, although no line shows its role', async () => {
    const folder = new LogFolder({ 'notes.md': notes('rack-4-22') });
    const { snapshot } = await openPaths([folder.at('notes.md')], DEFAULT_SETTINGS);
    assert.deepEqual(
      (await timeline(snapshot))?.lanes.map(({ node }) => node),
      ['rack-4-21', 'rack-4-22'],
    );
  });

  it("is matched to a server in the notes' table if its name ends like that address", async () => {
    assert.deepEqual(await namesIn(notes('rack-4-22')), ['rack-4-22', 'rack-4-21']);
    assert.deepEqual(await namesIn(notes('rack-14-22')), ['10.9.0.2', 'rack-4-21']);
  });
});

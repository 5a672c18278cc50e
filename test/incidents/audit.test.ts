import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { audit } from '../../scripts/audit/audit.ts';
import { type Collection, readCollection } from '../../scripts/audit/collection.ts';
import type {
  COLLECTION_INVARIANTS,
  ENSEMBLE_INVARIANTS,
  SERVER_INVARIANTS,
} from '../../scripts/audit/invariants.ts';
import { filesToRemove } from '../../scripts/audit/thin.ts';
import { cached } from '../../server/src/log/cached.ts';
import type { Span } from '../../server/src/log/instant.ts';
import type { Incident, NodeRole } from '../../server/src/protocol/index.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { vote } from '../support/peerLines.ts';

const SESSION = '0x100000a00010000';
const session = (time: string): string =>
  `${time} INFO ZooKeeperServer: Established session ${SESSION} with negotiated timeout 9000 for client /10.0.0.9:40000`;
const heardByLeader = (line: string): string => line.replace('my state:LOOKING', 'my state:LEADING');

/** Leader 3 exits at 10:01, server 2 takes over, and server 3 takes minutes to rejoin. */
const ENSEMBLE: Files = {
  'zk-1/zookeeper.log': serverLog(
    1,
    starts('10:00:00'),
    follows('10:00:02'),
    session('10:00:30'),
    '10:01:00 INFO QuorumPeer: LOOKING',
    vote('10:01:01', 1, { round: 2 }),
    vote('10:01:01', 2, { round: 2 }),
    follows('10:01:03'),
    runs('10:30:00'),
  ),
  'zk-2/zookeeper.log': serverLog(
    2,
    starts('10:00:00'),
    follows('10:00:02'),
    '10:01:00 INFO QuorumPeer: LOOKING',
    leads('10:01:03', 2),
    heardByLeader(vote('10:02:05', 3, { round: 2, epoch: 2 })),
    heardByLeader(vote('10:03:05', 3, { round: 2, epoch: 2 })),
    heardByLeader(vote('10:20:00', 3, { round: 2, state: 'FOLLOWING', leader: 2 })),
    runs('10:30:00'),
  ),
  'zk-3/zookeeper.log': serverLog(
    3,
    starts('10:00:00'),
    leads('10:00:02'),
    '10:01:00 ERROR ServiceUtils: Exiting JVM with code 0',
    starts('10:02:00'),
    '10:03:08 INFO QuorumPeer: FOLLOWING',
    '10:03:08 INFO QuorumPeer: Peer state changed: following - synchronization',
    '10:03:16 INFO QuorumPeer: Peer state changed: following - broadcast',
    runs('10:30:00'),
  ),
};

const startsAlone = (time: string): string =>
  `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg\n${time}.200 INFO ZooKeeperServerMain: Starting server`;

const STANDALONE: Files = {
  'zookeeper.log': serverLog(
    0,
    startsAlone('10:00:00'),
    session('10:00:30'),
    runs('10:01:00'),
    startsAlone('10:20:00'),
  ).replace('main:ZooKeeperServer@', 'SyncThread:0:ZooKeeperServer@'),
};

/** A client that loses its session in a GC pause. */
const CLIENT: Files = {
  'shop/app.log': [
    '10:00:00,000] INFO Start time: 2026-03-02T10:00:00.000Z',
    '10:00:01,000] INFO Initiating client connection, connectString=zk-1:2181 sessionTimeout=9000 watcher=null',
    `10:00:30,000] INFO Session establishment complete on server zk-1/10.0.0.1:2181, session id = ${SESSION}, negotiated timeout = 9000`,
    `10:10:00,100] WARN Client session timed out, have not heard from server in 31000ms for session id ${SESSION}`,
    `10:10:01,000] WARN Unable to reconnect to ZooKeeper service, session ${SESSION} has expired`,
  ]
    .map((text) => `[2026-03-02 ${text} (org.apache.zookeeper.ClientCnxn)\n`)
    .join(''),
  'shop/gc.log':
    '[2026-03-02T10:10:00.000+0000][601.000s][info][gc] GC(1) Pause Full (Allocation Failure) 900M->800M(999M) 30000.000ms\n',
};

const collectionOf = cached(async (files: Files): Promise<Collection> => {
  const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] };
  return readCollection((await openPaths([new LogFolder(files).path], settings)).snapshot);
});

const at = (time: string): number => Date.parse(`2026-03-02T${time}Z`);
const WHOLE_RUN: Span = { from: at('10:00:10'), to: at('10:30:00') };

type Corruption = (collection: Collection) => void;

/** Overwrites fields in some parts of the answers. */
const change =
  <Part extends object>(select: (collection: Collection) => (Part | undefined)[]) =>
  (fields: { [Name in keyof Part]?: Part[Name] | undefined }): Corruption =>
  (collection) => {
    for (const part of select(collection)) Object.assign(part ?? {}, fields);
  };
const both =
  (first: Corruption, second: Corruption): Corruption =>
  (collection) => {
    first(collection);
    second(collection);
  };
const roles = (name: string, fields: Partial<NodeRole>): Corruption =>
  change(({ nodes }) => nodes.nodes.flatMap((node) => node.roles.filter(({ role }) => role === name)))(
    fields,
  );
const firstIncident = ({ findings }: Collection): Incident =>
  findings.incidents[0] ?? assert.fail('No incident.');
const findings = change((all) => [all.findings]);
const incident = change((all) => [firstIncident(all)]);
const cause = change((all) => [all.findings.incidents[0]?.cause, all.findings.problems[0]?.cause]);
const outages = change((all) => firstIncident(all).outages);
const stretches = change(({ nodes }) => nodes.cluster.stretches);
const summary = change((all) => all.findings.summary);
const correlations = change((all) => all.correlations.map(({ answer }) => answer));

type Name = keyof (typeof SERVER_INVARIANTS & typeof ENSEMBLE_INVARIANTS & typeof COLLECTION_INVARIANTS);

/** An invariant without a case does not compile. */
const CASES: Record<Name, readonly [Files, Corruption]> = {
  'a server that is down does not run': [ENSEMBLE, roles('following', { role: 'down' })],
  'a server that starts or looks creates no session': [ENSEMBLE, roles('starting', WHOLE_RUN)],
  'a server has the role that it logs': [ENSEMBLE, roles('leading', { role: 'following' })],
  'a role does not outlast a restart': [STANDALONE, roles('standalone', WHOLE_RUN)],
  'a server creates no session in an outage': [ENSEMBLE, outages(WHOLE_RUN)],
  'an outage does not end in a sync': [
    ENSEMBLE,
    both(incident({ to: at('10:03:09') }), outages({ to: at('10:03:09') })),
  ],
  'a restart is short only if the old process was just seen': [STANDALONE, outages({ from: at('10:20:00') })],
  'a server that could not start does not serve': [
    ENSEMBLE,
    both(cause({ id: 'ended/start-failed' }), (all) =>
      all.findings.problems.push({
        ...firstIncident(all),
        findingType: 'problem',
        count: 1,
        from: at('10:10:00'),
        to: at('10:10:01'),
      }),
    ),
  ],
  'omitted: the stop of a standalone server': [STANDALONE, findings({ incidents: [] })],
  'omitted: the role of a standalone server': [STANDALONE, roles('standalone', { role: 'unknown' })],
  'a record belongs to one server': [
    ENSEMBLE,
    ({ nodes: { nodes } }) => nodes.push(...nodes.map((node) => ({ ...node, name: 'copy' }))),
  ],
  'an id belongs to one server': [ENSEMBLE, outages({ node: 'other' })],
  'there is one leader at a time': [ENSEMBLE, roles('leading', WHOLE_RUN)],
  'no session is created while writes stop': [ENSEMBLE, stretches({ state: 'no-quorum' })],
  'nobody leads for long while there is no leader': [ENSEMBLE, stretches({ state: 'no-leader' })],
  'no majority looks while there is a leader': [ENSEMBLE, stretches(WHOLE_RUN)],
  'no majority looks while the quorum is kept': [ENSEMBLE, incident({ noWritesMs: 0 })],
  'a leader does not look while only its follower is blamed': [
    ENSEMBLE,
    both(incident({ firstWasLeader: undefined }), cause({ id: 'unknown/lost-connection' })),
  ],
  'a server that is still out has no role in its votes': [
    ENSEMBLE,
    both(incident({ ...WHOLE_RUN, open: true }), outages({ ...WHOLE_RUN, node: 'other' })),
  ],
  'a repeated vote begins no new outage': [ENSEMBLE, outages({ node: 'other', from: at('10:03:05') })],
  'the impact of an incident is consistent': [
    ENSEMBLE,
    incident({ noWrites: { atLeastMs: 2, atMostMs: 1 } }),
  ],
  'the summary names only servers of its incidents': [
    ENSEMBLE,
    (all) => summary({ cause: { ...firstIncident(all).cause, servers: [{ node: 'other' }] } })(all),
  ],
  'the summary counts only listed incidents, and each once': [ENSEMBLE, summary({ incidents: [0, 0] })],
  'a file that was not read gives no evidence': [
    ENSEMBLE,
    (all) => all.findings.unread.push(...all.lines.map(({ uri }) => ({ uri, reason: 'not a log' }))),
  ],
  'only a session that existed expires': [
    CLIENT,
    (all) =>
      change(({ clients }) => clients.flatMap(({ disruptions }) => disruptions))({
        to: at('10:00:20'),
        at: all.lines[0],
      })(all),
  ],
  'a line is dated to the UTC time that it states': [
    CLIENT,
    change(({ lines }) => [lines[0]])({ instant: at('05:00:00') }),
  ],
  'Correlate finds what is listed for its line': [ENSEMBLE, correlations({ incident: undefined })],
  'Correlate finds the pause on its line': [CLIENT, correlations({ still: [], gc: [] })],
  'Correlate describes the occurrence at its line': [
    CLIENT,
    change((all) => all.correlations.flatMap(({ answer }) => answer.incident?.lines))({
      instant: at('20:00:00'),
    }),
  ],
  'omitted: the expiry of a session': [CLIENT, findings({ problems: [] })],
  'omitted: the GC pause before an expiry': [CLIENT, cause({ id: 'unknown/session' })],
};

describe('the audit passes a true answer, and fails a corrupted one', () => {
  for (const [name, [files, corrupt]] of Object.entries(CASES))
    it(name, async () => {
      const collection = structuredClone(await collectionOf(files));
      assert.deepEqual(audit(collection), []);
      corrupt(collection);
      assert.ok(audit(collection).some(({ invariant }) => invariant === name));
    });
});

it('thins a collection by a middle file of a rotated log, or else by one of several servers', () => {
  assert.deepEqual(filesToRemove(['a.log', 'a.log.10', 'a.log.2', 'a.log.1'], [], '1'), ['a.log.2']);
  assert.equal(filesToRemove(['a.log', 'b.log'], [['a.log'], ['b.log']], '1').length, 1);
  assert.deepEqual(filesToRemove(['a.log'], [['a.log'], []], '1'), []);
});

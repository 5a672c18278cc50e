import type { PeerSign, ServerReader, ServerFact, Trait, RoleChange } from '../../log/server.ts';
import type { Fields, FieldValue, LogRecord } from '../../log/record.ts';
import { SERVING_ROLES } from '../../log/roleChangeFilter.ts';
import { podInHost } from '../../zookeeper/kubernetes/podNames.ts';
import type { ScannedKind } from './catalogue/kinds.ts';
import { isKnownClass } from './classify.ts';
import { exceptionOf } from './exceptions.ts';
import { learnerAddress, linkEventOf } from './linkEvents.ts';
import { wasClosedByPeer } from './serverMessages/trace.ts';

/** The role changes that follow from the kind of a record alone. */
const ROLE_CHANGES: ReadonlyMap<string, RoleChange> = new Map<ScannedKind, RoleChange>([
  ['admin-server-started', { kind: 'has-admin-port' }],
  ['process-started', { kind: 'start' }],
  ['standalone-for-want-of-quorum', { kind: 'reads-again' }],
  ['quorum-mode-started', { kind: 'mode' }],
  ['standalone-started', { kind: 'role', role: 'standalone' }],
  ['election-started', { kind: 'role', role: 'looking' }],
  ['role-lost', { kind: 'lost' }],
  ['learner-disconnected', { kind: 'lost' }],
  ['critical-thread-died', { kind: 'fails' }],
  ['role-following', { kind: 'role', role: 'following' }],
  ['role-leading', { kind: 'role', role: 'leading' }],
  ['election-won', { kind: 'has-role', role: 'leading' }],
  ['role-observing', { kind: 'role', role: 'observing' }],
  ['read-only-mode', { kind: 'role', role: 'read-only' }],
  ['leader-gave-up', { kind: 'lost', role: 'leading' }],
  ['getting-diff', { kind: 'syncs' }],
  ['snapshot-started', { kind: 'syncs' }],
  ['truncating-log', { kind: 'syncs', isTruncated: true }],
  ['process-ended', { kind: 'end' }],
  ['jvm-exiting', { kind: 'end' }],
  ['start-failed', { kind: 'end', isFromStartup: true }],
  ['unrecoverable-error', { kind: 'end' }],
  ['unexpected-packet-from-leader', { kind: 'end' }],
  ['truncating-failed', { kind: 'end' }],
  ['commit-mismatch', { kind: 'end' }],
]);

/** Whether an election connection broke. One that this host aborted says nothing about the peer. */
const isPeerLoss = (record: LogRecord): boolean =>
  record.kind === 'peer-connection-broken' && !/connection (?:was )?abort/.test(exceptionOf(record));

function roleChangeOf(record: LogRecord): RoleChange | undefined {
  const { kind, message, fields } = record;
  switch (kind) {
    case 'phase-changed':
    case 'serving-began':
      return phaseChange(kind, fields);
    case 'learner-lost-leader':
      return {
        kind: 'lost',
        role: message.includes('observing') ? 'observing' : 'following',
        ...(exceptionOf(record).includes('Read timed out') && { hasTimedOut: true }),
      };
    case 'election-decided': {
      const role = message.startsWith('OBSERVING') ? 'observing' : 'following';
      // ZooKeeper 3.4 writes no unit after the election's duration.
      return { kind: 'has-role', role, ...(/\d$/.test(message) && { isTerse: true }) };
    }
    case 'epoch-began':
      return epochChange(fields['epoch'], true);
    case 'epoch-accepted':
      return epochChange(fields['epoch']);
    case 'zxid-expected-after-joining':
      // Follower and Observer log this for the leader's first proposal. Learner logs it for a diff, which may be
      // from the previous epoch.
      if ((fields['class'] ?? 'Learner') !== 'Learner') return epochChange(epochOf(fields['zxid']));
      break;
    case 'critical-thread-died':
      // A thread that dies of the broken connection to the leader is an effect, not a cause.
      if (exceptionOf(record).includes('SocketException')) return undefined;
      break;
  }
  if (isPeerLoss(record)) {
    const serverId = fields['peerMyid'];
    return typeof serverId === 'number' ? { kind: 'lost-peer', serverId } : undefined;
  }
  return changeByDetail(record) ?? learnerChange(record) ?? usualChange(record);
}

/** Reads the kinds whose meaning depends on their text or their exception. */
function changeByDetail(record: LogRecord): RoleChange | undefined {
  const { kind, message, fields } = record;
  if (kind === 'leader-gave-up' && String(fields['reason']).startsWith('Waiting for a quorum'))
    return { kind: 'lost', role: 'leading', hasNotServed: true };
  if (kind === 'start-failed' && exceptionOf(record).includes('Address already in use'))
    return { kind: 'end', isFromStartup: true, isPortTaken: true };
  if (kind === 'start-failed' && message.includes('AdminServer'))
    return { kind: 'end', isFromStartup: true, isAdminPortTaken: true };
  // A server with read-only mode enabled logs this in every election.
  if (kind === 'read-only-mode' && message.startsWith('Attempting')) return { kind: 'role', role: 'looking' };
  // The same message with a lower-case "r" only means that a looking server heard of a newer configuration.
  if (kind === 'election-restarting' && message.startsWith('R')) return { kind: 'reconfigured' };
  if (kind === 'pipeline-shutting-down' && message.endsWith('complete')) return { kind: 'has-served' };
  return undefined;
}

/** Reads what a leader logs as a learner comes or goes. */
function learnerChange(record: LogRecord): RoleChange | undefined {
  const { kind, fields } = record;
  const lost = kind === 'leader-lost-learner' && wasClosedByPeer(record) && learnerAddress(record);
  if (lost) return { kind: 'lost-learner', address: lost };
  if (kind !== 'learner-connected' && kind !== 'learner-goodbye') return undefined;
  const { peerMyid, address } = fields;
  // A connection that sent no packet has the id 0 too.
  const serverId = kind === 'learner-goodbye' && peerMyid === 0 ? undefined : peerMyid;
  if (typeof address !== 'string') return undefined;
  const impliedChange = roleImpliedBy(fields);
  return {
    kind: 'met-peer',
    address,
    ...(typeof serverId === 'number' && { serverId }),
    ...(impliedChange?.kind === 'shows' && { shows: impliedChange.role }),
  };
}

/** Returns the change that the kind of a record stands for, or else the role that the record implies. */
function usualChange({ kind = '', message, fields }: LogRecord): RoleChange | undefined {
  // In an ensemble, the commit processor answers requests, and not the thread that writes them.
  if (fields['thread'] === 'SyncThread:0' && !fields['myid'] && message.startsWith('Established session'))
    return { kind: 'shows', role: 'standalone' };
  return ROLE_CHANGES.get(kind) ?? roleInElection(message) ?? roleImpliedBy(fields);
}

/** Reads `Peer state changed: …`. A role without a phase has just begun. */
function phaseChange(kind: string, { role: name, phase }: Fields): RoleChange | undefined {
  const role = [...SERVING_ROLES].find((serving) => serving === name);
  if (kind === 'serving-began') return { kind: 'serves', ...(role && { role }) };
  if (name === 'looking') return { kind: 'lost', isAnnouncement: true };
  // After a failed sync, its mode stands in the place of the phase.
  const isLater = phase === 'discovery' || phase === 'synchronization' || phase === 'broadcast';
  return role && (isLater ? { kind: 'has-role', role } : { kind: 'role', role, isAnnouncement: true });
}

const ROLE_SIGNS: readonly RoleChange[] = [
  { kind: 'shows', role: 'leading' },
  { kind: 'shows', role: 'following' },
  { kind: 'shows', role: 'looking' },
];
const [LEADS, FOLLOWS, LOOKS] = ROLE_SIGNS;

/**
 * Infers a server's role from an election message: it waits for votes, or states its own role along with a
 * vote.
 */
function roleInElection(message: string): RoleChange | undefined {
  if (!message.startsWith('Notification')) return undefined;
  if (/^Notification time out|my state:LOOKING|LOOKING \(my state\)/.test(message)) return LOOKS;
  if (/my state:FOLLOWING|FOLLOWING \(my state\)/.test(message)) return FOLLOWS;
  return /my state:LEADING|LEADING \(my state\)/.test(message) ? LEADS : undefined;
}

/**
 * Infers a server's role from the class or thread of a record.
 *
 * Learner (followers and observers) and LearnerHandler (leaders, and followers that serve observers) are
 * ambiguous by themselves. A leader's PrepRequestProcessor has no client port in its thread name. A
 * standalone server's has one, or has id 0.
 */
function roleImpliedBy({ class: name, thread, peerMyid, serverInfo }: Fields): RoleChange | undefined {
  if (typeof name !== 'string') return undefined;
  if (/^(?:Leader(?:ZooKeeperServer|SessionTracker|RequestProcessor)?|ProposalRequestProcessor)$/.test(name))
    return LEADS;
  if (/^Follower(?:ZooKeeperServer|RequestProcessor)?$/.test(name)) return FOLLOWS;
  if (name === 'PrepRequestProcessor')
    return /^ProcessThread\(sid:[1-9]\d* cport:-1\)/.test(String(thread)) ? LEADS : undefined;
  const isJoining =
    name === 'LearnerHandler' && typeof peerMyid === 'number' && typeof serverInfo === 'string';
  return isJoining && /:participant\b/.test(serverInfo) ? LEADS : undefined;
}

const PEER_STATES: ReadonlyMap<unknown, PeerSign['kind']> = new Map<unknown, PeerSign['kind']>([
  ['LOOKING', 'looking'],
  ['FOLLOWING', 'following'],
  ['LEADING', 'leading'],
]);

function peerSignOf(record: LogRecord): PeerSign | undefined {
  const { kind, fields } = record;
  const { peerMyid: serverId, peerState, votedMyid: leader, round, peerEpoch: epoch, zxid } = fields;
  if (typeof serverId !== 'number') return undefined;
  if (
    kind === 'learner-connected' ||
    kind === 'learner-outside-configuration' ||
    kind === 'learner-synchronised'
  )
    return { kind: 'joined', serverId };
  if (isPeerLoss(record)) return { kind: 'ended', serverId };
  const state = kind === 'vote-received' ? PEER_STATES.get(peerState) : undefined;
  return (
    state && {
      kind: state,
      serverId,
      ...(typeof leader === 'number' && { leader }),
      ...(typeof round === 'number' && { round }),
      ...(typeof epoch === 'number' && { epoch }),
      ...(typeof zxid === 'string' && { zxid }),
    }
  );
}

const epochChange = (epoch: unknown, hasQuorum?: true): RoleChange | undefined =>
  typeof epoch === 'number' && Number.isInteger(epoch)
    ? { kind: 'epoch', epoch, ...(hasQuorum && { hasQuorum }) }
    : undefined;

/** Returns the epoch (the high half) of a zxid as records store it: `0x200000001`. */
function epochOf(zxid: unknown): number | undefined {
  if (typeof zxid !== 'string' || !/^0x[0-9a-f]{9,16}$/.test(zxid)) return undefined;
  return Number(BigInt(zxid) >> 32n);
}

const TIMINGS = ['tickTime', 'initLimit', 'syncLimit'] as const;
const ENVIRONMENT: ReadonlyMap<unknown, Trait> = new Map<unknown, Trait>([
  ['host.name', 'host'],
  ['java.version', 'JDK'],
]);

type AddFact = (trait: Trait, value: FieldValue | undefined, of?: FieldValue) => void;

function factsOf(record: LogRecord): readonly ServerFact[] {
  const { kind, fields, message } = record;
  const facts: ServerFact[] = [];
  const add: AddFact = (trait, value, serverId) => {
    if (value === undefined || value === '') return;
    facts.push({
      trait,
      value: String(value),
      ...(typeof serverId === 'number' ? { serverId } : {}),
    });
  };
  add('myid', fields['myid']);
  add('client', clientOfThread(fields['thread']));
  switch (kind) {
    case 'process-started':
      add('config', fields['path']);
      break;
    case 'zookeeper-version':
      if (message.startsWith('Server ')) add('ZooKeeper', fields['version']);
      break;
    case 'environment': {
      const trait = message.startsWith('Server ') ? ENVIRONMENT.get(fields['property']) : undefined;
      if (trait) add(trait, fields['value']);
      break;
    }
    case 'timing-setting':
    case 'server-created':
      for (const name of TIMINGS) add(name, fields[name]);
      break;
    case 'client-port-configured':
      if (message.startsWith('clientPortAddress ')) add('client', fields['address']);
      break;
    case 'client-port-bound':
      add('client', fields['address']);
      break;
    case 'election-port-bound':
      add('election', fields['address']);
      break;
    case 'hierarchical-quorums':
      add('voting', 'weights');
      break;
    case 'oracle-configured':
      add('voting', 'oracle');
      break;
    case 'peer-unreachable': {
      add('election', fields['address'], fields['peerMyid']);
      // A pod keeps its name, but not its address.
      const [, name = '', port] = / ([\w.-]{1,253})\/\S{1,60}:(\d{1,5})\b/.exec(message) ?? [];
      if (podInHost(name)) add('election', `${name}:${port}`, fields['peerMyid']);
      break;
    }
    case 'leader-connected':
    case 'learner-disconnected':
      add('leader', fields['address']);
      break;
    case 'learner-connected':
      addLearner(fields, add);
      break;
  }
  return facts;
}

/**
 * Adds the facts about a learner from `Follower sid: 8 : info : 10.255.0.141:2888:3888:participant`, which is
 * logged on the thread of its connection.
 */
function addLearner(fields: Fields, add: AddFact): void {
  const peer = fields['peerMyid'];
  if (typeof peer !== 'number') return;
  const [, host, quorum, election] =
    /^(\[[^\]]{1,60}\]|[^\s:;|]{1,255}):(\d{1,5}):(\d{1,5})(?=[:;|]|$)/.exec(String(fields['serverInfo'])) ??
    [];
  if (host !== undefined) {
    add('quorum', `${host}:${quorum}`, peer);
    add('election', `${host}:${election}`, peer);
  }
  if (/:observer(?:;|$)/.test(String(fields['serverInfo']))) add('mode', 'observer', peer);
  const address = fields['address'];
  if (typeof address === 'string') add('seen', address.replace(/:\d+$/, ''), peer);
}

/**
 * The client address in the name of a server's main thread:
 * `QuorumPeer[myid=8](plain=10.255.0.141:2181)(secure=disabled)`. Java may print a host name and a slash
 * before it.
 */
function clientOfThread(thread: unknown): string | undefined {
  if (typeof thread !== 'string' || !thread.startsWith('QuorumPeer')) return undefined;
  return /^QuorumPeer(?:\[myid=\d{1,20}\])?(?:\(plain=(?:[^()/]{0,200}\/)?|:?\/)([^()/<]{1,200}?:\d{1,5})(?:\)|$)/.exec(
    thread,
  )?.[1];
}

/** Reads facts about the servers of an ensemble, and their roles, from ZooKeeper's own records. */
export const serverReader: ServerReader = {
  roleChange: roleChangeOf,
  isForeign: ({ fields: { class: name } }) => typeof name === 'string' && !isKnownClass(name),
  peerSign: peerSignOf,
  linkEvent: (record) => linkEventOf(record, clientOfThread(record.fields['thread'])),
  facts: factsOf,
};

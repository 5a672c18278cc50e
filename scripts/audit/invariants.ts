// What must hold between the fields of the answers and the lines of any logs. No invariant reads our own wording.
import { basename, dirname } from 'node:path/posix';
import type { Span } from '../../server/src/log/instant.ts';
import type { Incident, NodeRole, Outage } from '../../server/src/protocol/index.ts';
import { type Collection, isLongPause } from './collection.ts';
import {
  CLIENT_CONNECTED,
  CLIENT_EXPIRED,
  covers,
  during,
  type Line,
  longRun,
  matching,
  MINUTE_MS,
  near,
  SERVER_STARTED,
  SLACK_MS,
  statedRole,
  type Vote,
} from './lines.ts';
import { type AuditedEnsemble, type AuditedServer, VOTER_ROLES } from './subjects.ts';

/** A part of an answer, and the line or other part that contradicts it. Without a witness, the claim stands. */
type Check = readonly [claim: object, witness: object | false | undefined];

export type Invariants<Subject> = Record<string, (subject: Subject, collection: Collection) => Check[]>;

const SERVING = ['standalone', 'leading', 'following', 'observing'];
/** A leader that is cut off has noticed it after this time. */
const STALE_LEADER_MS = 10 * MINUTE_MS;
const HOUR_MS = 60 * MINUTE_MS;

export const SERVER_INVARIANTS = {
  'a server that is down does not run': (server) =>
    rolesOf(server, 'down')
      // A process may outlive the death of a critical thread.
      .filter((role) => !('isFailure' in role))
      .map((role) => [role, during(server.sessions, role)[0] ?? longRun(during(server.signsOfLife, role))]),

  'a server that starts or looks creates no session': (server) =>
    rolesOf(server, 'starting', 'looking').map((role) => [role, during(server.sessions, role)[0]]),

  'a server has the role that it logs': (server) =>
    rolesOf(server, ...VOTER_ROLES).map((claim) => [
      claim,
      during(server.lines, claim).find((line) => (statedRole(line) ?? claim.role) !== claim.role),
    ]),

  'a role does not outlast a restart': (server) =>
    rolesOf(server, ...SERVING).map((role) => [
      role,
      // A second process fails, and the first one goes on.
      matching(during(server.lines, role), SERVER_STARTED).find(({ instant: from }) =>
        during(server.lines, { from, to: from + MINUTE_MS }, -1).every(({ level }) => level !== 'ERROR'),
      ),
    ]),

  'a server creates no session in an outage': (server) =>
    server.outages.filter(isExact).map((outage) => {
      const silence = server.roles.find((role) => role.isSilence && covers(role, outage.from, 1));
      return [outage, during(server.sessions, { from: silence?.to ?? outage.from, to: outage.to })[0]];
    }),

  'an outage does not end in a sync': ({ outages, lines }, { findings }) => {
    const phases = matching(lines, /^Peer state changed/);
    return outages
      .filter(
        ({ to, endUnknown }) => !endUnknown && findings.incidents.some((all) => !all.open && all.to === to),
      )
      .map((outage) => {
        const last = phases.findLast(({ instant }) => instant < outage.to + SLACK_MS);
        return [outage, /discovery|synchronization/.test(last?.message ?? '') && last];
      });
  },

  'a restart is short only if the old process was just seen': (
    { isAlone, outages, signsOfLife },
    { lines },
  ) =>
    (isAlone ? outages.filter(isExact) : []).map((outage) => {
      const [start] = matching(near(signsOfLife, outage.from, SLACK_MS), SERVER_STARTED);
      const isSeenByClient = matching(near(lines, outage.from, 1), /[Cc]los(?:ed|ing)/).length > 0;
      if (!start || isSeenByClient || outage.from > start.instant) return [outage, false];
      // What the main thread logs just before a start is of the new process.
      const last = signsOfLife.findLast(
        ({ instant, thread }) => instant < start.instant - (thread === 'main' ? SLACK_MS : 0),
      );
      return [outage, last && outage.from - last.instant > MINUTE_MS && last];
    }),

  'a server that could not start does not serve': (server, { findings }) =>
    findings.problems
      .filter(
        ({ cause }) => FAILED_START.test(cause.id) && cause.servers.some(({ node }) => node === server.name),
      )
      .map((problem) => [
        problem,
        rolesOf(server, ...SERVING).find(({ from, to }) => from < problem.from && problem.to <= to),
      ]),

  'omitted: the stop of a standalone server': (
    { isAlone, roles },
    { findings: { incidents, totalOutages } },
  ) =>
    (isAlone && totalOutages === undefined ? roles.slice(0, -1) : [])
      .filter(
        ({ role }, index) =>
          role === 'down' && roles[index - (roles[index - 1]?.isSilence ? 2 : 1)]?.role === 'standalone',
      )
      .map((down) => [
        down,
        !incidents.some(({ from, to }) => from <= down.to && down.from <= to) && down.at,
      ]),

  'omitted: the role of a standalone server': (server) =>
    rolesOf(server, 'unknown').map((role) => [
      role,
      during(server.sessions, role).find(({ thread }) => thread === 'SyncThread:0'),
    ]),
} satisfies Invariants<AuditedServer>;

export const ENSEMBLE_INVARIANTS = {
  'a record belongs to one server': ({ servers }) => {
    const owners = new Map<string, string>();
    return servers.flatMap(({ name, sessions }) =>
      sessions.map((line): Check => {
        const key = `${line.instant} ${line.message}`;
        const node = owners.get(key) ?? name;
        owners.set(key, node);
        return [{ node }, node !== name && line];
      }),
    );
  },

  'an id belongs to one server': (ensemble) =>
    outagesWithoutLog(ensemble).map((outage) => [
      outage,
      ensemble.servers.find(({ myid = NaN }) => myid === outage.myid),
    ]),

  'there is one leader at a time': ({ servers }) => {
    const terms = servers.flatMap((server) => rolesOf(server, 'leading'));
    return terms.map((term) => [
      term,
      terms.find(
        ({ serves = NaN, to }) =>
          serves > (term.serves ?? NaN) && Math.min(to, term.to) - serves > STALE_LEADER_MS,
      ),
    ]);
  },

  'no session is created while writes stop': (ensemble) =>
    [
      ...withoutLeader(ensemble),
      ...ensemble.incidents.filter(
        ({ from, to, noWrites }) => noWrites && noWrites.atLeastMs > to - from - SLACK_MS,
      ),
    ].map((claim) => [claim, during(ensemble.sessions, claim)[0]]),

  'nobody leads for long while there is no leader': (ensemble) =>
    withoutLeader(ensemble).flatMap((stretch) =>
      ensemble.servers.flatMap((server) =>
        rolesOf(server, 'leading').map(({ from, to }): Check => {
          const late = { from: Math.max(from, stretch.from) + STALE_LEADER_MS, to: Math.min(to, stretch.to) };
          return [stretch, during(server.lines, late, 0).find((line) => statedRole(line) === 'leading')];
        }),
      ),
    ),

  'no majority looks while there is a leader': ({ stretches, searches, voters }) =>
    stretches
      .filter(({ state }) => state === 'led')
      .map((stretch) => [stretch, majorityIn(during(searches, stretch), voters)]),

  'no majority looks while the quorum is kept': ({ incidents, searches, voters }) =>
    incidents.filter(keepsQuorum).map((incident) => {
      // An election belongs to the last incident that began before it.
      const later = incidents.filter((other) => other.from > incident.from && !keepsQuorum(other));
      const own = during(searches, incident, -1).filter(
        ({ instant }) => !later.some((other) => covers(other, instant, SLACK_MS)),
      );
      return [incident, majorityIn(own, voters)];
    }),

  'a leader does not look while only its follower is blamed': ({ incidents, searches, stretches }) =>
    incidents
      .filter(
        ({ cause, firstWasLeader }) =>
          cause.id === 'unknown/lost-connection' && cause.servers.length > 0 && !firstWasLeader,
      )
      .map((incident) => {
        const { leader } =
          stretches.findLast(({ state, from }) => state === 'led' && from < incident.from) ?? {};
        return [incident, during(searches, incident, 0).find(({ sender }) => sender === leader?.myid)];
      }),

  'a server that is still out has no role in its votes': (ensemble) =>
    outagesWithoutLog(ensemble)
      .filter(
        ({ to, endUnknown }) => !endUnknown && ensemble.incidents.some((all) => all.open && all.to === to),
      )
      .map((outage) => {
        const votes = during(ensemble.votes, { from: outage.from + 5 * MINUTE_MS, to: outage.to });
        const last = votes.findLast(({ sender }) => sender === outage.myid);
        return [outage, last?.state !== 'looking' && last];
      }),

  'a repeated vote begins no new outage': (ensemble) =>
    outagesWithoutLog(ensemble).map((outage) => {
      const vote = near(ensemble.searches, outage.from, 1).find(({ sender }) => sender === outage.myid);
      const earlier = during(ensemble.searches, { from: outage.from - 70_000, to: outage.from });
      // Every new process begins with round 1.
      return [outage, vote && vote.round > 1 && earlier.find(({ message }) => message === vote.message)];
    }),
} satisfies Invariants<AuditedEnsemble>;

export const COLLECTION_INVARIANTS = {
  'the impact of an incident is consistent': ({ findings }) =>
    findings.incidents.map((incident) => {
      const { kind, noWrites: bounds } = incident;
      return [
        incident,
        bounds &&
          (bounds.atLeastMs > bounds.atMostMs || (kind === 'quorum-lost' && keepsQuorum(incident))) &&
          bounds,
      ];
    }),

  'the summary names only servers of its incidents': ({ findings: { summary, incidents } }) =>
    summary.map((entry) => {
      const involved = entry.incidents
        .flatMap((index) => incidents[index] ?? [])
        .flatMap(({ outages, cause }) => [...outages, ...cause.servers].map(({ node }) => node));
      // A series may name the leader at which all of its failed links end.
      const isSharedLeader = (node: string): boolean =>
        entry.incidents.length > 1 &&
        entry.incidents.every((index) =>
          incidents[index]?.outages.some(({ leader }) => leader?.node === node),
        );
      return [
        entry,
        involved.length > 0 &&
          entry.cause.servers.find(({ node }) => !involved.includes(node) && !isSharedLeader(node)),
      ];
    }),

  'the summary counts only listed incidents, and each once': ({ findings: { summary, incidents } }) =>
    summary.map((entry) => {
      const count = new Set(entry.incidents.flatMap((index) => incidents[index] ?? [])).size;
      return [entry, count !== entry.incidents.length && { count }];
    }),

  'a file that was not read gives no evidence': ({ findings: { unread, incidents, problems } }) => {
    const evidence = [...incidents, ...problems].flatMap(({ lines }) => lines);
    return unread.map((file) => [
      file,
      !file.partly && !file.incomplete && evidence.find(({ uri }) => uri === file.uri),
    ]);
  },

  'only a session that existed expires': ({ clients, lines }) =>
    clients
      .flatMap(({ disruptions }) => disruptions)
      .filter(
        ({ outcome, to }) =>
          outcome === 'expired' && matching(near(lines, to, MINUTE_MS), EXPIRY).length === 0,
      )
      .map((expiry) => {
        const last = lines.findLast(
          ({ uri, instant, message }) =>
            uri === expiry.at?.uri &&
            instant < expiry.to &&
            /^Initiating client|ession.{1,7}0x/.test(message),
        );
        return [expiry, /^Initiating|0x0\b/.test(last?.message ?? '') && last];
      }),

  'a line is dated to the UTC time that it states': ({ lines }) =>
    matching(lines, STATED_TIME).map((line) => [
      { instant: line.instant },
      Math.abs(Date.parse(STATED_TIME.exec(line.message)?.[1] ?? '') - line.instant) > 10 * MINUTE_MS && line,
    ]),

  'Correlate finds what is listed for its line': ({ correlations, findings: { incidents, problems } }) =>
    correlations.map(({ pivot, answer }) => {
      const ofClient = problems.filter(
        ({ lines }) => CLIENT_EXPIRED.test(pivot.message) && lines.some(({ uri }) => uri === pivot.uri),
      );
      const listed = [...incidents.flatMap(({ outages }) => outages), ...ofClient];
      return [pivot, !answer.incident && listed.find((span) => covers(span, pivot.instant))];
    }),

  'Correlate finds the pause on its line': ({ correlations }) =>
    correlations.map(({ pivot, answer: { still = [], gc = [] } }) => {
      // The pause of another JVM on a server's host is named, but is not the server's.
      const isDenied = gc.some(({ logs, verdict }) => logs.includes(pivot.uri) && verdict !== 'paused');
      const isNamed = gc.some(({ verdict, words }) => verdict === 'paused' || words.includes(nameOf(pivot)));
      return [gc[0] ?? {}, isLongPause(pivot) && still.length === 0 && (isDenied || !isNamed) && pivot];
    }),

  'Correlate describes the occurrence at its line': ({ correlations, lines }) =>
    correlations.map(({ pivot, answer: { incident, keyLines = [] } }) => {
      // The evidence of a long disruption may be old, but no recovery lies in between.
      const isOfAnother = ({ instant }: Pick<Line, 'instant'>): boolean =>
        instant > pivot.instant + HOUR_MS ||
        matching(during(lines, { from: instant + HOUR_MS, to: pivot.instant }), CLIENT_CONNECTED).length > 0;
      const cited = incident?.outages.length === 0 ? [incident.lines, keyLines] : [];
      return [pivot, cited.find((list) => list.length > 0 && list.every(isOfAnother))?.[0]];
    }),

  'omitted: the expiry of a session': (collection) =>
    matching(collection.lines, CLIENT_EXPIRED).map((expiry) => [
      {},
      causesAt(expiry, collection).length === 0 && expiry,
    ]),

  'omitted: the GC pause before an expiry': (collection) =>
    matching(collection.lines, CLIENT_EXPIRED).map((expiry) => [
      expiry,
      !causesAt(expiry, collection).some((id) => /gc|pause/.test(id)) &&
        during(collection.lines, { from: expiry.instant - 2 * MINUTE_MS, to: expiry.instant }, 0).find(
          ({ uri, pauseMs = 0 }) => pauseMs > 20_000 && dirname(uri) === dirname(expiry.uri),
        ),
    ]),
} satisfies Invariants<Collection>;

const FAILED_START = /^ended\/(?:not-launched|start-failed)/;
const STATED_TIME = /Start time: ([\d:.T-]{19,30}Z)/;
const EXPIRY = /has expired|Expiring session|Session expired event/;

const rolesOf = ({ roles }: AuditedServer, ...names: string[]): NodeRole[] =>
  roles.filter(({ role }) => names.includes(role));

const nameOf = ({ uri }: Line): string => decodeURIComponent(basename(uri));

const isExact = ({ startUnknown, endUnknown }: Outage): boolean => !startUnknown && !endUnknown;

const keepsQuorum = ({ outages, quorumUnknown, noWritesMs }: Incident): boolean =>
  outages.length > 0 && !quorumUnknown && noWritesMs === 0;

const withoutLeader = ({ stretches }: AuditedEnsemble): Span[] =>
  stretches.filter(({ state }) => state === 'no-leader' || state === 'no-quorum');

const outagesWithoutLog = ({ incidents, servers }: AuditedEnsemble): Outage[] =>
  incidents
    .flatMap(({ outages }) => outages)
    .filter(({ node }) => !servers.some(({ name }) => name === node));

/** Finds a vote of a round in which most voters took part at the same time. */
const majorityIn = (votes: readonly Vote[], voters: number): Vote | undefined =>
  votes.find(({ instant, round }) => {
    const senders = near(votes, instant, 500).flatMap((vote) => (vote.round === round ? vote.sender : []));
    return voters > 1 && new Set(senders).size > voters / 2;
  });

const causesAt = ({ instant }: Line, { findings: { incidents, problems } }: Collection): string[] =>
  [...incidents, ...problems]
    .filter((finding) => covers(finding, instant, 5 * MINUTE_MS))
    .map(({ cause }) => cause.id);

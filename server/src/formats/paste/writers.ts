// The one splitter of pastes. It gives each record to its writer, by what the record proves.
import { only } from '../../log/lists.ts';
import { USUAL_DISORDER_MS } from '../../log/tolerances.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { myidOn, ServerAttribution } from '../layouts/mixedServers.ts';
import { simpleClass } from '../zookeeper/header.ts';
import type { PastedHeader } from './readLine.ts';

/** What the splitter needs to know of a record. */
export interface RecordStart {
  /** Its first line. */
  readonly text: string;
  /** NaN if it has no time. */
  readonly stamp: number;
  readonly header: PastedHeader | undefined;
}

/** Records of one process, in the order of the paste. */
export interface Writer<Record> {
  readonly kind: 'server' | 'client';
  /** For a server: its myid, or else the role that tells it from another. */
  readonly server: string | undefined;
  readonly records: readonly Record[];
}

interface SplitOptions {
  /** Set for the log of another program. A line that proves nothing is then that program's. */
  readonly isOfProgram: boolean;
  /** Set if a prompt names the host, so that only a contradiction shows a second server. */
  readonly hasHost: boolean;
}

/** Splits records by their writers: each server, and the client or program. The main kind comes first. */
export function splitByWriter<Record extends RecordStart>(
  records: readonly Record[],
  { isOfProgram, hasHost }: SplitOptions,
): Writer<Record>[] {
  let above = records.find(({ header }) => header?.writer)?.header?.writer ?? 'server';
  const { server = [], client = [] } = Object.groupBy(records, (record) => {
    if (isOfProgram) return namesServer(record) ? 'server' : 'client';
    above = myidOn(record.text) === undefined ? (record.header?.writer ?? above) : 'server';
    return above;
  });
  const signs = server.map((record, at) => signsOf(record, at));
  // A follower that serves observers has handlers, like a leader.
  const witnesses = server.some(({ text }) => text.includes('ObserverMaster')) ? [] : signs;
  const servers = splitAtStepsBack(signs)
    .flatMap(splitByIdField)
    .flatMap((run) => {
      const names = namesIn(run, witnesses, hasHost);
      return [...Map.groupBy(run, (_, at) => names[at])];
    })
    .map(([name, own]): Writer<Record> => ({
      kind: 'server',
      server: name,
      records: own.flatMap(({ at }) => server[at] ?? []),
    }));
  if (client.length === 0) return servers;
  return servers.toSpliced(isOfProgram ? 0 : servers.length, 0, {
    kind: 'client',
    server: undefined,
    records: client,
  });
}

/** Whether a record has a server's class, thread or stack trace. Any program may log one of its phrases. */
const namesServer = ({ text, header }: RecordStart): boolean =>
  header?.writer === 'server' &&
  (!header.hasPrefix || header.thread !== '' || text.includes(simpleClass(header.className)));

type Role = 'leader' | 'learner';

/** What a server's record shows about its writer. */
interface Signs extends RecordStart {
  /** Its place among the servers' records. */
  readonly at: number;
  readonly myid: string | undefined;
  readonly role: Role | undefined;
  /** Whether the writer's earlier role ends here. */
  readonly isRoleChange: boolean;
}

const ROLE_CHANGE = /^(?:LOOKING|LEADING|FOLLOWING|OBSERVING|New election|Reading configuration from)/;
const LEADER_CLASS = /^(?:Leader|LearnerHandler|LeaderZooKeeperServer)(?:\$|$)/;
const LEADER_THREAD = /^Learner(?:Handler|CnxAcceptor)/;
const LEARNER_CLASS = /^(?:Learner|Follower|Observer|(?:Follower|Observer)RequestProcessor)(?:\$|$)/;

function signsOf({ text, stamp, header }: RecordStart, at: number): Signs {
  const { className = '', thread = '', message = '' } = header ?? {};
  const name = simpleClass(className);
  let role: Role | undefined;
  if (LEADER_CLASS.test(name) || LEADER_THREAD.test(thread) || message.startsWith('LEADING')) role = 'leader';
  else if (LEARNER_CLASS.test(name) || /^(?:FOLLOWING|OBSERVING)/.test(message)) role = 'learner';
  return {
    text,
    stamp,
    header,
    at,
    role,
    myid: myidOn(text) ?? header?.statedMyid,
    isRoleChange: ROLE_CHANGE.test(message),
  };
}

/** With more steps back than this, the lines are in no order, or the newest is first. */
const MAX_STEPS_BACK = 20;

function splitAtStepsBack(records: readonly Signs[]): (readonly Signs[])[] {
  const steps = records.flatMap(({ stamp }, at) =>
    stamp < (records[at - 1]?.stamp ?? NaN) - USUAL_DISORDER_MS ? at : [],
  );
  if (steps.length > Math.min(MAX_STEPS_BACK, Math.max(1, records.length / 2))) return [records];
  return [0, ...steps].map((start, at) => records.slice(start, steps[at]));
}

/** A layout has the field `[myid:…]` on every line, so a line with a level but no id is from another server. */
function splitByIdField(records: readonly Signs[]): (readonly Signs[])[] {
  if (!records.some(({ text }) => /\[myid:\d/.test(text))) return [records];
  const lacksField = ({ text }: Signs): boolean =>
    /^\S+ \S+ - [A-Z]{4,5} /.test(text) && !text.includes('myid');
  return [...Map.groupBy(records, lacksField).values()];
}

type Name = string | undefined;

/** Names the writer of each record in a run without a step back. Undefined if that is unknown. */
function namesIn(run: readonly Signs[], witnesses: readonly Signs[], hasHost: boolean): Name[] {
  const ids = run.map(({ myid }) => myid);
  const stated = ids.filter((id) => id !== undefined);
  const count = new Set(stated).size;
  const alternates = stated.filter((id, at) => id !== stated[at - 1]).length > count;
  // A server may have been restarted with another myid, which its main thread then logs first.
  const start = run.findLastIndex(({ text }) => text.includes('Reading configuration from: '));
  const sides = [ids.slice(0, start), ids.slice(start)].map((side) => new Set(side.filter(Boolean)));
  const isFromStart = run.slice(start).find(({ myid }) => myid)?.header?.thread === 'main';
  if (count === 2 && start > 0 && isFromStart && sides.every(({ size }) => size === 1))
    return run.map(() => stated[0]);
  const hasClash = run.some((record) => clashesOf(record, witnesses).length > 0);
  const { above, below } = neighboursIn(run, ids);
  // From its election or start on, the only server of a paste is followed through its roles.
  const isOnlyServer =
    witnesses.length <= run.length && witnesses.every(({ myid }) => myid === undefined || myid === stated[0]);
  const election = isOnlyServer
    ? run.findIndex(({ isRoleChange, role, myid }) => isRoleChange && (myid ?? !role))
    : -1;
  const proven = run.map((record, at): Name => {
    if (record.myid !== undefined || !record.role || witnesses.length === 0) return record.myid;
    if (count === 0) return hasClash ? record.role : undefined;
    const beside = [...new Set([above[at], below[at]])].filter((id) => id !== undefined);
    const confirmed = beside.filter((id) => record.role === 'leader' && leadsAt(id, record, witnesses));
    const isFollowed = election >= 0 && at > election && above[at] !== undefined;
    const isOneLog =
      (hasHost || isFollowed || above[at] === below[at]) && clashesOf(record, witnesses).length === 0;
    return only(confirmed) ?? (isOneLog ? only(beside) : undefined) ?? record.role;
  });
  if (alternates) return withStartLines(run, proven);
  const around = neighboursIn(run, proven);
  // A record that proves nothing stays with those around it, unless their writers differ.
  return around.above.map((name, at) => only([...new Set([name, around.below[at]])].filter(Boolean)));
}

/** A server may have changed its role in a longer time, in lines that were left out. */
const SAME_ROLE_MS = MINUTE_MS;
/** How many records on each side of one are searched for the role of its writer. */
const REACH = 100;

const isNear = (a: Signs, b: Signs): boolean => !(Math.abs(a.stamp - b.stamp) > SAME_ROLE_MS);

/** Returns the records above one and those below it, the nearest first. */
const sidesOf = ({ at }: Signs, all: readonly Signs[]): [Signs[], Signs[]] => [
  all.slice(Math.max(0, at - REACH), at).reverse(),
  all.slice(at + 1, at + 1 + REACH),
];

/** Finds the records that another server must have written: they have the other role, and no change lies between. */
function clashesOf(record: Signs, all: readonly Signs[]): Signs[] {
  if (!record.role) return [];
  const [above, below] = sidesOf(record, all);
  const untilChange = (side: readonly Signs[], extra: number): readonly Signs[] => {
    const change = side.findIndex(({ isRoleChange }) => isRoleChange);
    return change < 0 ? side : side.slice(0, change + extra);
  };
  const sameTenure = [...(record.isRoleChange ? [] : untilChange(above, 1)), ...untilChange(below, 0)];
  return sameTenure.filter((other) => other.role && other.role !== record.role && isNear(other, record));
}

/** A leader's threads log the same event within this time. */
const SAME_EVENT_MS = 5_000;

/** Whether a server's own lines show it as the leader at the time of a leader's record. There is only one. */
function leadsAt(id: string, record: Signs, all: readonly Signs[]): boolean {
  const [above, below] = sidesOf(record, all);
  return [...above, ...below.filter(({ isRoleChange }) => !isRoleChange)].some(
    ({ myid, role, stamp }) =>
      myid === id && role === 'leader' && !(Math.abs(stamp - record.stamp) > SAME_EVENT_MS),
  );
}

/** Threads write their lines within this time of each other, so a longer step back may lead into another log. */
const THREAD_DISORDER_MS = 50;

/** Finds for each record the nearest name on each side, itself included. None is carried over a step back. */
function neighboursIn(run: readonly Signs[], names: readonly Name[]): { above: Name[]; below: Name[] } {
  const isBorder = (at: number): boolean =>
    (run[at]?.stamp ?? NaN) < (run[at - 1]?.stamp ?? NaN) - THREAD_DISORDER_MS;
  const above = [...names];
  const below = [...names];
  for (let at = 1; at < names.length; at++) if (!isBorder(at)) above[at] ??= above[at - 1];
  for (let at = names.length - 1; at > 0; at--) if (!isBorder(at)) below[at - 1] ??= below[at];
  return { above, below };
}

/** Among lines that alternate, a neighbour shows nothing. Only those of a start can still be assigned. */
function withStartLines(run: readonly Signs[], names: readonly Name[]): Name[] {
  const servers = new ServerAttribution();
  for (const { text } of run) servers.add(text);
  return names.map((name, at) => name ?? servers.names[at]?.replace('server-', ''));
}

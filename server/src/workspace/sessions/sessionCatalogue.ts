import { t } from '#translate';
import { readSessionId } from '../../zookeeper/ids.ts';
import type { LogFile } from '../../files/logFile.ts';
import type { Instant } from '../../log/instant.ts';
import { instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { SessionIds } from '../../passes/sessionIds.ts';
import type { DatedLine, SessionTable } from '../../passes/sessionTable.ts';
import { isZoneMissing } from '../../protocol/zoneTexts.ts';
import { clientLogsByUri } from '../clients/clientLog.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import type { HostBoot } from './hostBoots.ts';
import { listsWithId } from './listsWithId.ts';
import { type DatedTable, creatorRoles, type CreatorRoles, type RoleRecords } from './creatorRoles.ts';
import { type LifeStep, sessionLife, type LoggedStep } from './sessionLife.ts';
import { committedSteps, isFromTransactionLog, type TransactionSpan } from './sessionTransactions.ts';

/** A line that names a session. */
export interface SessionMention extends Omit<DatedLine, 'stamp'> {
  readonly uri: string;
  readonly at: Instant;
}

/** How many logs and lines mention a session, and the first and last mention. */
export interface SessionMentions {
  readonly logs: number;
  readonly lines: number;
  /** Undefined if no line that names it has a timestamp. */
  readonly first: SessionMention | undefined;
  readonly last: SessionMention | undefined;
  /** That of its client, if a line has it. */
  readonly address: string | undefined;
}

/** When a server took the role in which it created a session. The session id's timestamp dates from then. */
export interface RoleStart {
  readonly at: Instant;
  readonly plusMinusMs: number;
  readonly records: RoleRecords;
  readonly boot: HostBoot<RoleRecords>;
}

/** The sessions named in the logs that have been read so far. */
export class SessionCatalogue {
  readonly ensemble: Ensemble;
  /** Logs that are still being read, and logs that are skipped, with the reason. */
  readonly pending: readonly LogFile[];
  readonly skipped: readonly { readonly log: LogFile; readonly why: string }[];
  readonly #tables: readonly DatedTable[];
  readonly #roles = new Map<number, { member: Member; roles: CreatorRoles } | undefined>();
  readonly #byEnsemble = new Map<Ensemble, SessionCatalogue>();
  #ids: Promise<SessionIds> | undefined;
  #listsWith: ((id: bigint) => number[]) | undefined;
  #spans: readonly TransactionSpan[] | undefined;

  constructor(
    ensemble: Ensemble,
    tables: ReadonlyMap<LogFile, SessionTable>,
    pending: readonly LogFile[] = [],
    skipped: SessionCatalogue['skipped'] = [],
  ) {
    this.ensemble = ensemble;
    this.pending = pending;
    this.skipped = skipped;
    const clients = clientLogsByUri(ensemble.clients);
    this.#tables = [...tables].flatMap(([log, table]) => {
      const clock = clients.get(log.uri)?.clock ?? ensemble.clocks.get(log.uri);
      return clock ? [{ log, clock, table }] : [];
    });
  }

  /**
   * With several ensembles, returns the catalogue of the one whose servers name a session. Otherwise returns
   * this one.
   */
  forSession(id: bigint): SessionCatalogue {
    if (!this.ensemble.parts) return this;
    const mentioningTables = this.#tablesFor(id).filter(({ table }) => table.get(id));
    const logEnsemble = only(
      this.ensemble.parts.filter((part) => mentioningTables.some(({ log }) => part.memberOf(log.uri))),
    );
    if (!logEnsemble) return this;
    const tables = new Map(this.#tables.map(({ log, table }) => [log, table]));
    const catalogue =
      this.#byEnsemble.get(logEnsemble) ??
      new SessionCatalogue(logEnsemble, tables, this.pending, this.skipped);
    this.#byEnsemble.set(logEnsemble, catalogue);
    return catalogue;
  }

  /** Whether the lines of a log are among those that it counts. */
  covers({ uri }: LogFile): boolean {
    return this.#tables.some(({ log }) => log.uri === uri);
  }

  /** Logs whose time zone is only assumed, so that their times may be off by hours. */
  get logsWithAssumedZone(): readonly Pick<DatedTable, 'log' | 'clock'>[] {
    return this.#tables.filter(
      ({ clock, log, table }) =>
        isZoneMissing(clock.zone) && (!log.dialect.clients || table.ids.all.length > 0),
    );
  }

  /** Whether a log names more sessions than its table keeps, so that some are missing. */
  get isCut(): boolean {
    return this.#tables.some(({ table }) => table.isTruncated);
  }

  /** Whether none of the logs is of a kind that names sessions. */
  get isEmpty(): boolean {
    return this.#tables.length + this.pending.length + this.skipped.length === 0;
  }

  /** Every session that a log names. */
  async ids(): Promise<SessionIds> {
    this.#ids ??= SessionIds.merge(this.#tables.map(({ table }) => table.ids.all));
    return this.#ids;
  }

  /** The other sessions with the same Java `Long.hashCode`, in ascending order. */
  withSameHashCode(id: bigint): bigint[] {
    return inOrder(this.#tables.flatMap(({ table }) => table.ids.withSameHash(id)));
  }

  /** Returns the first `limit` sessions whose id, in hex or decimal, begins with `text`. */
  beginningWith(text: string, limit: number): bigint[] {
    return inOrder(this.#tables.flatMap(({ table }) => table.ids.beginningWith(text, limit))).slice(0, limit);
  }

  /** Returns where a session is named, or undefined if no log names it. */
  mentionsOf(id: bigint): SessionMentions | undefined {
    let logs = 0;
    let lines = 0;
    let first: SessionMention | undefined;
    let last: SessionMention | undefined;
    let address: string | undefined;
    for (const { log, clock, table } of this.#tablesFor(id)) {
      const sighting = table.get(id);
      if (!sighting) continue;
      logs++;
      lines += sighting.lines;
      address ??= sighting.address;
      const toMention = ({ stamp, line, byteOffset }: DatedLine): SessionMention | undefined =>
        Number.isFinite(stamp) ? { uri: log.uri, line, byteOffset, at: clock.toInstant(stamp) } : undefined;
      const begins = toMention(sighting.first);
      const ends = toMention(sighting.last);
      if (begins && (!first || begins.at < first.at)) first = begins;
      if (ends && (!last || ends.at > last.at)) last = ends;
    }
    return logs === 0 ? undefined : { logs, lines, first, last, address };
  }

  /** The tables that may have a session. */
  #tablesFor(id: bigint): readonly DatedTable[] {
    if (this.#tables.length <= FEW_TABLES) return this.#tables;
    this.#listsWith ??= listsWithId(this.#tables.map(({ table }) => table.ids.all));
    return this.#listsWith(id).flatMap((position) => this.#tables[position] ?? []);
  }

  /** Returns the events in a session's life, such as its creation and expiry, in time order. */
  life(id: bigint): LifeStep[] {
    const loggedSteps = this.#tablesFor(id).flatMap(({ log, clock, table }): LoggedStep[] =>
      (table.get(id)?.steps ?? []).flatMap(({ stamp, ...step }) =>
        Number.isFinite(stamp) ? [{ ...step, uri: log.uri, at: clock.toInstant(stamp) }] : [],
      ),
    );
    const committed = committedSteps(
      loggedSteps.filter(isFromTransactionLog),
      this.#transactionSpans(),
      this.ensemble,
    );
    const others = loggedSteps.filter((step) => !isFromTransactionLog(step));
    const steps = sessionLife(others, this.ensemble, this.creatorOf(id));
    return [...steps, ...committed].sort((a, b) => a.at - b.at);
  }

  /** Returns the period that each transaction log covers. Every line of one names a session. */
  #transactionSpans(): readonly TransactionSpan[] {
    this.#spans ??= this.#tables.flatMap(({ log, clock, table }) =>
      table.span && log.dialect.sessions?.isTransactionLog
        ? [{ uri: log.uri, from: clock.toInstant(table.span.from), to: clock.toInstant(table.span.to) }]
        : [],
    );
    return this.#spans;
  }

  /**
   * Returns the server that created a session. An id holds the low eight bits of the server's id. A
   * standalone server always uses 1. Undefined if several servers share those bits.
   */
  creatorOf(id: bigint): Member | undefined {
    return this.#creatorWith(Number(id >> 56n));
  }

  /** Lists the myids whose low eight bits are the first byte of a session id, in ascending order. */
  myidsEndingIn(serverByte: number): number[] {
    const myids = new Set(this.ensemble.members.flatMap(({ node }) => node.myid ?? []));
    return [...myids].filter((myid) => (myid & 0xff) === serverByte).sort((a, b) => a - b);
  }

  #creatorWith(serverByte: number): Member | undefined {
    const { members, parts } = this.ensemble;
    if (parts) return undefined;
    const [myid, ...others] = this.myidsEndingIn(serverByte);
    if (others.length > 0) return undefined;
    const creator = myid === undefined ? undefined : this.ensemble.memberWithId(myid);
    if (creator || serverByte !== STANDALONE) return creator;
    const standalones = members.filter(({ periods }) => periods.some(({ role }) => role === 'standalone'));
    return standalones.length === 1 ? standalones[0] : undefined;
  }

  /**
   * Finds when a session's creator took the role in which it created the session. This is for ids whose
   * timestamp comes from `System.nanoTime`. If the time is unknown, returns the reason as text.
   */
  roleStartOf(id: bigint): RoleStart | string {
    const { stampMs, myid } = readSessionId(id);
    if (this.myidsEndingIn(myid).length > 1) return t('unknown: the id fits several servers');
    const creator = this.rolesOf(myid);
    const logs = creator?.member.node.logs.filter(({ dialect }) => dialect.sessions !== undefined) ?? [];
    if (!creator || logs.length === 0) return t('unknown: no log of server {0} covers that time', myid);
    const pending = new Set(this.pending);
    if (logs.some((log) => pending.has(log)))
      return t('not known yet: the log of server {0} is still being read', myid);
    const { boots } = creator.roles;
    for (const boot of boots) {
      const entry = boot.roles.get(stampMs);
      if (!entry) continue;
      const from = Math.max(entry.after, boot.booted.from + stampMs);
      const to = Math.min(entry.before ?? Infinity, boot.booted.to + stampMs);
      return {
        at: instant((from + to) / 2),
        plusMinusMs: Math.max(1, Math.ceil((to - from) / 2)),
        records: entry.records,
        boot,
      };
    }
    const { entries } = creator.roles;
    if (boots.length > 0 || entries === 0)
      return t('unknown: the timestamp matches no role change in the logs of server {0}', myid);
    return entries === 1
      ? t('unknown: the logs of server {0} show one role change, but nothing links this session to it', myid)
      : t(
          'unknown: the logs of server {0} show {1} role changes, but nothing links this session to one of them',
          myid,
          entries,
        );
  }

  /**
   * Returns the roles of a server, grouped by the boots of its host. `serverByte` is the top byte of the session
   * ids that it creates. Undefined if the server is unknown.
   */
  rolesOf(serverByte: number): { member: Member; roles: CreatorRoles } | undefined {
    if (this.#roles.has(serverByte)) return this.#roles.get(serverByte);
    const member = this.#creatorWith(serverByte);
    const serverTables = this.#tables.filter(({ log }) => !log.dialect.clients);
    const creator = member && { member, roles: creatorRoles(member, serverByte, serverTables) };
    this.#roles.set(serverByte, creator);
    return creator;
  }
}

/** Up to this many tables are queried one by one, which avoids building an index of all ids. */
const FEW_TABLES = 16;

/** The server id that a standalone server puts into session ids. */
const STANDALONE = 1;

/** Sorts ids and removes duplicates. */
const inOrder = (ids: readonly bigint[]): bigint[] => [...new Set(ids)].sort((a, b) => (a < b ? -1 : 1));

import { t } from '#translate';
import { type LogFile, readingProblem } from '../../files/logFile.ts';
import { alreadyRead, readOnce, runPass } from '../../files/passResults.ts';
import { type SessionTable, sessionTable } from '../../passes/sessionTable.ts';
import { mapConcurrently, waitUpTo } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Ensemble } from '../nodes/ensemble.ts';
import { MAX_FULL_READ_BYTES } from '../nodes/roster.ts';
import { partsToSearch, type SearchedTimes } from './partsToSearch.ts';
import { SessionCatalogue } from './sessionCatalogue.ts';

/**
 * How long a hover waits for the servers to be identified and their logs to be read, in ms. A short wait is
 * better than having to hover again.
 */
const READING_WAIT_MS = 1_000;
/**
 * About how many bytes can be read in that time. With more, a hover does not wait and shows what is known.
 */
const MAX_AWAITED_BYTES = 64 << 20;
const CONCURRENCY = 3;
/** Logs up to this total size are searched whole, even for a question about a short time. */
const MAX_WHOLE_BYTES = 16 << 20;
/**
 * Up to this many servers, `rolesOf` is computed in advance for each. With more it is computed on demand,
 * because each call goes through all logs.
 */
const FEW_SERVERS = 16;

/** Reads the sessions in the logs on first use. Each log is read once, until it changes. */
export class SessionReadings {
  readonly #getEnsemble: (signal?: AbortSignal) => Promise<Ensemble>;
  readonly #readErrors = new Map<LogFile, string>();
  #ensemble: Ensemble | undefined;
  #cached:
    | { ensemble: Ensemble; finishedCount: number; isComplete: boolean; catalogue: SessionCatalogue }
    | undefined;
  #reading: Promise<void> | undefined;
  /** The search for one session. The user is waiting for it, so reading all sessions pauses meanwhile. */
  #searching: Promise<unknown> | undefined;
  #lastLookup: { readonly id: bigint; readonly catalogue: SessionCatalogue } | undefined;

  constructor(getEnsemble: (signal?: AbortSignal) => Promise<Ensemble>) {
    this.#getEnsemble = getEnsemble;
  }

  /**
   * Returns the sessions of all logs. Unless `readAll` is set, large logs that have not been read are read in
   * the background. Rejects with the signal's reason.
   */
  async all({
    readAll = false,
    ...control
  }: TaskControl & { readonly readAll?: boolean } = {}): Promise<SessionCatalogue> {
    const ensemble = (this.#ensemble = await this.#getEnsemble(control.signal));
    const wanted = logsOf(ensemble).filter((log) => mayNameSessions(log) && (readAll || !isLarge(log)));
    await this.#read(wanted, control);
    if (!readAll) this.#readInBackground();
    return this.#catalogueOf(ensemble);
  }

  /**
   * Returns a catalogue that is complete for some sessions, from logs of any size. That is many times faster than
   * reading all sessions. With `times`, it may lack what large logs say about other times. Rejects with the signal's
   * reason.
   */
  async about(
    id: bigint | readonly bigint[],
    control: TaskControl = {},
    times?: SearchedTimes,
  ): Promise<SessionCatalogue> {
    const ensemble = (this.#ensemble = await this.#getEnsemble(control.signal));
    const last = this.#lastLookup;
    if (last?.id === id && last.catalogue.ensemble === ensemble) return last.catalogue;
    const logs = logsOf(ensemble).filter(mayNameSessions);
    const isSearched = (log: LogFile): boolean => !!log.dialect.catalogue && !alreadyRead(log, 'sessions');
    if (!logs.some(isSearched)) return this.all({ ...control, readAll: true });
    const skipped: SessionCatalogue['skipped'][number][] = [];
    const isPartial = times !== undefined && logs.reduce((sum, { size }) => sum + size, 0) > MAX_WHOLE_BYTES;
    const searching = mapConcurrently(logs, CONCURRENCY, async (log): Promise<[LogFile, SessionTable][]> => {
      try {
        const clock = ensemble.clocks.get(log.uri);
        const parts =
          isPartial && clock && isSearched(log) ? await partsToSearch(times, log, clock) : undefined;
        if (parts?.length === 0) return [];
        const columns = isSearched(log)
          ? await runPass(log, parts ? 'sessionsInParts' : 'sessions', control, { session: id, parts })
          : await readOnce(log, 'sessions', control);
        return [[log, sessionTable(columns)]];
      } catch (error) {
        control.signal?.throwIfAborted();
        skipped.push({ log, why: t('cannot be read: {0}', readingProblem(error)) });
        return [];
      }
    });
    this.#searching = searching.catch(() => undefined);
    const catalogue = new SessionCatalogue(ensemble, new Map((await searching).flat()), [], skipped);
    if (skipped.length === 0 && !isPartial && typeof id === 'bigint') this.#lastLookup = { id, catalogue };
    return catalogue;
  }

  /** Returns the result of the last {@link about} if it was for this session, and else what is known so far. */
  async knownAbout(id: bigint): Promise<SessionCatalogue | undefined> {
    const last = this.#lastLookup;
    return last?.id === id && last.catalogue.ensemble === this.#ensemble
      ? last.catalogue
      : this.knownSoFar({ waits: false });
  }

  /**
   * Returns what is known within a second, or immediately if `waits` is false, and reads the rest in the
   * background. Undefined until the servers are identified. Never rejects.
   */
  async knownSoFar({ waits = true } = {}): Promise<SessionCatalogue | undefined> {
    const startedAt = performance.now();
    const request = this.#getEnsemble().then(
      (ensemble) => (this.#ensemble = ensemble),
      () => undefined,
    );
    const ensemble = (await waitUpTo(waits ? READING_WAIT_MS : 0, request)) ?? this.#ensemble;
    if (!ensemble) {
      void request.then(() => this.#readInBackground());
      return undefined;
    }
    if (this.#cached?.ensemble === ensemble && (this.#cached.isComplete || (this.#reading && !waits)))
      return this.#cached.catalogue;
    this.#readInBackground();
    if (!waits) return this.#catalogueOf(ensemble);
    const missingBytes = this.#unreadLogs().reduce((sum, { size }) => sum + size, 0);
    if (missingBytes <= MAX_AWAITED_BYTES)
      await waitUpTo(startedAt + READING_WAIT_MS - performance.now(), this.#reading);
    return this.#catalogueOf(ensemble);
  }

  /** Resolves when nothing is being read in the background. Rejects with the signal's reason. */
  async settled(signal?: AbortSignal): Promise<void> {
    const aborted = new Promise((resolve) => signal?.addEventListener('abort', resolve, { once: true }));
    while (this.#reading && signal?.aborted !== true) await Promise.race([this.#reading, aborted]);
    signal?.throwIfAborted();
  }

  /** Reads the remaining logs in the background, smallest first. */
  #readInBackground(): void {
    const unreadLogs = this.#reading ? [] : this.#unreadLogs();
    if (unreadLogs.length === 0) return;
    this.#reading = this.#readAndPrepare(unreadLogs.sort((a, b) => a.size - b.size)).finally(() => {
      this.#reading = undefined;
      if (this.#unreadLogs().length > 0) this.#readInBackground();
    });
  }

  #unreadLogs(): LogFile[] {
    const logs = this.#ensemble ? logsOf(this.#ensemble) : [];
    return logs.filter(
      (log) =>
        mayNameSessions(log) &&
        !alreadyRead(log, 'sessions') &&
        !this.#readErrors.has(log) &&
        !staysCompressed(log),
    );
  }

  /**
   * Reads logs, and then precomputes when each server took its roles and when its host booted, which is needed
   * to date session ids. That takes a moment if there are many role changes.
   */
  async #readAndPrepare(logs: readonly LogFile[]): Promise<void> {
    await this.#read(logs);
    const catalogue = this.#ensemble && this.#catalogueOf(this.#ensemble);
    const members = catalogue?.ensemble.members ?? [];
    if (members.length > FEW_SERVERS) return;
    for (const { node } of members) {
      if (node.myid !== undefined) catalogue?.rolesOf(node.myid & 0xff);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  async #read(logs: readonly LogFile[], control: TaskControl = {}): Promise<void> {
    await mapConcurrently(logs, CONCURRENCY, async (log) => {
      try {
        await this.#searching;
        await readOnce(log, 'sessions', control);
        this.#readErrors.delete(log);
      } catch (error) {
        control.signal?.throwIfAborted();
        this.#readErrors.set(log, t('cannot be read: {0}', readingProblem(error)));
      }
    });
  }

  /** Builds a catalogue from what has been read. Returns the same object until more is read. */
  #catalogueOf(ensemble: Ensemble): SessionCatalogue {
    const logs = logsOf(ensemble).filter(mayNameSessions);
    const read = logs.filter((log) => alreadyRead(log, 'sessions') !== undefined);
    const others = logs.filter((log) => alreadyRead(log, 'sessions') === undefined);
    const failed = others.filter((log) => this.#readErrors.has(log));
    const finishedCount = read.length + failed.length;
    if (this.#cached?.ensemble === ensemble && this.#cached.finishedCount === finishedCount)
      return this.#cached.catalogue;

    const unread = others.filter((log) => !this.#readErrors.has(log));
    const compressed = unread.filter(staysCompressed);
    const skipped = [
      ...failed.map((log) => ({ log, why: this.#readErrors.get(log) ?? '' })),
      ...compressed.map((log) => ({
        log,
        why: t('not searched for sessions because it is a large compressed file'),
      })),
    ];
    const pending = unread.filter((log) => !staysCompressed(log));
    const tables = new Map(
      read.flatMap((log) => {
        const columns = alreadyRead(log, 'sessions');
        return columns ? [[log, sessionTable(columns)] as const] : [];
      }),
    );
    const catalogue = new SessionCatalogue(ensemble, tables, pending, skipped);
    this.#cached = { ensemble, finishedCount, isComplete: read.length === logs.length, catalogue };
    return catalogue;
  }
}

/** Whether a log may name sessions. */
const mayNameSessions = ({ dialect }: LogFile): boolean => dialect.sessions !== undefined;

const logsOf = ({ members, roster, clients = [] }: Ensemble): LogFile[] => [
  ...members.flatMap(({ node }) => node.logs),
  ...roster.unassignedLogs,
  ...clients.flatMap(({ parts }) => parts.map(({ log }) => log)),
];

const isLarge = ({ size }: LogFile): boolean => size > MAX_FULL_READ_BYTES;

/** Whether a log is too large to decompress unless `readAll` is requested. */
const staysCompressed = (log: LogFile): boolean =>
  isLarge(log) && !log.decoded && log.compressed?.isUnpacked() === false;

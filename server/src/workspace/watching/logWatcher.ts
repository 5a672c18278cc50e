import { dirname } from 'node:path';
import { localPath } from '../../files/fileUris.ts';
import { FolderWatches, linkTargets } from '../../files/folderWatches.ts';
import { Growth } from '../../files/growth.ts';
import { fileOf } from '../../files/partAt.ts';
import { type LogChanges, parseBundleUri } from '../../protocol/index.ts';
import { fingerprintOf } from '../../reading/source/quickFileCalls.ts';
import type { Snapshot } from '../snapshot.ts';
import { TooManyFiles, type Workspace } from '../workspace.ts';
import { CpuBudget, cpuMs } from './cpuBudget.ts';

/** The wait after an event, because several logs are written, or rotated, together. */
const DELAY_MS = 200;
const MIN_REST_MS = 1_000;
/** Checks rest this many times the CPU time of the cheapest of the last few. The others ran beside other work. */
const REST_FACTOR = 20;
const COMPARED_CHECKS = 30;
/** Logs that do not grow are polled this many times less often. */
const IDLE_POLL_FACTOR = 5;
/** Logs count as growing for this long after a write, and work counts as part of a renewal for as long. */
const QUIET_MS = 60_000;

/** The fingerprints of files, by URI. */
type DiskState = ReadonlyMap<string, string>;

/** Notifies the client when logs change, and decides when their findings are renewed. */
export class LogWatcher {
  /** The files at the last check, not analysed. Undefined unless they have changed at some time. */
  latest: Snapshot | undefined;
  readonly #budget = new CpuBudget();
  readonly #workspace: Workspace;
  readonly #notify: (changes: LogChanges) => void;
  readonly #watches = new FolderWatches(() => this.#schedule(true));
  #seen: Promise<DiskState> | undefined;
  /** Why the findings are outdated. It is urgent if more has happened than growth. */
  #pending: 'growth' | 'urgent' | undefined;
  #renewedAt = performance.now();
  #grewAt = -Infinity;
  #mayHaveChanged = false;
  #isPolling = false;
  #timer: NodeJS.Timeout | undefined;
  #costs: readonly number[] = [0];
  #restsUntil = 0;

  constructor(workspace: Workspace, notify: (changes: LogChanges) => void) {
    this.#workspace = workspace;
    this.#notify = notify;
  }

  get isGrowing(): boolean {
    return performance.now() - this.#grewAt < QUIET_MS;
  }

  start(): void {
    const workspace = this.#workspace;
    workspace.snapshots.growth = workspace.catalogue.growth = new Growth((uri) => {
      this.#pending = 'urgent';
      this.#notify({ replaced: uri });
    });
    let last: Snapshot | undefined;
    workspace.update({
      onScanned: (snapshot) => {
        this.#seen ??= diskStateOf(snapshot);
        // Another tab or folder may have to be watched.
        if (snapshot !== last) this.#schedule(true);
        last = snapshot;
      },
    });
  }

  stop(): void {
    this.#workspace.update({ onScanned: undefined });
    this.#pending = undefined;
    clearTimeout(this.#timer);
    this.#watches.set([]);
  }

  /** Makes the next request read the logs as they are now, and has the client's views ask again. */
  renew(): void {
    const { catalogue, snapshots } = this.#workspace;
    snapshots.renew();
    for (const uri of catalogue.growth?.reopened ?? []) catalogue.forget(uri);
    catalogue.growth?.reopened.clear();
    if (!this.#pending) return;
    [this.#pending, this.#renewedAt] = [undefined, performance.now()];
    this.#notify({ isDue: true });
  }

  /** Runs work that each renewal repeats. The more it costs, the later the next one comes. */
  charge<Result>(work: () => Promise<Result>): Promise<Result> {
    const counts = this.isGrowing || performance.now() - this.#renewedAt < QUIET_MS;
    return counts ? this.#budget.charge(work) : work();
  }

  #schedule(mayHaveChanged: boolean): void {
    this.#mayHaveChanged ||= mayHaveChanged;
    if (!this.#workspace.setup.onScanned || !(this.#mayHaveChanged || this.#pending)) return;
    const waitMs = Math.max(DELAY_MS, this.#restsUntil - performance.now());
    this.#timer ??= setTimeout(() => void this.#run(), waitMs).unref();
  }

  async #run(): Promise<void> {
    const startedAt = performance.now();
    const cpuAtStart = cpuMs();
    if (this.#mayHaveChanged) {
      this.#mayHaveChanged = false;
      await this.#check().catch((error: unknown) => {
        this.#mayHaveChanged = true;
        if (!(error instanceof TooManyFiles)) return;
        // The workspace thread takes over, and has its own watcher.
        this.stop();
        this.#notify({ isDue: true });
      });
      this.#costs = [...this.#costs, cpuMs() - cpuAtStart].slice(-COMPARED_CHECKS);
    }
    if (this.#pending && this.#budget.tryStart(this.#pending === 'urgent')) this.renew();
    else if (this.#pending) this.#notify({ isBehind: true });
    const restMs = Math.max(MIN_REST_MS, REST_FACTOR * Math.min(...this.#costs));
    this.#restsUntil = startedAt + restMs * (this.#isPolling && !this.isGrowing ? IDLE_POLL_FACTOR : 1);
    this.#timer = undefined;
    this.#schedule(this.#isPolling);
  }

  async #check(): Promise<void> {
    const { catalogue, snapshots } = this.#workspace;
    const { snapshot, folders } = await this.#workspace.peek();
    await this.#watch(snapshot, folders);
    const before = await this.#seen;
    const now = await (this.#seen = diskStateOf(snapshot));
    const missing = [...(before?.keys() ?? [])].filter((uri) => !now.has(uri));
    // Looking for a file reports it as replaced if it is gone.
    await catalogue.findAll(missing.filter((uri) => uri.startsWith('file:')));
    const changed = [...now].filter(([uri, fingerprint]) => before?.get(uri) !== fingerprint);
    if (missing.length + changed.length === 0) return;
    // A file that was empty after a rotation becomes a log with its first line.
    const hasNewLog = this.latest !== undefined && snapshot.logs.length > this.latest.logs.length;
    const hasOtherFiles = hasNewLog || missing.length > 0 || now.size !== before?.size;
    const logs = new Set(
      [...snapshot.logs, ...snapshot.otherLogs].flatMap((log) => (log.quoted ? [] : fileOf(log.uri))),
    );
    this.latest = snapshot;
    this.#pending = hasOtherFiles ? 'urgent' : (this.#pending ?? 'growth');
    if (changed.some(([uri]) => before?.has(uri) && logs.has(uri))) {
      this.#grewAt = performance.now();
      this.#notify({ hasGrown: true });
    }
    // A request has read these files already, so renewing costs nothing more.
    if (snapshots.has(snapshot)) this.renew();
  }

  /** Watches the folders that were read, and polls if one with logs cannot be watched. */
  async #watch({ logs, otherLogs }: Snapshot, listed: readonly string[]): Promise<void> {
    const { folders, openUris, previewUris } = this.#workspace.setup;
    const pathsOf = (uris: readonly string[]): string[] =>
      uris.flatMap((uri) => localPath(parseBundleUri(uri)?.file ?? fileOf(uri)) ?? []);
    const targets = await linkTargets(pathsOf([...openUris, ...previewUris]));
    const files = [...targets, ...pathsOf([...logs, ...otherLogs].map(({ uri }) => uri))];
    const needed = [...pathsOf(folders), ...files.map((path) => dirname(path))];
    if (this.#workspace.setup.onScanned) this.#watches.set([...needed, ...listed]);
    this.#isPolling = !needed.every((folder) => this.#watches.has(folder));
  }
}

async function diskStateOf({
  logs,
  otherLogs,
  nonLogFiles,
  unreadable,
  notes,
}: Snapshot): Promise<DiskState> {
  const files = [...logs, ...otherLogs, ...nonLogFiles, ...unreadable];
  const state = new Map(
    files.flatMap(({ uri, fingerprint }) =>
      fingerprint.startsWith('text:') ? [] : [[fileOf(uri), fingerprint]],
    ),
  );
  for (const uri of notes) state.set(uri, await fingerprintOf(localPath(uri) ?? '').catch(() => ''));
  return state;
}

import type { DeferredTraffic } from './deferredTraffic.ts';
import { DEFAULT_SETTINGS, type Settings } from './settings.ts';
import type { Snapshot } from './snapshot.ts';

/** What a front end tells its workspace: which files to read, how, and whom to notify. */
export interface WorkspaceSetup {
  /** `file:` URIs of the workspace's folders. */
  readonly folders: readonly string[];
  /** URIs of all tabs, including those that are too large to be synchronised. */
  readonly openUris: readonly string[];
  /** URIs of preview tabs. They are analysed like the others, but do not narrow a correlation's scope. */
  readonly previewUris: readonly string[];
  /** `file:` URIs of the archives that the user opened. */
  readonly openBundles: readonly string[];
  /** Whether the files next to an open log are included, if it is outside the folders. */
  readonly includesNeighbours: boolean;
  readonly settings: Settings;
  /** Resolves once the user's settings have arrived. No snapshot is taken before that. */
  readonly configured: Promise<void>;
  /** Once this many files have been seen, every scan rejects with `TooManyFiles`. */
  readonly fileLimit: number;
  /** If set, large captures and tcpmon data are read after the logs. */
  readonly traffic?: DeferredTraffic;
  /** Called with the snapshot of each request. */
  readonly onScanned?: ((snapshot: Snapshot) => void) | undefined;
  /** Returns what gets the progress of one scan, if that extracts archives. */
  readonly watchExtraction?: () => (share: number) => void;
}

export const EMPTY_SETUP: WorkspaceSetup = {
  folders: [],
  openUris: [],
  previewUris: [],
  openBundles: [],
  includesNeighbours: true,
  settings: DEFAULT_SETTINGS,
  configured: Promise.resolve(),
  fileLimit: Infinity,
};

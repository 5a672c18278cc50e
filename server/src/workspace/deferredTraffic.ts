// Decides which captures and tcpmon data a first answer does without, and has them read in the background.
import { t } from '#translate';
import type { Bundles } from '../files/archives/bundles.ts';
import type { ListingDepth, SearchControl } from '../files/archives/bundleDiscovery.ts';
import { isBulkyName, MIN_DEFERRED_BYTES, weightOf } from '../files/captures/bulkyFiles.ts';
import { isDataFileName } from '../files/captures/captureMembers.ts';
import { pathOfUri } from '../files/fileUris.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import type { UnreadFile } from '../protocol/unread.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { fingerprintOf, statOf } from '../reading/source/quickFileCalls.ts';
import type { ScannedFiles } from './scannedFiles.ts';
import type { Snapshot } from './snapshot.ts';

const CONCURRENCY = 16;

/** Takes a snapshot with all captures and tcpmon data. */
export type FullScan = (control: SearchControl) => Promise<Snapshot>;

/** How a front end reads the traffic. */
export interface TrafficReader {
  /** Runs the scan, and whatever makes later answers quick. Never rejects. */
  read(scan: FullScan): Promise<'done' | 'cancelled'>;
  /** Lets a request wait for that. */
  wait(reading: Promise<void>): Promise<void>;
  /** Called when new snapshots no longer have these URIs as pending. */
  onEnded(uris: readonly string[]): void;
}

/** The bulky files that a scan leaves out, and what its snapshot says about them. */
export interface Deferral extends Pick<ScannedFiles, 'pending' | 'leftOut'> {
  readonly uris: ReadonlySet<string>;
}

export const NO_DEFERRAL: Deferral = { uris: new Set() };

/** Knows whether the bulky files are read, being read, or left out because the user cancelled that. */
export class DeferredTraffic {
  readonly #reader: TrafficReader;
  /** The URIs of the bulky files that need not be deferred again, and the states of such archives. */
  readonly #settled = new Set<string>();
  /** Those that the next reading to end will settle. */
  readonly #unsettled = new Set<string>();
  #reading: Promise<void> | undefined;
  #isCancelled = false;

  constructor(reader: TrafficReader) {
    this.#reader = reader;
  }

  /** Archives that end meanwhile are not used yet, so that one snapshot answers until all have ended. */
  get depth(): ListingDepth {
    return this.#reading || this.#isCancelled ? 'start' : 'so far';
  }

  /**
   * Chooses what to leave out of the files that were found. `unfinished` are the archives that are not listed in
   * full. Undefined if reading them has been tried, so that only a full scan shows why that failed.
   */
  async deferralOf(
    found: readonly string[],
    unfinished: readonly string[],
    bundles: Bundles,
  ): Promise<Deferral | undefined> {
    const bulky = found.filter(isBulkyName);
    const states = await mapConcurrently(unfinished, CONCURRENCY, stateOf);
    const unread = [...bulky, ...states].filter((key) => !this.#settled.has(key));
    if (unread.length === 0 && this.depth === 'so far') return states.length > 0 ? undefined : NO_DEFERRAL;
    const isWorthDeferring =
      unfinished.length > 0 || (await weightOfAll(unread, bundles)) >= MIN_DEFERRED_BYTES;
    for (const key of unread) (isWorthDeferring ? this.#unsettled : this.#settled).add(key);
    if (!isWorthDeferring) return NO_DEFERRAL;
    const places = [...new Set([...unfinished, ...bulky].map(placeOf))];
    const uris = new Set(bulky);
    return this.#isCancelled ? { uris, leftOut: places.map(cancelledAt) } : { uris, pending: places };
  }

  /** Starts to read what a snapshot lacks, unless that is under way. */
  begin({ pending }: Snapshot, scan: FullScan): void {
    if (pending.length === 0 || this.#reading || this.#isCancelled) return;
    const scanAndNote: FullScan = async (control) => {
      const snapshot = await scan(control);
      for (const { uri } of [...snapshot.logs, ...snapshot.nonLogFiles])
        if (isBulkyName(uri)) this.#unsettled.add(uri);
      return snapshot;
    };
    this.#reading = this.#reader.read(scanAndNote).then((outcome) => {
      this.#reading = undefined;
      this.#isCancelled = outcome === 'cancelled';
      if (!this.#isCancelled) for (const key of this.#unsettled) this.#settled.add(key);
      this.#unsettled.clear();
      this.#reader.onEnded(pending);
    });
  }

  /** Resolves once nothing is being read. */
  get ended(): Promise<void> {
    return this.#reading ?? Promise.resolve();
  }

  /** Waits for the reading on behalf of a request. */
  wait(): Promise<void> {
    return this.#reader.wait(this.ended);
  }

  /** Lets the next scan start a reading that was cancelled. */
  resume(): void {
    this.#isCancelled = false;
  }
}

/** Changes with the archive on disk. */
async function stateOf(archive: string): Promise<string> {
  const path = pathOfUri(parseBundleUri(archive)?.file ?? archive);
  return `${archive}\n${await fingerprintOf(path).catch(() => '')}`;
}

async function weightOfAll(uris: readonly string[], bundles: Bundles): Promise<number> {
  const weights = await mapConcurrently(uris, CONCURRENCY, async (uri) => {
    const location = parseBundleUri(uri);
    const file = await (location ? bundles.contentOf(location) : statOf(pathOfUri(uri))).catch(
      () => undefined,
    );
    return weightOf(uri, file?.size ?? 0);
  });
  return weights.reduce((sum, weight) => sum + weight, 0);
}

/** Returns what stands for a bulky file in an answer: its archive, the folder of a data file, or the file itself. */
function placeOf(uri: string): string {
  const archive = parseBundleUri(uri)?.file;
  if (archive !== undefined) return archive;
  return isDataFileName(uri) ? uri.slice(0, uri.lastIndexOf('/')) : uri;
}

const cancelledAt = (uri: string): UnreadFile => ({
  uri,
  partly: true,
  incomplete: true,
  reason: t('reading captures and tcpmon data was cancelled. Correlate again to read them'),
});

import type { Cuts } from '../zookeeper/shareManifest.ts';

/** Stands for text that is left out. */
export const LEFT_OUT = '(left out)';

/** Returns what stands for the 4 or 16 bytes of an address. */
export type AddressMap = (address: Uint8Array) => Uint8Array;

interface Entry {
  /** The absolute path of its original, which may lead through archives. */
  readonly path: string;
  readonly leftOut: Cuts;
}

/** The known lines of a file, with their names and secrets. */
export interface SharedText extends Entry {
  /** Yields them in batches. Rejects with an I/O error. */
  lines(): AsyncIterable<readonly string[]> | Iterable<readonly string[]>;
  /** Set if its secrets are already masked. */
  readonly isClean?: true;
  /** Set if each line is a few repeated tags, and then a measurement and a time that we printed ourselves. */
  readonly hasTags?: true;
}

export interface SharedCapture extends Entry {
  /** Returns the pcap, or undefined if it has no packet. Rejects with an I/O error. */
  pcap(addressFor: AddressMap): Promise<Uint8Array | undefined>;
}

/** A file of the zip. */
export type SharedFile = SharedText | SharedCapture;

export function sumOf(all: readonly Cuts[]): Cuts {
  const sum: Record<string, number> = {};
  for (const [kind, count] of all.flatMap((cuts) => Object.entries(cuts)))
    if (count > 0) sum[kind] = (sum[kind] ?? 0) + count;
  return sum;
}

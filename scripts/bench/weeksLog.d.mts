export const START: number;

export function sessionId(serial: number): string;

export interface WeeksOptions {
  /** The bytes of each server's log at level INFO. */
  readonly size: number;
  readonly hours?: number;
  /** Ten by default. */
  readonly outages?: number;
  /** Makes every outage a dropout of the same follower. */
  readonly keepsLeader?: boolean;
  /** Lets many sessions expire at once, between two outages. */
  readonly hasMassExpiry?: boolean;
  /** Makes a frozen follower the cause of that expiry. The sessions moved there an hour earlier. */
  readonly hasFollowerStall?: boolean;
  /** The number of rotated files of each server. */
  readonly files?: number;
  /** Compresses all files but the newest. */
  readonly gzip?: boolean;
  /** The server that logs at DEBUG. */
  readonly debugServer?: number;
  /** How far a server's clock is ahead at a true time, in ms. */
  readonly clockError?: (server: number, at: number) => number;
}

export function writeWeeks(folder: string, options: WeeksOptions): { at: number; server: number }[];

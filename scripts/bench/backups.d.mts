export interface BackupsOptions {
  readonly hours?: number;
  /** The client sockets on each host. */
  readonly clients?: number;
  /** Makes the outages one recurrence. */
  readonly keepsLeader?: boolean;
  /** Leaves the data files uncompressed in each host's `db/`, which needs no other program. */
  readonly isUnpacked?: boolean;
  /** Leaves the compressed data files in each host's `db/`, as tcpmon does. */
  readonly keepsFolder?: boolean;
}

export function writeBackups(folder: string, share: number, options?: BackupsOptions): readonly object[];

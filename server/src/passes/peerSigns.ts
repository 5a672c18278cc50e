import type { Dialect } from '../log/format.ts';
import type { Stamp } from '../log/instant.ts';
import type { PeerSign } from '../log/server.ts';
import type { ByteSource } from '../reading/byteSource.ts';
import type { Pace } from '../reading/lines.ts';
import type { Pass } from './pass.ts';
import { searchRecords } from './searchRecords.ts';

/** What a log says of another server, and where. */
export interface FoundPeerSign extends PeerSign {
  readonly stamp: Stamp;
  /** 0-based. */
  readonly line: number;
  readonly byteOffset: number;
}

/** A cluster that cannot agree prints votes without end. */
const MOST = 20_000;

/** Finds what a log says of other servers, for those that have no log of their own. */
export const peerSigns: Pass<readonly FoundPeerSign[]> = { urgency: 'background', read: readPeerSigns };

async function readPeerSigns(
  source: ByteSource,
  dialect: Dialect,
  pace: Pace = {},
): Promise<FoundPeerSign[]> {
  const signs: FoundPeerSign[] = [];
  const { servers } = dialect;
  if (!servers || servers.peerTexts.length === 0) return signs;
  await searchRecords(
    source,
    dialect,
    { texts: servers.peerTexts, linesBehind: 0 },
    (found) => {
      const record = signs.length < MOST ? found.record() : undefined;
      const sign = record && servers.peerSign(record);
      if (!sign || !Number.isFinite(record.stamp)) return;
      signs.push({ stamp: record.stamp, line: record.line, byteOffset: record.byteOffset, ...sign });
    },
    pace,
  );
  return signs;
}

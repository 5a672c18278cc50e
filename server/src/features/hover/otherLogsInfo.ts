import type { PacketSelection } from '../../protocol/wireshark.ts';
import type { AddressOwner } from '../../workspace/nodes/addressBook.ts';
import type { EpochInfo } from './epoch.ts';
import type { PauseRank } from './pauseRank.ts';
import type { PingGc } from './pingDelay.ts';
import type { ConnectionDetails } from './queryConnection.ts';

/** The information from other logs that a hover shows. Fields that do not apply to the token are absent. */
export interface OtherLogsInfo {
  readonly connection?: ConnectionDetails;
  /** The server with this address, if known. */
  readonly server?: AddressOwner;
  readonly epoch?: EpochInfo;
  /** The GC pauses during a ping. Absent if the ping is shorter than the shortest relevant pause. */
  readonly pingGc?: PingGc;
  readonly pauseRank?: PauseRank | undefined;
  /** Returns the display name of a log. */
  readonly nameOf: (uri: string) => string;
  /** Builds the link that copies a filter for these packets. Present if the editor has the command. */
  readonly filterLink?: (packets: PacketSelection) => string;
}

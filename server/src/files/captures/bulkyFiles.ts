// Captures and tcpmon data are most of a collection. Their names tell them from logs without opening them.
import { isDataFileName } from './captureMembers.ts';
import { isBackupName } from './dataFileUris.ts';

/** tcpdump appends a number to the name of a rotated file, and may compress it. */
const CAPTURE_NAME = /\.(?:pcap|pcapng|cap)[\d._-]*(?:\.(?:gz|bz2|xz|zst))?$/i;
/** Decoding tcpmon's compressed data takes about this many times as long as indexing a capture of the same size. */
const TCPMON_WEIGHT = 8;

/** Less than this of captures is read in about the time of the logs, so nothing is gained by reading it later. */
export const MIN_DEFERRED_BYTES = 16 << 20;

const isTcpmonName = (path: string): boolean =>
  isDataFileName(path) || isBackupName(path.slice(path.lastIndexOf('/') + 1));

/** Whether a URI, or a path in an archive, is named like a capture or like tcpmon's raw data. */
export const isBulkyName = (path: string): boolean => CAPTURE_NAME.test(path) || isTcpmonName(path);

/** Returns the size of a capture that takes as long to read as this bulky file. */
export const weightOf = (path: string, size: number): number =>
  isTcpmonName(path) && /\.(?:zst|tar)$/i.test(path) ? size * TCPMON_WEIGHT : size;

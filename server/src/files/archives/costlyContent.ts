/** What is known of a file without extracting the large archive that holds it. */
export interface CostlyContent {
  /** The first bytes that identify its kind. Of a capture, they end before its first packet. */
  readonly head: Uint8Array;
  /** Whether this process has extracted the archive. */
  isExtracted(): boolean;
}

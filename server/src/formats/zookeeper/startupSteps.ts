const HYPHEN = 0x2d;
/** The message of a line starts within this many columns. */
const MAX_HEADER_LENGTH = 400;

const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (letter) => letter.charCodeAt(0));

/**
 * The messages that a server logs at startup, in order (QuorumPeerConfig.parse, QuorumPeerMain,
 * ZooKeeperServerMain, Environment.logEnv, all versions). ZKConfig also logs the first text, later in a run.
 */
const STEPS: readonly (readonly [text: Uint8Array, step: number])[] = [
  [bytesOf('- Reading configuration from: '), 1],
  [bytesOf('- Starting quorum peer'), 2],
  [bytesOf('- Starting server'), 2],
  [bytesOf('- Server environment:zookeeper.version='), 3],
];
const CONFIG_CLASS = bytesOf('QuorumPeerConfig');

/** Returns the number of the startup step that a line shows (see {@link STEPS}), or 0 if it shows none. */
export function stepAt(bytes: Uint8Array, start: number, end: number): number {
  const limit = Math.min(end, start + MAX_HEADER_LENGTH);
  for (let at = start; at < limit; at++) {
    if (bytes[at] !== HYPHEN) continue;
    for (const [text, step] of STEPS) {
      if (!isAt(bytes, text, at, end)) continue;
      return step > 1 || contains(bytes, CONFIG_CLASS, start, at) ? step : 0;
    }
  }
  return 0;
}

/** Whether `text` is at `at`. The caller has already compared the first byte. */
function isAt(bytes: Uint8Array, text: Uint8Array, at: number, end: number): boolean {
  if (end - at < text.length) return false;
  for (let index = 1; index < text.length; index++) if (bytes[at + index] !== text[index]) return false;
  return true;
}

function contains(bytes: Uint8Array, text: Uint8Array, start: number, end: number): boolean {
  for (let at = start; at < end; at++) {
    if (bytes[at] === text[0] && isAt(bytes, text, at, end)) return true;
  }
  return false;
}

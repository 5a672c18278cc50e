import { MessageChannel, type MessagePort } from 'node:worker_threads';

let closedPort: MessagePort | undefined;

function openAndClosePort(): MessagePort {
  const { port1 } = new MessageChannel();
  port1.close();
  return port1;
}

/**
 * Frees the whole buffer behind `bytes` at once, and so empties all of its views. Left to the garbage collector,
 * every 20 MB of buffers would cause a full GC. From Node 21 on, `buffer.transfer(0)` does the same.
 */
export function freeBytes({ buffer }: Uint8Array): void {
  // Small buffers share a pool. From Node 21 on, transferring that throws.
  if (buffer.byteLength <= Buffer.poolSize) return;
  (closedPort ??= openAndClosePort()).postMessage(undefined, [buffer as ArrayBuffer]);
}

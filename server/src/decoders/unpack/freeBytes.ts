import { isMarkedAsUntransferable, MessageChannel, type MessagePort } from 'node:worker_threads';

let closedPort: MessagePort | undefined;

function openAndClosePort(): MessagePort {
  const { port1 } = new MessageChannel();
  port1.close();
  return port1;
}

/**
 * Frees the whole buffer behind `bytes` at once, and so empties all of its views. Left to the garbage collector,
 * every 20 MB of buffers would cause a full GC. The pool that small buffers share is left alone.
 */
export function freeBytes({ buffer }: Uint8Array): void {
  if (isMarkedAsUntransferable(buffer)) return;
  (closedPort ??= openAndClosePort()).postMessage(undefined, [buffer as ArrayBuffer]);
}

import * as workerThreads from 'node:worker_threads';

/** Node 20, which the oldest supported VS Code has, lacks this function. It copies such a buffer. */
const { isMarkedAsUntransferable } = workerThreads as {
  isMarkedAsUntransferable?: (value: object) => boolean;
};

let closedPort: workerThreads.MessagePort | undefined;

function openAndClosePort(): workerThreads.MessagePort {
  const { port1 } = new workerThreads.MessageChannel();
  port1.close();
  return port1;
}

/**
 * Frees the whole buffer behind `bytes` at once, and so empties all of its views. Left to the garbage collector,
 * every 20 MB of buffers would cause a full GC. The pool that small buffers share is left alone.
 */
export function freeBytes({ buffer }: Uint8Array): void {
  if (isMarkedAsUntransferable?.(buffer)) return;
  (closedPort ??= openAndClosePort()).postMessage(undefined, [buffer as ArrayBuffer]);
}

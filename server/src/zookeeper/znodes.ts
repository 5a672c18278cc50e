/** Returns the path of a znode's parent. */
export const parentPath = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf('/')));

/** Whether a path ends in a sequence number, as the server appends it. */
export const isSequential = (path: string): boolean => /^\d{10}$/.test(path.slice(-10));

/** Rough heap usage of a znode (without its data) and of a watch, in bytes. */
export const ZNODE_HEAP_BYTES = 400;
export const WATCH_HEAP_BYTES = 150;

import type { Failure } from './failure.ts';

/** What the class of an exception means, if no text in its chain of causes says more. */
export const GENERAL_FAILURES = {
  tls: {
    pattern: /^SSL\w{0,20}Exception/,
    category: 'tls',
    title: 'TLS error',
    meaning: 'A TLS connection failed. The exception message has the details.',
    check: 'Check the log of the other end at that time, and compare the TLS settings of both.',
  },
  sasl: {
    pattern: /^(?:Sasl|Login|GSS|Krb)Exception/,
    category: 'auth',
    title: 'SASL authentication failed',
    meaning: 'One side failed to authenticate.',
    check: 'Check the log of the other end at that time, and compare the SASL settings of both.',
  },
  invalidPath: {
    pattern: /^IllegalArgumentException: (?:Invalid path string|Path (?:must|cannot|length))/,
    meaning: 'The znode path or the chroot is invalid.',
    check:
      'A path starts with a slash, and has no empty name. A chroot appears once, at the end of the connect string.',
  },
  io: {
    pattern: /^IOException/,
    meaning: 'A network, disk or parsing operation failed. The exception message has the details.',
  },
  socket: {
    pattern: /^SocketException/,
    meaning: 'A socket operation failed. The exception message has the details.',
  },
  connect: {
    pattern: /^(?:Annotated)?ConnectException/,
    severity: 'routine',
    meaning: 'A connection could not be established. The exception message shows why.',
  },
  timeout: { pattern: /^(?:Socket)?TimeoutException/, meaning: 'An operation timed out.' },
  noFile: {
    pattern: /^(?:FileNotFound|NoSuchFile)Exception/,
    meaning: 'A file does not exist or cannot be opened.',
    check: 'Check that path, and the setting that names it.',
  },
  nullPointer: {
    pattern: /^NullPointerException/,
    meaning: 'The code used a null reference. This is usually a bug.',
  },
  bounds: {
    pattern: /^(?:\w{0,10}IndexOutOfBounds|BufferUnderflow|NegativeArraySize|NoSuchElement)Exception/,
    meaning: 'The code read beyond the end of its data. The input is malformed, or this is a bug.',
  },
  concurrent: {
    pattern: /^ConcurrentModificationException/,
    meaning: 'A collection changed while it was being read. This is a bug.',
  },
  cast: {
    pattern: /^ClassCastException/,
    meaning: 'An object had an unexpected type. This is a bug, or the data is corrupt.',
  },
  state: {
    pattern: /^IllegalStateException/,
    meaning: 'An operation was called in a state that does not allow it.',
  },
  argument: { pattern: /^IllegalArgumentException/, meaning: 'A method received an invalid argument.' },
  number: {
    pattern: /^NumberFormatException/,
    meaning: 'A value that should be a number could not be parsed.',
    check: 'Look for that value in the settings, also for a space or a comment after it.',
  },
  unsupported: {
    pattern: /^UnsupportedOperationException/,
    meaning: 'This version does not support the requested operation.',
  },
  stack: {
    pattern: /^StackOverflowError/,
    meaning: 'The call stack overflowed because of deeply nested data or a bug.',
  },
  execution: {
    pattern: /^ExecutionException/,
    meaning: 'A task on another thread failed. The "Caused by" line shows why.',
  },
  rejected: {
    pattern: /^RejectedExecutionException/,
    meaning: 'A thread pool rejected a task because it is shutting down or full.',
  },
  config: {
    pattern: /^ConfigException/,
    meaning: 'The configuration is invalid. The exception message shows what is wrong.',
  },
  keeper: { pattern: /^KeeperException/, meaning: 'A ZooKeeper request failed. The error code shows why.' },
} satisfies Record<string, Failure>;

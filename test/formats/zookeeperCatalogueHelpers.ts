import assert from 'node:assert/strict';
import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import type { LogRecord } from '../../server/src/log/record.ts';
import { dialectOf, sectionOf } from '../support/section.ts';

export const HEADER_START = '2023-10-24T10:32:31,666 [myid:] - ';
export const dialect = dialectOf(zookeeper, `${HEADER_START}INFO  [main:QuorumPeer@1] - x`);

/** Returns the only record of a message and its continuation lines. */
export function recordOf(
  className: string,
  level: string,
  message: string,
  ...following: string[]
): LogRecord {
  const line = `${HEADER_START}${level.padEnd(5)} [main:${className}@1] - ${message}`;
  const [record, ...more] = dialect.read(sectionOf([line, ...following].join('\n')));
  assert.ok(record, `no record in ${line}`);
  assert.deepEqual(more, []);
  return record;
}

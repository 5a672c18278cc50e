import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { foldRotatedFiles } from '../../server/src/protocol/foldLogs.ts';
import { correlateAround } from '../support/checkAround.ts';

/** Generates a rotated log on each of these servers, with one hour per part and the newest last. */
function rotatedLogs(nodes: readonly string[], count: number): string {
  const parts = nodes.flatMap((node) =>
    Array.from({ length: count }, (_, index) => {
      const name = index + 1 === count ? 'zookeeper.log' : `zookeeper.log.${count - 1 - index}`;
      const hour = String(10 + index);
      const line = (time: string): string =>
        `2023-10-24 ${hour}:${time} - INFO  [NIOWorkerThread-22:NIOServerCnxn@518] - Processing mntr command from /127.0.0.1:33336\n`;
      return `// zookeeper: ${node}/${name}\n${['00:00,000', '29:59,990', '30:00,000', '59:59,990'].map(line).join('')}`;
    }),
  );
  return `\n${parts.join('')}`;
}

/** Returns the rows for a time: a folder and name, or the text of a collapsed row. */
async function rows(text: string, time: string | undefined): Promise<string[]> {
  const settings = { zones: [{ pattern: '*', value: 'UTC' }] };
  const { answer } = await correlateAround(text, { settings, ...(time === undefined ? {} : { time }) });
  const shortName = (uri: string): string => uri.split('/').slice(-2).join('/');
  const folded = foldRotatedFiles(answer.logs);
  const shown = folded.flatMap((row) => ('parts' in row ? row.parts : [row]));
  assert.deepEqual(
    shown.map(({ uri }) => uri).sort(),
    answer.logs.map(({ uri }) => uri).sort(),
    'none is lost',
  );
  return folded.map((row) => ('parts' in row ? row.words : shortName(row.uri)));
}

describe('the parts of a rotated log', () => {
  it('collapse into one row with their count if they do not cover the time', async () => {
    assert.deepEqual(await rows(rotatedLogs(['node8'], 5), '2023-10-24T12:30:00Z'), [
      'node8/zookeeper.log.2',
      '4 more rotated files of zookeeper.log, none covering this time',
    ]);
  });

  it('collapse separately on each server', async () => {
    const shown = await rows(rotatedLogs(['node8', 'node9'], 4), '2023-10-24T12:30:00Z');
    assert.deepEqual(shown.sort(), [
      '3 more rotated files of zookeeper.log, none covering this time',
      '3 more rotated files of zookeeper.log, none covering this time',
      'node8/zookeeper.log.1',
      'node9/zookeeper.log.1',
    ]);
  });

  it('keep their own rows if the time falls in the gap between the two', async () => {
    assert.deepEqual(await rows(rotatedLogs(['node8'], 5), '2023-10-24T12:00:00Z'), [
      'node8/zookeeper.log.2',
      'node8/zookeeper.log.3',
      '3 more rotated files of zookeeper.log, none covering this time',
    ]);
  });

  it('keep the nearest if none covers the time', async () => {
    assert.deepEqual(await rows(rotatedLogs(['node8'], 4), '2023-10-24T20:00:00Z'), [
      'node8/zookeeper.log',
      '3 more rotated files of zookeeper.log, none covering this time',
    ]);
  });

  it('all collapse if the correlation starts from another part', async () => {
    const text = rotatedLogs(['node8'], 4).replace('12:30:00,000 -', '12:30:00,000<|> -');
    assert.deepEqual(await rows(text, undefined), [
      '3 more rotated files of zookeeper.log, none covering this time',
    ]);
  });

  it('do not collapse if that would hide only one part', async () => {
    assert.deepEqual(await rows(rotatedLogs(['node8'], 2), '2023-10-24T11:30:00Z'), [
      'node8/zookeeper.log',
      'node8/zookeeper.log.1',
    ]);
  });
});

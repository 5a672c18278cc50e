import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { describe, it } from 'node:test';
import { withRecording } from '../support/recordings.ts';
import { linesIn, snapshotIn, someRecordings, writeLike } from './collected.ts';

/** Lists, for each server, the top folders that its logs are in. Each is a host's. */
async function hostsOfServers(folder: string): Promise<string[]> {
  const { members, roster } = await (await snapshotIn(folder)).ensemble();
  const topOf = (uri: string): string | undefined => /\/logs\/([^/]+)/.exec(uri)?.[1];
  for (const [uri, { sources }] of roster.copies)
    for (const source of sources) assert.equal(topOf(source), topOf(uri), `${uri} is no copy of ${source}`);
  return members
    .map(({ node }) =>
      [...new Set(node.logs.map(({ path = '' }) => relative(folder, path).split(sep)[0]))].join(' + '),
    )
    .filter(Boolean)
    .sort();
}

const START_UP = /environment:|Reading configuration|ELECTION TOOK|Peer state changed/;

describe('cutting off the start-up lines merges no hosts, and adds no server', () => {
  for (const recording of someRecordings(['sites', 'stack', 'versions'], 4))
    it(recording.name, () =>
      withRecording(recording, async (folder) => {
        const before = await hostsOfServers(folder);
        if (recording.name.startsWith('sites')) assert.match(before.join(), /^[^+,]+,[^+,]+,[^+,]+$/);
        for (const [path, lines] of linesIn(folder, /\.(?:log|out)$|syslog$/)) {
          const rest = lines.slice(lines.findLastIndex((line) => START_UP.test(line)) + 1);
          // The servers move into folders of one name, as in Kafka's layout.
          const moved = path.replace(/^[^/]+(?=\/(?:zookeeper|gc)\.log)/, '$&/confluent/logs');
          writeLike(folder, path, moved, rest);
          if (moved !== path) rmSync(join(folder, path));
        }
        const after = await hostsOfServers(folder);
        assert.deepEqual(
          after,
          before.filter((host) => after.includes(host)),
        );
      }),
    );
});

import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { LogFolder } from '../support/logFolder.ts';
import { pathsUnder } from '../support/platform.ts';

const LOST_QUORUM = join(import.meta.dirname, '..', 'fixtures', 'incidents', 'quorum-lost');
const HEADER = /^(\S+[T ]\S+)(?: \[myid:\d*\])? - ([A-Z]+) *\[(.*?):([\w.$/]+)@\d+\] - (.*)$/;

const withPackage = (name: string): string =>
  name.replace(/^o\.a\.z\.(s\.q\.|s\.)?/, 'org.apache.zookeeper.server.');

/** Functions that convert a line to other layouts. */
const LAYOUTS: Record<string, (line: string) => string> = {
  Kafka: (line) =>
    line.replace(
      HEADER,
      (_, date, level, _thread, name: string, message) =>
        `[${date}] ${level} ${message} (${withPackage(name)})`,
    ),
  Strimzi: (line) =>
    line.replace(
      HEADER,
      (_, date, level, thread, name: string, message) =>
        `${date} ${level} ${message} (${withPackage(name)}) [${thread}]`,
    ),
  'docker compose': (line) => `zookeeper-1  | ${line}`,
  "docker's own files": (line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout' }),
};

/** Returns the incidents in a folder, and each server's roles. */
async function incidentsIn(folder: string): Promise<unknown> {
  const { snapshot } = await openPaths([folder], DEFAULT_SETTINGS);
  const answer = await incidents(snapshot);
  const servers = await nodes(snapshot);
  return [
    answer.incidents.map(({ words }) => words),
    servers.nodes.map(({ myid, roles }) => [
      myid,
      ...roles.map(({ role, from, at }) => [role, from, at?.line]),
    ]),
  ];
}

describe('an incident in logs of another layout', () => {
  for (const [name, write] of Object.entries(LAYOUTS)) {
    it(`is the same in the layout of ${name}`, async () => {
      const folder = new LogFolder({});
      cpSync(LOST_QUORUM, folder.path, { recursive: true });
      for (const path of pathsUnder(folder.path)) {
        if (!path.endsWith('zookeeper.log')) continue;
        const lines = readFileSync(join(folder.path, path), 'utf8').trimEnd().split('\n');
        writeFileSync(join(folder.path, path), lines.map((line) => `${write(line)}\n`).join(''));
      }
      assert.deepEqual(await incidentsIn(folder.path), await incidentsIn(LOST_QUORUM));
    });
  }
});

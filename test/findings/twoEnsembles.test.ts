import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { children } from '../../client/src/views/nodes/branches.ts';
import { withMembers } from '../../server/src/correlation/members.ts';
import { nodesAnswer } from '../../server/src/features/assistants/nodesAnswer.ts';
import { clocks } from '../../server/src/features/clocks/clocks.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { withWhatHappenedAround } from '../../server/src/features/correlate/correlateInEnsemble.ts';
import { buildReport } from '../../server/src/features/report/report.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { timeline, timelineLine } from '../../server/src/features/timeline/timeline.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { FileNames } from '../../server/src/workspace/fileNames.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { LogFolder } from '../support/logFolder.ts';
import { createWorkspace } from '../support/workspace.ts';

const snapshotOf = (folder: Pick<LogFolder, 'uri'>): Promise<Snapshot> =>
  createWorkspace(folder, { zones: [{ pattern: '*', value: 'UTC' }] }).snapshot();

describe('two ensembles in one folder', () => {
  const NAMES = ['failedStarts', 'lateJoin'];
  const folder = new LogFolder();
  // Without a filter, Windows Node 22 can crash on a path that is not ASCII.
  const options = { recursive: true, filter: () => true };
  for (const name of NAMES) cpSync(join(import.meta.dirname, '../fixtures', name), folder.at(name), options);
  const uri = folder.uri('lateJoin/zk1/zookeeper.log');
  const line = readFileSync(folder.at('lateJoin/zk1/zookeeper.log'), 'utf8')
    .split('\n')
    .findIndex((text) => text.includes('Exception when following'));

  it('have the incidents that each has alone', async () => {
    const both = await incidents(await snapshotOf(folder));
    assert.deepEqual(
      both.ensembles.map(({ name, servers }) => [name, servers.length]),
      NAMES.map((name) => [name, 3]),
    );
    for (const name of NAMES) {
      const alone = await incidents(await snapshotOf({ uri: () => folder.uri(name) }));
      assert.ok(alone.incidents.length > 0);
      assert.deepEqual(
        both.incidents.filter(({ ensemble }) => ensemble === name),
        alone.incidents.map((incident) => ({ ...incident, ensemble: name })),
      );
    }
  });

  it('have their own servers and leaders in the list of servers', async () => {
    const snapshot = await snapshotOf(folder);
    const answer = await nodes(snapshot);
    assert.deepEqual(
      children(undefined, answer).map((row) =>
        children(row, answer)
          .map(({ kind }) => kind)
          .join(' '),
      ),
      NAMES.map(() => 'cluster node node node'),
    );
    const text = await nodesAnswer({ snapshot, names: new FileNames([folder.uri()]), control: {} }, {});
    assert.match(text, /failedStarts · 1 · zk1[^]*lateJoin · 1 · zk1/);
  });

  it('have their clocks measured separately', async () => {
    const answer = await clocks(await snapshotOf(folder));
    assert.deepEqual(
      answer.nodes.map(({ ensemble }) => ensemble),
      NAMES.flatMap((name) => [name, name, name]),
    );
  });

  it('have a timeline each', async () => {
    const snapshot = await snapshotOf(folder);
    for (const choice of [{ uri }, { ensemble: 'lateJoin' }]) {
      const found = await timeline(snapshot, {}, choice);
      assert.deepEqual([found?.ensembles, found?.lanes.length], [{ all: NAMES, shown: 'lateJoin' }, 3]);
      const moment = { node: 'zk1', instant: found?.from ?? NaN, withinMs: 100 };
      assert.equal((await timelineLine(snapshot, { ...moment, ...choice }))?.uri, uri);
    }
  });

  it('have a section each in a report', async () => {
    const snapshot = await snapshotOf(folder);
    const all = await buildReport(snapshot, {});
    assert.deepEqual(
      all.sections?.map(({ servers }) => servers.length),
      [3, 3],
    );
    const last = await buildReport(snapshot, { incident: all.incidents.length });
    assert.deepEqual(
      last.servers.map(({ ensemble }) => ensemble),
      ['lateJoin', 'lateJoin', 'lateJoin'],
    );
  });

  it("are correlated within the line's own ensemble, also if the first answer came before the servers were known", async () => {
    const snapshot = await snapshotOf(folder);
    const early = await correlate(snapshot, { uri, line, windowMs: 5_000 });
    const completed = await withMembers(early, await snapshot.ensemble());
    for (const answer of [completed, await correlate(snapshot, { uri, line })]) {
      assert.deepEqual(
        answer.logs.map((log) => log.uri.split('/').at(-3)),
        ['lateJoin', 'lateJoin'],
      );
      assert.match(answer.scope.reason, /ensemble lateJoin only$/);
      assert.equal((await withWhatHappenedAround(answer, snapshot)).incident?.ensemble, 'lateJoin');
    }
  });

  it('have distinct server names in a correlation around a time', async () => {
    const snapshot = await snapshotOf(folder);
    const answer = await correlate(snapshot, { time: '2026-12-25T05:32:28Z', provisional: false });
    assert.equal(new Set(answer.logs.map(({ node }) => node)).size, 6);
    assert.match((await withWhatHappenedAround(answer, snapshot)).incident?.words ?? '', /^lateJoin · /);
  });
});

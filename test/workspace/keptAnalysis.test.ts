import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { describe, it } from 'node:test';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';

const logOf = (myid: number, second = 0): string =>
  serverLog(
    myid,
    starts(`10:00:0${second}`),
    follows(`10:00:1${second}`),
    runs('10:01:00'),
    starts(`10:02:0${second}`),
    follows(`10:02:1${second}`),
    runs('10:09:00'),
  );
const quote = (time: string): string => `\`\`\`\n${serverLog(1, starts(time), follows('10:03:00'))}\`\`\`\n`;
const CHANGE =
  '\n```\n[root@zk-1 10:05:00 ~]$date\nMon Mar  2 10:05:00 EST 2026\n[root@zk-1 10:05:01 ~]$systemctl stop irqbalance\n```\n';

/** Notes in an editor, beside some logs. */
class EditedNotes {
  readonly folder: LogFolder;
  readonly #workspace: Workspace;
  #text: string | undefined;
  #version = 0;
  #snapshot: Snapshot | undefined;

  constructor(files: Files) {
    this.folder = new LogFolder(files);
    this.#workspace = this.#createWorkspace();
  }

  #createWorkspace(): Workspace {
    const workspace = new Workspace({
      unsaved: (uri) =>
        uri.endsWith('.md') && this.#text !== undefined
          ? { version: this.#version, text: this.#text, isMarkdown: true }
          : undefined,
    });
    workspace.update({ folders: [this.folder.uri()] });
    return workspace;
  }

  /** Shows a text, or closes the notes. Checks the answers against fresh ones, and says if the analysis was kept. */
  async show(text?: string): Promise<boolean> {
    [this.#text, this.#version] = [text, this.#version + 1];
    const uri = text === undefined ? '' : this.folder.uri('notes.md');
    const line = text?.split('\n').findIndex((candidate) => candidate.includes('INFO')) ?? -1;
    const answersOf = async (snapshot: Snapshot): Promise<unknown> => [
      await incidents(snapshot),
      line >= 0 && (await correlate(snapshot, { uri, line, provisional: false }, [])),
      (await snapshot.ensembles()).map(({ notes }) => notes),
    ];
    const previous = this.#snapshot;
    this.#snapshot = await this.#workspace.snapshot(uri);
    assert.deepEqual(
      await answersOf(this.#snapshot),
      await answersOf(await this.#createWorkspace().snapshot(uri)),
    );
    return this.#snapshot === previous;
  }

  async changes(): Promise<string[]> {
    return (await incidents(await this.#workspace.snapshot())).changes?.map(({ words }) => words) ?? [];
  }
}

const ONE = { 'a/zk-1/zookeeper.log': logOf(1), 'a/zk-2/zookeeper.log': logOf(2) };
const TWO = { ...ONE, 'b/zk-1/zookeeper.log': logOf(1, 5), 'b/zk-2/zookeeper.log': logOf(2, 5) };

describe('the analysis', () => {
  for (const [title, files] of Object.entries({ 'one ensemble': ONE, 'two ensembles': TWO }))
    it(`of ${title} is kept while notes are written, saved, closed and deleted`, async () => {
      const notes = new EditedNotes(files);
      await notes.show();
      for (const text of ['# M', quote('10:02:00'), `# Monday\n\n${quote('10:02:30')}`, '# Monday'])
        assert.ok(await notes.show(text), text);
      notes.folder.write('notes.md', quote('10:02:00') + CHANGE);
      assert.ok(await notes.show(quote('10:02:00') + CHANGE));
      assert.match((await notes.changes()).join(), /irqbalance/);
      assert.ok(await notes.show());
      rmSync(notes.folder.at('notes.md'));
      assert.ok(await notes.show());
      assert.deepEqual(await notes.changes(), []);
    });

  it('is repeated when the version in the notes changes, even if they are not open', async () => {
    const notes = new EditedNotes(ONE);
    await notes.show();
    for (const text of ['ZooKeeper 3.4.14\n', 'ZooKeeper 3.9.2\n', 'No version\n']) {
      notes.folder.write('notes.md', text);
      assert.equal(await notes.show(), false, text);
    }
  });

  it('is repeated when the excerpts change, if they are the only logs', async () => {
    const notes = new EditedNotes({});
    await notes.show(quote('10:02:00'));
    assert.equal(await notes.show(quote('10:02:30')), false);
    assert.equal(await notes.show('# Monday'), false);
  });
});

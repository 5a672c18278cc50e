import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { correlateAt, createWorkspace } from '../support/workspace.ts';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus/ensemble-a');

describe('the read timeouts of five real servers', () => {
  it('get correlation windows that contain the injected freeze', async () => {
    const truth = readFileSync(join(CORPUS, 'ground-truth.jsonl'), 'utf8').trim().split('\n');
    const freezes = truth
      .map((line) => JSON.parse(line) as { kind: string; t: number; t_end: number })
      .filter(({ kind }) => /^sigstop_(?:leader|follower)$/.test(kind));
    const folder = { uri: (name = '') => uriOfFile(join(CORPUS, name)) };
    const workspace = createWorkspace(folder);
    let timeoutCount = 0;
    for (const name of [2, 3, 7, 8, 9].map((id) => `node${id}/log/zookeeper.log`)) {
      const lines = readFileSync(join(CORPUS, name), 'latin1').split('\n');
      for (const [line, text] of lines.entries()) {
        if (!text.includes('SocketTimeoutException: Read timed out')) continue;
        const { window } = await correlateAt(folder, name, line, {}, workspace);
        assert.equal(window.reason, '2 s before: tickTime 400 × syncLimit 5', `${name}:${line + 1}`);
        assert.ok(
          freezes.some(({ t, t_end }) => t <= window.to && t_end >= window.from),
          `${name}:${line + 1}`,
        );
        timeoutCount++;
      }
    }
    assert.equal(timeoutCount, 5);
  });
});

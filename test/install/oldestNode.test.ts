// VS Code runs the bundles on a Node of its own, which is older than the project's.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { installOldestNode } from '../support/condaForge.ts';
import { LogFolder } from '../support/logFolder.ts';
import { writeLogs } from '../windows/logs.mjs';

const oldestNode = installOldestNode();

function answersOf(node: string, folder: string): Record<string, { error?: string }> {
  const output = join(new LogFolder({}).path, 'answers.json');
  execFileSync(node, [join(import.meta.dirname, '../windows/answers.mjs'), folder, output]);
  return JSON.parse(readFileSync(output, 'utf8')) as Record<string, { error?: string }>;
}

it(
  'gives the same answers on the Node of the oldest supported VS Code',
  { skip: !oldestNode && 'needs micromamba, which installs Node 24' },
  () => {
    const folder = join(new LogFolder({}).path, 'logs');
    writeLogs(folder);
    const expected = answersOf(process.execPath, folder);
    assert.deepEqual(
      Object.values(expected).flatMap(({ error }) => error ?? []),
      [],
    );
    assert.deepEqual(answersOf(oldestNode ?? assert.fail(), folder), expected);
  },
);

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { runInNewContext } from 'node:vm';

it('npm start recognises its sample on Windows, where VS Code writes c: for C:', () => {
  const file = (path: string): object => ({ fsPath: path.replace(/^C:/, 'c:') });
  const vscode = { commands: {}, Uri: { file } };
  const source = readFileSync(
    join(import.meta.dirname, '../../scripts/editor/startView/extension.cjs'),
    'utf8',
  );
  const globals = { exports: {}, require: (name: string) => (name === 'vscode' ? vscode : {}) };
  const hasPath = runInNewContext(`${source}; hasPath`, globals) as (uri: unknown, path: string) => boolean;
  assert.ok(hasPath(file('C:\\sample'), 'C:\\sample'));
  assert.ok(!hasPath(file('C:\\logs'), 'C:\\sample'));
  assert.ok(!hasPath(undefined, 'C:\\sample'));
});

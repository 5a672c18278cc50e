import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { NEEDS_SHELL, removeFolder } from '../support/platform.ts';

type Packages = Readonly<Record<string, { readonly version: string; readonly optional?: boolean }>>;

const ROOT = join(import.meta.dirname, '../..');
const LOCKED: Packages = {
  '': { version: '1.0.0' },
  'node_modules/a': { version: '2.0.0' },
  'node_modules/a-for-macos': { version: '2.0.0', optional: true },
};
const COMMANDS = { 'npm start': ['scripts/start.mjs'], 'npm test': ['test/run.mjs', '--only', 'build'] };

for (const [command, args] of Object.entries(COMMANDS)) {
  describe(`${command} in a clone`, NEEDS_SHELL, () => {
    let clone = '';

    before(() => {
      clone = mkdtempSync(join(tmpdir(), 'log-lens-clone-'));
      for (const path of [
        '.nvmrc',
        'scripts',
        'test/run.mjs',
        'test/runner',
        'test/support',
        'test/journeys',
      ])
        cpSync(join(ROOT, path), join(clone, path), { recursive: true });
      symlinkSync(join(ROOT, 'samples'), join(clone, 'samples'));
      writeFileSync(join(clone, 'package-lock.json'), JSON.stringify({ packages: LOCKED }));
      // Mocks of npm and of the build. The build fails, so that no editor opens.
      writeFileSync(join(clone, 'npm'), '#!/bin/sh\necho "ran npm $1"\nexit $NPM_EXIT\n', { mode: 0o755 });
      writeFileSync(join(clone, 'scripts/build.mjs'), 'console.log("ran build"); process.exitCode = 1;');
    });
    after(() => removeFolder(clone));

    function runWith(
      installed: Packages | undefined,
      npmExit = 0,
    ): { output: string; status: number | null } {
      const modules = join(clone, 'node_modules');
      rmSync(modules, { recursive: true, force: true });
      if (installed) {
        mkdirSync(modules);
        writeFileSync(join(modules, '.package-lock.json'), JSON.stringify({ packages: installed }));
      }
      const { stdout, stderr, status } = spawnSync(process.execPath, args, {
        cwd: clone,
        encoding: 'utf8',
        env: {
          ...process.env,
          PATH: [clone, process.env['PATH']].join(delimiter),
          NPM_EXIT: String(npmExit),
        },
      });
      return { output: stdout + stderr, status };
    }

    const outdated: Readonly<Record<string, Packages | undefined>> = {
      'there are none': undefined,
      'one is missing': {},
      'one has another version': { 'node_modules/a': { version: '1.9.0' } },
    };
    for (const [state, installed] of Object.entries(outdated)) {
      it(`installs the dependencies first if ${state}`, () =>
        assert.match(runWith(installed).output, /^Installing the dependencies .*\nran npm ci\n.*ran build/s));
    }

    it('leaves the locked versions alone', () => {
      const { output } = runWith({ 'node_modules/a': { version: '2.0.0' } });
      assert.match(output, /ran build/);
      assert.doesNotMatch(output, /Installing|ran npm/);
    });

    it('names the version of Node that it needs', (context) => {
      writeFileSync(join(clone, '.nvmrc'), '999\n');
      context.after(() => cpSync(join(ROOT, '.nvmrc'), join(clone, '.nvmrc')));
      assert.match(runWith(undefined).output, /^This needs Node 999 or later, but runs on [\d.]+\.\n$/);
    });

    it('stops if the installation fails', () => {
      const { output, status } = runWith(undefined, 1);
      assert.match(output, /ran npm ci\nnpm ci failed\. .*\n$/);
      assert.equal(status, 1);
    });
  });
}

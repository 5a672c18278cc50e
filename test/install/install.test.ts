import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, it } from 'node:test';
import { pathToFileURL } from 'node:url';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { npm } from '../support/npm.ts';
import { IS_WINDOWS, pathsUnder } from '../support/platform.ts';
import { copyProject } from '../support/projectCopy.mjs';

const ROOT = join(import.meta.dirname, '../..');

/**
 * Large tools that the build does not need. A git install fetches them temporarily, which would only slow the
 * test down.
 */
const SLOW_TOOLS = [
  '@vscode/test-electron',
  '@vscode/vsce',
  'assemblyscript',
  'binaryen',
  'eslint-plugin-regexp',
  'mocha',
  'oxc-parser',
  'oxfmt',
  'oxlint',
  'oxlint-tsgolint',
  'playwright-core',
  'typescript',
];

const logs = new LogFolder({
  'node-8/zookeeper.log': zookeeperLine('10:32:31,666', 'Read timed out', 'WARN'),
  'node-9/zookeeper.log': zookeeperLine('10:32:31,700', 'Shutting down'),
});

/** Asserts that the command decodes a session id and analyses a folder of logs. */
function assertRuns(command: string): void {
  const run = (...args: readonly string[]): string =>
    execFileSync(IS_WINDOWS ? `"${command}.cmd"` : command, args, {
      cwd: logs.path,
      encoding: 'utf8',
      shell: IS_WINDOWS,
    });
  assert.match(run('session', '0x2001776d0d90000'), /myid +0x02 +2\n/);
  assert.match(run('correlate', '.', '--at', 'node-8/zookeeper.log:1'), /Shutting down/);
  assert.match(run('incidents', '.', '--language', 'zh-cn'), /服务器/);
  assert.equal(run('collect', '--script'), readFileSync(join(ROOT, 'server/src/collect/collect.sh'), 'utf8'));
}

describe('installing the package', () => {
  const project = new LogFolder();
  let tarball = '';

  before(() => {
    copyProject(ROOT, project.path);
    npm(project.path, 'pack');
    tarball = project.at(readdirSync(project.path).find((name) => name.endsWith('.tgz'))!);
  });

  it('works from the tarball, without dependencies or extra files', () => {
    const folder = new LogFolder({ 'package.json': '{}' });
    npm(folder.path, 'install', tarball, '--offline');
    assertRuns(folder.at('node_modules/.bin/log-lens'));
    const packages = readdirSync(folder.at('node_modules')).filter((name) => !name.startsWith('.'));
    assert.deepEqual(packages, ['zookeeper-log-lens']);
    const installed = folder.at('node_modules/zookeeper-log-lens');
    const files = pathsUnder(installed).filter((name) => statSync(join(installed, name)).isFile());
    assert.deepEqual(files.filter((name) => !/^dist[\\/][\w-]+\.js$/.test(name)).sort(), [
      'CHANGELOG.md',
      'LICENSE',
      'README.md',
      'dist/ThirdPartyNotices.txt',
      'dist/bz2.wasm',
      'dist/collect.sh',
      'dist/lz4.wasm',
      'dist/package.json',
      'dist/snappy.wasm',
      'dist/xz.wasm',
      'dist/zstd.wasm',
      'l10n/bundle.l10n.zh-cn.json',
      'package.json',
    ]);
  });

  it('works globally', () => {
    const folder = new LogFolder();
    npm(folder.path, 'install', '--global', '--prefix', folder.path, tarball, '--offline');
    assertRuns(folder.at(IS_WINDOWS ? 'log-lens' : 'bin/log-lens'));
  });

  it('works from a git URL, without a previous build', () => {
    const { devDependencies, ...manifest } = JSON.parse(readFileSync(project.at('package.json'), 'utf8')) as {
      devDependencies: Record<string, string>;
    };
    const neededTools = Object.entries(devDependencies).filter(([name]) => !SLOW_TOOLS.includes(name));
    project.write(
      'package.json',
      JSON.stringify({ ...manifest, devDependencies: Object.fromEntries(neededTools) }),
    );
    const git = (...args: readonly string[]): unknown =>
      execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...args], {
        cwd: project.path,
      });
    git('init', '--quiet');
    // Compressing the samples, and copying the tests' recordings for each clone, would take longer than the build.
    git('config', 'core.compression', '0');
    git('config', 'pack.window', '0');
    git('add', '--all', ':!test', ':!docs');
    git('commit', '--quiet', '--message', 'As it is now');

    const folder = new LogFolder({ 'package.json': '{}' });
    npm(folder.path, 'install', `git+${pathToFileURL(project.path).href}`);
    assertRuns(folder.at('node_modules/.bin/log-lens'));
  });
});

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  downloadedExecutable,
  editorCommands,
  shortTemporaryFolder,
  spawnArguments,
  startProfile,
  testArguments,
} from '../../scripts/editor/desktopLaunch.mjs';
import { LogFolder } from '../support/logFolder.ts';

describe('desktop VS Code on Windows', () => {
  it('gets each path of a test run as one argument', () => {
    const paths = {
      workspace: 'C:\\Temp\\故障 logs (1)',
      extension: 'C:\\R&D\\log lens',
      tests: 'C:\\R&D\\log lens\\index.js',
      profile: 'C:\\My Temp\\profile',
    };
    assert.deepEqual(testArguments(paths, 'win32'), {
      extensionDevelopmentPath: '"C:\\R&D\\log lens"',
      extensionTestsPath: '"C:\\R&D\\log lens\\index.js"',
      launchArgs: [
        '--folder-uri="file:///C:/Temp/%E6%95%85%E9%9A%9C%20logs%20(1)"',
        '--user-data-dir="C:\\My Temp\\profile"',
        '--extensions-dir="C:\\My Temp\\profile\\extensions"',
      ],
    });
  });

  it('starts through a shell only if its command is a batch file', () => {
    const args = ['D:\\', 'C:\\logs (1)'];
    assert.deepEqual(spawnArguments('C:\\VS Code\\code.CMD', args), {
      command: String.raw`"C:\VS Code\code.CMD" "D:\\" "C:\logs (1)"`,
      args: [],
      shell: true,
    });
    assert.deepEqual(spawnArguments('Code.exe', args), { command: 'Code.exe', args, shell: false });
  });
});

describe('desktop VS Code on macOS', () => {
  const home = '/Users/an-account-with-a-long-name';

  it('gets the paths of a test run without quotes', () => {
    const paths = { workspace: '/logs (1)', extension: '/a b', tests: '/a b/index.js', profile: '/c d' };
    assert.deepEqual(testArguments(paths, 'darwin'), {
      extensionDevelopmentPath: '/a b',
      extensionTestsPath: '/a b/index.js',
      launchArgs: [
        '--folder-uri=file:///logs%20(1)',
        '--user-data-dir=/c d',
        '--extensions-dir=/c d/extensions',
      ],
    });
  });

  it('has room for its socket, however long the paths of the checkout and of TMPDIR are', () => {
    const long = home + '/folder'.repeat(20);
    const profiles = [
      startProfile('darwin', { home, cacheFolder: long, folders: [long] }),
      `${shortTemporaryFolder('darwin', long)}/log-lens-editor-XXXXXX/profile`,
    ];
    for (const profile of profiles) assert.ok(Buffer.byteLength(`${profile}/1.10-main.sock`) <= 103, profile);
  });

  it('has a profile for each folder, so that a second start does not reload the first window', () => {
    const profileOf = (...folders: string[]): string =>
      startProfile('darwin', { home, cacheFolder: '', folders });
    assert.equal(profileOf('/logs/a'), profileOf('/logs/a'));
    assert.equal(
      new Set([profileOf('/logs/a'), profileOf('/logs/b'), profileOf('/logs/a', '/logs/b')]).size,
      3,
    );
  });

  it('is looked for on the PATH, and then in Applications', () => {
    const command = '/Applications/Visual Studio Code.app/Contents/Resources/app/bin/code';
    assert.deepEqual(editorCommands('darwin', home).slice(0, 4), ['code', 'codium', command, home + command]);
    assert.deepEqual(editorCommands('linux', home), ['code', 'codium']);
  });

  it('is found in a download under its old name and its new one', () => {
    for (const name of ['MacOS/Electron', 'MacOS/Code']) {
      const folder = new LogFolder({ [name]: '' });
      assert.equal(downloadedExecutable(folder.at('MacOS/Electron')), folder.at(name));
    }
  });
});

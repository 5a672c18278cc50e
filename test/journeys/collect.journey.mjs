import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { createRunFolder, removeRunFolder } from '../../scripts/editor/runFolder.mjs';
import { eventually } from './eventually.mjs';
import { packagedExtension } from './packagedExtension.mjs';

export const name = 'Collect Logs… asks for hosts, runs in a terminal, and opens the result';

/** Stands in for ssh. It asks a question as ssh does, and never runs the script. */
const SSH = `#!/bin/sh
while [ "$1" != -- ]; do shift; done
cat >"$HOME/input"
echo "$3 ($KUBECONFIG)" >"$HOME/command"
[ -f "$HOME/$2.tgz" ] || { echo "ssh: Could not resolve hostname $2" >&2; exit 255; }
if [ "$2" = zk-4.invalid ]; then printf 'Continue connecting? ' >/dev/tty; read -r answer </dev/tty; fi
echo '==== log-lens archive ===='
cat "$HOME/$2.tgz"
`;

export default async (open) => {
  const folder = createRunFolder();
  try {
    const editor = { extension: await packagedExtension(), env: createHosts(folder) };
    const workbench = await open({
      ...editor,
      folder,
      hasWorkspace: false,
      settings: {
        'terminal.integrated.gpuAcceleration': 'off',
        'terminal.integrated.env.linux': { KUBECONFIG: 'from-settings' },
      },
    });
    const { page } = workbench;
    const waitForMessage = (hasText) => page.locator('.quick-input-message:visible', { hasText }).waitFor();
    await workbench.runCommand('Log Lens: Show Incidents');
    await page.getByRole('button', { name: 'Collect Logs…' }).click();
    await workbench.pickItems();
    await workbench.screenshot('collect-source');
    await workbench.choosePickItem('Hosts');
    await waitForMessage('Name every ZooKeeper host');
    await workbench.fillInput('-v');
    await waitForMessage('Enter only names');
    await workbench.fillInput('zk-4.invalid, zk-5.invalid typo.invalid');
    await waitForMessage('Name every ZooKeeper host');
    await workbench.press('Enter');
    await waitForMessage('How far back?');
    await collectAndOpen(workbench, folder);

    const earlier = path.join(folder, 'cases/earlier');
    fs.cpSync(path.join(projectRoot, 'samples/recorded/incident'), earlier, { recursive: true });
    await collectBeside(await open({ ...editor, folder: earlier }));
  } finally {
    removeRunFolder(folder);
  }
};

/** Packs two hosts of the sample, and returns the environment in which the stand-in serves them. */
function createHosts(folder) {
  fs.writeFileSync(path.join(folder, 'ssh'), SSH, { mode: 0o755 });
  for (const host of ['zk-4', 'zk-5']) {
    fs.writeFileSync(path.join(folder, 'collected.txt'), `log-lens collect 1\nhost: ${host}\nend\n`);
    const members = [
      '-C',
      path.join(projectRoot, 'samples/recorded/incident'),
      host,
      '-C',
      folder,
      'collected.txt',
    ];
    execFileSync('tar', ['-czf', path.join(folder, `${host}.invalid.tgz`), ...members]);
  }
  // VSCODE_CLI keeps VS Code from taking PATH from a login shell.
  return { PATH: `${folder}:${process.env.PATH}`, HOME: folder, KUBECONFIG: undefined, VSCODE_CLI: '1' };
}

async function collectAndOpen(workbench, folder) {
  const { page } = workbench;
  const waitForOutput = (hasText) => page.locator('.xterm-rows', { hasText }).waitFor();
  await workbench.press('Enter');
  await waitForFolderDialog(page, folder);
  await page.getByRole('button', { name: 'Collect', exact: true }).click();
  await waitForOutput('Continue connecting?');
  await page.keyboard.type('yes\n');
  await waitForOutput(/Collected\s2\sof\s3.*Press\sEnter\sto\sopen/s);
  await workbench.screenshot('collect-terminal');
  assert.equal(fs.readFileSync(path.join(folder, 'command'), 'utf8'), 'sudo -n sh -s log-lens-collect ()\n');
  assert.match(fs.readFileSync(path.join(folder, 'input'), 'utf8'), /--since 2d\n#!\/bin\/sh/);
  await workbench.press('Enter');
  await page.waitForURL(/logs-\d{4}/);
  await page.locator('.monaco-list-row', { hasText: 'Full GC' }).first().waitFor();
  await workbench.screenshot('collect-opened');
  await workbench.clickTreeRow('Incidents', 'Incomplete');
  await workbench.webview().getByText('typo.invalid: Nothing could be collected').waitFor();
}

/** New logs are offered a place beside the open folder, and not in it. */
async function collectBeside(workbench) {
  const { page, folder } = workbench;
  await workbench.chooseFile(path.join(folder, 'zk-5/zookeeper.log'));
  await workbench.waitForLanguageMode('ZooKeeper Log');
  await workbench.runCommand('Collect Logs…');
  await workbench.choosePickItem('Hosts');
  await page.locator('.quick-input-message:visible', { hasText: 'Name every ZooKeeper host' }).waitFor();
  await workbench.fillInput('zk-5.invalid');
  await workbench.press('Enter');
  await page.locator('.quick-input-message:visible', { hasText: 'How far back?' }).waitFor();
  await workbench.press('Enter');
  await waitForFolderDialog(page, path.dirname(folder));
}

function waitForFolderDialog(page, folder) {
  const input = page.locator('.quick-input-widget:visible input:visible').first();
  return eventually(
    () => input.inputValue(),
    (value) => value === `${folder}/`,
    'the folder dialog',
  );
}

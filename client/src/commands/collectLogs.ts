import { t } from '#translate';
import * as vscode from 'vscode';
import {
  COLLECT_ARGUMENTS,
  COLLECTION_MARKER,
  isCollectRange,
  isKubernetesName,
  isSshTarget,
} from '#protocol';
import { openFolder } from '../navigation/openFolder.ts';
import type { Services } from '../services.ts';
import { SHOW_INCIDENTS } from './ids.ts';
import { waitingCommand } from './waitingCommand.ts';

const CHECKED_KEY = 'logLens.checkedForCollection';

/** Runs "Collect Logs…". It takes no arguments and reads no settings, so only a person can name a target. */
export async function collectLogs({ context, dist }: Services): Promise<void> {
  if (!vscode.workspace.isTrusted) return explainTrust();
  const targets = await askForTargets();
  const since = targets && (await askForRange());
  const folder = since && (await askForFolder());
  if (!folder) return;
  const language = vscode.env.language === 'zh-cn' ? 'zh-cn' : 'en';
  const args = [...targets, `--since=${since}`, `--output=${folder.fsPath}`, `--language=${language}`];
  if (await runInTerminal(dist, args))
    await openFolder(context, folder, vscode.workspace.workspaceFolders !== undefined);
}

/** Shows the incidents when a collected folder is opened for the first time. An open log keeps the focus. */
export async function showNewCollection(state: vscode.Memento): Promise<void> {
  if (state.get(CHECKED_KEY)) return;
  void state.update(CHECKED_KEY, true);
  const markers = await vscode.workspace.findFiles(COLLECTION_MARKER, null, 1);
  if (markers.length > 0) await vscode.commands.executeCommand(SHOW_INCIDENTS, { preserveFocus: true });
}

async function explainTrust(): Promise<void> {
  const chosen = await vscode.window.showWarningMessage(
    t('Collecting runs your ssh or kubectl, so it needs a trusted window.'),
    t('Manage Workspace Trust'),
  );
  if (chosen) await vscode.commands.executeCommand('workbench.trust.manage');
}

const wordsIn = (text: string): string[] => text.match(/[^\s,]+/g) ?? [];

/** Returns the arguments that name the hosts or namespaces. */
async function askForTargets(): Promise<string[] | undefined> {
  const hosts = {
    prompt: t('Name every ZooKeeper host, and the host of the application that complains.'),
    placeHolder: 'zk1 zk2 zk3 admin@kafka2',
    isValid: isSshTarget,
  };
  const source = await vscode.window.showQuickPick(
    [
      { label: t('Hosts'), description: t('with your ssh, and sudo'), options: ['--sudo'], ...hosts },
      {
        label: t('Hosts, without sudo'),
        description: t('only what your login may read'),
        options: [],
        ...hosts,
      },
      {
        label: t('Kubernetes namespace'),
        description: t('with your kubectl, in its current context'),
        options: ['--namespace'],
        prompt: t('Name the namespaces of ZooKeeper and of the application that complains.'),
        placeHolder: 'zookeeper kafka',
        isValid: isKubernetesName,
      },
    ],
    { title: t('Collect Logs'), placeHolder: t('Where does ZooKeeper run?') },
  );
  if (!source) return undefined;
  const { prompt, placeHolder, isValid, options } = source;
  const text = await vscode.window.showInputBox({
    title: t('Collect Logs'),
    prompt,
    placeHolder,
    ignoreFocusOut: true,
    validateInput: (typed) =>
      wordsIn(typed).every(isValid) ? undefined : t('Enter only names, such as {0}', placeHolder),
  });
  const names = wordsIn(text ?? '');
  return names.length > 0 ? [...options, ...names] : undefined;
}

const askForRange = (): Thenable<string | undefined> =>
  vscode.window.showInputBox({
    title: t('Collect Logs'),
    prompt: t('How far back? Begin well before the trouble.'),
    value: '2d',
    ignoreFocusOut: true,
    validateInput: (typed) =>
      isCollectRange(typed) ? undefined : t('Enter a duration such as 2d, 6h or 30m.'),
  });

/** Returns a new folder in the one that the user chooses. */
async function askForFolder(): Promise<vscode.Uri | undefined> {
  const open = vscode.workspace.workspaceFolders?.[0];
  const [parent] =
    (await vscode.window.showOpenDialog({
      title: t('Where to Create the Folder for the Logs'),
      openLabel: t('Collect'),
      // VS Code would offer the open log's folder, where the new logs would mix with the old ones.
      ...(open && { defaultUri: vscode.Uri.joinPath(open.uri, '..') }),
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? [];
  // Swedish dates are in ISO order.
  const now = new Date().toLocaleString('sv').replaceAll(':', '').replace(' ', '-');
  return parent && vscode.Uri.joinPath(parent, `logs-${now}`);
}

/** Runs the collector with the editor's own Node, where ssh can ask questions. Resolves to whether it saved logs. */
function runInTerminal(dist: vscode.Uri, args: readonly string[]): Promise<boolean> {
  const script = vscode.Uri.joinPath(dist, 'collector.js').fsPath;
  const terminal = vscode.window.createTerminal({
    name: t('Collect Logs'),
    // On Windows, the editor's program has a console only if its parent has one.
    ...(process.platform === 'win32'
      ? { shellPath: 'cmd.exe', shellArgs: waitingCommand(process.execPath, script) }
      : { shellPath: process.execPath, shellArgs: [script] }),
    cwd: dist,
    // A workspace's terminal settings could otherwise choose KUBECONFIG or PATH.
    strictEnv: true,
    env: {
      KUBECONFIG: null,
      ...process.env,
      ELECTRON_RUN_AS_NODE: '1',
      [COLLECT_ARGUMENTS]: Buffer.from(JSON.stringify(args)).toString('base64'),
    },
    // A restored terminal would collect again.
    isTransient: true,
  });
  terminal.show();
  return new Promise((resolve) => {
    const listener = vscode.window.onDidCloseTerminal((closed) => {
      if (closed !== terminal) return;
      listener.dispose();
      resolve(
        closed.exitStatus?.code === 0 && closed.exitStatus.reason === vscode.TerminalExitReason.Process,
      );
    });
  });
}

import { t } from '#translate';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { BUNDLE_SCHEME, parseBundleUri, bundleUri, visibleText } from '#protocol';
import { compressedLogName, isArchive } from '../bundles/archiveNames.ts';
import type { BundleView } from '../bundles/bundles.ts';
import { openLine } from '../navigation/openAt.ts';
import { IN_BACKGROUND, type OpenOptions } from '../navigation/openDocument.ts';
import type { Slices } from './slices.ts';

export const BINARY_FILE_EDITOR = 'logLens.capture';

/**
 * Handles a click on a binary file.
 *
 * A compressed log, a capture or a ZooKeeper data file opens as text, and an archive of logs as a bundle, at its
 * server log. A file that merely has such a name goes to VS Code's own editor. This editor's tab stays open only to show a message.
 */
export function registerBinaryFileEditor(slices: Slices, bundles: BundleView): vscode.Disposable {
  return vscode.window.registerCustomEditorProvider(BINARY_FILE_EDITOR, {
    openCustomDocument: (uri) => ({ uri, dispose: () => undefined }),
    resolveCustomEditor: ({ uri }, panel) => {
      const tab = new PlaceholderTab(uri, panel);
      openContent(slices, bundles, tab).catch((error: unknown) =>
        tab.showMessage(error instanceof Error ? error.message : String(error)),
      );
    },
  } satisfies vscode.CustomReadonlyEditorProvider);
}

function openContent(slices: Slices, bundles: BundleView, tab: PlaceholderTab): Promise<void> {
  if (isArchive(tab.uri.path)) return openArchive(slices, bundles, tab);
  const logName = compressedLogName(tab.uri.path);
  return logName === undefined ? openDecoded(slices, tab) : openCompressedLog(slices, bundles, tab, logName);
}

async function openCompressedLog(
  slices: Slices,
  bundles: BundleView,
  tab: PlaceholderTab,
  name: string,
): Promise<void> {
  const uri = vscode.Uri.parse(uriInside(tab.uri, name));
  tab.showMessage(t('Reading the log…'));
  if (!(await bundles.hasEntry(uri))) return tab.reopenWithDefaultEditor();
  if (tab.closed.isCancellationRequested) return;
  await openLine(slices, { uri, line: 0 }, tab.latePlacement());
  tab.close();
}

async function openArchive(slices: Slices, bundles: BundleView, tab: PlaceholderTab): Promise<void> {
  const { uri } = tab;
  if (uri.scheme !== 'file') return tab.reopenWithDefaultEditor();
  tab.showMessage(t('Looking for logs in {0}…', path.posix.basename(uri.path)));
  const { opened, problem } = await bundles.openIfHasLogs(uri, tab.closed);
  if (opened?.serverLog !== undefined && !tab.closed.isCancellationRequested)
    await openLine(slices, { uri: vscode.Uri.parse(opened.serverLog), line: 0 }, tab.latePlacement());
  if (opened) tab.close();
  else if (problem === undefined) await tab.reopenWithDefaultEditor();
  else tab.showMessage(problem);
}

async function openDecoded(slices: Slices, tab: PlaceholderTab): Promise<void> {
  const { uri } = tab;
  const source = uriToDecode(uri);
  const isPlainFile = uri.scheme === 'file' && !COMPRESSED.test(uri.path);
  // A text file that only has the name of a binary one opens without starting the language server.
  if (isPlainFile && (await tab.reopenAsText())) return;
  try {
    const answer = await slices.request({ source, at: { line: 0 } });
    if (!answer) {
      tab.showMessage(t('Reading was cancelled. Close this tab and open the file again.'));
      return;
    }
    await slices.loadDocument(vscode.Uri.parse(answer.uri), answer.languageId);
    if (tab.closed.isCancellationRequested) return;
    await slices.show(answer, answer.line, tab.latePlacement());
    tab.close();
  } catch (error) {
    // Inside a bundle the server is asked first, because the editor would extract the whole file.
    if (uri.scheme !== BUNDLE_SCHEME || !(await tab.reopenAsText())) throw error;
  }
}

/** The tab that VS Code opens for the custom editor, until the real content replaces it. */
class PlaceholderTab {
  readonly uri: vscode.Uri;
  /** Where the real content goes. */
  readonly placement: { readonly viewColumn: vscode.ViewColumn; readonly preview: boolean };
  readonly #panel: vscode.WebviewPanel;
  readonly #closing = new vscode.CancellationTokenSource();
  /** Cancelled when the tab is closed. */
  readonly closed = this.#closing.token;

  constructor(uri: vscode.Uri, panel: vscode.WebviewPanel) {
    this.uri = uri;
    this.#panel = panel;
    this.placement = { viewColumn: panel.viewColumn ?? vscode.ViewColumn.Active, preview: isPreview(uri) };
    panel.onDidDispose(() => this.#closing.cancel());
  }

  /** Where content goes that took time to read. The user may have gone to another tab or group meanwhile. */
  latePlacement(): OpenOptions {
    const { visible, active } = this.#panel;
    return { ...this.placement, ...(visible ? { preserveFocus: !active } : IN_BACKGROUND) };
  }

  showMessage(message: string): void {
    if (!this.closed.isCancellationRequested) this.#panel.webview.html = messageHtml(message);
  }

  close(): void {
    this.#panel.dispose();
  }

  /**
   * Returns false for a binary file. VS Code refuses a file with a zero byte near its start, which all our
   * binary formats have.
   */
  async reopenAsText(): Promise<boolean> {
    try {
      await vscode.window.showTextDocument(this.uri, this.placement);
    } catch {
      return false;
    }
    this.close();
    return true;
  }

  async reopenWithDefaultEditor(): Promise<void> {
    if (this.closed.isCancellationRequested) return;
    await vscode.commands.executeCommand('vscode.openWith', this.uri, 'default', this.placement);
    this.close();
  }
}

const COMPRESSED = /\.(?:gz|zst|snappy)$/i;

/**
 * A single compressed capture (`tcpdump -z gzip`), transaction log or snapshot. Compressed tcpmon data is
 * opened directly.
 */
const COMPRESSED_BINARY =
  /(?<![^/])([^/]*\.pcap(?:ng)?\d*|(?:log|snapshot)\.[0-9a-f]{1,16})\.(?:gz|zst|snappy)$/i;

/** Returns the uri to decode. For a compressed file, that is the file inside it. */
function uriToDecode(uri: vscode.Uri): string {
  const name = COMPRESSED_BINARY.exec(uri.path)?.[1];
  return name === undefined ? uri.toString() : uriInside(uri, name);
}

function uriInside(uri: vscode.Uri, name: string): string {
  const { file, inside } = parseBundleUri(uri.toString()) ?? { file: uri.toString(), inside: [] };
  return bundleUri({ file, inside: [...inside, name] });
}

function isPreview(uri: vscode.Uri): boolean {
  const tab = vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .find(({ input }) => input instanceof vscode.TabInputCustom && input.uri.toString() === uri.toString());
  return tab?.isPreview ?? true;
}

function messageHtml(message: string): string {
  const escaped = visibleText(message).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
  return `<!DOCTYPE html><html><head><meta http-equiv="Content-Security-Policy" content="default-src 'none'"></head><body><p>${escaped}</p></body></html>`;
}

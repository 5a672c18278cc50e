import * as vscode from 'vscode';
import { fileOf } from '../../correlation/correlations.ts';
import { type LogOwner, requests, SLICE_SCHEME, sourceUriOf, visibleText } from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { badgeOf } from './badgeText.ts';

/**
 * Marks logs with their server's id, in the explorer and on tabs: all of them if that is set, and otherwise those
 * that are in view under the same name. It never causes logs to be read: badges appear once the servers have been
 * identified for another reason.
 */
export function badgeLogs(server: ServerProcess, incidents: IncidentsView): vscode.Disposable {
  const changed = new vscode.EventEmitter<undefined>();
  let owners: ReadonlyMap<string, LogOwner> = new Map();
  let namesakes = namesakesAmong(vscode.window.visibleTextEditors);
  const refresh = async (): Promise<void> => {
    if (!isOn() && namesakes.size === 0) return;
    const answer = await server.requestIfRunning(requests.owners, {});
    // Null while the servers are being identified again. Keep the old badges until then.
    if (!answer) return;
    owners = ownersByFile(answer);
    changed.fire(undefined);
  };
  return vscode.Disposable.from(
    changed,
    server.onDidLearnMore(({ members }) => members && refresh()),
    // The server announces nothing if a request for the incidents identified the servers.
    incidents.onDidAnswer(() => incidents.answer && refresh()),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (!change.affectsConfiguration(SETTING)) return;
      changed.fire(undefined);
      void refresh();
    }),
    vscode.window.onDidChangeVisibleTextEditors((editors) => {
      const hadNamesakes = namesakes.size > 0;
      namesakes = namesakesAmong(editors);
      if (hadNamesakes) changed.fire(undefined);
      void refresh();
    }),
    vscode.window.registerFileDecorationProvider({
      onDidChangeFileDecorations: changed.event,
      provideFileDecoration: (uri) =>
        isOn() || namesakes.has(logUriOf(uri)) ? decoration(owners.get(logUriOf(uri))) : undefined,
    }),
  );
}

const SETTING = 'logLens.nodes.badges';

const isOn = (): boolean => vscode.workspace.getConfiguration().get<boolean>(SETTING, false);

/** Maps each file to its server. A file with logs of several servers is left out. */
function ownersByFile(owners: readonly LogOwner[]): ReadonlyMap<string, LogOwner> {
  const entries = owners.map((owner) => [fileOf(owner.uri).toString(), owner] as const);
  const byFile = new Map(entries);
  for (const [file, { label }] of entries) if (byFile.get(file)?.label !== label) byFile.delete(file);
  return byFile;
}

/** Returns the uri of a log, or of the log that a slice comes from. */
const logUriOf = (uri: vscode.Uri): string =>
  uri.scheme === SLICE_SCHEME ? vscode.Uri.parse(sourceUriOf(uri.toString())).toString() : uri.toString();

/** Returns the URIs of the logs that have the same file name as another one, such as `zookeeper.log`. */
function namesakesAmong(editors: readonly vscode.TextEditor[]): ReadonlySet<string> {
  const uris = [...new Set(editors.map(({ document }) => logUriOf(document.uri)))];
  const nameOf = (uri: string): string => uri.slice(uri.lastIndexOf('/'));
  return new Set(uris.filter((uri) => uris.some((other) => other !== uri && nameOf(other) === nameOf(uri))));
}

function decoration(owner: LogOwner | undefined): vscode.FileDecoration | undefined {
  if (!owner) return undefined;
  return new vscode.FileDecoration(badgeOf(owner.myid), visibleText(owner.label));
}

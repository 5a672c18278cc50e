import * as vscode from 'vscode';
import { fileOf } from '../../correlation/correlations.ts';
import {
  type LogOwner,
  type OwnersAnswer,
  requests,
  SLICE_SCHEME,
  sourceUriOf,
  visibleText,
} from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { badgeOf } from './badgeText.ts';

/**
 * Marks logs with their server's id, in the explorer and on tabs. It never causes logs to be read: badges
 * appear once the servers have been identified for another reason.
 */
export function badgeLogs(server: ServerProcess, incidents: IncidentsView): vscode.Disposable {
  const changed = new vscode.EventEmitter<undefined>();
  let owners: ReadonlyMap<string, LogOwner> = new Map();
  const refresh = async (): Promise<void> => {
    const client = await server.client();
    const answer = await client.sendRequest<OwnersAnswer>(requests.owners, {});
    // Null while the servers are being identified again. Keep the old badges until then.
    if (!answer) return;
    owners = ownersByFile(answer);
    changed.fire(undefined);
  };
  return vscode.Disposable.from(
    changed,
    server.onDidLearnMore(({ members }) => {
      if (members && isOn()) refresh().catch(() => undefined);
    }),
    // The server announces nothing if a request for the incidents identified the servers.
    incidents.onDidAnswer(() => {
      if (isOn() && incidents.answer) refresh().catch(() => undefined);
    }),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (!change.affectsConfiguration(SETTING)) return;
      changed.fire(undefined);
      if (isOn() && server.started) refresh().catch(() => undefined);
    }),
    vscode.window.registerFileDecorationProvider({
      onDidChangeFileDecorations: changed.event,
      provideFileDecoration: (uri) => (isOn() ? decoration(owners.get(logUriOf(uri))) : undefined),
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

function decoration(owner: LogOwner | undefined): vscode.FileDecoration | undefined {
  if (!owner) return undefined;
  return new vscode.FileDecoration(badgeOf(owner.myid), visibleText(owner.label));
}

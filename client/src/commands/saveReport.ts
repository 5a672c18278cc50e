import { t } from '#translate';
import * as vscode from 'vscode';
import { type ReportParams, type ReportSubject, requests } from '#protocol';
import { withProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { isMarkdown, reportViewer } from './reportViewer.ts';

/** A row of the Incidents view. For a link on a page, `at` is the start of the occurrence that it shows. */
export type FindingRow = IncidentBranch & { readonly at?: number | undefined };

/** Returns the incident or problem of a row, if it has one. */
export function reportSubjectOf(row: FindingRow | undefined): ReportSubject | undefined {
  if (row?.kind === 'problem')
    return { began: row.problem.from, problem: { title: row.problem.title, at: row.at } };
  return row?.kind === 'incident' ? { began: row.incident.from } : undefined;
}

/** Saves a report on one incident or problem, or on all of them. */
export const saveReport = (
  services: Services,
  row: FindingRow | undefined,
  target: vscode.Uri | undefined,
): Promise<void> => saveReportAbout(services, reportSubjectOf(row) ?? {}, target);

/** Writes a report. Asks where to save it unless `target` is given. */
export async function saveReportAbout(
  { server, notes }: Services,
  about: ReportSubject,
  target?: vscode.Uri,
): Promise<void> {
  const file = target ?? (await askForTarget(about.began ?? about.from));
  if (!file) return;
  const params: ReportParams = {
    about,
    notesUri: notes.file?.toString(),
    format: isMarkdown(file.path) ? 'markdown' : 'html',
  };
  const text = await withProgress(t('Writing the report…'), async (token) => {
    const client = await server.client();
    return client.request(requests.report, params, token);
  });
  if (text === undefined) return;
  const edit = new vscode.WorkspaceEdit();
  edit.createFile(file, { overwrite: true, contents: new TextEncoder().encode(text) });
  if (!(await vscode.workspace.applyEdit(edit)))
    throw new Error(
      t("Cannot write {0}. Check the folder's permissions, or save the report elsewhere.", baseName(file)),
    );
  // The command ends without waiting for the user's answer.
  void offerToOpen(file);
}

const baseName = ({ path }: vscode.Uri): string => path.slice(path.lastIndexOf('/') + 1);

async function askForTarget(from: number | undefined): Promise<vscode.Uri | undefined> {
  const name =
    from === undefined ? 'incidents.html' : `incident-${new Date(from).toISOString().slice(0, 10)}.html`;
  const folder = defaultFolder();
  return vscode.window.showSaveDialog({
    title: t('Save Report'),
    filters: { [t('Web page')]: ['html'], Markdown: ['md'] },
    ...(folder ? { defaultUri: vscode.Uri.joinPath(folder, name) } : {}),
  });
}

export const defaultFolder = (): vscode.Uri | undefined =>
  vscode.workspace.workspaceFolders?.[0]?.uri ?? folderOfOpenFile();

/** Without a workspace, the logs are in tabs, and the report goes next to them. */
function folderOfOpenFile(): vscode.Uri | undefined {
  const [file] = vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .flatMap(({ input }) =>
      input instanceof vscode.TabInputText && input.uri.scheme === 'file' ? input.uri : [],
    );
  return file && vscode.Uri.joinPath(file, '..');
}

async function offerToOpen(file: vscode.Uri): Promise<void> {
  const open = t('Open');
  if ((await vscode.window.showInformationMessage(t('Saved {0}', baseName(file)), open)) !== open) return;
  const isRemote = vscode.env.remoteName !== undefined;
  const viewer = reportViewer(file.path, { platform: process.platform, isRemote });
  if (viewer === 'browser') await vscode.env.openExternal(file);
  else await vscode.commands.executeCommand(viewer === 'editor' ? 'vscode.open' : 'revealFileInOS', file);
}

import * as vscode from 'vscode';

export const WARNING = new vscode.ThemeIcon('warning', new vscode.ThemeColor('list.warningForeground'));
export const ERROR = new vscode.ThemeIcon('error', new vscode.ThemeColor('list.errorForeground'));

/** Returns the icon of a record. Only warnings and errors stand out. */
export function levelIcon(level: string | undefined): vscode.ThemeIcon {
  if (level === 'ERROR' || level === 'FATAL') return ERROR;
  if (level === 'WARN') return WARNING;
  return new vscode.ThemeIcon('circle-small');
}

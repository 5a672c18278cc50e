// The buttons of a correlation's quick pick, and of its rows.
import { t } from '#translate';
import * as vscode from 'vscode';

export const SHOW_INCIDENT: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('book'),
  get tooltip() {
    return t('Show the cause and what to do');
  },
};

export const ALL_LOGS: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('list-flat'),
  get tooltip() {
    return t('All Logs');
  },
};

export const ASK: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('comment-discussion'),
  get tooltip() {
    return t('Ask an Assistant');
  },
};

/** The button that corrects a wrong clock, shown on the rows that it affects. */
export const CORRECT_CLOCK: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('clock'),
  get tooltip() {
    return t('Correct This Clock…');
  },
};

export const OPEN_SLICE: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('go-to-search'),
  get tooltip() {
    return t('Open Around This Time');
  },
};

export const UNFOLD_SERVER: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('unfold'),
  get tooltip() {
    return t('Show the other logs of this server');
  },
};

import { t } from '#translate';
import * as vscode from 'vscode';
import { type GcVerdict, visibleText } from '#protocol';
import { OPEN_HIT } from '../commands/ids.ts';
import { fileAndLine } from './labels.ts';
import { formatIcon } from './formatIcon.ts';
import { longestPause } from './gcText.ts';
import { WARNING } from './icons.ts';

/** Builds a row with a server's GC verdict. A click opens its longest pause. */
export function gcItem({ node, verdict, words, pauses, logs }: GcVerdict): vscode.TreeItem {
  const [log = ''] = logs;
  const item = new vscode.TreeItem(node === undefined ? fileAndLine(log, undefined) : 'GC');
  item.description = visibleText(words);
  item.tooltip = visibleText(`GC: ${words}`);
  item.iconPath =
    verdict === 'paused' ? WARNING : new vscode.ThemeIcon(verdict === 'none' ? formatIcon('gc') : 'question');
  item.contextValue = 'gc';
  const longest = longestPause(pauses);
  if (longest) {
    const { uri, line, byteOffset, from, text } = longest;
    const hit = { line, byteOffset, instant: from, deltaMs: 0, text };
    item.command = { title: t('Open'), command: OPEN_HIT, arguments: [{ log: { uri }, hit }] };
  }
  return item;
}

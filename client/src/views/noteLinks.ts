import * as vscode from 'vscode';
import { BUNDLE_SCHEME, commandLink, type LineLocation } from '#protocol';
import { OPEN_NOTED_LINE } from '../commands/ids.ts';

/** A link in notes. Its location is that in the notes. */
export interface NoteLink extends LineLocation {
  /** The line that it names. */
  readonly target: LineLocation;
}

/** A link to a line, with its label and its relative target: `[server 1 · 10:00:02](zk-1/zookeeper.log#L7)`. */
const LINK = /\[([^[\]]{0,1000})\]\(([^\s#:()[\]]{1,8000})#L([1-9]\d{0,11})\)/dg;

/**
 * Makes the links of "Add to Notes" lead to where their lines are now. VS Code would open the old path after a
 * rotation, and knows no path into an archive.
 */
export const noteLinks: vscode.DocumentLinkProvider = {
  provideDocumentLinks: (document) =>
    [...document.getText().matchAll(LINK)].flatMap((match) => {
      const { 0: whole, 1: label = '', 2: path = '', 3: lineNumber, index, indices } = match;
      const isInArchive = document.uri.scheme === BUNDLE_SCHEME || path.includes('%21/');
      if (!isInArchive && !/\s·\s/.test(label)) return [];
      const file = vscode.Uri.joinPath(document.uri, '..', vscode.Uri.parse(`path:${path}`).path);
      const link: NoteLink = {
        uri: document.uri.toString(),
        line: document.positionAt(index).line,
        target: {
          uri: (isInArchive ? file.with({ scheme: BUNDLE_SCHEME }) : file).toString(),
          line: Number(lineNumber) - 1,
        },
      };
      const start = document.positionAt(indices?.[2]?.[0] ?? index);
      const range = new vscode.Range(start, document.positionAt(index + whole.length - ')'.length));
      return new vscode.DocumentLink(range, vscode.Uri.parse(commandLink(OPEN_NOTED_LINE, link)));
    }),
};

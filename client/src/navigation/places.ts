import type { TextEditor } from 'vscode';

/** Puts an editor back. VS Code makes a new editor object whenever a tab is shown again, so it is passed in. */
export type PutBack = (editor: TextEditor) => Promise<void>;

/** Where the editors were before one correlation moved them, by their column and log. */
export type Places = Map<string, PutBack>;

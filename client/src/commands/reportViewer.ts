/** Whether a report with this path is written as Markdown, and not as HTML. */
export const isMarkdown = (path: string): boolean => path.toLowerCase().endsWith('.md');

/** Chooses the program that shows a saved report. */
export function reportViewer(
  path: string,
  { platform, isRemote }: { readonly platform: string; readonly isRemote: boolean },
): 'editor' | 'browser' | 'file manager' {
  // A browser cannot open a file on a remote machine.
  if (isMarkdown(path) || isRemote) return 'editor';
  // On Windows, `openExternal` fails for a path that is not ASCII (microsoft/vscode#88273).
  return platform === 'win32' && /\P{ASCII}/u.test(path) ? 'file manager' : 'browser';
}

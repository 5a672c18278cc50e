import { pathOfUri } from '../files/fileUris.ts';
import type { ShareParams, ShareSummary } from '../protocol/share.ts';
import { packageVersion } from '../version.ts';
import type { Context } from './context.ts';
import { shareReporter } from './shareRead.ts';

export async function shareLogs(
  { editor, connection }: Context,
  { about, zipUri, notesUri, progressToken }: ShareParams,
  signal: AbortSignal,
): Promise<ShareSummary> {
  const snapshot = await editor.workspace.snapshot(undefined, signal);
  // Imported only here, so that the server starts without the libraries that it needs.
  const { share } = await import('../share/share.ts');
  const request = {
    about,
    zipPath: pathOfUri(zipUri),
    keepsNames: false,
    notes: { notesUri, texts: editor.documents },
    version: packageVersion(),
  };
  return share(snapshot, request, { signal, progress: shareReporter(connection, progressToken) });
}

import { t } from '#translate';
import * as vscode from 'vscode';
import {
  BUNDLE_SCHEME,
  type BundleReadParams,
  bundleRequests,
  type BundleStat,
  type Request,
  type SystemProblem,
} from '#protocol';
import type { ServerProcess } from '../connection/languageClient.ts';
import { type ReadOnlyFiles, serveReadOnly } from '../documents/readOnlyFiles.ts';

const CHUNK_BYTES = 4 << 20;
/** The largest file that is served whole. Larger ones open as slices. */
const MAX_BYTES = 256 << 20;

/** Serves the contents of archives as read-only files. The language server extracts them. */
export function serveBundles(server: ServerProcess): vscode.Disposable {
  async function request<Params, Answer>(
    method: Request<Params, Answer>,
    params: NoInfer<Params>,
    uri: vscode.Uri,
  ): Promise<Answer> {
    try {
      const client = await server.client();
      return await client.request(method, params);
    } catch (error) {
      const { data } = error as { readonly data?: Partial<SystemProblem> };
      if (data?.code === 'ENOENT') throw vscode.FileSystemError.FileNotFound(uri);
      throw vscode.FileSystemError.Unavailable(error instanceof Error ? error.message : String(error));
    }
  }
  const stat = async (uri: vscode.Uri): Promise<BundleStat> =>
    request(bundleRequests.stat, { uri: uri.toString() }, uri);
  const files: ReadOnlyFiles = {
    stat: async (uri) => {
      const { kind, bytes, changedMs } = await stat(uri);
      const type = kind === 'file' ? vscode.FileType.File : vscode.FileType.Directory;
      return { type, ctime: 0, mtime: changedMs, size: bytes, permissions: vscode.FilePermission.Readonly };
    },
    readDirectory: async (uri) => {
      const entries = await request(bundleRequests.list, { uri: uri.toString() }, uri);
      return entries.map(({ name, kind }): [string, vscode.FileType] => [
        name,
        kind === 'folder' ? vscode.FileType.Directory : vscode.FileType.File,
      ]);
    },
    readFile: async (uri) => {
      const parts: Buffer[] = [];
      for (let offset = 0; ;) {
        const params: BundleReadParams = { uri: uri.toString(), from: offset, bytes: CHUNK_BYTES };
        const { base64 } = await request(bundleRequests.read, params, uri);
        const bytes = Buffer.from(base64, 'base64');
        parts.push(bytes);
        offset += bytes.length;
        if (bytes.length < CHUNK_BYTES) return Buffer.concat(parts);
        if (offset > MAX_BYTES)
          throw vscode.FileSystemError.Unavailable(
            t('The extracted file is larger than 256 MiB. Use "Open Around This Time" to read part of it.'),
          );
      }
    },
  };
  return serveReadOnly(BUNDLE_SCHEME, files, t('Files inside an archive are read-only.'));
}

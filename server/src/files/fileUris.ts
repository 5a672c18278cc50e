import { sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { BUNDLE_SCHEME, canonicalUriPath } from '../protocol/documentUris.ts';

/** A path that needs no escaping in a URI. This avoids the URL parser for thousands of names. */
const PLAIN = /^(?:\/[\w-][\w.-]*)+$/;

const isPlain = (path: string): boolean => sep === '/' && PLAIN.test(path);

const ON_DISK = new RegExp(`^(file|${BUNDLE_SCHEME}):(?://([^/?#]*))?(/[^?#]*)`);

/**
 * Returns the one spelling of a file's or archive entry's URI that the server uses, so that URIs can be
 * compared as strings. It is that of VS Code's `Uri.toString()`. Fragments and other URIs are unchanged.
 */
export const canonicalUri = (uri: string): string =>
  uri.replace(ON_DISK, (_, scheme: string, host: string | undefined, path: string) => {
    const authority = canonicalUriPath(host?.toLowerCase() ?? '').replace(/^localhost$/, '');
    return `${scheme}:${scheme === 'file' || authority ? '//' : ''}${authority}${canonicalUriPath(path)}`;
  });

/** Returns the canonical URI of a file or folder on disk. */
export const uriOfFile = (path: string): string =>
  isPlain(path) ? `file://${path}` : canonicalUri(pathToFileURL(path).href);

/** Returns the path of a `file:` URI. Throws if it is not on this machine. */
export function pathOfUri(uri: string): string {
  const path = uri.slice('file://'.length);
  return uri.startsWith('file:///') && isPlain(path) ? path : fileURLToPath(uri);
}

/** Returns the path of a local `file:` URI, or undefined for any other URI. */
export function localPath(uri: string): string | undefined {
  try {
    return uri.startsWith('file:') ? pathOfUri(uri) : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a canonical URI is inside a folder, at any depth. */
export const isInFolder = (uri: string, folder: string): boolean =>
  uri.startsWith(folder.endsWith('/') ? folder : `${folder}/`);

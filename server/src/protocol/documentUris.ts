// URIs of documents that are not on disk: slices of logs, and entries in archives.

/**
 * Scheme of a read-only document that shows part of a log. Its path ends in the log's name and the line
 * range.
 */
export const SLICE_SCHEME = 'log-lens-slice';

/** A part of a log. It holds whole records, unless a single record is longer than a slice. */
export interface Slice {
  /** URI of the log. */
  source: string;
  /** Bytes `[fromByte, toByte)` of its text. */
  fromByte: number;
  toByte: number;
  /** Lines `[fromLine, toLine)` of it, 0-based. */
  fromLine: number;
  toLine: number;
  /** Checksum of those bytes, to detect that the log has changed. */
  sum: number;
}

/** Builds the URI of a slice's document. `title` is appended to the log's name: `(lines 1–20)`. */
export function sliceUri(slice: Slice, title: string): string {
  const path = /^[\w.+-]+:(?:\/\/[^/?#]*)?([^?#]*)/.exec(slice.source)?.[1] ?? '';
  return `${SLICE_SCHEME}:${path}${encodeURIComponent(` ${title}`)}?${encodeURIComponent(JSON.stringify(slice))}`;
}

/** Parses a slice URI in any encoding. Undefined for any other URI. */
export function parseSliceUri(uri: string): Slice | undefined {
  if (!uri.startsWith(`${SLICE_SCHEME}:`)) return undefined;
  try {
    const query = /\?([^#]*)/.exec(uri)?.[1] ?? '';
    const slice = JSON.parse(decodeURIComponent(query)) as Slice;
    const { source, fromByte, toByte, fromLine, toLine, sum } = slice;
    const areIntegers = [fromByte, toByte, fromLine, toLine, sum].every((count) =>
      Number.isSafeInteger(count),
    );
    return areIntegers &&
      typeof source === 'string' &&
      fromByte >= 0 &&
      fromByte <= toByte &&
      fromLine <= toLine
      ? slice
      : undefined;
  } catch {
    return undefined;
  }
}

/** Extends a slice to the lines of its document, which keeps its URI while it follows the end of its log. */
export const grownSlice = (slice: Slice, documentLines = 0): Slice => ({
  ...slice,
  toLine: Math.max(slice.toLine, slice.fromLine + documentLines - 1),
});

/** Returns the URI of a slice's log, or any other URI unchanged. */
export const sourceUriOf = (uri: string): string => parseSliceUri(uri)?.source ?? uri;

/** Scheme of the entries in an archive. */
export const BUNDLE_SCHEME = 'log-lens-bundle';

/** File extensions of archives and compressed files. */
export const BUNDLE_EXTENSION = /\.(?:gz|tgz|zst|tzst|xz|txz|bz2|tbz2?|lz4|snappy|tar|zip|7z|rar)$/i;

/** An archive and a location in it. */
export interface BundleLocation {
  /** `file:` URI of the archive. */
  file: string;
  /** One path for each level of nested archives. The last is the target, and '' is an archive's root. */
  inside: string[];
}

/**
 * Builds the URI of a location in an archive, with `!` after each archive:
 * `log-lens-bundle:/cases/node8.tar.gz%21/var/log/zookeeper.log`. A trailing `!` in a name is doubled, so
 * that it is not mistaken for an archive. Encoded as VS Code encodes URIs.
 */
export function bundleUri({ file, inside }: BundleLocation): string {
  const [, authority = '', path = ''] = /^file:(?:\/\/([^/?#]*))?([^?#]*)/.exec(file) ?? [];
  const outer = path.split('/').map((segment) => escapeTrailingBangs(tryDecode(segment)));
  const inner = inside.map((innerPath) =>
    innerPath.split('/').map(escapeTrailingBangs).map(encodeSegment).join('/'),
  );
  const fullPath = [outer.map(encodeSegment).join('/'), ...inner].join(`${encodeSegment('!')}/`);
  return `${BUNDLE_SCHEME}:${authority === '' ? '' : `//${authority}`}${fullPath}`;
}

/** Parses an archive URI in any encoding. Undefined for any other URI. */
export function parseBundleUri(uri: string): BundleLocation | undefined {
  const match = /^log-lens-bundle:(?:\/\/([^/?#]*))?(\/[^?#]*)/.exec(uri);
  if (!match) return undefined;
  const levels: string[][] = [[]];
  for (const segment of (match[2] ?? '').split('/').map(tryDecode)) {
    const bangCount = countTrailingBangs(segment);
    const name = segment.slice(0, segment.length - bangCount) + '!'.repeat(Math.floor(bangCount / 2));
    levels.at(-1)?.push(name);
    if (bangCount % 2 === 1) levels.push([]);
  }
  const [outer = [], ...inside] = levels.map((names) => names.join('/'));
  if (inside.length === 0) return undefined;
  const path = String(outer).split('/').map(encodeSegment).join('/');
  return { file: `file://${match[1] ?? ''}${path}`, inside };
}

const escapeTrailingBangs = (name: string): string => name + '!'.repeat(countTrailingBangs(name));

/** Counts the trailing `!` of a name. */
function countTrailingBangs(name: string): number {
  let start = name.length;
  while (name[start - 1] === '!') start--;
  return name.length - start;
}

/** Encodes the path of a URI as VS Code's `Uri.toString()` does, which has drive letters in lower case. */
export const canonicalUriPath = (path: string): string =>
  path
    .replace(/^\/[a-z](?=:|%3A)/i, (drive) => drive.toLowerCase())
    .replace(/[^/]+/g, (segment) => encodeSegment(tryDecode(segment)));

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Encodes a path segment as VS Code's `Uri.toString()` does. */
const encodeSegment = (name: string): string =>
  encodeURIComponent(name.replace(/\p{Surrogate}/gu, '\ufffd')).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );

const TEXT_PREFIX = 'log-lens-text:/';

/** Returns the URI for a text that is in no file or editor. Answers refer to it by `name`. */
export const uriOfText = (name: string): string => TEXT_PREFIX + name;

/** Returns the name in a URI from {@link uriOfText}, ignoring any fragment. Undefined for other URIs. */
export const nameOfText = (uri: string): string | undefined =>
  uri.startsWith(TEXT_PREFIX) ? uri.slice(TEXT_PREFIX.length).split('#')[0] : undefined;

import { t } from '#translate';
import { hasTarChecksum, TAR_BLOCK } from './tarHeader.ts';

/** A compression or archive format. */
export type ArchiveFormat =
  | 'gzip'
  | 'zstd'
  | 'xz'
  | 'bzip2'
  | 'lz4'
  | 'snappy'
  | 'zip'
  | 'tar'
  | UnsupportedFormat;

/** Formats that are recognised but not supported. */
export type UnsupportedFormat = '7z' | 'rar' | 'compress' | 'legacy lz4';

/** Why an archive entry is skipped. */
export type SkipReason = 'link' | 'device' | 'encrypted' | 'method' | 'overlap';

/** Called at most once for each skipped archive entry. */
export type OnSkipped = (reason: SkipReason, name: string) => void;

/** The magic numbers of the formats. */
const MAGICS: readonly (readonly [format: ArchiveFormat, offset: number, magic: readonly number[]])[] = [
  ['gzip', 0, [0x1f, 0x8b]],
  ['zstd', 0, [0x28, 0xb5, 0x2f, 0xfd]],
  ['zip', 0, [0x50, 0x4b, 0x03, 0x04]],
  ['xz', 0, [0xfd, 0x37, 0x7a, 0x58, 0x5a]],
  ['bzip2', 0, [0x42, 0x5a, 0x68]],
  ['lz4', 0, [0x04, 0x22, 0x4d, 0x18]],
  ['snappy', 0, [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00]],
  ['7z', 0, [0x37, 0x7a, 0xbc, 0xaf, 0x27, 0x1c]],
  ['rar', 0, [0x52, 0x61, 0x72, 0x21, 0x1a, 0x07]],
  ['compress', 0, [0x1f, 0x9d]],
  ['legacy lz4', 0, [0x02, 0x21, 0x4c, 0x18]],
  ['tar', 257, [0x75, 0x73, 0x74, 0x61, 0x72]],
];

/** Bytes of a file that {@link archiveFormatOf} reads. */
export const MAGIC_BYTES = TAR_BLOCK;

/**
 * Identifies a compression or archive format by the first {@link MAGIC_BYTES} of a file. Undefined if it has
 * none.
 */
export function archiveFormatOf(bytes: Uint8Array): ArchiveFormat | undefined {
  const found = MAGICS.find(([, offset, magic]) =>
    magic.every((byte, index) => bytes[offset + index] === byte),
  );
  if (found) return found[0];
  if (beginsWithSkippableFrame(bytes)) return 'zstd';
  // A tar in V7 format and the label of `tar -V` have no magic.
  return hasTarChecksum(bytes) ? 'tar' : undefined;
}

/** Whether a skippable zstd frame starts here (RFC 8878, 3.1.2). pzstd writes one before each frame. */
export const beginsWithSkippableFrame = (bytes: Uint8Array): boolean =>
  ((bytes[0] ?? 0) & 0xf0) === 0x50 && bytes[1] === 0x2a && bytes[2] === 0x4d && bytes[3] === 0x18;

/** The commands that extract the unsupported formats. */
const PROGRAMS: Readonly<Record<UnsupportedFormat, string>> = {
  '7z': '7z x',
  rar: 'unrar x',
  compress: 'gzip -d',
  'legacy lz4': 'lz4 -d',
};

export const isUnsupported = (format: ArchiveFormat): format is UnsupportedFormat => format in PROGRAMS;

/** Advises how to extract a file in an unsupported format. */
export const unsupportedFormatAdvice = (format: UnsupportedFormat): string =>
  t('{0} is not supported. Extract the file with {1}', format, PROGRAMS[format]);

// Recognises the files that hold or describe logs, but are none.
import { dirname } from 'node:path';
import { t } from '#translate';
import {
  archiveFormatOf,
  isUnsupported,
  MAGIC_BYTES,
  unsupportedFormatAdvice,
} from '../../decoders/unpack/archiveFormat.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { MANIFEST_NAME, parseManifest } from '../../zookeeper/collection.ts';
import { parseShareManifest, SHARE_MANIFEST_NAME } from '../../zookeeper/shareManifest.ts';
import { isNote } from '../discover.ts';
import {
  countFences,
  hasLogName,
  MAX_NOTES_BYTES,
  mayBeNotes,
  notesTooLargeText,
} from '../excerpts/notesLog.ts';
import { asExport, asLines, knownFile, type Recogniser } from './candidate.ts';

export const archive: Recogniser = ({ uri, fingerprint, headBytes }) => {
  const format = archiveFormatOf(headBytes.subarray(0, MAGIC_BYTES));
  if (!format) return undefined;
  const reason = isUnsupported(format)
    ? unsupportedFormatAdvice(format)
    : t('archive or compressed file ({0}); open it as a log bundle', format);
  return { uri, problem: 'foreign', reason, fingerprint };
};

/** Takes an export whose lines cannot be read one by one. */
export const wholeExport: Recogniser = (file) => (asExport(file)?.isRefused ? anyExport(file) : undefined);

export const anyExport: Recogniser = (file) => {
  const { isRefused: _isRefused, reason, ...found } = asExport(file) ?? {};
  return reason === undefined ? undefined : knownFile(file, { reason, ...found });
};

export const collectionManifest: Recogniser = (file) => {
  const { name, namingPath, headBytes } = file;
  if (name !== MANIFEST_NAME || namingPath === undefined) return undefined;
  const manifest = parseManifest(headBytes.toString());
  if (!manifest) return undefined;
  return {
    ...knownFile(file, { reason: t('description of a collection') }),
    looksLikeLog: false,
    manifest: { ...manifest, folder: dirname(namingPath) },
  };
};

/** More than the manifest of the most files that a folder may have. */
const MAX_SHARE_MANIFEST_BYTES = 32 << 20;

export const shareManifest: Recogniser = async (file) => {
  if (file.name !== SHARE_MANIFEST_NAME) return undefined;
  const bytes = await file.access.read((source) => bytesAt(source, 0, MAX_SHARE_MANIFEST_BYTES));
  const shared = parseShareManifest(bytes.toString());
  return (
    shared && { ...knownFile(file, { reason: t('description of shared logs') }), looksLikeLog: false, shared }
  );
};

export const oversizedNotes: Recogniser = async (file) => {
  if (file.source.size <= MAX_NOTES_BYTES) return undefined;
  const { head, verdict } = await asLines(file);
  const fences = countFences(head.lines);
  const hasSeveralBlocks = fences > 2 && !hasLogName(file.name);
  const onlyQuotesLog =
    'refusals' in verdict && fences > 0 && verdict.refusals.some(({ isPartialMatch }) => isPartialMatch);
  const isOnlyMarkdown = 'refusals' in verdict && isNote(file.name);
  const isNotes =
    hasSeveralBlocks || isOnlyMarkdown || (onlyQuotesLog && mayBeNotes(file.name, file.headBytes));
  return isNotes ? knownFile(file, { reason: notesTooLargeText(), isOverLimit: true }) : undefined;
};

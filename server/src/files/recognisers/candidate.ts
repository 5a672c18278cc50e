import { cached } from '../../log/cached.ts';
import { recogniseFile } from '../../passes/recogniseFile.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { documentExportIn } from '../exports/exports.ts';
import type { LogFile, Unusable } from '../logFile.ts';
import type { LogReader, OpenedLog } from '../logReader.ts';

/** A file to recognise. */
export interface FileToRecognise {
  readonly uri: string;
  readonly name: string;
  /** Set if it is a separate file on disk. */
  readonly path?: string | undefined;
  /** The path that identifies its server. */
  readonly namingPath?: string | undefined;
  readonly fingerprint: string;
  /** Its bytes, while it is being recognised. */
  readonly source: ByteSource;
  /** Its bytes, afterwards. */
  readonly access: Pick<OpenedLog, 'read' | 'isConverted'>;
  readonly reader: LogReader;
}

/** A file, and the first bytes that the recognisers share. No result may refer to it, or they would stay in memory. */
export interface Candidate extends FileToRecognise {
  readonly headBytes: Buffer;
}

/** What the log formats make of a file's lines. */
export const asLines = cached(({ name, source, path, headBytes }: Candidate) =>
  recogniseFile(name, source, path, headBytes),
);

/** What a file is as a JSON or CSV export. */
export const asExport = cached((file: Candidate) => documentExportIn(file));

type Result = LogFile | Unusable | undefined;

/** Opens one kind of file, or returns undefined to leave the file to the next recogniser. */
export type Recogniser = (file: Candidate) => Result | Promise<Result>;

/** Describes a file of a known kind that is not read as a log itself. */
export const knownFile = (
  { uri, fingerprint, access }: Candidate,
  found: Pick<Unusable, 'reason' | 'convertedUri' | 'isOverLimit'>,
): Unusable => ({
  uri,
  problem: 'foreign',
  fingerprint,
  isKnown: true,
  looksLikeLog: !found.convertedUri,
  ...(found.convertedUri !== undefined && { read: access.read }),
  ...found,
});

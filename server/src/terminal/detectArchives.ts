import { t } from '#translate';
import { basename } from 'node:path';
import { LogCatalogue } from '../files/catalogue.ts';
import { isArchiveName } from '../files/discover.ts';
import { isLog, type LogFile, type Unusable } from '../files/logFile.ts';
import { HEAD_BYTES, headOf } from '../formats/detect.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import { clocksOf } from '../workspace/clocks/zones.ts';
import type { Settings } from '../workspace/settings.ts';
import { displayPath, warn } from './display.ts';
import { filesUnder, uriOfPath } from './expandPaths.ts';

/** Detects the files in an archive, or one of them. Returns undefined for any other path. */
export async function detectInArchive(path: string, settings: Settings): Promise<Detection[] | undefined> {
  if (!isArchiveName(basename(path)) && !parseBundleUri(uriOfPath(path))) return undefined;
  const catalogue = new LogCatalogue();
  const { uris, unusable } = await filesUnder(path, catalogue.bundles);
  for (const { uri, reason } of unusable) warn(t('{0}: {1}', displayPath(uri), reason));
  // The file is not an archive despite its name, so it is read directly.
  if (uris.some((uri) => !parseBundleUri(uri))) return undefined;
  const { logs, unusable: nonLogs } = await catalogue.findAll(uris);
  const clocks = await clocksOf(logs, settings);
  const detected = await Promise.all(
    logs.filter((log) => !isExport(log)).map((log) => detectionOf(log, clocks)),
  );
  return [...detected, ...nonLogs.filter((file) => !isExport(file)).map(nonLogDetection)].sort((a, b) =>
    a.file < b.file ? -1 : 1,
  );
}

/**
 * Whether a file is a JSON or CSV export. A log that is out of order is converted too, but keeps its name, and does
 * not count.
 */
const isExport = (file: LogFile | Unusable): boolean =>
  file.convertedUri !== undefined &&
  (!isLog(file) || basename(displayPath(file.convertedUri)) !== basename(displayPath(file.uri)));

/** Detects the log in a JSON or CSV export. Returns undefined for any other file. */
export async function detectExported(path: string, settings: Settings): Promise<Detection[] | undefined> {
  const file = await new LogCatalogue().find(uriOfPath(path));
  return file.convertedUri !== undefined && isExport(file)
    ? detectInArchive(displayPath(file.convertedUri), settings)
    : undefined;
}

async function detectionOf(log: LogFile, clocks: Awaited<ReturnType<typeof clocksOf>>): Promise<Detection> {
  const { format, confidence, reason, dialect } = log.recognition;
  const zone = clocks.get(log.uri)?.zone;
  const hasDates = dialect.timeBase === 'local' || dialect.timeBase === 'utc';
  const detection: Detection = {
    file: displayPath(log.uri),
    format: format.id,
    confidence,
    dialect: dialect.name,
    reason,
    refusals: [],
    ...(zone && hasDates && { zone: { name: zone.name, reason: zone.reason, assumed: zone.assumed } }),
  };
  if (log.decoded) return { ...detection, notes: await log.decoded.notes() };
  const head = await log.read(async (source) => {
    const bytes = new Uint8Array(Math.min(HEAD_BYTES, source.size));
    return headOf('', bytes.subarray(0, await source.read(bytes, 0)), source.size <= HEAD_BYTES);
  });
  const problem = log.compressed?.problem();
  return {
    ...detection,
    clues: (dialect.clues?.(head.lines) ?? []).map((clue) => ({ ...clue, line: clue.line + 1 })),
    ...(problem === undefined ? {} : { notes: [t('only partly read: {0}', problem)] }),
  };
}

/** Describes a file that is not a log. An attachment, such as a thread dump, has its kind as `format`. */
export const nonLogDetection = ({ uri, reason, attachment }: Unusable): Detection => ({
  file: displayPath(uri),
  format: attachment?.kind ?? null,
  confidence: attachment ? 1 : 0,
  dialect: null,
  reason,
  refusals: [],
});

/** The result that `log-lens detect --json` prints for each file. */
export interface Detection {
  file: string;
  format: string | null;
  confidence: number;
  dialect: string | null;
  reason: string;
  /** Set if `reason` only says that it is not recognised. */
  lacksReason?: true;
  /** Why other formats did not accept the file. */
  refusals: { format: string; reason: string }[];
  /** Notes on damage to the file, or on what it is used for. */
  notes?: readonly string[];
  /** The time zone in which its timestamps are read. Absent if they are not dates. */
  zone?: { name: string; reason: string; assumed: boolean };
  /**
   * The logs that share the file, such as those of several servers, or of a server and its JVM. Absent for a
   * single log.
   */
  logs?: { name: string; format: string }[];
  /** Versions, with the 1-based lines that name them. */
  clues?: { what: string; value: string; line: number }[];
  /** The number of lines. Absent if only the beginning of the file was read. */
  lines?: number;
}

import { t } from '#translate';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, resolve } from 'node:path';
import { storeStream } from '../files/archives/streamContent.ts';
import { uriOfFile } from '../files/fileUris.ts';
import { isLog, type LogFile, readingProblem, recogniseFile } from '../files/logFile.ts';
import { openLogFile } from '../files/openLogFile.ts';
import {
  specificRefusalOf,
  detectGenericLog,
  HEAD_BYTES,
  headOf,
  layoutText,
  partsIn,
  recogniseAll,
} from '../formats/detect.ts';
import type { Clock } from '../log/clock.ts';
import type { FileHead } from '../log/format.ts';
import { visibleJson, visibleText } from '../protocol/visibleText.ts';
import { zoneLabel } from '../protocol/zoneTexts.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { withLog } from '../reading/source/hole.ts';
import { plainHead } from '../reading/text/decodeText.ts';
import { clocksOf } from '../workspace/clocks/zones.ts';
import { settingFor, type Settings } from '../workspace/settings.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { detectExported, detectInArchive, type Detection, nonLogDetection } from './detectArchives.ts';
import { isPipe } from './expandPaths.ts';
import { withStandardZone } from './json.ts';
import { openPaths } from './openPaths.ts';

/** The time zones that were found for the logs in the folders of earlier files, by URI. */
type KnownZones = Map<string, Pick<Detection, 'zone'>>;

/** `log-lens detect FILE…`: prints each file's format and the confidence, or why it is not recognised. */
export async function detect(args: Arguments, print: (text: string) => void): Promise<number> {
  if (args.paths.length === 0) throw new UsageError('detect: specify one or more files');
  const zones: KnownZones = new Map();
  const detected = await mapConcurrently(args.paths, 1, (file) => detectPath(file, args.settings, zones));
  const detections = detected.flat();
  if (args.format === 'json') print(`${visibleJson(detections, 2, withStandardZone)}\n`);
  else for (const detection of detections) print(asText(detection));
  return detections.some(({ format }) => format !== null) ? 0 : 1;
}

/** Whether a path can be read only once: standard input or a pipe. */
const isStream = (path: string): boolean => path === '-' || isPipe(path);

/** Detects a file, or every possible log in an archive. */
async function detectPath(path: string, settings: Settings, zones: KnownZones): Promise<Detection[]> {
  const archiveEntries = isStream(path) ? undefined : await detectInArchive(path, settings);
  if (archiveEntries) return archiveEntries;
  const detection = await withPurposeNote(await detectFile(path, settings, zones));
  const mayBeExport = !isStream(path) && (detection.format === null || detection.format === 'zookeeper');
  return (mayBeExport ? await detectExported(path, settings) : undefined) ?? [detection];
}

/** Adds a note if the file is used only as evidence for incidents, as dmesg output is. */
async function withPurposeNote(detection: Detection): Promise<Detection> {
  const { file, dialect, notes = [] } = detection;
  const log = dialect === null || isStream(file) ? undefined : await openLogFile(uriOfFile(file));
  return log && !isLog(log) && log.attachment ? { ...detection, notes: [...notes, log.reason] } : detection;
}

async function detectFile(file: string, settings: Settings, zones: KnownZones): Promise<Detection> {
  // Windows opens a folder as an empty file.
  if ((await stat(file).catch(() => undefined))?.isDirectory())
    throw new UsageError(`${file}: ${t('is a directory')}`);
  const nonText = isStream(file) ? undefined : await detectNonText(file);
  if (nonText) return nonText;
  const { first, head, whole } = await readFileStart(file).catch((error: unknown) => {
    throw new UsageError(`${file}: ${readingProblem(error)}`);
  });
  const candidates = recogniseAll(head);
  const [best, ...others] = candidates;
  const supported = best && best.confidence >= 0.5 && best.dialect ? best : undefined;
  const accepted = supported ?? detectGenericLog(head);
  const parts = supported?.dialect ? partsIn(head, { ...supported, dialect: supported.dialect }) : [];
  const reason = accepted?.reason ?? specificRefusalOf(head);
  return {
    file,
    format: accepted?.format.id ?? null,
    confidence: accepted?.confidence ?? best?.confidence ?? 0,
    dialect: accepted?.dialect?.name ?? null,
    reason: reason ?? t('not recognised'),
    ...(reason === undefined && { lacksReason: true }),
    refusals: (supported ? others : candidates).map(({ format, reason }) => ({
      format: format.id,
      reason,
    })),
    ...(accepted && (await detectZone(file, settings, zones))),
    ...(parts.length > 1 && {
      logs: parts.map(({ name, recognition }) => ({ name, format: recognition.format.id })),
    }),
    clues: (accepted?.dialect?.clues?.(first.lines) ?? []).map((clue) => ({ ...clue, line: clue.line + 1 })),
    ...(whole && { lines: head.lines.length - (head.lines.at(-1) === '' ? 1 : 0) }),
  };
}

/** Finds a log's time zone with the help of the logs next to it, as every command does. */
async function detectZone(
  file: string,
  settings: Settings,
  zones: KnownZones,
): Promise<Pick<Detection, 'zone'>> {
  if (isStream(file)) return {};
  const known = zones.get(uriOfFile(file));
  if (known) return known;
  // A pattern may be meant for another of the named files.
  const ownZones = settings.zones.filter((zone) => settingFor([zone], resolve(file), undefined));
  const { snapshot, logs, others } = await openPaths([file], {
    ...settings,
    zones: ownZones,
    offsets: [],
    servers: [],
  });
  const [log] = logs;
  const [other] = others;
  if (!log) return other ? zoneOf(other, await clockOfOtherProgram(snapshot, other)) : {};
  const clocks = await clocksOf(snapshot.logs, settings, undefined, snapshot.otherLogs);
  // Files in one folder have the same neighbours, which are slow to open again for each of hundreds.
  for (const sibling of snapshot.logs)
    if (dirname(sibling.uri) === dirname(log.uri))
      zones.set(sibling.uri, zoneOf(sibling, clocks.get(sibling.uri)));
  return zoneOf(log, clocks.get(log.uri));
}

function zoneOf({ dialect: { timeBase } }: LogFile, clock: Clock | undefined): Pick<Detection, 'zone'> {
  if (!clock || (timeBase !== 'local' && timeBase !== 'utc')) return {};
  const { name, reason, assumed } = clock.zone;
  return { zone: { name, reason, assumed } };
}

const clockOfOtherProgram = async (snapshot: Snapshot, log: LogFile): Promise<Clock | undefined> =>
  (await snapshot.dateOtherLogs()).find((dated) => dated.log.uri === log.uri)?.clock;

/**
 * Detects notes, a supported binary file, or a known kind of file that is not a log. Otherwise
 * returns undefined.
 */
async function detectNonText(file: string): Promise<Detection | undefined> {
  const log = await openLogFile(uriOfFile(file));
  if (!isLog(log))
    return log.isKnown || (log.attachment && !log.genericLog) ? { ...nonLogDetection(log), file } : undefined;
  const { format, confidence, reason, dialect } = log.recognition;
  if (log.quoted) {
    const logs = (log.parts ?? []).map(({ uri, recognition }) => ({
      name: uri.slice(log.uri.length + 1),
      format: recognition.format.id,
    }));
    const notesReason = t('it quotes log lines or ids');
    return {
      file,
      format: format.id,
      confidence,
      dialect: dialect.name,
      reason: notesReason,
      refusals: [],
      logs,
    };
  }
  if (!log.decoded) return undefined;
  const notes = await log.decoded.notes();
  return { file, format: format.id, confidence, dialect: dialect.name, reason, refusals: [], notes };
}

/**
 * Reads the start of a file. `first` has its first lines, `head` has the lines that identify its format, and
 * `whole` is true if the file has no more.
 */
async function readFileStart(file: string): Promise<{ first: FileHead; head: FileHead; whole: boolean }> {
  const read = async (source: ByteSource): ReturnType<typeof readFileStart> => {
    const isWholeFile = source.size <= HEAD_BYTES;
    const buffer = new Uint8Array(Math.min(HEAD_BYTES, source.size));
    const bytes = buffer.subarray(0, await source.read(buffer, 0));
    const first = headOf(basename(file), plainHead(bytes), isWholeFile);
    const isUtf8 = plainHead(bytes) === bytes;
    return {
      first,
      head: isUtf8 ? (await recogniseFile(first.name, source, file)).head : first,
      whole: isWholeFile,
    };
  };
  return isStream(file)
    ? read(await storeStream(file === '-' ? process.stdin : createReadStream(file), tmpdir()))
    : withLog(file, read);
}

function asText(detection: Detection): string {
  const {
    file,
    format,
    confidence,
    dialect,
    reason,
    refusals,
    zone,
    logs = [],
    clues = [],
    notes = [],
    lines,
  } = detection;
  const name = visibleText(file);
  if (format === null) {
    const refusalLines = refusals.map(
      (refusal) => `  ${t('not {0}: {1}', refusal.format, visibleText(refusal.reason))}\n`,
    );
    const heading = detection.lacksReason
      ? t('{0}: not recognised', name)
      : t('{0}: not recognised: {1}', name, visibleText(reason));
    return `${heading}\n${refusalLines.join('')}`;
  }
  if (dialect === null) return `${t('{0}: {1}: {2}', name, format, visibleText(reason))}\n`;
  const details = [
    ...(zone ? [t('time zone {0} {1}', zoneLabel(zone.name), zone.reason)] : []),
    ...(logs.length > 0
      ? [t('{0} logs in one file: {1}', logs.length, logs.map((log) => visibleText(log.name)).join(t(', ')))]
      : []),
    ...clues.map(({ what, value, line }) => t('{0} {1} (line {2})', t(what), visibleText(value), line)),
    ...notes.map(visibleText),
    ...(lines === undefined ? [] : [lines === 1 ? t('1 line') : t('{0} lines', lines)]),
  ];
  const verdict = `${format} (${Math.round(confidence * 100)} %), ${layoutText(dialect)}`;
  return `${t('{0}: {1}: {2}', name, verdict, visibleText(reason))}\n${details.map((detail) => `  ${detail}\n`).join('')}`;
}

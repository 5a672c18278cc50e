// Builds the log of a recognised file, and those that share the file.
import { basename, join, sep } from 'node:path';
import { HEAD_BYTES, type Recognised } from '../../formats/detect.ts';
import { unlessRewritten } from '../../passes/rewritten.ts';
import type { LogFile } from '../logFile.ts';
import type { LogOnDisk, LogReader, OpenedLog } from '../logReader.ts';
import { runOnce } from '../runOnce.ts';
import { type LogInFile, onlyLinesOf } from '../serversInFile.ts';
import { cacheIfSmall } from '../smallLogs.ts';
import { withParts } from '../withParts.ts';

/** A separate function, so that the log does not keep the head of its file in memory. */
export function recognisedLog(
  {
    uri,
    namingPath,
    ...opened
  }: Omit<OpenedLog, 'dialect'> &
    Pick<LogFile, 'uri' | 'looksWrapped' | 'shortfall' | 'stated' | 'outputs'> & {
      namingPath: string | undefined;
    },
  recognition: Recognised,
  parts: readonly LogInFile[],
  reader: LogReader,
): LogFile {
  const dialect =
    parts.length > 0
      ? { ...recognition.dialect, parts: parts.map((part) => part.recognition.dialect) }
      : recognition.dialect;
  const isReadOften = opened.path !== undefined && (dialect.catalogue ?? dialect.hasPauses);
  const file = { ...opened, dialect, read: isReadOften ? cacheIfSmall(opened.read) : opened.read };
  const batched = reader.batched(file);
  const timeIndex = runOnce(
    async (control) => (await batched?.run('index', control)) ?? reader.timeIndexOf(file, control),
  );
  const isPlain = opened.path !== undefined && !opened.isConverted && !parts.some(({ lines }) => lines);
  const grownTo: LogFile['grownTo'] = (state) =>
    recognisedLog({ uri, namingPath, ...opened, ...state }, recognition, parts, reader);
  const log: LogFile = {
    uri,
    recognition,
    ...file,
    ...(isPlain && file.size > HEAD_BYTES && { grownTo }),
    timeIndex,
    timeIndexIfBuilt: timeIndex.done,
    ...(batched && { batched, inThread: batched.run.bind(batched) }),
    ...(reader.isLarge(file) && inThreads(file, reader)),
  };
  return withParts(log, partsOf(uri, file, namingPath, parts, reader));
}

/** Builds the logs that share a file. */
function partsOf(
  uri: string,
  file: OpenedLog,
  namingPath: string | undefined,
  parts: readonly LogInFile[],
  reader: LogReader,
): LogFile[] {
  return parts.map(({ name, recognition, stated, isOwn, isFromOwnServer, lines, path: place }): LogFile => {
    const { dialect } = recognition;
    const withDialect: OpenedLog = { ...(lines ? onlyLinesOf(file, lines) : file), dialect };
    const timeIndex = runOnce((control) => reader.timeIndexOf(withDialect, control));
    // A pipe has no path, but its sources need one to be grouped by host. A short text is only a paste.
    const filePath = namingPath ?? (stated?.host && file.size > HEAD_BYTES ? sep + basename(uri) : undefined);
    const path =
      filePath === undefined || !isFromOwnServer
        ? namingPath
        : join(`${filePath}!`, place ?? join(lines?.server ?? name, 'zookeeper.log'));
    return {
      ...withDialect,
      uri: `${uri}#${encodeURIComponent(name)}`,
      path,
      recognition,
      dialect,
      timeIndex,
      timeIndexIfBuilt: timeIndex.done,
      isOwn,
      ...(stated && { stated }),
      ...(lines && { hasBlankedLines: true }),
      ...(reader.isLarge(withDialect) && inThreads(withDialect, reader)),
    };
  });
}

function inThreads(file: LogOnDisk, reader: LogReader): Pick<LogFile, 'search' | 'inThread'> {
  // Threads open the file themselves. Only a read on this thread records that it was truncated meanwhile.
  const checkSize = (): Promise<void> => file.read(() => Promise.resolve()).catch(() => undefined);
  return {
    search: {
      find: (needles, onLines, control) => reader.find(file, needles, onLines, control).finally(checkSize),
    },
    inThread: (pass, control, options) =>
      unlessRewritten(reader.run(pass, file, control, options)).finally(checkSize),
  };
}

// Recognises the reports of sar, pidstat and mpstat, and the binary files that sar reads.
import { t } from '#translate';
import { CompressedBytes } from '../../decoders/unpack/compressedBytes.ts';
import { datedChunks, sysstatReportIn } from '../../formats/detect.ts';
import { indexSource } from '../../passes/indexLog.ts';
import { chunksOf } from '../../reading/records/eachRecord.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import type { LogFile } from '../logFile.ts';
import { runOnce } from '../runOnce.ts';
import { asLines, type Candidate, knownFile, type Recogniser } from './candidate.ts';

/** A data file begins with this number, and then that of its format, in the byte order of its host. */
const DATA_MAGIC = /^(?:96d5..21|d59621)/;

export const sysstatData: Recogniser = (file) => {
  if (!DATA_MAGIC.test(file.headBytes.toString('hex', 0, 4))) return undefined;
  const command = 'S_TIME_FORMAT=ISO sar -A -t -f FILE > FILE.txt';
  return knownFile(file, { reason: t('binary data of sysstat; convert it on its host with `{0}`', command) });
};

export const sysstatReport: Recogniser = async (file) => {
  const { head, firstLines = head } = await asLines(file);
  const report = sysstatReportIn(firstLines);
  if (!report) return undefined;
  const { uri, fingerprint } = file;
  const { recognition, host } = report;
  const genericLog: LogFile = {
    uri,
    path: file.namingPath,
    fingerprint,
    size: file.source.size,
    recognition,
    dialect: recognition.dialect,
    stated: { host, isHostname: true },
    ...datedText(file.access, recognition.dialect),
  };
  return { uri, problem: 'foreign', fingerprint, reason: recognition.reason, genericLog };
};

/** Rewrites the report on first use. Its rows keep their line numbers. */
function datedText(
  access: Candidate['access'],
  dialect: LogFile['dialect'],
): Pick<LogFile, 'read' | 'timeIndex'> {
  const text = runOnce(() => access.read(rewrite));
  return {
    read: async (use) => use(await text()),
    timeIndex: runOnce(async (control) => indexSource(await text(), dialect, control)),
  };
}

async function rewrite(report: ByteSource): Promise<ByteSource> {
  const text = new CompressedBytes();
  for await (const chunk of datedChunks(chunksOf(report))) await text.add(chunk);
  text.end();
  return text;
}

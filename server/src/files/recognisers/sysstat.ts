// Recognises the reports of sar, pidstat and mpstat, and the binary files that sar reads.
import { t } from '#translate';
import { CompressedBytes } from '../../decoders/unpack/compressedBytes.ts';
import { DAILY_REPORT_NAME, datedChunks, headOf, sysstatReportIn } from '../../formats/detect.ts';
import type { FileHead } from '../../log/format.ts';
import { indexSource } from '../../passes/indexLog.ts';
import { chunksOf } from '../../reading/records/eachRecord.ts';
import { type ByteSource, bytesSource } from '../../reading/source/byteSource.ts';
import type { LogFile, Unusable } from '../logFile.ts';
import { runOnce } from '../runOnce.ts';
import { asLines, type Candidate, knownFile, type Recogniser } from './candidate.ts';

/** A data file begins with this number, and then that of its format, in the byte order of its host. */
const DATA_MAGIC = /^(?:96d5..21|d59621)/;

export const sysstatData: Recogniser = (file) => {
  if (!DATA_MAGIC.test(file.headBytes.toString('hex', 0, 4))) return undefined;
  const command = 'S_TIME_FORMAT=ISO sar -A -t -f FILE > FILE.txt';
  return knownFile(file, { reason: t('binary data of sysstat; convert it on its host with `{0}`', command) });
};

/** A host has a month of these, so no other format is asked about them. */
export const dailySysstatReport: Recogniser = (file) => {
  const { name, headBytes, source } = file;
  if (!DAILY_REPORT_NAME.test(name)) return undefined;
  return asReport(file, headOf(name, headBytes, headBytes.length === source.size));
};

export const sysstatReport: Recogniser = async (file) => {
  const { head, firstLines = head } = await asLines(file);
  return asReport(file, firstLines);
};

function asReport(file: Candidate, head: FileHead): Unusable | undefined {
  const report = sysstatReportIn(head);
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
    ...datedText(file.access, recognition.dialect, file.source.size),
  };
  return { uri, problem: 'foreign', fingerprint, reason: recognition.reason, genericLog };
}

/** A report up to this size is quicker to rewrite again than to compress. */
const MAX_SMALL_BYTES = 4 << 20;

/** Rewrites the report on first use. Its rows keep their line numbers. */
function datedText(
  access: Candidate['access'],
  dialect: LogFile['dialect'],
  size: number,
): Pick<LogFile, 'read' | 'timeIndex'> {
  const text =
    size <= MAX_SMALL_BYTES
      ? keptWeakly(() => access.read(rewriteSmall))
      : runOnce(() => access.read(rewriteLarge));
  return {
    read: async (use) => use(await text()),
    timeIndex: runOnce(async (control) => indexSource(await text(), dialect, control)),
  };
}

/** Keeps a result only until the garbage collector takes it. */
function keptWeakly(compute: () => Promise<ByteSource>): () => Promise<ByteSource> {
  let kept: WeakRef<ByteSource> | undefined;
  return async () => {
    const source = kept?.deref() ?? (await compute());
    kept = new WeakRef(source);
    return source;
  };
}

async function rewriteSmall(report: ByteSource): Promise<ByteSource> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of datedChunks(chunksOf(report))) chunks.push(chunk);
  return bytesSource(Buffer.concat(chunks));
}

async function rewriteLarge(report: ByteSource): Promise<ByteSource> {
  const text = new CompressedBytes();
  for await (const chunk of datedChunks(chunksOf(report))) await text.add(chunk);
  text.end();
  return text;
}

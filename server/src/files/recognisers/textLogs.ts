// Recognises a file by its lines: as a supported log, or else as an attachment or another program's log.
import { dirname, join } from 'node:path';
import { t } from '#translate';
import { detectGenericLog, looksWrapped, type Recognised, statedIn } from '../../formats/detect.ts';
import { journalModeAdvice } from '../../formats/exports/index.ts';
import type { Stated } from '../../log/wrapping.ts';
import { tryReadHead } from '../../passes/recogniseFile.ts';
import { SMALL_BYTES } from '../../passes/sampleLines.ts';
import { describeForeign } from '../attachment.ts';
import { type Export, lineExportIn, tooLargeText, whyHostsAreMissing } from '../exports/exports.ts';
import type { LogFile, Unusable } from '../logFile.ts';
import { type LinesOfServer, logsInFile, serversInFile } from '../serversInFile.ts';
import { wrappedOutputsIn } from '../wrappedOutputs.ts';
import { asExport, asLines, type Candidate, knownFile, type Recogniser } from './candidate.ts';
import { recognisedLog } from './recognisedLog.ts';

export const supportedLog: Recogniser = async (file) => {
  const { head, verdict } = await asLines(file);
  if (!('found' in verdict)) return undefined;
  const { found } = verdict;
  const exported = asExport(file) ?? (await lineExportIn(file, found));
  const convertedUri = exported?.convertedUri;
  const isOneSource = found.dialect.catalogue && !(found.parts ?? found.undated);
  const maySplit = isOneSource && convertedUri === undefined;
  const servers = maySplit ? await serversInFile(file.source, head, file.headBytes, found.dialect) : [];
  const mayLackHosts = isOneSource && !found.collector && servers.length === 0 && !asExport(file);
  const reason = mayLackHosts ? await whyHostsAreMissing(head, file.source) : undefined;
  if (reason === undefined)
    return withConvertedUri(await createLog(file, found, servers, exported), convertedUri);
  return asOtherLog(file, detectGenericLog(head), {
    reason,
    ...(convertedUri !== undefined && { convertedUri }),
  });
};

/** Describes a known file, whose lines can still be searched by time. */
const asOtherLog = async (
  file: Candidate,
  generic: Recognised | undefined,
  found: Pick<Unusable, 'reason' | 'convertedUri'>,
): Promise<Unusable> => ({
  ...knownFile(file, found),
  ...(generic && { genericLog: withConvertedUri(await createLog(file, generic), found.convertedUri) }),
});

/** Says why no recogniser took a file, and what use it has all the same. */
export async function foreignFile(file: Candidate): Promise<Unusable> {
  const { head, verdict } = await asLines(file);
  const refusals = 'refusals' in verdict ? verdict.refusals : [];
  const generic = detectGenericLog(head);
  const exported = generic && (await lineExportIn(file, generic));
  if (exported?.convertedUri !== undefined) return asOtherLog(file, generic, exported);
  const output = asOutput(file);
  return {
    uri: file.uri,
    problem: 'foreign',
    fingerprint: file.fingerprint,
    ...describeForeign(output, head, refusals, generic !== undefined, wrappedOutputsIn(output, head)[0]),
    ...(generic && { genericLog: await createLog(file, generic, [], exported) }),
  };
}

const asOutput = ({ uri, namingPath, access }: Candidate): Parameters<typeof describeForeign>[0] => ({
  uri,
  path: namingPath,
  read: access.read,
});

async function createLog(
  file: Candidate,
  recognition: Recognised,
  servers: readonly LinesOfServer[] = [],
  exported?: Export,
): Promise<LogFile> {
  const { uri, path, namingPath, fingerprint, source, access, reader } = file;
  const { head, firstLines = head } = await asLines(file);
  const parts = logsInFile(head, recognition, servers);
  const needsSample = source.size > SMALL_BYTES && parts.some((part) => part.recognition.dialect.prefix);
  const mayWrapOutputs = recognition.dialect.catalogue && parts.length > 0;
  const advice = journalModeAdvice(firstLines);
  const isUnsorted = exported?.isOverLimit && !asExport(file);
  const opened = {
    uri,
    path,
    namingPath,
    fingerprint,
    size: source.size,
    ...access,
    sample: needsSample ? head : undefined,
    looksWrapped: advice === undefined && looksWrapped(firstLines, recognition),
    shortfall:
      (recognition.dialect.catalogue && advice) ??
      (isUnsorted ? t('the lines are out of order, and {0}', tooLargeText()) : undefined),
    stated: (await dockerContainerOf(path)) ?? statedIn(head, recognition),
    outputs: mayWrapOutputs ? wrappedOutputsIn(asOutput(file), head, parts) : undefined,
  };
  return recognisedLog(opened, recognition, parts, reader);
}

/** Reads the name of a container from the file that Docker keeps beside its log. */
async function dockerContainerOf(path = ''): Promise<Stated | undefined> {
  const config =
    /[\da-f]{64}-json\.log/.test(path) && (await tryReadHead(join(dirname(path), 'config.v2.json')));
  const program = /"Name":"\/([\w.-]{1,200})"/.exec(config || '')?.[1];
  return program === undefined ? undefined : { program };
}

/** Sets the log that is read instead of this one, and does the same for each of its parts. */
function withConvertedUri(log: LogFile, convertedUri: string | undefined): LogFile {
  if (convertedUri === undefined) return log;
  const parts = log.parts?.map((part) => ({
    ...part,
    convertedUri: convertedUri + part.uri.slice(log.uri.length),
  }));
  return { ...log, convertedUri, ...(parts && { parts }) };
}

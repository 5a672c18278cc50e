import { objectSyntaxOf } from '../../zookeeper/kubernetes/objectLists.ts';
import { type Attachment, useAsEvidence } from '../attachment.ts';
import { logsInDump, mayBeDump } from '../kubernetes/clusterDump.ts';
import { MAX_OUTPUT_BYTES, tooLargeText } from '../kubernetes/readOutput.ts';
import { withParts } from '../withParts.ts';
import { asLines, knownFile, type Recogniser } from './candidate.ts';
import { recognisedLog } from './recognisedLog.ts';

/** Opens Kubernetes' objects as JSON or YAML. A dump has the logs of its containers too. */
export const kubernetesObjects: Recogniser = async (file) => {
  const { uri, name, namingPath, fingerprint, source, headBytes, reader } = file;
  if (!headBytes.includes('apiVersion')) return undefined;
  const head = headBytes.toString();
  const syntax = objectSyntaxOf(head);
  if (!syntax) return undefined;
  // A transcript may go on with a log.
  if (syntax.followsText && !mayBeDump(head) && 'found' in (await asLines(file)).verdict) return undefined;
  if (source.size > MAX_OUTPUT_BYTES) return knownFile(file, { reason: tooLargeText() });

  const { read } = file.access;
  const { parts = [], skippedLogs = 0 } = mayBeDump(head) ? await read(logsInDump) : {};
  const attachment: Attachment = {
    uri,
    name,
    path: namingPath,
    read,
    kind: 'kubernetes',
    margin: '',
    skippedLogs,
  };
  const main = parts.find(({ recognition }) => recognition.dialect.catalogue) ?? parts[0];
  if (!main) {
    const reason = useAsEvidence(attachment);
    return { uri, problem: 'foreign', fingerprint, reason, looksLikeLog: false, attachment };
  }
  // With a path, a thread would look for the format in the file's head.
  const opened = {
    uri,
    path: undefined,
    namingPath,
    fingerprint,
    size: source.size,
    read,
    outputs: [attachment],
  };
  const log = recognisedLog(opened, main.recognition, parts, reader);
  return withParts({ ...log, path: namingPath }, log.parts);
};

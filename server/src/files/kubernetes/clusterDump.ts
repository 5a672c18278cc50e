// Finds the containers' logs in the output of `kubectl cluster-info dump`, if that was saved as one file.
import { CLIENT_MARKS, detectAny, HEAD_BYTES, headOf } from '../../formats/detect.ts';
import { type ByteSource, bytesAt, yieldingSource } from '../../reading/source/byteSource.ts';
import { eachLine } from '../../reading/text/lines.ts';
import { LOG_END, LOG_START } from '../../zookeeper/kubernetes/objectLists.ts';
import { type LogInFile, logsInFile } from '../serversInFile.ts';

interface Section {
  readonly container: string;
  readonly namespace: string;
  readonly pod: string;
  readonly from: number;
  to: number;
}

/** Each log is read from the start of the file. Above this many bytes in all, only servers and clients are. */
const MAX_TOTAL_BYTES = 128 << 20;
const EQUALS_SIGN = 0x3d;

/** Whether Kubernetes' objects begin as a dump does, with the nodes. In YAML, their kind comes last. */
export const mayBeDump = (head: string): boolean => /\bNodeList\b|\bkubeletEndpoint\b/.test(head);

async function findSections(source: ByteSource): Promise<Section[]> {
  const sections: Section[] = [];
  let start: RegExpExecArray | null = null;
  await eachLine(yieldingSource(source), (bytes, from, to, offset) => {
    if (start) {
      const [, container = '', namespace = '', pod = ''] = start;
      sections.push({ container, namespace, pod, from: offset, to: source.size });
      start = null;
    }
    if (bytes[to - 1] !== EQUALS_SIGN) return;
    const text = Buffer.from(bytes.subarray(from, to)).toString();
    const last = sections.at(-1);
    start = LOG_START.exec(text);
    if (last && (start ?? text.includes(LOG_END))) last.to = Math.min(last.to, offset);
  });
  return sections;
}

/** Lists the logs in a dump, and counts those that a limit left out. Rejects with an I/O error. */
export async function logsInDump(source: ByteSource): Promise<{ parts: LogInFile[]; skippedLogs: number }> {
  const sections = await findSections(source);
  const isLarge = sections.reduce((sum, { to }) => sum + to, 0) > MAX_TOTAL_BYTES;
  const parts: LogInFile[] = [];
  let skippedLogs = 0;
  for (const { container, namespace, pod, from, to } of sections) {
    const bytes = await bytesAt(source, from, Math.min(HEAD_BYTES, to - from));
    const head = headOf(`${container}.log`, bytes, to - from <= HEAD_BYTES);
    const found = detectAny(head);
    if (!found || found.undated) continue;
    if (isLarge && found.format.isGeneric && !CLIENT_MARKS.some((mark) => bytes.includes(mark))) {
      skippedLogs++;
      continue;
    }
    const server = `${namespace}/${pod}/${container}`;
    for (const part of logsInFile(head, found, [{ server, bounds: [from, to] }]))
      parts.push({ ...part, stated: { host: pod, program: container }, path: `${server}.log` });
  }
  return { parts, skippedLogs };
}

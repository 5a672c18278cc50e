import { outerWrapperOf, wrapperOf } from '../formats/detect.ts';
import type { FileHead, LogPart } from '../log/format.ts';
import { isOutputOfZooKeeper, recogniseAttachment } from '../zookeeper/attachments.ts';
import type { Attachment } from './attachment.ts';

/**
 * Finds the console output of ZooKeeper's containers that never got to log, as after a failed entrypoint. `parts`
 * are the logs in the file.
 */
export function wrappedOutputsIn(
  file: Pick<Attachment, 'uri' | 'path' | 'read'>,
  head: FileHead,
  parts: readonly LogPart[] = [],
): Attachment[] {
  const outer = outerWrapperOf(head.lines);
  if (!outer || outer(head.lines[1] ?? '').stated?.isHostname) return [];
  const servers = parts.filter(({ recognition }) => recognition.dialect.catalogue);
  const wrapped = head.lines.filter((line) => outer(line).text !== line);
  return [...Map.groupBy(wrapped, (line) => outer(line).source)].flatMap(([source, lines]) => {
    const [first = ''] = lines;
    if (servers.some(({ isOwn }) => isOwn(first))) return [];
    const unwrap = wrapperOf(lines, outer) ?? outer;
    const { stated } = outer(first);
    const name = [stated?.host, stated?.program].join(' ').trim() || head.name;
    const texts = lines.map((line) => unwrap(line).text);
    const type = recogniseAttachment(name, texts);
    if (type?.kind !== 'output' || stated?.isHostname || !isOutputOfZooKeeper(name, texts.join('\n')))
      return [];
    const textOf = (line: string): string => (outer(line).source === source ? unwrap(line).text : '');
    const uri = servers.length > 0 ? `${file.uri}#${encodeURIComponent(source)}` : file.uri;
    return { ...file, ...type, uri, name, stated, textOf };
  });
}

// What may be shared of a pod's or a container's description: the states and events that its reader knows.
import { plainText, withoutMargin } from '../log/copiedText.ts';
import { bytesAt, textSource } from '../reading/source/byteSource.ts';
import { decodeText } from '../reading/text/decodeText.ts';
import { findDescriptions, marginOf } from '../zookeeper/descriptions.ts';
import { statesIn } from '../zookeeper/docker/descriptions.ts';
import type { ContainerStatement } from '../zookeeper/docker/statements.ts';
import {
  type DescribedPod,
  endEvents,
  eventText,
  type KubernetesEvent,
} from '../zookeeper/kubernetes/output.ts';
import type { Attachment } from './attachment.ts';
import { MAX_OUTPUT_BYTES, readKubernetesOutput } from './kubernetes/readOutput.ts';

/** A state or an event, with the 0-based line that reports it. */
interface Reported {
  readonly line: number;
  readonly text: string;
}

export const isDescription = ({ kind }: Attachment): boolean => kind === 'kubernetes' || kind === 'docker';

/** Returns the lines of a description with only its states and events. Rejects with an I/O error. */
export async function reportedLines(file: Attachment): Promise<string[]> {
  const reported = await (file.kind === 'docker' ? reportedByDocker(file) : reportedByKubernetes(file));
  const lines: (string | undefined)[] = [];
  for (const { line, text } of reported) lines[line] = `${lines[line] ?? ''} ${text}`;
  return Array.from(lines, (text) => text?.trimStart() ?? '');
}

/** Replaces each description in some lines by its states and events. Every line keeps its number. */
export async function withoutDescriptions(lines: readonly string[]): Promise<string[]> {
  const result = [...lines];
  const plain = lines.map(plainText);
  for (const { from, to } of findDescriptions(plain)) {
    const margin = marginOf(plain[from] ?? '');
    const text = plain
      .slice(from, to)
      .map((line) => withoutMargin(line, margin))
      .join('\n');
    const reported = await reportedLines(asAttachment(text));
    for (let line = from; line < to; line++) result[line] = reported[line - from] ?? '';
  }
  return result;
}

const asAttachment = (text: string): Attachment => ({
  uri: '',
  name: '',
  path: undefined,
  kind: text.includes('"OOMKilled":') ? 'docker' : 'kubernetes',
  margin: '',
  read: (use) => use(textSource(text)),
});

async function reportedByKubernetes(file: Attachment): Promise<Reported[]> {
  const { events, pods } = await readKubernetesOutput(file);
  return [...events, ...pods.flatMap(endsOf)].map((event) => ({
    line: event.line,
    text: `${event.kind}/${event.name} ${eventText(event)}${timeText(event.times.at(-1))}`,
  }));
}

const endsOf = (pod: DescribedPod): KubernetesEvent[] =>
  pod.containers.flatMap((container) => container.ends.flatMap((end) => endEvents(pod, container, end)));

async function reportedByDocker({ read }: Attachment): Promise<Reported[]> {
  const bytes = await read((source) => bytesAt(source, 0, Math.min(source.size, MAX_OUTPUT_BYTES)));
  try {
    return statesIn(decodeText(bytes)).map((state) => ({ line: state.line, text: stateText(state) }));
  } catch (error) {
    // A description that is cut off has no known state.
    if (error instanceof SyntaxError) return [];
    throw error;
  }
}

/** Words a state with Docker's names for its fields. */
function stateText({ name, text, exitCode, restarts, memoryBytes, finishedAt }: ContainerStatement): string {
  const fields = Object.entries({ ExitCode: exitCode, RestartCount: restarts, Memory: memoryBytes })
    .filter(([field, value]) => value !== undefined && !text.includes(field))
    .map(([field, value]) => `, ${field} ${value}`);
  return `container/${name} ${text}${fields.join('')}${timeText(finishedAt)}`;
}

/** Words a time, or an age such as `3m4s`. */
function timeText(time: number | string | undefined): string {
  if (time === undefined) return '';
  return ` (${typeof time === 'number' ? new Date(time).toISOString() : time})`;
}

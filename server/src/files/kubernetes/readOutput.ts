import { t } from '#translate';
import { mebibytes } from '../../decoders/unpack/limits.ts';
import { HEAD_BYTES } from '../../formats/detect.ts';
import { cachedAsync } from '../../log/cached.ts';
import { plainText, withoutMargin } from '../../log/copiedText.ts';
import { bytesAt, yieldingSource } from '../../reading/source/byteSource.ts';
import { eachLine, MAX_LINE_BYTES } from '../../reading/text/lines.ts';
import { MAX_ITEM_LENGTH, ObjectListReader, objectSyntaxOf } from '../../zookeeper/kubernetes/objectLists.ts';
import { addObject, type LineOf } from '../../zookeeper/kubernetes/objects.ts';
import type { KubernetesOutput } from '../../zookeeper/kubernetes/output.ts';
import { TableReader } from '../../zookeeper/kubernetes/tables.ts';
import type { Attachment } from '../attachment.ts';

export const MAX_OUTPUT_BYTES = 256 << 20;
const MAX_OBJECTS = 200_000;
const MAX_ROW_LENGTH = 8_000;
/** kubectl writes no aliases. */
const YAML_LIMITS = { maxAliases: 16, maxDepth: 64 };

export interface ReadOutput extends KubernetesOutput {
  /** Why a part of the file, or all of it, was not read. */
  readonly problem?: string;
}

export const tooLargeText = (): string =>
  t(
    'it is larger than {0}. Save one namespace at a time, and a dump with --output-directory',
    mebibytes(MAX_OUTPUT_BYTES),
  );

async function yamlParser(): Promise<(text: string) => unknown> {
  const { load } = await import('js-yaml');
  return (text) => load(text, YAML_LIMITS);
}

/** Reads the events and pods in any output of kubectl. Rejects with an I/O error. */
export const readKubernetesOutput = cachedAsync((file: Attachment) => readOutput(file));

/** Like {@link readKubernetesOutput}. `visit` gets each object in JSON or YAML, with all its fields. */
export const readOutput = (
  { read, margin }: Attachment,
  visit?: (object: unknown) => void,
): Promise<ReadOutput> =>
  read(async (source): Promise<ReadOutput> => {
    const output: KubernetesOutput = { events: [], pods: [] };
    if (source.size > MAX_OUTPUT_BYTES) return { ...output, problem: tooLargeText() };
    const syntax = objectSyntaxOf((await bytesAt(source, 0, HEAD_BYTES)).toString());
    const add = (object: unknown, lineOf: LineOf): void => {
      addObject(object, lineOf, output);
      visit?.(object);
    };
    const objects =
      syntax && new ObjectListReader(add, syntax.language === 'yaml' ? await yamlParser() : undefined);
    const reader = objects ?? new TableReader(output);
    const isFull = (): boolean => output.events.length + output.pods.length >= MAX_OBJECTS;
    let line = 0;
    let longestLine = 0;
    await eachLine(yieldingSource(source), ({ buffer, byteOffset }, start, end) => {
      if (isFull()) return;
      longestLine = Math.max(longestLine, end - start);
      const text = Buffer.from(buffer, byteOffset + start, end - start).toString();
      const row = syntax ? text : withoutMargin(plainText(text.slice(0, MAX_ROW_LENGTH)), margin);
      reader.take(row.trimEnd(), line++);
    });
    const damagedLine = reader.finish();
    const oversizedLine = objects?.oversizedLine;
    const problem = [
      isFull() && t('it has more than {0} events and pods', MAX_OBJECTS),
      longestLine >= MAX_LINE_BYTES &&
        t(
          'it has a line of more than {0}. Save it with line breaks, as kubectl prints it',
          mebibytes(MAX_LINE_BYTES),
        ),
      damagedLine !== undefined && t('it is cut short or damaged after line {0}', damagedLine + 1),
      oversizedLine !== undefined &&
        t('the object at line {0} is larger than {1}', oversizedLine + 1, mebibytes(MAX_ITEM_LENGTH)),
    ].find((text) => typeof text === 'string');
    return { ...output, ...(problem && { problem }) };
  });

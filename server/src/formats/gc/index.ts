import type { Dialect, FileHead, LogFormat, Recognition } from '../../log/format.ts';
import type { LogCollector } from '../layouts/collector.ts';
import { distinctNames } from '../layouts/index.ts';
import { sourceFilter } from '../layouts/wrappers.ts';
import { recogniseSources, type SourceLog } from '../sources.ts';
import { withColoursAndClues } from './colours.ts';
import { compactGcLine } from './compact.ts';
import { measureOfGc } from './heapAfter.ts';
import { withLogCollector, learnLogCollector, gcTextStart } from './logCollector.ts';
import { recognise } from './recognise.ts';

/** The GC log of a HotSpot JVM: the legacy bracket format up to JDK 8, and the unified format since JDK 9. */
export const gc: LogFormat = {
  id: 'gc',
  languageId: 'gc-log',
  title: 'JVM GC log',
  shortTitle: 'GC log',
  marks: ['] GC(', '[GC ', '[Full GC'],
  ownFiles: /gc/i,
  recognise(head) {
    const collector = learnLogCollector(head.lines);
    return (collector && recogniseCollected(collector, head)) ?? recogniseUnwrapped(head);
  },
};

function recogniseUnwrapped(head: FileHead): Recognition {
  const { dialect, ...recognition } = withColoursAndClues({ format: gc, ...recognise(head) });
  return dialect
    ? {
        ...recognition,
        dialect: {
          ...dialect,
          isFromServerProcess: true,
          measure: measureOfGc,
          compact: (lines) => lines.map(compactGcLine),
        },
      }
    : recognition;
}

/** Recognises GC logs that a log collector wrote into one file. Each source is recognised separately. */
function recogniseCollected(collector: LogCollector, { name, lines }: FileHead): Recognition | undefined {
  const unwrapped = lines.map(collector);
  const sourceIds = [
    ...new Set(unwrapped.filter(({ text }) => gcTextStart(text) === 0).map(({ source }) => source)),
  ];
  const nonBlank = unwrapped.filter(({ text }) => /\S/.test(text));
  // If most lines are from sources without GC output, the text only quotes a few GC lines.
  if (nonBlank.filter(({ source }) => sourceIds.includes(source)).length * 2 < nonBlank.length)
    return undefined;
  const names = sourceIds.length > 1 ? distinctNames(sourceIds) : [''];
  return recogniseSources(
    sourceIds.flatMap((sourceId, index): SourceLog[] => {
      const sourceLines = unwrapped.filter(({ source }) => source === sourceId).map(({ text }) => text);
      const recognition = recogniseUnwrapped({ name, lines: sourceLines });
      if (!hasDialect(recognition)) return [];
      const dialect = withLogCollector(recognition.dialect, collector);
      const isOwn = sourceFilter(collector, sourceId, lines);
      return [{ name: names[index] ?? sourceId, recognition: { ...recognition, dialect }, isOwn }];
    }),
    sourceIds.some(Boolean) ? collector : undefined,
  );
}

const hasDialect = (recognition: Recognition): recognition is Recognition & { readonly dialect: Dialect } =>
  recognition.dialect !== undefined;

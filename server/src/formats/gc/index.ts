import type { Dialect, FileHead, LogFormat, Recognition } from '../../log/format.ts';
import { type Collector, sourceFilter, sourceReader } from '../layouts/collector.ts';
import { distinctNames } from '../layouts/index.ts';
import { recogniseSources, type SourceLog } from '../sources.ts';
import { collectedDialect, collectorOf, gcStart } from './collected.ts';
import { withColours } from './colours.ts';
import { measureOfGc } from './heapAfter.ts';
import { recognise } from './recognise.ts';

/** The GC log of a HotSpot JVM: the legacy bracket format up to JDK 8, and the unified format since JDK 9. */
export const gc: LogFormat = {
  id: 'gc',
  languageId: 'gc-log',
  title: 'JVM GC log',
  marks: ['] GC(', '[GC ', '[Full GC'],
  ownFiles: /gc/i,
  recognise(head) {
    const collector = collectorOf(head.lines);
    return (collector && recogniseCollected(collector, head)) ?? recogniseOwn(head);
  },
};

function recogniseOwn(head: FileHead): Recognition {
  const { dialect, ...recognition } = withColours({ format: gc, ...recognise(head) });
  return dialect
    ? { ...recognition, dialect: { ...dialect, isFromServerProcess: true, measure: measureOfGc } }
    : recognition;
}

/** Recognises GC logs that a log collector wrote into one file. Each source is recognised separately. */
function recogniseCollected(collector: Collector, { name, lines }: FileHead): Recognition | undefined {
  const all = lines.map(collector);
  const marks = [...new Set(all.filter(({ text }) => gcStart(text) === 0).map(({ source }) => source))];
  const nonBlank = all.filter(({ text }) => /\S/.test(text));
  // Some other kind of text that only quotes a few GC lines.
  if (nonBlank.filter(({ source }) => marks.includes(source)).length * 2 < nonBlank.length) return undefined;
  const names = marks.length > 1 ? distinctNames(marks) : [''];
  const sourceOf = sourceReader(collector);
  return recogniseSources(
    marks.flatMap((mark, index): SourceLog[] => {
      const sourceLines = all.filter(({ source }) => source === mark).map(({ text }) => text);
      const recognition = recogniseOwn({ name, lines: sourceLines });
      if (!isKnown(recognition)) return [];
      const dialect = collectedDialect(recognition.dialect, collector);
      const isOwn = sourceFilter(sourceOf, mark);
      return [{ name: names[index] ?? mark, recognition: { ...recognition, dialect }, isOwn }];
    }),
    marks.some(Boolean) ? sourceOf : undefined,
  );
}

const isKnown = (found: Recognition): found is Recognition & { readonly dialect: Dialect } =>
  found.dialect !== undefined;

import type { Dialect, HeaderFinder } from '../../log/format.ts';
import { ChangeTracker } from './changeTracker.ts';
import { cluesIn } from './clues.ts';
import { coloursOf } from './colours.ts';
import { compactSamples } from './compact.ts';
import { connectionReader } from './connections.ts';
import type { Precision } from './epoch.ts';
import { tokensOf } from './explain.ts';
import type { ExportSyntax, Parser } from './exportSyntax.ts';
import { mayMatter } from './mayMatter.ts';
import { measureOfField } from './measures.ts';
import { recordsOf } from './records.ts';
import { serverReader } from './servers.ts';

const PRECISIONS: Readonly<Record<Precision, string>> = {
  10: 'whole seconds',
  13: 'seconds written as milliseconds',
  16: 'seconds written as microseconds',
  19: 'seconds written as nanoseconds',
};

/**
 * Creates the dialect for one export syntax. `precision` is the number of timestamp digits, and `resolution`
 * is in milliseconds.
 */
export function exportDialect(syntax: ExportSyntax, precision: Precision, resolution: number): Dialect {
  const finder: HeaderFinder = {
    stampAt: (bytes, start, end) => syntax.stampAt(bytes, start, end, precision),
  };
  const parser = (): Parser => {
    const parse = syntax.parser();
    return (line) => {
      const sample = parse(line);
      return sample && sample.stampEnd - sample.stampStart === precision ? sample : undefined;
    };
  };
  return {
    name: `${syntax.name} (dialect ${syntax.id}), ${PRECISIONS[precision]}`,
    timeBase: 'utc',
    resolution,
    headerFinder: () => finder,
    hasTrouble: true,
    memory: () => new ParseState(parser()),
    // `mayMatter` judges a single line, so it cannot be used if a sample spans several.
    ...(syntax.isPartOfSample ? {} : { mayMatter }),
    ...(syntax.changeFilter ? { changeFilter: syntax.changeFilter } : {}),
    read: (section, memory) => {
      const pass = memory instanceof ParseState ? memory : undefined;
      return recordsOf(section, pass?.parse ?? parser(), pass?.tracker ?? new ChangeTracker(true));
    },
    tokens: (lines, index) => {
      const line = lines[index] ?? '';
      const parse = parser();
      const sample = parse(line);
      return sample ? tokensOf(sample, line, parser()) : (syntax.tokens?.(line) ?? []);
    },
    colours: (lines) => coloursOf(lines, parser()),
    compact: (lines, context) => compactSamples(lines, context, parser),
    servers: serverReader,
    connections: connectionReader(parser, !syntax.isPartOfSample),
    measure: measureOfField,
    clues: (lines) => cluesIn(lines, syntax, parser()),
  };
}

/**
 * The state of one pass over a file: the parser, which remembers the current socket, and the tracked values.
 */
class ParseState {
  readonly parse: Parser;
  readonly tracker = new ChangeTracker(false);

  constructor(parse: Parser) {
    this.parse = parse;
  }
}

import type { Dialect, HeaderFinder } from '../../log/format.ts';
import { cluesIn } from './clues.ts';
import { coloursOf } from './colours.ts';
import { connectionReader } from './connections.ts';
import type { Precision } from './epoch.ts';
import { tokensOf } from './explain.ts';
import type { ExportForm, Parser } from './form.ts';
import { serverReader } from './servers.ts';
import { measureOfField } from './measures.ts';
import { recordsOf } from './records.ts';
import { mayMatter } from './mayMatter.ts';
import { Watch } from './watch.ts';

const PRECISIONS: Readonly<Record<Precision, string>> = {
  10: 'whole seconds',
  13: 'seconds written as milliseconds',
  16: 'seconds written as microseconds',
  19: 'seconds written as nanoseconds',
};

/**
 * Creates the dialect for one export form. `precision` is the number of timestamp digits, and `resolution` is
 * in milliseconds.
 */
export function exportDialect(form: ExportForm, precision: Precision, resolution: number): Dialect {
  const finder: HeaderFinder = {
    stampAt: (bytes, start, end) => form.stampAt(bytes, start, end, precision),
  };
  const parser = (): Parser => {
    const parse = form.parser();
    return (line) => {
      const sample = parse(line);
      return sample && sample.stampEnd - sample.stampStart === precision ? sample : undefined;
    };
  };
  return {
    name: `${form.name} (dialect ${form.id}), ${PRECISIONS[precision]}`,
    timeBase: 'utc',
    resolution,
    headerFinder: () => finder,
    hasTrouble: true,
    memory: () => new ParseState(parser()),
    // If a sample can span several lines, its relevance cannot be judged from the end of one line.
    ...(form.continues ? {} : { mayMatter }),
    ...(form.sieve ? { sieve: form.sieve } : {}),
    read: (section, memory) => {
      const pass = memory instanceof ParseState ? memory : undefined;
      return recordsOf(section, pass?.parse ?? parser(), pass?.watch ?? new Watch(true));
    },
    tokens: (lines, index) => {
      const line = lines[index] ?? '';
      const parse = parser();
      const sample = parse(line);
      return sample ? tokensOf(sample, line, parser()) : (form.tokens?.(line) ?? []);
    },
    colours: (lines) => coloursOf(lines, parser()),
    servers: serverReader,
    connections: connectionReader(parser, !form.continues),
    measure: measureOfField,
    clues: (lines) => cluesIn(lines, form, parser()),
  };
}

/**
 * The state of one pass over a file: the parser, which remembers the current socket, and the tracked values.
 */
class ParseState {
  readonly parse: Parser;
  readonly watch = new Watch(false);

  constructor(parse: Parser) {
    this.parse = parse;
  }
}

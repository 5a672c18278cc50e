import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Instrumenter } from '@stryker-mutator/instrumenter';

/** One small change to a source file. */
export interface Mutant {
  readonly id: number;
  /** The path from the project root. */
  readonly file: string;
  /** The 1-based line of `start`. */
  readonly line: number;
  readonly start: number;
  readonly end: number;
  readonly original: string;
  readonly replacement: string;
}

/** The mutants of some files, and the text of each file with all its mutants behind switches. */
export interface Mutation {
  readonly mutants: readonly Mutant[];
  readonly texts: ReadonlyMap<string, string>;
}

type Logger = ConstructorParameters<typeof Instrumenter>[0];
const SILENT = { debug: () => undefined, info: () => undefined, isDebugEnabled: () => false };

/** Lets Stryker mutate the files, in memory. */
export async function mutate(root: string, files: readonly string[]): Promise<Mutation> {
  const sources = new Map(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]));
  const result = await new Instrumenter(SILENT as unknown as Logger).instrument(
    [...sources].map(([name, content]) => ({ name, content, mutate: true })),
    { plugins: null, excludedMutations: [], ignorers: [], legacyDecorators: false },
  );
  const mutants = result.mutants.map(({ id, fileName, location, replacement }): Mutant => {
    const source = sources.get(fileName)!;
    const start = offsetOf(source, location.start);
    const end = offsetOf(source, location.end);
    const original = source.slice(start, end);
    return {
      id: Number(id),
      file: fileName,
      line: location.start.line + 1,
      start,
      end,
      original,
      replacement,
    };
  });
  return { mutants, texts: new Map(result.files.map(({ name, content }) => [name, withSwitches(content)])) };
}

function offsetOf(source: string, { line, column }: { line: number; column: number }): number {
  const linesBefore = source.split('\n', line);
  return linesBefore.reduce((offset, text) => offset + text.length + 1, column);
}

/** Replaces Stryker's switch, which holds one mutant, with the `Switches` of the test process. */
function withSwitches(text: string): string {
  const switched = text
    .replaceAll(/stryCov_\w+\("[\d", ]+\)/g, '0')
    .replaceAll(/stryMutAct_\w+\("(\d+)"\) \? \(\) => undefined : (?=\(0, )/g, '__switches.arrow($1)')
    .replaceAll(/stryMutAct_\w+\("(\d+)"\)/g, '__switches.isOn($1)');
  return `__switches.loadingModules++;\n${switched}\n__switches.loadingModules--;\n`;
}

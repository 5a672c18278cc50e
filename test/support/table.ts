import assert from 'node:assert/strict';
import { describe, it } from 'node:test';

/** The name of a test, its input, and the text that it must give. That may begin with a line break. */
export type Row<Input> = readonly [name: string, input: Input, expected: string];

/** Defines a suite with one test for each row. */
export function table<Input>(
  name: string,
  answerTo: (input: Input) => string | Promise<string>,
  rows: readonly Row<NoInfer<Input>>[],
): void {
  describe(name, () => {
    for (const [title, input, expected] of rows)
      it(title, async () => assert.equal(await answerTo(input), expected.replace(/^\n/, '')));
  });
}

import type { Explanation } from '../../../log/token.ts';
import { explainException } from '../exceptions.ts';
import type { WordContext, WordRule } from './wordRule.ts';

/** Exception classes within a line. The rest of the line is the exception's message. */
export const exceptionRules: readonly WordRule[] = [
  {
    pattern: /(?<![\w.$])((?:[\w$]+\.)*[\w$]*(?:Exception|Error|Throwable))(?![\w$])/dg,
    explain: (match: RegExpExecArray, { className }: WordContext): Explanation | undefined => {
      const [, name = ''] = match;
      const message = /^: ?(.{1,400})/.exec(match.input.slice(match.index + name.length))?.[1] ?? '';
      return explainException([`${name}: ${message}`], className);
    },
  },
];

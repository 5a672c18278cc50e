import type { Token } from '../../../log/token.ts';
import { addressRules } from './addresses.ts';
import { exceptionRules } from './exceptionNames.ts';
import { notificationRules } from './notification.ts';
import { quantityRules } from './quantities.ts';
import { requestRules } from './requests.ts';
import type { WordContext, WordRule } from './wordRule.ts';

/** If two rules match the same text, the earlier one wins. */
const WORD_RULES: readonly WordRule[] = [
  ...notificationRules,
  ...addressRules,
  ...requestRules,
  ...exceptionRules,
];

/** How many characters of a line are searched. */
const MAX_LENGTH = 16_384;

/**
 * Explains single words of a text, and returns their tokens together with `ids`, sorted by column.
 * `isUnknownMessage` means that the catalogue does not explain the message, so its plain numbers are
 * explained too.
 */
export function wordsIn(
  text: string,
  ids: readonly Token[],
  context: WordContext,
  isUnknownMessage: boolean,
): Token[] {
  const tokens: Token[] = [...ids];
  const searched = text.slice(0, MAX_LENGTH);
  const covered = new Uint8Array(searched.length);
  for (const { start, end } of ids) covered.fill(1, start, end);
  for (const { pattern, explain, endpoint: endpointIn } of isUnknownMessage
    ? [...WORD_RULES, ...quantityRules]
    : WORD_RULES) {
    for (const match of searched.matchAll(pattern)) {
      const explanation = explain(match, context);
      if (!explanation) continue;
      const endpoint = endpointIn?.(match);
      for (const span of match.indices?.slice(1) ?? []) {
        const [start, end] = span ?? [0, 0];
        if (start === end || covered.subarray(start, end).includes(1)) continue;
        covered.fill(1, start, end);
        tokens.push(
          endpoint
            ? { kind: 'endpoint', endpoint, start, end, explanation }
            : { kind: 'fact', start, end, explanation },
        );
      }
    }
  }
  return tokens.sort((a, b) => a.start - b.start);
}

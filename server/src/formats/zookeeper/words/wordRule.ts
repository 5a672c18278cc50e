import type { Endpoint } from '../../../log/endpoint.ts';
import type { Explanation } from '../../../log/token.ts';

/** The context of a word. */
export interface WordContext {
  /** The class that logged the message, without package and inner class. Empty if the header is truncated. */
  readonly className: string;
}

/** A rule that finds and explains a word whose meaning does not depend on the message, such as an address. */
export interface WordRule {
  /**
   * Needs the flags `d` and `g`, and must run in linear time. The text of each capture group gets the
   * explanation, unless it overlaps a token found earlier, such as a session id.
   */
  readonly pattern: RegExp;
  readonly explain: (match: RegExpExecArray, context: WordContext) => Explanation | undefined;
  /** The connection endpoint in the first group, if there is one. */
  readonly endpoint?: (match: RegExpExecArray) => Endpoint | undefined;
}

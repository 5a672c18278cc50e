import type { CorrelateParams } from './correlation.ts';
import type { Incident, Problem } from './incidents.ts';
import type { ExplainParams } from './page.ts';

/** What a prompt is about. The answer is its text. */
export type PromptSubject =
  | { around: CorrelateParams }
  | { incident: Incident }
  | { problem: Problem; at?: number }
  | { lines: ExplainParams };

/** A call of one of the tools for assistants. */
export interface AskParams {
  /** `incidents`, `correlate`, `nodes`, `session`, `records` or `search`. */
  tool: string;
  /** The arguments, as the assistant wrote them. */
  input: unknown;
}

/** The response for the assistant. It is short, and log text is marked as such. */
export interface AskAnswer {
  text: string;
  /** Present if the text explains why there is no answer. */
  isError?: true;
}

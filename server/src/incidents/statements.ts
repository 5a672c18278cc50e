// Makes statements, and computes from them every text field that the JSON of a finding has.
import { presentSentences, type Sentences, sentences } from '../advice/step.ts';
import type { FindingVerdict } from '../protocol/findingVerdict.ts';
import {
  type Description,
  isStateFirst,
  type Statement,
  type StatementRole,
  textsIn,
} from '../protocol/statements.ts';

/** Gives a role to those of some sentences that apply. */
export const asStatements = (role: StatementRole, ...texts: Sentences): Statement[] =>
  presentSentences(texts).map((text) => ({ role, text }));

/** Makes the first of some sentences the headline, and the others details. A summary has the first `briefCount`. */
export const withHeadline = (texts: Sentences, briefCount = Infinity): Statement[] =>
  presentSentences(texts).map((text, index) => ({
    role: index === 0 ? 'headline' : 'detail',
    text,
    ...(index < briefCount && { isBrief: true }),
  }));

/** States further faults of an incident, which began `at`. */
export const asFurtherFaults = (at: number | undefined, ...texts: Sentences): Statement[] =>
  presentSentences(texts).map((text) => ({ role: 'also', text, ...(at !== undefined && { at }) }));

/** Notes which cause some statements state. */
export const ofCause = ({ id }: { readonly id: string }, statements: readonly Statement[]): Statement[] =>
  statements.map((statement) => ({ ...statement, causeId: id }));

export const asRedundant = (statements: readonly Statement[]): Statement[] =>
  statements.map((statement) => ({ ...statement, isRedundant: true }));

export const asBrief = (statements: readonly Statement[]): Statement[] =>
  statements.map((statement) => ({ ...statement, isBrief: true }));

/** Gives a summary the first `count` of some statements. */
export const withFirstBrief = (statements: readonly Statement[], count: number): Statement[] => [
  ...asBrief(statements.slice(0, count)),
  ...statements.slice(count),
];

export const asContext = (statements: readonly Statement[]): Statement[] =>
  statements.map((statement) => ({ ...statement, isContext: true }));

/** Gives the statements of one role another. */
export const withRoleChanged = (
  statements: readonly Statement[],
  from: StatementRole,
  to: StatementRole,
): Statement[] =>
  statements.map((statement) => (statement.role === from ? { ...statement, role: to } : statement));

/** Keeps the first of equal statements. */
export const distinctStatements = (statements: readonly Statement[]): Statement[] =>
  statements.filter(({ text }, index) => statements.findIndex((other) => other.text === text) === index);

export function describedBy(all: readonly Statement[]): Description {
  const statements = distinctStatements(all);
  const own = statements.filter(({ isContext }) => !isContext);
  const impact = textsIn(own, 'impact', 'state');
  return {
    statements,
    words: sentences(...own.map(({ text }) => text)),
    brief: statements.filter(({ isBrief }) => isBrief).map(({ text }) => text),
    ...(impact.length > 0 && { impact }),
  };
}

export function verdictFrom(statements: readonly Statement[]): FindingVerdict {
  const state = statements.find(({ role }) => role === 'state' || role === 'loss');
  const [first, ...covers] = textsIn(statements, 'headline');
  const headline = sentences(first, ...covers);
  const news = [headline, ...textsIn(statements, 'before')];
  const lines = presentSentences(isStateFirst(statements) ? [state?.text, ...news] : [...news, state?.text]);
  return {
    ...(state?.writes && { state: { writes: state.writes, words: state.text } }),
    headline,
    ...(covers.length > 0 && { covers }),
    words: sentences(...lines),
    statements: lines,
  };
}

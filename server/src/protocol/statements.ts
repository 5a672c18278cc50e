/**
 * What a statement says about its finding:
 * - `state`: whether ZooKeeper was serving
 * - `loss`: that ZooKeeper had lost data before, which takes the place of its state
 * - `headline`: what happened to whom
 * - `before`: the action that came just before
 * - `detail`: how it is known, or why not
 * - `also`: a further fault of the same incident
 * - `guess`: what may be behind it, until other lines say more
 * - `remark`: a circumstance that several findings may share, such as a tight timeout
 */
export type StatementRole =
  | 'state'
  | 'loss'
  | 'headline'
  | 'before'
  | 'detail'
  | 'also'
  | 'guess'
  | 'remark'
  | 'impact';

/**
 * A sentence about a finding. It is worded where the finding is made. Views choose it by its role, and never search,
 * cut or reword it. An adjustment after the diagnosis changes a statement by its role, or sets a field.
 */
export interface Statement {
  readonly role: StatementRole;
  readonly text: string;
  /** For a further fault: when it began, if that is known. */
  readonly at?: number;
  /** The id of the cause that it states, if it is an incident's. */
  readonly causeId?: string;
  /** Present if another part of the finding's block says the same. Only the finding's `words` then have it. */
  readonly isRedundant?: true;
  /** Present if a summary has it too. */
  readonly isBrief?: true;
  /** Present if it was added from other findings or from the hosts' logs. The finding's `words` do not have it. */
  readonly isContext?: true;
  /** For the state: present if the finding is about the servers, so that a kept quorum would read as an all-clear. */
  readonly isAside?: true;
  /** For the state, or an impact that takes its place: whether writes were possible. */
  readonly writes?: 'yes' | 'no';
}

/** A finding's statements, and the released fields that `describedBy` computes from them. */
export interface Description {
  /** Not part of the terminal's JSON. */
  statements: readonly Statement[];
  /** What happened, in a few sentences: `Server 4 paused for 15.7 s (Full GC). Server 4 rejoined …`. */
  words: string;
  /** The sentences for a summary. The first is the headline. */
  brief: string[];
  /** The sentences of `words` that state the impact. */
  impact?: string[];
}

/** Lists the texts of the statements that have one of some roles. */
export const textsIn = (statements: readonly Statement[], ...roles: StatementRole[]): string[] =>
  statements.filter(({ role }) => roles.includes(role)).map(({ text }) => text);

/** Whether ZooKeeper's state precedes the headline. That a quorum outlasted a server's own outage is no news. */
export const isStateFirst = (statements: readonly Statement[]): boolean =>
  statements.some(
    ({ role, writes, isContext, isAside }) =>
      role === 'loss' || (role === 'state' && (writes === 'no' || (isContext && !isAside))),
  );

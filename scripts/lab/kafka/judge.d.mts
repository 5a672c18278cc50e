/** What happened in one run. */
export interface Truth {
  /** When the first broker logged its lost connection, or else when the fault began. */
  at: number;
  /** The hosts of the brokers whose connection the lab broke. */
  lost: readonly string[];
  others: readonly string[];
}

/** What holds in every run of a fault. */
export interface Expected {
  cause: string;
  /** Other causes that are true of it. An unknown cause is never wrong. */
  alsoTrue?: readonly string[];
  stopsZooKeeper?: boolean;
  /** Set if the brokers reconnect at once, so that their logs need not give a finding. */
  isHarmless?: boolean;
}

/** The JSON of three commands, as far as it is judged. */
export interface Answers {
  incidents: Record<'incidents' | 'problems', { cause: { id: string } }[]> & { omissions?: string[] };
  sessions: { sessions: { client?: string }[] };
  correlation: { state?: { writes: string; clients?: { lost: string[]; others: string[] } } };
}

export function judgeAllLogs(answers: Answers, truth: Truth, expected: Expected): string[];
export function judgeBrokersLogs(answers: Answers, truth: Truth, expected: Expected): string[];

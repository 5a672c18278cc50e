export interface Judgement {
  kind: string;
  verdict: 'right' | 'absent' | 'false' | 'coincidence';
  text: string;
}

export const KINDS: readonly string[];
export function judgeIncidents(answer: object, truth: object, kinds?: readonly string[]): Judgement[];
export function judgeOtherEnd(correlation: object, pair: object): Judgement[];
export function judgeCorrelation(
  correlation: object,
  warning: object,
  overview: object,
  truth: object,
): Judgement[];

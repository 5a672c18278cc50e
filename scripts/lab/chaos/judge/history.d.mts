import type { Judgement } from './judge.mjs';

export const HISTORY: string;
export function judgeHistory(report: object, truth: object): Judgement[];

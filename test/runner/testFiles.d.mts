export const root: string;
export function filesOfStage(stage: string): string[];
export function unitTestFiles(): { quick: string[]; slow: string[] };
export function filesByStage(texts: readonly string[]): Record<string, string[]>;
export function filesOfShard(files: readonly string[], shard?: { index: number; count: number }): string[];

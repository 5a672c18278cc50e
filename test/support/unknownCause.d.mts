export function unknownCauseLogs(jobs?: readonly number[]): Record<string, string>;

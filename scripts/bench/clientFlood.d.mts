export const FLOODS: readonly string[];
export function clientFlood(kind: string, size: number): Generator<string>;
